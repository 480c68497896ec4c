/** The promises of each call of a producer in an outage of the store. A rule throws if it is broken. */
import assert from 'node:assert/strict'
import { SECOND } from '../../units.ts'
import { assertNone } from '../meanings.ts'
import { type Call, type Facts, fulfilledOf } from './facts.ts'
import type { Row } from './options.ts'

export const PATIENCE_MS = 60 * SECOND
const USUAL_PATIENCE_MS = 10 * SECOND
/** A call notices the end of an outage, or confirms its cancel, within this time. */
const NOTICE_MS = 2.2 * SECOND

export const RULES: Record<string, (facts: Facts, row: Row) => void> = {
  'a call waits for the store as long as it may, and no longer'({ scene, calls, outageEndsAt }, row) {
    const patienceMs = scene.isPatient ? PATIENCE_MS : USUAL_PATIENCE_MS
    const limitOf = ({ id, calledAt }: Call) => calledAt + (row.ownLimitMsOf?.(Number(id)) ?? patienceMs)
    const early = calls.filter((call) => call.refusal && limitOf(call) > outageEndsAt + NOTICE_MS)
    // A call that waits for room also waits for the calls before it. A request that the store has taken waits for its reply.
    const waitsForMore = ({ options, deliveries }: Call) =>
      options.waitForRoom || (scene.verb === 'request' && deliveries.length > 0)
    const late = calls.filter((call) => !waitsForMore(call) && call.endedAt > limitOf(call) + NOTICE_MS)
    assertNone(early, `calls gave up early with a ${early[0]?.refusal}`)
    assertNone(late, 'calls ended late')
  },

  'each message is delivered once'(facts, row) {
    const fulfilled = fulfilledOf(facts)
    const lost = fulfilled.filter((call) => call.deliveries.length === 0 && !row.mayWithhold?.(call))
    const repeated = facts.calls.filter(({ deliveries }) => deliveries.length > 1)
    assertNone(lost, 'messages were lost')
    assertNone(repeated, 'messages came twice')
    if (facts.scene.verb === 'request') for (const { id, answer } of fulfilled) assert.equal(answer, `reply ${id}`)
  },

  'only a long wait warns'({ scene, warnings }) {
    const isLong = scene.isPatient && scene.outageMs > 2 * USUAL_PATIENCE_MS
    assert.deepEqual(
      warnings,
      isLong ? ['MILLRACE_UNREACHABLE'] : [],
      `the producer has warned ${warnings.length} times`,
    )
  },

  'the option keeps its meaning': (facts, row) => row.meaning(facts),
}
