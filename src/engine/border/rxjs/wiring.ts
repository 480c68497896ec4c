/**
 * Distinguishes running work from an endless stream inside RxJS operators. A shutdown must wait for the work, such as
 * the promise in `concatMap(save)`. It must not wait for the endless stream, such as a merged `interval`, and completes
 * that stream instead.
 *
 * Both delay the pipeline's completion, so they are told apart by when their subscriber was created. The subscribers
 * that were created when the pipeline first subscribed are called the *wiring*, and the `interval` is among them. Any
 * later subscriber was created for a value, and so counts as work.
 */
import type { Subscription } from 'rxjs'
import { isSubscriber } from '../../async/subscriber.ts'
import { chainOf, finalizersOf, inputsOf, isOpen, joined, type Link, treeOf } from './links.ts'

const wired = new WeakSet<object>()
/**
 * The subscribers that get their values from a Millrace flow. A shutdown completes that flow, so they need no help to
 * complete.
 */
export const fed = new WeakSet<object>()

export function markFed(chain: readonly Link[]): void {
  for (const link of chain) fed.add(link)
}

/**
 * Marks all subscribers upstream of `root` as part of the pipeline's initial set-up (its "wiring"), so that they never
 * count as running work. Call it while the pipeline subscribes. It waits a microtask, until the subscribing has
 * finished.
 */
export function markWired(root: Link): void {
  queueMicrotask(() => {
    for (const link of treeOf(root)) wired.add(link)
  })
}

/**
 * Whether this is an open subscription that an operator has created for a value, such as a timer or a promise.
 * Subscriptions from the pipeline's initial set-up do not count.
 */
export function isWait(finalizer: object): finalizer is Subscription {
  return isOpen(finalizer) && !isWiring(finalizer)
}

function isWiring(finalizer: object): boolean {
  return fed.has(finalizer) || wired.has(finalizer)
}

/** Whether a subscription waits for an async call, such as a promise. An unsubscribe may leave that call half done. */
export function isCall(wait: Subscription): boolean {
  return isSubscriber(wait) && treeOf(wait).some((link) => !finalizersOf(link).some(isOpen))
}

/**
 * Makes sure that `root` completes at a shutdown, when the queue sources have completed. An endless stream would
 * prevent that if it is merged in, or follows the source as in `concatWith`. So such a stream is completed too, once
 * the source's completion has reached the operator that joins the two.
 */
export function letComplete(root: Link, sourcesCompleted: Promise<boolean>): void {
  for (const output of treeOf(root)) {
    const inputs = inputsOf(output).filter(isWiring)
    for (const input of inputs) input.add(() => isWiring(input) && onInputEnded(input, output, sourcesCompleted))
    // The flow may have ended before the shutdown began, in which case no input will report its end.
    if (inputs[0] && fed.has(output) && !inputs.some((each) => fed.has(each)))
      onInputEnded(inputs[0], output, sourcesCompleted)
  }
}

function onInputEnded(ended: Link, output: Link, sourcesCompleted: Promise<boolean>): void {
  // Millrace cannot always see which subscribers a flow feeds, because a `share` hides the connection. This input has
  // ended during the shutdown, which suggests that a flow feeds it. So mark the subscribers downstream of it
  // accordingly.
  markFed(chainOf(output))
  // Leave a hand-written operator to complete by itself. It may hold results that no subscriber reveals.
  if (joined.has(ended)) return
  const isIdle = !finalizersOf(output).some(isOpen)
  void sourcesCompleted.then((hasCompleted) => {
    if (output.closed || !hasCompleted) return
    if (isIdle) return output.complete()
    for (const input of inputsOf(output)) if (!fed.has(input) && wired.delete(input)) input.complete()
  })
}
