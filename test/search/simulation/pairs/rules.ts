/** What each pair promises. A rule throws if it is broken. */
import assert from 'node:assert/strict'
import { MINUTE, SECOND } from '../units.ts'
import { endOf, type Facts, isDone, isStored, lengthOf } from './facts.ts'
import { assertAtMost, assertNone, idsOfDead } from './meanings.ts'
import type { Row } from './settings.ts'

/** This long after the trouble, its backlog must be gone. */
export const RECOVERY_MS = MINUTE
/** A message that nothing holds up ends within this time. */
export const PROMPT_MS = 2 * SECOND

export const RULES: Record<string, (facts: Facts, row: Row) => Promise<void>> = {
  async 'each message is accounted for'(facts, { options }) {
    const stats = await facts.queue.stats()
    const deadIds = await idsOfDead(facts)
    const stored = facts.messages.filter(isStored)
    const good = stored.filter(({ isBad }) => !isBad)
    const done = good.filter(isDone).length
    const killed = good.filter(({ id }) => deadIds.includes(id))
    const leftOrDropped = lengthOf(stats) + (options.limits?.whenFull === 'dropOldest' ? stats.droppedTotal : 0)
    // An ephemeral queue keeps no dead letters.
    const dead = options.ephemeral ? stats.droppedTotal : stats.dead + (stats.trimmedTotal ?? 0)
    assertNone(killed, 'good messages have died')
    assertAtMost(leftOrDropped, [good.length - done], 'good messages are not done')
    assertAtMost(done, [stats.ackedTotal], 'messages were acked')
    assert.equal(stats.ackedTotal + dead + leftOrDropped, stored.length)

    const repeated = good.filter(({ calls }) => calls.filter(({ hasSucceeded }) => hasSucceeded).length > 1)
    if (facts.trouble !== 'an outage of the store') assertNone(repeated, 'messages have succeeded twice')
  },

  async 'work is back to normal soon after the trouble'({ queue, messages, troubleEndsAt, crashes }) {
    const normalAt = troubleEndsAt + RECOVERY_MS
    const due = messages.filter(({ calls, sentAt }) => calls.length > 0 || sentAt >= normalAt)
    const late = due.filter((each) => endOf(each) > Math.max(normalAt, each.sentAt + PROMPT_MS))
    assert.deepEqual(crashes, [])
    assertAtMost(0, [lengthOf(await queue.stats())], 'messages are left in the queue')
    assertNone(late, 'messages were late or refused')
  },

  // This rule comes last, because a row may go on with the play.
  async 'the setting keeps its meaning'(facts, row) {
    const expected = [undefined, row.refusal, facts.trouble === 'an outage of the store' && 'BackendUnavailableError']
    const refused = facts.messages.filter(({ refusal }) => !expected.includes(refusal))
    assertNone(refused, `enqueues got a ${refused[0]?.refusal}`)
    await row.meaning(facts)
  },
}
