/**
 * Implements the option `afterAbort`: decides whether the result of a function still counts if the function returns
 * after its signal has aborted. Such a result may be incomplete, so acking it could lose work. Handlers and stages call
 * this when their function returns or yields.
 */

import type { AfterAbortOption } from '../../contract/api/handler.ts'
import { MessageCancelledError } from '../../contract/errors/errors.ts'
import { wantsReport } from '../../contract/reserved/names.ts'
import type { Deliveries, DeliveryHandle } from '../delivery/delivery.ts'

/** The deliveries that user code has passed to `batchSignal`. */
export const withBatchSignal = new WeakSet<object>()

/**
 * Whether the abort of this delivery may have interrupted the user's function. In a batch, the function may use one
 * message's signal for the whole batch. So an interruption is ruled out only if the function used `batchSignal`, and
 * never read this message's own signal.
 */
export function mayHaveCutCall(delivery: DeliveryHandle<unknown>): boolean {
  return delivery.abortReason !== undefined && (delivery.isSignalRead || !withBatchSignal.has(delivery))
}

/**
 * Call it when a handler has returned. Returns whether its result counts. By default, the result of a handler that
 * never read its signal counts, because the abort cannot have interrupted it.
 */
export function acceptReturn(deliveries: Deliveries, { afterAbort }: AfterAbortOption): boolean {
  if (areVoid(deliveries)) return false
  if (afterAbort === 'keep' || !deliveries.some(mayHaveCutCall)) return true
  return afterAbort !== 'discard' && !deliveries.some(mayBeUnfinished)
}

/**
 * Whether all messages of a call were cancelled, and their grace period is over. The call's results must then not go
 * downstream.
 */
function areVoid(deliveries: Deliveries): boolean {
  return deliveries[0]?.held.isVoid === true && deliveries.every(({ held }) => held.isVoid)
}

/**
 * Whether the handler may have returned early because of the abort, so that its result must be discarded. There is one
 * exception: a workflow step that was cancelled by its run. That step never runs again, and the run needs its result to
 * know that there is something to undo.
 */
function mayBeUnfinished({ abortReason, isSignalRead, settled, held }: DeliveryHandle<unknown>): boolean {
  if (abortReason === undefined || !isSignalRead || settled) return false
  return !(abortReason instanceof MessageCancelledError && wantsReport(held.claim))
}

/**
 * Whether a generator may continue, or count as complete, after it has yielded `yields` times since the abort.
 *
 * By default it may pass one `yield` after the abort. So `yield await charge()` is acked just like
 * `return await charge()`, while an endless loop is stopped. A generator that has read its abort signal may have
 * stopped early, so it does not count as complete. Neither does a generator whose message was cancelled.
 */
export function mayGeneratorGoOn(deliveries: Deliveries, { afterAbort }: AfterAbortOption, yields: number): boolean {
  if (!deliveries.some(({ held }) => held.isHeld) || areVoid(deliveries)) return false
  if (afterAbort) return afterAbort === 'keep'
  return (
    yields <= 1 &&
    !deliveries.some(({ isSignalRead, abortReason }) => isSignalRead || abortReason instanceof MessageCancelledError)
  )
}

/** Returns a signal that aborts when the signals of all deliveries have aborted. */
export function signalOf(deliveries: Deliveries): AbortSignal {
  if (deliveries.length === 1) return (deliveries[0] as DeliveryHandle<unknown>).runSignal
  const controller = new AbortController()
  let left = deliveries.length
  for (const { runSignal: signal } of deliveries) {
    const onAbort = (): void => {
      left -= 1
      if (left === 0) controller.abort(signal.reason)
    }
    if (signal.aborted) onAbort()
    else signal.addEventListener('abort', onAbort, { once: true })
  }
  return controller.signal
}

export function isAborted({ abortReason }: DeliveryHandle<unknown>): boolean {
  return abortReason !== undefined
}
