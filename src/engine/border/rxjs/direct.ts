/**
 * Ends a *direct subscriber*: callbacks of a program on the flow itself, as with `lastValueFrom` or the method `forEach`.
 *
 * After an interruption the operators complete as at any stop, so they flush their buffers. But such a subscriber would take its work for
 * done, and so gets the error. An operator that Millrace cannot see, as after `rx.merge` or a Subject, gets the completion, because at
 * an error it would drop its buffer, or retry.
 */
import { asOrdinaryEnd } from '../../async/ordinary-ends.ts'
import type { Scope } from '../../source/scope.ts'
import { joined, type Link } from './links.ts'

export const directSubscribers = new WeakSet<Link>()

/** Returns whether `subscriber` will get the error of an interruption, in place of its completion. */
export function tryInterrupt(subscriber: Link, { interruption }: Scope): boolean {
  if (!interruption || !directSubscribers.has(subscriber) || joined.has(subscriber)) return false
  interruption.throwLast().catch((error) => subscriber.error(asOrdinaryEnd(error)))
  return true
}
