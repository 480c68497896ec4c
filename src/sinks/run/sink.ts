/**
 * Runs a flow to its end, and returns a summary of all consumers behind it. It plugs shared lanes and reports into the
 * core.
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
import { tryDeliverAll } from '../../engine/delivery/delivery.ts'
import { shareLanes } from '../../engine/lanes/shares/shared-lanes.ts'
import { FlowMeters } from '../../engine/reports/flow-meters.ts'
import { ReportPublisher } from '../../engine/reports/report-publisher.ts'
import { CutError, hasGoal } from '../../engine/source/goals.ts'
import { letFinish } from '../../engine/source/interruption.ts'
import { Scope, type ScopeOptions } from '../../engine/source/scope.ts'
import type { StopOptions } from '../../engine/source/stopping.ts'
import { warnOfCut } from '../../engine/source/tail.ts'
import { disposalsBehind } from '../../engine/store/disposal.ts'

export type Each<T> = (value: T, index: number) => unknown

/** How one sink differs from `run`. */
export interface SinkKind<T> extends Pick<ScopeOptions, 'untilEmpty' | 'until' | 'readSource'> {
  readonly each?: Each<T>
  readonly publishesByDefault?: boolean
  readonly afterReport?: (scope: Scope, report: FlowReport) => void
}

/**
 * Runs a flow, and stops it when a signal aborts. Resolves when the flow has ended or was stopped, and every message is
 * settled or back in its queue. Rejects at that same moment if the stop has left the flow unfinished.
 */
export async function sink<T>(
  observable: Observable<T>,
  options: SinkOptions,
  { each, publishesByDefault, afterReport, ...ofScope }: SinkKind<T>,
): Promise<SinkSummary> {
  const { signal, killSignal, onReport, publishReports, reportEveryMs = 5_000 } = options
  const flow = asFlow(observable)

  // Prepare the reports.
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

  // Make the scope, and start the sources.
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
  if (scope.wasStopped) return resultOf(scope, isScript(flow, ofScope))

  const { reader, subscribeInputs } = scope.open((inner) => flow.read(inner))
  // Otherwise a test of two virtual weeks would halt for each report that only `runWorker` has asked for.
  meters?.start(reportEveryMs, flow.clock !== REAL_CLOCK && !onReport && !publishReports)

  // A stop closes the consumers first, and then waits for the operators downstream of the handler.
  const stop = async (how: StopOptions) => {
    // The lanes run empty from now on, and a report would blame a step for that.
    stopReports()
    letFinish(flow.clock, left.promise)
    const graceEndsAt = scope.stop(how)
    const closing = scope.closed()
    const afterResults = closing.then(flow.clock.yieldToEventLoop)
    for (const { onStop } of scope.tails) onStop?.(afterResults.then(() => !scope.isCut))
    await closing
    await awaitOperators(scope, afterResults, graceEndsAt, flow.clock)
    // Also ends a flow that has no consumer of a queue.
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
    // The source's own signal has stopped the source. Like an abort of the sink's signal, that is not an error.
    takeForStop(error, scope)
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

/** Call it when the consumers of a stop have closed. Resolves when the RxJS operators have completed, or must be cut. */
async function awaitOperators(
  scope: Scope,
  afterResults: Promise<void>,
  graceEndsAt: number,
  clock: Clock,
): Promise<void> {
  if (scope.isUnfinished) await afterResults.then(() => scope.beforeCut())
  // A buffer downstream of an endless stream passes its acked messages on only now.
  else if (scope.hasAckedWork) await afterResults.then(clock.yieldToEventLoop).then(() => scope.closed())
  const tails = [...scope.tails].filter(({ origin }) => origin)
  if (scope.isCut && tails.length > 0) await afterResults.then(() => warnOfCut(scope.tails, 'grace'))
  // The sources complete now. So an operator such as `bufferTime` passes on the results that it holds.
  else for (const tail of tails) if (!(await tail.awaitUntil(graceEndsAt))) break
}

function isScript(flow: object, { untilEmpty }: SinkKind<never>): boolean {
  return untilEmpty ?? hasGoal(flow)
}

/** Rethrows any other error, also the rejection of a sink that runs inside this one. */
function takeForStop(error: unknown, scope: Scope): void {
  if (!(error instanceof CancelledError) || error.phase === 'unfinished') throw error
  if (!(error instanceof CutError)) scope.onAborted()
}

function resultOf({ summary, options: { signal, killSignal } }: Scope, isUnfinished: boolean): SinkSummary {
  if (!isUnfinished) return summary
  // A script that does not catch this error prints it at each Ctrl-C. Frames would make that look like a bug.
  const reason = signal?.reason ?? killSignal?.reason
  const error = new CancelledError('unfinished', reason === undefined || isAbortError(reason) ? {} : { cause: reason })
  error.stack = String(error)
  throw error
}

/** Arms the warning of a forgotten ack, if a delivery reaches the end of the flow unsettled. */
function expectSettled(value: unknown, scope: Scope): void {
  if (value && tryDeliverAll(value)?.deliveries.some((delivery) => !delivery.settled)) scope.expectSettlement()
}

/** Calls `each` as the body of a loop. So when it throws, a delivery that it has not settled has failed. */
async function callForEach<T>(values: FlowIterator<T>, each: Each<T>): Promise<void> {
  let index = 0
  for await (const value of { [Symbol.asyncIterator]: () => values })
    await isolate(() => Promise.resolve(each(value, index++)))
}
