/**
 * Shuts down a *stray* flow: a flow that feeds a sink through a hand-written RxJS operator, where Millrace has failed
 * to detect that connection (see `own-operators.ts`).
 *
 * The sink does not know the stray, so its shutdown reaches the stray only at the very end, as an unsubscribe. It is
 * then too late to let the stray's handlers finish gracefully, so Millrace warns. The sink still waits until the stray
 * holds no more claimed messages.
 */
import type { Reader } from '../../async/reader.ts'
import { onAbort } from '../../async/signals.ts'
import type { Scope } from '../../source/scope.ts'
import type { ScopeOptions } from '../../source/scope-options.ts'
import { Ambient } from './ambient.ts'

interface Leaving {
  readonly scope: Scope
  /** `true` if the sink's shutdown has caused the unsubscribe, and `false` if one of the program's operators has. */
  readonly isStop: boolean
}

/** The sink or the loop that is unsubscribing now. */
const leaving = new Ambient<Leaving>()

/**
 * The contexts of the flows that were unsubscribed from during this microtask by something other than a sink. A sink
 * that ends in the same microtask waits for them: see `adoptStrays`.
 */
const orphans: Scope[] = []

/**
 * Makes the sink wait for the flows that were unsubscribed from in this microtask, because they probably fed that sink.
 * Call it when a run of RxJS operators ends. An operator such as `timeout` unsubscribes from its input just before
 * that.
 */
export function adoptStrays(sink: Scope): void {
  if (sink.options.isSink) for (const scope of orphans) if (sink.isOlderThan(scope)) sink.onStray(scope.closed())
}

export function unsubscribeIn(scope: Scope, unsubscribe: () => void, isStop = leaving.value?.isStop ?? false): void {
  // If the unsubscribing flow is not itself a sink, keep the sink that began the unsubscribe. That sink must also wait
  // for the flows further upstream.
  leaving.during(scope.options.isSink ? { scope, isStop } : (leaving.value ?? { scope, isStop: false }), unsubscribe)
}

/**
 * Closes the reader of a flow whose subscriber has unsubscribed. `isShared` is `true` if that subscriber is the input
 * of a `share`.
 */
export function leaveFlow(scope: Scope, reader: Reader<unknown>, isShared: boolean): void {
  if (scope.options.isSink) return void reader.return()
  if (!leaving.value?.scope.options.isSink && orphans.push(scope) === 1) queueMicrotask(() => orphans.splice(0))
  if (!leaving.value || scope.options === leaving.value.scope.options) return void reader.return()
  const { scope: sink, isStop } = leaving.value
  // A flow that started before the sink cannot be its input. It is an independent worker that a `finalize` callback is
  // ending, so it keeps its own shutdown deadlines.
  if (!isShared && scope.isOlderThan(sink)) return void leaving.during(undefined, () => reader.return())
  if (isStop)
    for (const { queue, workload } of scope.sources) if (workload.hasClaims) queue.warnings.warn('hidden-source')
  // Wait until the reader has returned or the flow's consumers have closed, whichever comes first. Either may never
  // happen: the reader may be waiting for code that holds no message, and a `share` may keep a consumer running.
  const ended = Promise.race([reader.return(), scope.closed()])
  sink.onStray(ended)
  // Apply the sink's shutdown deadlines to this flow, unless the flow also feeds another handler, loop or sink, which
  // may want to continue.
  if (sink.options.isSink && !scope.border.hasReader) applyBounds(scope, sink.options, ended, isStop)
}

function applyBounds(stray: Scope, sink: ScopeOptions, ended: Promise<unknown>, isStop: boolean): void {
  const { drainMs, graceMs, killSignal } = sink
  if (drainMs !== undefined || graceMs !== undefined) stray.stop({ drainMs, graceMs, isEnd: !isStop })
  const forget = onAbort(killSignal, () => stray.stop({ drainMs: 0, graceMs: 0 }))
  void ended.then(forget, forget)
}
