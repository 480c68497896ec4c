/**
 * Tells from the subscribers of an RxJS operator whether that operator waits for something, as `delay` does and `filter` does not.
 */
import type { Subscription } from 'rxjs'
import { type Link, ScopedSubscriber } from './subscribers.js'
import { finalizersOf, getsStreams, groupInputs, isOpen, wired } from './wiring.js'

/** What an operator waits for, before it can pass a value on. */
export interface Wait {
  /** Closes when that wait is over. */
  readonly until: Subscription
  /** The operator waits for more than timers. */
  readonly isUserCode: boolean
  /** The longest timer of the operator. Infinite for the steps of Millrace, which have their own limits. */
  readonly expectedMs: number
}

/** Returns `undefined` if the first operator of this chain can pass on nothing that it has got so far. */
export function waitAt([input, ...downstream]: readonly Link[]): Wait | undefined {
  if (input instanceof ScopedSubscriber)
    return input.reading.closed
      ? undefined
      : { until: input.reading, isUserCode: false, expectedMs: Number.POSITIVE_INFINITY }
  const output = downstream.find((link) => !getsStreams.has(link))
  if (!isOpen(output)) return undefined
  const pending = pendingOf(output).filter((each) => !wired.has(each as Link) && leavesOf(each).length > 0)
  // An operator such as `zip`, or that of a user, shows no work. It only holds the completion of its input back.
  if (pending.length === 0 && isOpen(input)) return undefined
  const leaves = pending.flatMap(leavesOf)
  const delays = leaves.map((leaf) => Reflect.get(leaf, 'delay') as number | undefined)
  const expectedMs = delays.reduce<number>((longest, ms) => Math.max(longest, ms ?? 0), 0)
  return { until: pending.at(-1) ?? output, isUserCode: pending.length === 0 || delays.includes(undefined), expectedMs }
}

/** The open inputs and the timers of a subscriber. */
function pendingOf(output: Subscription): Subscription[] {
  const isPending = (each: object) => isOpen(each) || ('scheduler' in each && !Reflect.get(each, 'closed'))
  return finalizersOf(output as Link).filter(isPending) as Subscription[]
}

/** What a subscriber waits for in the end. A group that only waits for its next value has no leaves. */
function leavesOf(root: Subscription): Subscription[] {
  if (groupInputs.has(root)) return []
  const pending = pendingOf(root)
  return pending.length === 0 ? [root] : pending.flatMap(leavesOf)
}
