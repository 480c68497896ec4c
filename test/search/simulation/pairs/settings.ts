/** One row for each stored setting of a queue: a value that users give, and what the reference promises for it. */
import assert from 'node:assert/strict'
import { bytes, type QueueOptions } from 'millrace'
import type { SharedSettings } from 'millrace/driver'
import type { SettingName } from '../../../../src/contract/settings/settings.ts'
import { DAY, MINUTE, SECOND } from '../units.ts'
import { byKey, callsOf, endOf, type Facts, isDone, type Message } from './facts.ts'
import * as check from './meanings.ts'

type PathsOf<Name extends string, Value> = Value extends object ? `${Name}.${keyof Value & string}` : Name

/** Such as `'maxDeliveries'` and `'rate.perMs'`. A new setting or field needs a row, or this file does not compile. */
export type Setting = {
  [Name in SettingName]: PathsOf<Name, NonNullable<SharedSettings[Name]>>
}[SettingName]

export interface Row {
  readonly options: Partial<QueueOptions<unknown>>
  /** How many messages arrive at once, just before the trouble. Default 40. */
  readonly backlog?: number
  /** The default is a text of 1,000 bytes, without a key. */
  readonly entryOf?: (n: number) => Partial<Pick<Message, 'payload' | 'key' | 'priority'>>
  /** The error with which the setting may refuse an enqueue. */
  readonly refusal?: string
  /** Throws if the setting has lost its documented meaning. */
  meaning(facts: Facts): void | Promise<void>
}

const tenants = (n: number) => ({ key: `tenant ${n % 6}` })
const priorities = (n: number) => ({ priority: 5 * (n % 3) })
const doneOf = ({ messages }: Facts) => messages.filter(isDone)
const badOf = ({ messages }: Facts) => messages.filter(({ isBad }) => isBad)
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

