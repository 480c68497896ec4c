/**
 * What each setting does after an operator has changed it, and the code has restarted with its own value. A store may keep a setting in
 * several places, so no scenario reads one back.
 */

import assert from 'node:assert/strict'
import type { QueueOptions, SettingChanges } from '../../src/contract/api/queue.ts'
import type { DriverFeatures } from '../../src/contract/driver/driver.ts'
import { LimitError, QueueFullError } from '../../src/contract/errors/errors.ts'
import type { SETTINGS, SettingName } from '../../src/contract/settings/settings.ts'
import type { Queue } from '../../src/queue.ts'
import { type Bench, type Concern, having, type Scenario, scenario, waitingScenario } from '../kit.ts'
import { drainPayloads, makeDeadLetters, nextNow } from '../steps.ts'
import { all, range } from '../wait.ts'

const HOUR_MS = 3_600_000
/** A probe tries so many messages. So this count shows that no limit holds. */
const ALL = 5
const IDS = range(ALL).map(String)
/** Stores differ in what they add to the size of a message. That is small beside this size. */
const LARGE = 'x'.repeat(10_000)

/** `configure` changes neither the codec nor `ephemeral`. */
type Name = Exclude<SettingName, 'codec' | 'ephemeral'>
type Field = {
  [N in Name]: (typeof SETTINGS)[N] extends object ? `${N}.${keyof (typeof SETTINGS)[N] & string}` : N
}[Name]

/** A value, and what the probe counts under it. */
type Value = readonly [value: unknown, count: number]

interface Setting {
  readonly low: Value
  readonly high: Value
  /** What the probe counts after `null` for the field, or for its whole group. Absent if `null` is no value for it. */
  readonly lifted?: { readonly field?: number; readonly group?: number }
  /** The other fields of the group. */
  readonly beside?: object
  readonly needs?: keyof DriverFeatures
  /** Time passes between the two steps of the probe. */
  readonly beforeWait?: (queue: Queue<string>) => Promise<unknown>
  readonly probe: (queue: Queue<string>) => Promise<number>
}

const fill = (queue: Queue<string>, payload = 'a'): Promise<unknown> =>
  queue.enqueueAll(IDS.map((id) => ({ id, payload, key: 'k' })))

async function finish(queue: Queue<string>, payload?: string): Promise<void> {
  await fill(queue, payload)
  await drainPayloads(queue)
}

async function countAccepted(queue: Queue<string>, payloadOf: (n: number) => string = () => LARGE): Promise<number> {
  for (const n of range(ALL)) {
    try {
      await queue.enqueue(payloadOf(n), { key: 'k' })
    } catch (error) {
      if (error instanceof QueueFullError || error instanceof LimitError) return n
      throw error
    }
  }
  return ALL
}

/** Claims all that the queue grants now, and settles none. */
async function countClaims(queue: Queue<string>): Promise<number> {
  let count = 0
  while (await queue.tryReceive()) count += 1
  return count
}

async function countStarts(queue: Queue<string>): Promise<number> {
  await fill(queue)
  return countClaims(queue)
}

async function countAttempts(queue: Queue<string>): Promise<number> {
  await queue.enqueue('a')
  let count = 0
  for (let next = await queue.tryReceive(); next; next = await queue.tryReceive()) {
    await next.requeue({ delayMs: 0 })
    count += 1
  }
  return count
}

async function countKnownIds(queue: Queue<string>): Promise<number> {
  const outcomes = await Promise.all(IDS.map((id) => queue.outcome(id)))
  return outcomes.filter(({ state }) => state === 'done').length
}

const countFinished = async (queue: Queue<string>): Promise<number> =>
  (await all(queue.peek({ state: 'finished' }))).length

const countDead = async (queue: Queue<string>): Promise<number> =>
  (await all(queue.deadLetters)).filter(({ id }) => IDS.includes(id)).length

/** How many of the old messages come before an urgent new one. */
const AGED = {
  beforeWait: (queue) => queue.enqueueAll(range(ALL, 1).map((priority) => ({ payload: 'old', priority }))),
  async probe(queue) {
    await queue.enqueue('urgent')
    return (await drainPayloads(queue)).indexOf('urgent')
  },
} satisfies Partial<Setting>

const COUNT = { low: [2, 2], high: [4, 4] } as const
const BYTES = { low: [25_000, 2], high: [45_000, 4] } as const
const TIME = { low: [1, 0], high: [HOUR_MS, ALL] } as const

