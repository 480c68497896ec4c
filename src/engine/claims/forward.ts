/**
 * Settlements that store a message in another queue.
 *
 * If both queues are on one backend, the settlement carries the message, and both happen in one atomic step. Otherwise the
 * message is stored in the other queue first and then acked in this one. A crash in between repeats the first step with the
 * same id, so it stores nothing twice.
 */
import { createHash } from 'node:crypto'
import { isTransient } from '../../contract/checks.js'
import { describeValue, InvalidOptionError } from '../../contract/errors.js'
import type { Entry, ForwardTarget } from '../../contract/queue.js'
import { confirmCodec, prepare } from '../store/messages.js'
import { openQueueOf } from '../store/open-queue.js'
import { encodeResultError } from '../store/stored-result.js'
import { ACK, type Command } from './commands.js'
import type { HeldClaim } from './held-claim.js'

/** Makes the settlement that acks a claim and stores an entry in another queue. */
export async function forwardCommand<U>(held: HeldClaim, to: ForwardTarget<U>, entry: Entry<U>): Promise<Command> {
  const carry = await carryOrStore(held, to, entry)
  return carry ? { kind: 'ack', carry } : ACK
}

/** Makes the settlement that acks a claim and stores a copy of a payload in each of several queues. */
export async function fanOutCommand<U>(held: HeldClaim, to: readonly ForwardTarget<U>[], payload: U): Promise<Command> {
  const carried = await Promise.all(to.map((queue) => carryOrStore(held, queue, { payload }, true)))
  return { kind: 'ack', carry: carried.flatMap((carry) => carry ?? []) }
}

/** Stores a copy of a payload in a queue, after its message was acked. */
export async function storeCopy<U>(to: ForwardTarget<U>, payload: U): Promise<void> {
  const { target, message } = await prepareFor(to, { payload }, true)
  await target.calls.change((driver, token) => driver.enqueue([message], token))
}

/** Makes the settlement that moves a message to another queue. Headers say why, and where it comes from. */
export async function moveCommand(held: HeldClaim, to: ForwardTarget<never>, reason: string): Promise<Command> {
  const { id, priority, key, headers, attempt } = held.claim
  const origin = {
    'millrace-reason': reason,
    'millrace-attempts': String(attempt),
    'millrace-queue': held.queue.name,
    'millrace-id': id,
  }
  const entry = {
    payload: held.payload as never,
    id: copyId(held),
    priority,
    headers: { ...headers, ...origin },
    ...(key !== undefined && { key }),
  }
  const carry = await carryOrStore(held, to, entry)
  if (carry) return { kind: 'dead-letter', reason, carry }
  return { kind: 'ack', result: encodeResultError(`moved to queue ${describeValue(to.name)}: ${reason}`) }
}

/** Returns the message that the settlement must carry. If the other queue is on another backend, stores it there instead. */
async function carryOrStore<U>(held: HeldClaim, to: ForwardTarget<U>, entry: Entry<U>, isCopy = false) {
  const { target, message } = await prepareFor(to, entry, isCopy)
  if (target.backend === held.queue.backend) return [{ queue: target.name, message }]
  const copy = { ...message, id: entry.id ?? copyId(held) }
  await target.calls.change((driver, token) => driver.enqueue([copy], token))
  return undefined
}

async function prepareFor<U>(to: ForwardTarget<U>, entry: Entry<U>, isCopy: boolean) {
  const target = openQueueOf<U>(to)
  if (!target) throw new InvalidOptionError('forward.to', to, 'a Queue')
  const message = await prepare(target, entry)
  await target.ready()
  confirmCodec(target, entry.payload)
  // The store may have deleted the queue. Only a request of its own driver makes it again with its settings.
  if (isTransient(target.name, target.settings)) await target.request((driver) => driver.sweep(1))
  return { target, message: isCopy ? { ...message, isCopy } : message }
}

/** Derives the id of the copy from the message. The enqueue time is part of it, because an id can be used again. */
function copyId({ claim, queue }: HeldClaim): string {
  const origin = JSON.stringify([queue.name, claim.id, claim.enqueuedAt])
  return createHash('sha256').update(origin).digest('base64url')
}
