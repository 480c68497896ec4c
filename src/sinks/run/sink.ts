/**
 * The shared core of the sinks, which are the functions that run a pipeline, such as `run`, `drain` and `runWorker`. It
 * reads the pipeline to its end, shuts it down when a signal aborts, and returns a summary of how many messages were
 * acked, requeued and so on.
 *
 * It also sets up two optional features, `isolateKeys` and performance reports, and passes them to the operators
 * through the `Scope`, the context of one running pipeline.
 */

import { isAbortError } from 'abort-controller-x'
import type { Observable } from 'rxjs'
import type { SinkOptions } from '../../contract/api/flow.ts'
import { CancelledError } from '../../contract/errors/errors.ts'
import type { SinkSummary } from '../../contract/monitoring/events.ts'
import type { FlowReport } from '../../contract/monitoring/report.ts'
import { isolate } from '../../contract/runtime/background.ts'
import { type Clock, REAL_CLOCK } from '../../contract/runtime/clock.ts'
import { eachOf } from '../../engine/async/reader.ts'
import { onAbort } from '../../engine/async/signals.ts'
import { asFlow } from '../../engine/border/flow.ts'
import { FlowIterator } from '../../engine/border/iterator.ts'
import { tryDeliverAll } from '../../engine/delivery/stream-values.ts'
import { shareLanes } from '../../engine/lanes/shares/shared-lanes.ts'
import { FlowMeters } from '../../engine/reports/flow-meters.ts'
import { ReportPublisher } from '../../engine/reports/report-publisher.ts'
import { CutError, hasGoal } from '../../engine/source/goals.ts'
import { letFinish } from '../../engine/source/interruption.ts'
import { Scope } from '../../engine/source/scope.ts'
import type { ScopeOptions } from '../../engine/source/scope-options.ts'
import type { StopOptions } from '../../engine/source/stopping.ts'
import { warnOfCut } from '../../engine/source/tail.ts'
import { disposalsBehind } from '../../engine/store/disposal.ts'

export type Each<T> = (value: T, index: number) => unknown

/** The ways in which a sink such as `drain`, `forEach` or `runWorker` differs from `run`. */
export interface SinkKind<T> extends Pick<ScopeOptions, 'untilEmpty' | 'until' | 'readSource'> {
  readonly each?: Each<T>
  readonly publishesByDefault?: boolean
  readonly afterReport?: (scope: Scope, report: FlowReport) => void
}

/**
 * Runs a flow, and shuts it down when a signal aborts. Resolves once the flow has ended, and every message is settled
 * or back in its queue. It rejects at that point instead if the flow was meant to run to completion, and was shut down
 * early.
 */
export async function sink<T>(
  observable: Observable<T>,
  options: SinkOptions,
  { each, publishesByDefault, afterReport, ...ofScope }: SinkKind<T>,
): Promise<SinkSummary> {
  const { signal, killSignal, onReport, publishReports, reportEveryMs = 5_000 } = options
  const flow = asFlow(observable)

  // Set up the performance reports, if anything uses them.
  const pace = { everyMs: reportEveryMs, mayRest: options.reportEveryMs === undefined }
  const publisher =
    (publishReports ?? publishesByDefault) ? new ReportPublisher(pace, publishReports === true) : undefined
  const meters =
    (onReport || publisher || afterReport) &&
    new FlowMeters(flow.clock, (report) => {
      publisher?.publish(report, whole.options.meters as FlowMeters)
      afterReport?.(whole, report)
      return onReport?.(report)
    })
  const stopReports = (): void => {
    publisher?.stop()
    meters?.stop()
  }

  // Create the `Scope`, which tracks all consumers of this flow, and open the sources.
  const left = Promise.withResolvers<void>()
  const leave = (): Promise<void> => {
    if (!signal?.aborted && !killSignal?.aborted) void stop({})
    return left.promise
  }
  const whole: Scope = new Scope({
    ...options,
    ...ofScope,
    shareLanes: options.isolateKeys ? shareLanes : undefined,
    isSink: true,
    meters,
    onSource: publisher?.addSource,
    leave,
    left: left.promise,
    hasLoop: each !== undefined,
  })
  const scope = each ? whole.looping() : whole
  if (scope.wasStopped) return resultOf(scope, mustRunToCompletion(flow, ofScope))

  const { reader, subscribeInputs } = scope.open((inner) => flow.read(inner))
  // In a test's virtual time, let performance reports become rare while the flow is idle, unless the user has asked for
  // them. Otherwise a test that simulates two weeks would have to stop for every report.
  meters?.start(reportEveryMs, flow.clock !== REAL_CLOCK && !onReport && !publishReports)

  // A shutdown closes the consumers first, and then waits for the operators downstream of the handler.
  const stop = async (how: StopOptions) => {
    // Stop the performance reports first. The steps run out of work during a shutdown, and a report would wrongly name
    // one of them as the bottleneck.
    stopReports()
    letFinish(flow.clock, left.promise)
    const graceEndsAt = scope.stop(how)
    const closing = scope.closed()
    const afterResults = closing.then(flow.clock.yieldToEventLoop)
    for (const { onStop } of scope.tails) onStop?.(afterResults.then(() => !scope.isCut))
    await closing
    await awaitOperators(scope, afterResults, graceEndsAt, flow.clock)
    // Closing the reader also ends a flow that does not read from any queue.
    await reader.return()
  }

  const stopListening = [
    onAbort(signal, () => void stop({ reason: signal?.reason })),
    onAbort(killSignal, () => void stop({ drainMs: 0, graceMs: 0, reason: killSignal?.reason })),
  ]

  // Read until the flow ends.
  let disposals: Iterable<Promise<unknown>> = []
  try {
    const reading = each
      ? callForEach(new FlowIterator(() => reader, scope), each)
      : eachOf(reader, (value) => expectSettled(value, scope))
    subscribeInputs()
    await reading
  } catch (error) {
    disposals = disposalsBehind(error)
    // If a source's own signal has aborted, that is a normal shutdown, as with the sink's signal. Any other error is
    // rethrown.
    rethrowUnlessShutdown(error, scope)
  } finally {
    await reader.return()
    left.resolve()
    await scope.closed()
    for (const stop of stopListening) stop()
    stopReports()
    for (const disposal of disposals) await disposal
  }
  return scope.interruption?.throwLast() ?? resultOf(scope, scope.isUnfinished)
}