/** The compiler names each field that this table lacks. */
const TABLE: Readonly<Record<Field, Setting>> = {
  maxDeliveries: { ...COUNT, probe: countAttempts },
  'ageing.stepMs': { ...AGED, low: [1, ALL], high: [HOUR_MS, 0], lifted: { group: 0 } },
  'ageing.cap': { ...AGED, ...COUNT, beside: { stepMs: 1 } },
  'limits.maxLength': { ...COUNT, lifted: { field: ALL }, probe: countAccepted },
  'limits.maxBytes': { ...BYTES, lifted: { field: ALL }, probe: countAccepted },
  'limits.maxPayloadBytes': { ...BYTES, probe: (queue) => countAccepted(queue, (n) => LARGE.repeat(n + 1)) },
  'limits.whenFull': { low: ['reject', 2], high: ['dropOldest', ALL], beside: { maxLength: 2 }, probe: countAccepted },
  'limits.maxClaimed': { ...COUNT, lifted: { field: ALL }, needs: 'claimLimits', probe: countStarts },
  'retention.outcomesMs': { ...TIME, beforeWait: finish, probe: countKnownIds },
  'retention.maxOutcomes': { ...COUNT, probe: (queue) => finish(queue).then(() => countKnownIds(queue)) },
  'retention.deadMs': {
    ...TIME,
    lifted: { field: ALL },
    needs: 'storageLimits',
    beforeWait: (queue) => makeDeadLetters(queue, IDS),
    probe: (queue) => makeDeadLetters(queue, ['later']).then(() => countDead(queue)),
  },
  'retention.maxDead': {
    ...COUNT,
    lifted: { field: ALL },
    needs: 'storageLimits',
    probe: (queue) => makeDeadLetters(queue, IDS).then(() => countDead(queue)),
  },
  'perKey.concurrency': { ...COUNT, lifted: { field: ALL, group: ALL }, needs: 'claimLimits', probe: countStarts },
  'perKey.whenFailed': {
    low: ['wait', 0],
    high: ['pass', 1],
    beside: { concurrency: 1 },
    needs: 'claimLimits',
    async probe(queue) {
      await fill(queue)
      await (await nextNow(queue)).requeue({ delayMs: HOUR_MS })
      return countClaims(queue)
    },
  },
  'perKey.maxLength': { ...COUNT, lifted: { field: ALL, group: ALL }, needs: 'keyLengths', probe: countAccepted },
  'rate.limit': {
    ...COUNT,
    lifted: { group: ALL },
    beside: { perMs: HOUR_MS },
    needs: 'claimLimits',
    probe: countStarts,
  },
  'rate.perMs': {
    low: [1, 1],
    high: [HOUR_MS, 0],
    beside: { limit: 1 },
    needs: 'claimLimits',
    beforeWait: (queue) => fill(queue).then(() => nextNow(queue)),
    probe: async (queue) => ((await queue.tryReceive()) ? 1 : 0),
  },
  'rate.perKey': {
    low: [false, 1],
    high: [true, ALL],
    beside: { limit: 1, perMs: HOUR_MS },
    needs: 'claimLimits',
    probe: (queue) => queue.enqueueAll(IDS.map((key) => ({ payload: 'a', key }))).then(() => countClaims(queue)),
  },
  'history.keepMs': { ...TIME, needs: 'history', beforeWait: finish, probe: countFinished },
  'history.maxMessages': {
    ...COUNT,
    lifted: { group: 0 },
    needs: 'history',
    probe: (queue) => finish(queue).then(() => countFinished(queue)),
  },
  'history.maxBytes': {
    ...BYTES,
    lifted: { field: ALL },
    needs: 'history',
    probe: (queue) => finish(queue, LARGE).then(() => countFinished(queue)),
  },
}

function scenarioOf([path, { low, high, lifted = {}, beside, needs, beforeWait, probe }]: [string, Setting]): Scenario {
  const [name, field] = path.split('.') as [Name, string?]
  const optionsOf = (value: unknown): object => ({ [name]: field ? { ...beside, [field]: value } : value })
  const changes = [
    ['raised', low[0], optionsOf(high[0]), high[1]],
    ['lowered', high[0], optionsOf(low[0]), low[1]],
    ['lifted', low[0], optionsOf(null), lifted.field],
    ['turned off', low[0], { [name]: null }, lifted.group],
  ] as const

  async function play(bench: Bench, prepare: (queue: Queue<string>) => Promise<void>): Promise<void> {
    for (const [verb, value, configured, expected] of changes.filter((change) => change[3] !== undefined)) {
      // An operator has changed another setting before the code gets this one.
      const first = bench.queue()
      await first.configure(field ? { maxDeliveries: 7 } : { limits: { maxLength: 7 } })
      const declared = optionsOf(value) as Partial<QueueOptions<string>>
      const deployed = await bench.peer(first, { ...declared, onWarning: () => {} })
      await deployed.size()
      await first.configure(configured as SettingChanges<string>)

      const restarted = await bench.peer(first, declared)
      await prepare(restarted)
      const count = await probe(restarted)
      assert.equal(count, expected, `${verb}: the probe has counted ${count}, and not ${expected}`)
    }
  }

  const title = `${path} acts as configure has set it, also after a restart`
  const need = needs && having(needs)
  if (!beforeWait) return scenario(title, (bench) => play(bench, async () => {}), need)
  return waitingScenario(title, (bench) => play(bench, (queue) => beforeWait(queue).then(() => bench.pass(20))), need)
}

export const configuredSettings: Concern = {
  name: 'configured settings',
  scenarios: Object.entries(TABLE).map(scenarioOf),
}
