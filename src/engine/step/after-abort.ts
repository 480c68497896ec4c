/**
 * Decides what the work of a handler counts for once its signal has aborted: the option `afterAbort`.
 */

import type { AfterAbortOption } from '../../contract/api/handler.ts'
import { MessageCancelledError } from '../../contract/errors/errors.ts'
import { wantsReport } from '../../contract/reserved/names.ts'
import type { Deliveries, DeliveryHandle } from '../delivery/delivery.ts'

/** The deliveries that user code has passed to `batchSignal`. */
export const withBatchSignal = new WeakSet<object>()

/** A function may have used the signal of one member for its whole batch. That is ruled out only if it took `batchSignal` instead. */
export function mayHaveCutCall(delivery: DeliveryHandle<unknown>): boolean {
  return delivery.abortReason !== undefined && (delivery.isSignalRead || !withBatchSignal.has(delivery))
}

/** Call this when a handler has returned. Says whether its result counts. An abort cannot have cut code short that has read no signal. */
export function acceptReturn(deliveries: Deliveries, { afterAbort }: AfterAbortOption): boolean {
  if (areVoid(deliveries)) return false
  if (afterAbort === 'keep' || !deliveries.some(mayHaveCutCall)) return true
  return afterAbort !== 'discard' && !deliveries.some(mayBeUnfinished)
}

/** Whether all messages of a call were cancelled, and their grace period is over. The call's results must then not go downstream. */
function areVoid(deliveries: Deliveries): boolean {
  return deliveries[0]?.held.isVoid === true && deliveries.every(({ held }) => held.isVoid)
}

/** A step that its run has stopped never runs again. Its result counts, so that the run can undo the step. */
function mayBeUnfinished({ abortReason, isSignalRead, settled, held }: DeliveryHandle<unknown>): boolean {
  if (abortReason === undefined || !isSignalRead || settled) return false
  return !(abortReason instanceof MessageCancelledError && wantsReport(held.claim))
}

/**
 * Whether a generator may go on, or count as complete, when it has yielded so often since the abort.
 *
 * By default it may pass one `yield`: `yield await charge()` must end as `return await charge()` does, but an endless loop must not
 * use up the grace. A generator that has read its signal may have been cut short, so it does not complete.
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