/**
 * Waits for the RxJS operators downstream of the handler, after a shutdown has closed the consumers. Resolves when they
 * have completed, or when they must be unsubscribed without completing.
 */
async function awaitOperators(
  scope: Scope,
  afterResults: Promise<void>,
  graceEndsAt: number,
  clock: Clock,
): Promise<void> {
  if (scope.isUnfinished) await afterResults.then(() => scope.beforeCut())
  // An RxJS operator may have buffered messages that are already acked, and emit them only now that its source has
  // completed. Wait for the work on those messages too.
  else if (scope.hasAckedWork) await afterResults.then(clock.yieldToEventLoop).then(() => scope.closed())
  const tails = [...scope.tails].filter(({ origin }) => origin)
  if (scope.isCut && tails.length > 0) {
    await afterResults.then(() => warnOfCut(scope.tails, 'grace'))
    return
  }
  // Complete the sources, so that an operator such as `bufferTime` emits the results that it still holds. Wait until
  // the grace period ends at the latest.
  for (const tail of tails) {
    const hasEnded = await tail.awaitUntil(graceEndsAt)
    if (!hasEnded) break
  }
}

function mustRunToCompletion(flow: object, { untilEmpty }: SinkKind<never>): boolean {
  return untilEmpty ?? hasGoal(flow)
}

/**
 * Treats the `CancelledError` of an aborted source as a normal shutdown. Rethrows any other error, including the
 * `'unfinished'` error of a sink that is nested in this one.
 */
function rethrowUnlessShutdown(error: unknown, scope: Scope): void {
  if (!(error instanceof CancelledError) || error.phase === 'unfinished') throw error
  if (!(error instanceof CutError)) scope.onAborted()
}

function resultOf({ summary, options: { signal, killSignal } }: Scope, isUnfinished: boolean): SinkSummary {
  if (!isUnfinished) return summary
  // A script that does not catch this error prints it at every Ctrl-C. Remove the stack frames, which would make it
  // look like a bug.
  const reason = signal?.reason ?? killSignal?.reason
  const error = new CancelledError('unfinished', reason === undefined || isAbortError(reason) ? {} : { cause: reason })
  error.stack = String(error)
  throw error
}

/** If a delivery reaches the end of the flow unsettled, enables the warning about a forgotten ack. */
function expectSettled(value: unknown, scope: Scope): void {
  if (value && tryDeliverAll(value)?.deliveries.some((delivery) => !delivery.settled)) scope.expectSettlement()
}

/**
 * Calls `each` inside a real `for await` loop, so that it behaves like a loop body: if it throws, its unsettled
 * delivery fails.
 */
async function callForEach<T>(values: FlowIterator<T>, each: Each<T>): Promise<void> {
  let index = 0
  for await (const value of { [Symbol.asyncIterator]: () => values })
    await isolate(() => Promise.resolve(each(value, index++)))
}