export const SETTINGS: Record<Setting, Row> = {
  codec: {
    options: { codec: bytes() },
    entryOf: (n) => ({ payload: Uint8Array.of(n, 0, 255) }),
    meaning({ messages }) {
      for (const { id, payload } of callsOf(messages)) assert.deepEqual([...(payload as Uint8Array)], [+id, 0, 255])
    },
  },
  maxDeliveries: {
    options: { maxDeliveries: 3 },
    meaning(facts) {
      for (const { calls } of badOf(facts)) assert.equal(calls.length, 3)
    },
  },

  'ageing.stepMs': {
    options: { ageing: { stepMs: SECOND } },
    entryOf: priorities,
    meaning: (facts) => check.assertOrder(facts, ({ enqueuedAt, priority }) => enqueuedAt + priority * SECOND),
  },
  'ageing.cap': {
    options: { ageing: { stepMs: SECOND, cap: 5 } },
    entryOf: priorities,
    meaning: (facts) => check.assertOrder(facts, ({ priority }) => Number(priority > 5)),
  },

  'limits.maxLength': {
    options: { limits: { maxLength: 30 } },
    refusal: 'QueueFullError',
    meaning: (facts) => check.assertLength(30, facts),
  },
  'limits.maxBytes': {
    options: { limits: { maxBytes: 32_768 } },
    refusal: 'QueueFullError',
    meaning: (facts) => check.assertLength(32, facts),
  },
  'limits.maxPayloadBytes': {
    options: { limits: { maxPayloadBytes: 4_096 } },
    entryOf: (n) => (n === 45 ? { payload: 'x'.repeat(5_000) } : {}),
    refusal: 'LimitError',
    meaning({ messages }) {
      const refusedIds = messages.filter(({ refusal }) => refusal === 'LimitError').map(({ id }) => id)
      assert.deepEqual(refusedIds, ['45'])
    },
  },
  'limits.whenFull': {
    options: { limits: { maxLength: 100, whenFull: 'dropOldest' } },
    backlog: 150,
    meaning(facts) {
      check.assertLength(100, facts)
      const newest = facts.messages.slice(-50).filter(({ refusal }) => !refusal)
      const dropped = newest.filter((each) => !isDone(each) && !check.wasLongestReady(each, facts))
      check.assertNone(dropped, 'of the newest messages were dropped')
    },
  },
  'limits.maxClaimed': {
    options: { limits: { maxClaimed: 3 } },
    meaning({ samples }) {
      const counts = samples.map(({ claimed }) => claimed)
      check.assertAtMost(3, counts, 'messages were claimed')
    },
  },

  'retention.outcomesMs': {
    options: { retention: { outcomesMs: MINUTE } },
    meaning: async (facts) => check.assertKeptFor(MINUTE, doneOf(facts), await check.idsWithOutcome(facts)),
  },
  'retention.maxOutcomes': {
    options: { retention: { maxOutcomes: 20 } },
    meaning: async (facts) => check.assertKeptNewest(20, doneOf(facts), await check.idsWithOutcome(facts)),
  },
  'retention.deadMs': {
    options: { retention: { deadMs: 5 * MINUTE } },
    async meaning(facts) {
      check.assertKeptFor(5 * MINUTE, badOf(facts), await check.idsOfDead(facts))
      await sleep(4 * MINUTE)
      assert.deepEqual(await check.idsOfDead(facts), [])
    },
  },
  'retention.maxDead': {
    options: { retention: { maxDead: 2 } },
    meaning: async (facts) => check.assertKeptNewest(2, badOf(facts), await check.idsOfDead(facts)),
  },

  'perKey.concurrency': {
    options: { perKey: { concurrency: 1 } },
    entryOf: tenants,
    meaning(facts) {
      check.assertOneCallPerKey(facts)
      for (const calls of byKey(facts.messages).map(callsOf)) {
        const late = calls.filter(({ id }, at) => Number(id) < Number(calls[at - 1]?.id))
        check.assertNone(late, 'messages were overtaken within their key')
      }
    },
  },
  'perKey.whenFailed': {
    options: { perKey: { concurrency: 1, whenFailed: 'pass' } },
    entryOf: tenants,
    meaning(facts) {
      check.assertOneCallPerKey(facts)
      const late = doneOf(facts).filter((each) => endOf(each) > each.sentAt + 10 * SECOND)
      if (facts.trouble === 'bad messages') check.assertNone(late, 'messages waited for the retries of another')
    },
  },
  'perKey.maxLength': {
    options: { perKey: { maxLength: 5 } },
    entryOf: tenants,
    refusal: 'QueueFullError',
    meaning: (facts) => check.assertLengthOfKeys(5, facts),
  },

  'rate.limit': {
    options: { rate: { limit: 10, perMs: SECOND } },
    meaning: ({ messages }) => check.assertRate(10, SECOND, messages),
  },
  'rate.perMs': {
    options: { rate: { limit: 300, perMs: DAY } },
    backlog: 120,
    async meaning(facts) {
      facts.send(150)
      await sleep(MINUTE)
      check.assertRate(300, DAY, facts.messages)
    },
  },
  'rate.perKey': {
    options: { rate: { limit: 100, perMs: DAY, perKey: true } },
    backlog: 80,
    entryOf: (n) => ({ key: n % 3 === 0 || n > 150 ? 'anna' : `tenant ${n % 3}` }),
    async meaning(facts) {
      facts.send(80)
      await sleep(MINUTE)
      for (const messages of byKey(facts.messages)) check.assertRate(100, DAY, messages)
      assert.ok(doneOf(facts).length > 100, 'the keys have shared one rate')
    },
  },

  'ephemeral.idleMs': {
    options: { ephemeral: { idleMs: MINUTE } },
    async meaning(facts) {
      await sleep(2 * MINUTE)
      assert.ok((await facts.queue.stats()).enqueuedTotal > 0, 'the queue was deleted while its workers waited')
      facts.stopWorkers()
      await sleep(2 * MINUTE)
      assert.ok((await facts.queue.stats()).enqueuedTotal === 0, 'the unused queue has stayed')
    },
  },

  'history.keepMs': {
    options: { history: { keepMs: MINUTE } },
    meaning: async (facts) => check.assertKeptFor(MINUTE, doneOf(facts), await check.idsInHistory(facts)),
  },
  'history.maxMessages': {
    options: { history: { maxMessages: 20 } },
    meaning: async (facts) => check.assertKeptNewest(20, doneOf(facts), await check.idsInHistory(facts)),
  },
  'history.maxBytes': {
    options: { history: { maxBytes: 32_768 } },
    async meaning(facts) {
      const ids = await check.idsInHistory(facts)
      assert.ok(ids.length >= 20 && ids.length <= 32, `the history has ${ids.length} messages of 1,000 bytes`)
      check.assertKeptNewest(ids.length, doneOf(facts), ids)
    },
  },
}
