/**
 * Tells whether an error ends the whole stream, or whether an operator such as `catchError` or `retry` catches it.
 *
 * An error crosses RxJS operators at once, but lanes pass it on only after their work. So each subscription to a flow
 * waits for its own end, and then asks the part of the pipeline downstream.
 *
 * An uncaught error fails the attempt of its message, or of all members of its batch, and the failure policies upstream
 * of the operator decide. No attempt counts for an `AbortError`, or if the end of the stream stays hidden: behind an
 * `observeOn`, or behind a `share` or a `merge` of RxJS in a plain subscription.
 *
 * In two cases the source stops first. The attempt then counts in place of the release, without the failure policies:
 *
 * - A plain subscription has not called `handle` yet. It may still settle the message by hand within `graceMs`.
 * - The operator is in a branch of `route` or `broadcast`, and RxJS operators follow the branches. If another branch
 *   releases the message first, the throw does not count.
 */
import type { AskIfUncaught } from '../consumer/border.js'
import type { Scope } from '../consumer/scope.js'
import { type Link, observesCompletion } from './subscribers.js'
import { hasFailed } from './wiring.js'

/** The subscribers that user code has made with the `subscribe` of a flow. */
export const userSubscribers = new WeakSet<Link>()

/** The questions that wait for their second look. */
const secondLooks: (() => void)[] = []

/**
 * Answers after the unsubscribe of the chain, and before the next subscription to any flow. So a caught message is back
 * in its queue before `retry` claims again, and keeps its place. `scope` is the scope of the chain's sink.
 */
export function askIfUncaught(chain: readonly Link[], scope: Scope): AskIfUncaught {
  lookAgain()
  const root = chain.at(-1) as Link
  // Another root may be the input of a `share`, which hides the operators that catch the error.
  const isFinal = userSubscribers.has(root) || !observesCompletion(root)
  const isAlone = chain.length === 1 && !scope.askIfUncaught
  const ask: AskIfUncaught = scope.askIfUncaught ?? ((answer) => answer(isFinal && (isAlone || hasFailed(root))))
  return isAlone ? ask : (answer) => chain[0]?.add(() => askTwice(ask, answer))
}

/** `catchError` unsubscribes before it subscribes to a `throwError`. So an error that looks caught may still be passed on. */
function askTwice(ask: AskIfUncaught, answer: (isUncaught: boolean) => void): void {
  ask((isUncaught) => {
    if (isUncaught) return answer(true)
    secondLooks.push(() => ask(answer))
    queueMicrotask(lookAgain)
  })
}

function lookAgain(): void {
  while (secondLooks.length > 0) secondLooks.shift()?.()
}
