/**
 * Ends a *stray* flow: one that feeds a sink, although `own-operators.ts` could not find that sink.
 *
 * A stray looks like an independent pipeline until the sink's unsubscribe reaches it. That is too late for a drain, so a stop warns.
 * But the sink still waits until the stray has no claim left.
 */
import type { Reader } from '../../async/reader.ts'
import { onAbort } from '../../async/signals.ts'
import type { Scope, ScopeOptions } from '../../source/scope.ts'
import { Ambient } from './ambient.ts'

interface Leaving {
  readonly scope: Scope
  /** The stop of a sink unsubscribes, and no operator of the program. */
  readonly isStop: boolean
}

/** The sink or the loop that is unsubscribing now. */
const leaving = new Ambient<Leaving>()

/** The scopes of the flows that have left within this microtask, while no sink was unsubscribing. */
const orphans: Scope[] = []

/** Call it when a section ends. An operator such as `timeout` has unsubscribed from its input just before. */
export function adoptStrays(sink: Scope): void {
  if (sink.options.isSink) for (const scope of orphans) if (sink.isOlderThan(scope)) sink.onStray(scope.closed())
}

export function unsubscribeIn(scope: Scope, unsubscribe: () => void, isStop = leaving.value?.isStop ?? false): void {
  // The strays of a stray belong to the same sink.
  leaving.during(scope.options.isSink ? { scope, isStop } : (leaving.value ?? { scope, isStop: false }), unsubscribe)
}

/** Ends the reader of a flow whose subscriber has left. `isShared`: that subscriber is the input of a `share`. */
export function leaveFlow(scope: Scope, reader: Reader<unknown>, isShared: boolean): void {
  if (scope.options.isSink) return void reader.return()
  if (!leaving.value?.scope.options.isSink && orphans.push(scope) === 1) queueMicrotask(() => orphans.splice(0))
  if (!leaving.value || scope.options === leaving.value.scope.options) return void reader.return()
  const { scope: sink, isStop } = leaving.value
  // A `finalize` may end an independent worker, which keeps its own bounds.
  if (!isShared && scope.isOlderThan(sink)) return void leaving.during(undefined, () => reader.return())
  if (isStop)
    for (const { queue, workload } of scope.sources) if (workload.hasClaims) queue.warnings.warn('hidden-source')
  // The reader may wait for code that holds no message, and the scope may have sources that a `share` keeps running.
  const ended = Promise.race([reader.return(), scope.closed()])
  sink.onStray(ended)
  // With a reader, the scope belongs to a reader further downstream, which may go on.
  if (sink.options.isSink && !scope.border.hasReader) applyBounds(scope, sink.options, ended, isStop)
}

function applyBounds(stray: Scope, sink: ScopeOptions, ended: Promise<unknown>, isStop: boolean): void {
  const { drainMs, graceMs, killSignal } = sink
  if (drainMs !== undefined || graceMs !== undefined) stray.stop({ drainMs, graceMs, isEnd: !isStop })
  const forget = onAbort(killSignal, () => stray.stop({ drainMs: 0, graceMs: 0 }))
  void ended.then(forget, forget)
}
