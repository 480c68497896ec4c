/**
 * Tells work from an endless stream. From outside, a slow save and a merged heartbeat look alike: both hold the
 * completion up. But the heartbeat belongs to the *wiring*, the subscribers that the first subscription has built. A
 * later subscriber belongs to a value, as the promise in `concatMap(save)` does.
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

/** Call it while the pipeline subscribes. */
export function markWired(root: Link): void {
  queueMicrotask(() => {
    for (const link of treeOf(root)) wired.add(link)
  })
}

/** Whether an operator has made this subscription for its values. */
export function isWait(finalizer: object): finalizer is Subscription {
  return isOpen(finalizer) && !isWiring(finalizer)
}

function isWiring(finalizer: object): boolean {
  return fed.has(finalizer) || wired.has(finalizer)
}

/** Whether such a subscription waits for a call, as for a promise. An unsubscribe may end that call half done. */
export function isCall(wait: Subscription): boolean {
  return isSubscriber(wait) && treeOf(wait).some((link) => !finalizersOf(link).some(isOpen))
}

/**
 * Lets the completion of the sources reach the root. An endless stream that is merged in, or that follows as in `concatWith` and
 * `repeat`, would hold it up. So such a stream ends when the results have come as far as the operator that joins it.
 */
export function letComplete(root: Link, sourcesCompleted: Promise<boolean>): void {
  for (const output of treeOf(root)) {
    const inputs = inputsOf(output).filter(isWiring)
    for (const input of inputs) input.add(() => isWiring(input) && onInputEnded(input, output, sourcesCompleted))
    // The flow may have ended before the stop.
    if (inputs[0] && fed.has(output) && !inputs.some((each) => fed.has(each)))
      onInputEnded(inputs[0], output, sourcesCompleted)
  }
}

function onInputEnded(ended: Link, output: Link, sourcesCompleted: Promise<boolean>): void {
  // A `share` hides which chains a flow feeds. This input has ended at the stop, so a flow feeds its chain.
  markFed(chainOf(output))
  // A user's operator completes by itself, and may hold results where no subscriber shows them.
  if (joined.has(ended)) return
  const isIdle = !finalizersOf(output).some(isOpen)
  void sourcesCompleted.then((hasCompleted) => {
    if (output.closed || !hasCompleted) return
    if (isIdle) return output.complete()
    for (const input of inputsOf(output)) if (!fed.has(input) && wired.delete(input)) input.complete()
  })
}
