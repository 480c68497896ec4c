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
/** The subscribers that a flow feeds. They complete by themselves at a stop. */
export const fed = new WeakSet<object>()

export function markFed(chain: readonly Link[]): void {
  for (const link of chain) fed.add(link)
}

/** Marks all subscribers upstream of `root` as wiring, after a microtask. Call it while the pipeline subscribes. */
export function markWired(root: Link): void {
  queueMicrotask(() => {
    for (const link of treeOf(root)) wired.add(link)
  })
}

/**
 * Whether this is an open subscription that an operator has created for a value, instead of being part of the wiring.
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
 * Makes sure that the completion of the sources reaches `root` at a shutdown. An endless stream that is merged in, or
 * that follows as in `concatWith` and `repeat`, would block it. So such a stream is completed once the results have
 * reached the operator that joins it.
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
  // A `share` hides which subscribers a flow feeds. This input has ended during the shutdown, so assume that a flow
  // feeds them.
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
