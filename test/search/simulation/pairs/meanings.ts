/** The measures and assertions from which the rows of `settings.ts` are made. */
import assert from 'node:assert/strict'
import { SECOND } from '../units.ts'
import { byKey, callsOf, endOf, type Facts, type Grant, isStored, lengthOf, type Message } from './facts.ts'

export function assertAtMost(limit: number, counts: readonly number[], what: string): void {
  assert.ok(Math.max(...counts) <= limit, `${Math.max(...counts)} ${what}, but the limit is ${limit}`)
}

export function assertNone(found: readonly { readonly id: string }[], what: string): void {
  assert.ok(found.length === 0, `${found.length} ${what}, such as message ${found[0]?.id}`)
}

export function assertLength(limit: number, { samples }: Facts): void {
  assertAtMost(limit, samples.map(lengthOf), 'messages were stored')
}

/**
 * Whether the store has dropped a message that it had never handed out, and only after each older message had left the ready ones.
 * An older message that returns from a retry arrives anew, and so stands behind this one.
 */
export function wasLongestReady(message: Message, { messages, grants }: Facts): boolean {
  const { id, droppedAt = Number.NaN } = message
  const claimedAt = (of: string) => [...grants.values()].find((grant) => grant.id === of)?.claimedAt
  const older = messages.slice(0, Number(id)).filter(isStored)
  const hasFailedOlder = older.some(({ calls }) =>
    calls.some((call) => !call.hasSucceeded && call.endedAt <= droppedAt),
  )
  const haveLeft = older.every((each) => Number(claimedAt(each.id) ?? each.droppedAt) <= droppedAt)
  return claimedAt(id) === undefined && hasFailedOlder && haveLeft
}

export function assertLengthOfKeys(limit: number, { messages }: Facts): void {
  for (const all of byKey(messages.filter(isStored))) {
    const lengthAt = (at: number) => all.filter((each) => Number(each.calls[0]?.enqueuedAt) <= at && at < endOf(each))
    const lengths = callsOf(all).map(({ enqueuedAt }) => lengthAt(enqueuedAt).length)
    assertAtMost(limit, lengths, 'messages of one key were stored')
  }
}

export function assertRate(limit: number, perMs: number, messages: readonly Message[]): void {
  const starts = callsOf(messages).map(({ claimedAt }) => claimedAt)
  const counts = starts.map((from) => starts.filter((at) => from <= at && at < from + perMs).length)
  assertAtMost(limit, counts, 'messages started in one window')
}

export function assertOneCallPerKey({ messages }: Facts): void {
  for (const calls of byKey(messages).map(callsOf)) {
    const early = calls.filter(({ beganAt }, at) => beganAt < Number(calls[at - 1]?.endedAt))
    assertNone(early, 'calls overlapped another call of their key')
  }
}

/** Asserts that no message got its first claim while an untried message of a lower rank was ready. */
export function assertOrder({ grants }: Facts, rankOf: (grant: Grant) => number): void {
  const firsts = [...grants.values()].filter(({ id }, at, all) => all.findIndex((each) => each.id === id) === at)
  const overtakes = (one: Grant, other: Grant) => other.enqueuedAt < one.claimedAt && rankOf(other) < rankOf(one)
  const early = firsts.filter((one, at) => firsts.slice(at).some((other) => overtakes(one, other)))
  assertNone(early, 'messages were claimed before their turn')
}

/** Asserts that the store has kept just those of the `ended` messages that are younger than `ms`, within a second. */
export function assertKeptFor(ms: number, ended: readonly Message[], keptIds: readonly string[]): void {
  const leftMsOf = (message: Message) => endOf(message) + ms - Date.now()
  const wrong = ended.filter((each) => (keptIds.includes(each.id) ? leftMsOf(each) < -SECOND : leftMsOf(each) > SECOND))
  assertNone(wrong, `messages were not kept for ${ms} ms`)
}

/** Asserts that the store has kept just the newest `count` of the `ended` messages. */
export function assertKeptNewest(count: number, ended: readonly Message[], keptIds: readonly string[]): void {
  assert.equal(keptIds.length, Math.min(count, ended.length))
  const oldestAt = Math.min(...ended.filter(({ id }) => keptIds.includes(id)).map(endOf))
  assertKeptFor(Date.now() - oldestAt, ended, keptIds)
}

export async function idsWithOutcome({ queue, messages }: Facts): Promise<string[]> {
  const found = await Promise.all(messages.map(({ id }) => queue.get(id)))
  return messages.filter((_, at) => found[at]?.state === 'done').map(({ id }) => id)
}

export function idsInHistory({ queue }: Facts): Promise<string[]> {
  return idsOf(queue.peek({ state: 'finished' }))
}

export function idsOfDead({ queue }: Facts): Promise<string[]> {
  return idsOf(queue.deadLetters)
}

async function idsOf(listing: AsyncIterable<{ readonly id: string }>): Promise<string[]> {
  const ids: string[] = []
  for await (const { id } of listing) ids.push(id)
  return ids
}
