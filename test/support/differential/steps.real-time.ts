/**
 * The steps of a random sequence. Each has a text, so that people can read a sequence on which backends differ.
 */
import { inspect } from 'node:util'
import * as fc from 'fast-check'
import {
  type Claim,
  DEFAULT_SETTINGS,
  type Limits,
  type NewMessage,
  type SettleCommand,
  type SharedSettings,
} from '../../../src/contract/driver/driver.ts'
import { followUpId } from '../../../src/contract/reserved/names.ts'
import { IDS, type Player, TOPIC } from './player.real-time.ts'

export interface Step {
  readonly text: string
  play(player: Player): Promise<unknown>
}

export const SHORT_MS = 5
export const HOUR_MS = 3_600_000

export function step<T>(
  name: string,
  data: fc.Arbitrary<T>,
  play: (player: Player, data: T, by: number) => Promise<unknown>,
) {
  return fc.tuple(data, fc.nat({ max: 1 })).map(
    ([chosen, by]): Step => ({
      text: `${name} ${inspect(chosen, { breakLength: Number.POSITIVE_INFINITY, depth: 9, maxStringLength: 20 })}${by ? ' by another client' : ''}`,
      play: (player) => play(player, chosen, by),
    }),
  )
}

/** Usually absent, to keep a sequence easy to read. */
export function maybe<const T>(...values: readonly T[]): fc.Arbitrary<T | undefined> {
  const absent = { weight: 3, arbitrary: fc.constant(undefined) }
  return fc.oneof({ withCrossShrink: true }, absent, { weight: 1, arbitrary: fc.constantFrom(...values) })
}

const id = fc.constantFrom(...IDS)
const ids = fc.array(id, { minLength: 1, maxLength: 3 })
const delayMs = fc.constantFrom(0, 0, 0, SHORT_MS, HOUR_MS)
const size = fc.nat({ max: 6 })

type Sketch = Partial<Omit<NewMessage, 'bytes'>> & { readonly size?: number | undefined }

const sketch: fc.Arbitrary<Sketch> = fc
  .record({
    id: fc.option(id, { nil: undefined, freq: 4 }),
    size,
    priority: maybe(1, 2, 3),
    delayMs: maybe(SHORT_MS, HOUR_MS),
    ttlMs: maybe(SHORT_MS, HOUR_MS),
    whenExpired: maybe('dead-letter' as const),
    ifExists: fc.constantFrom(undefined, undefined, undefined, 'keep' as const, 'replace' as const, 'again' as const),
    key: fc.constantFrom(undefined, undefined, 'k', 'l'),
    headers: maybe({ h: 'v' }),
  })
  .map(withoutAbsent)

export function withoutAbsent(fields: object): Sketch {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))
}

/** Makes the same ids on each backend. */
function messages(player: Player, sketches: readonly Sketch[]): NewMessage[] {
  return sketches.map(({ size: length = 0, ...fields }) => {
    player.newIds += 1
    return { id: `new ${player.newIds}`, bytes: Buffer.alloc(length, 'x'), priority: 0, delayMs: 0, ...fields }
  })
}

const enqueue = step('enqueue', fc.array(sketch, { minLength: 1, maxLength: 4 }), playEnqueue)

export function playEnqueue(player: Player, sketches: readonly Sketch[], by: number) {
  const batch = messages(player, sketches)
  return player.change(by, (driver, token) => driver.enqueue(batch, token))
}

export const claim = step('claim', fc.record({ max: fc.integer({ min: 1, max: 3 }), take: fc.boolean() }), playClaim)

export async function playClaim(
  player: Player,
  request: { max: number; take: boolean; skipKeys?: string[] },
  by: number,
) {
  const asked = { ...request, leaseMs: HOUR_MS, consumer: 'c' }
  const { claims, paused, limited, skipped, losses } = await player.change(by, (driver, token) =>
    driver.claim({ ...asked, token }),
  )
  const isRising = claims.every((each: Claim) => {
    const last = player.claims.at(-1)
    player.claims.push(each)
    return last === undefined || each.fence > last.fence
  })
  return { claims, paused, limited, skipped, isRising, missed: losses?.missed }
}

/** How many claims before the last one. */
export const back = fc.oneof(
  { weight: 4, arbitrary: fc.nat({ max: 3 }) },
  { weight: 1, arbitrary: fc.nat({ max: 20 }) },
)
const carry = fc.option(
  fc.array(fc.record({ to: fc.constantFrom('own', 'other'), message: sketch }), { maxLength: 2 }),
  {
    nil: undefined,
    freq: 3,
  },
)

export const end = fc.oneof(
  fc.record({ kind: fc.constant('ack' as const), result: maybe('result'), carry }),
  fc.record({
    kind: fc.constant('requeue' as const),
    delayMs,
    countAttempt: fc.boolean(),
    reason: maybe('no', 'x'.repeat(3_000)),
    stack: maybe('at requeue'),
  }),
  fc.record({ kind: fc.constant('release' as const), delivered: fc.boolean() }),
  fc.record({ kind: fc.constant('dead-letter' as const), reason: fc.constant('bad'), stack: maybe('at bad'), carry }),
)

const settle = settleBy(end)

export function settleBy(ends: typeof end) {
  return step(
    'settle',
    fc.array(fc.record({ back, end: ends }), { minLength: 1, maxLength: 3 }),
    (player, chosen, by) => {
      const commands = chosen.map(({ back: from, end: { ...fields } }) => {
        const carried = 'carry' in fields && fields.carry
        const { id: claimed, token } = player.claim(from)
        return {
          ...fields,
          id: claimed,
          token,
          ...('result' in fields && fields.result && { result: Buffer.from(fields.result) }),
          ...(carried && {
            carry: carried.map(({ to, message }) => ({
              queue: to === 'own' ? player.queue : `${player.queue}-other`,
              message: messages(player, [message])[0],
            })),
          }),
        } as SettleCommand
      })
      return player.change(by, (driver, token) => driver.settle(commands, token))
    },
  )
}

const renewal = fc.record({ back, progress: maybe('half') })
const renew = step('renew', renewal, (player, { back: from, progress }, by) => {
  const { id: claimed, token } = player.claim(from)
  const request = { id: claimed, token, leaseMs: HOUR_MS * 2, ...(progress && { progress: Buffer.from(progress) }) }
  return player.driver(by).renew([request])
})

export const cancel = step('cancel', id, (player, chosen, by) =>
  player.change(by, (driver, token) => driver.cancel(chosen, token)),
)
export const retry = step('retry', fc.oneof({ weight: 8, arbitrary: id }, id.map(followUpId)), (player, chosen, by) =>
  player.change(by, async (driver, token) => driver.retry?.(chosen, token)),
)
export const states = fc.uniqueArray(fc.constantFrom('ready', 'delayed', 'claimed', 'dead'), { minLength: 1 })
const purge = step('purge', states, (player, chosen, by) =>
  player.change(by, (driver, token) => driver.purge(chosen, 1_000, token)),
)
export const requeueDead = step('requeue the dead letters', ids, (player, chosen, by) =>
  player.change(by, (driver, token) => driver.requeueDead(chosen, token)),
)
const purgeDead = step('purge the dead letters', ids, (player, chosen, by) =>
  player.change(by, (driver, token) => driver.purgeDead(chosen, token)),
)
const pause = step('pause or resume', fc.constantFrom('resume', 'pause'), (player, verb, by) =>
  player.driver(by)[verb](),
)
const repeat = step('repeat the last request', fc.constant(undefined), (player) => player.repeat())

const limits: fc.Arbitrary<Limits> = fc.record({
  maxLength: fc.constantFrom(null, 3, 6),
  maxBytes: fc.constantFrom(null, 10, 20),
  whenFull: fc.constantFrom('reject', 'dropOldest'),
  maxPayloadBytes: fc.constantFrom(100, 5),
  maxClaimed: fc.constant(null),
})
const retention = fc.constantFrom(
  DEFAULT_SETTINGS.retention,
  { outcomesMs: 0, maxOutcomes: 10 },
  { outcomesMs: HOUR_MS, maxOutcomes: 2 },
)
const maxDeliveries = fc.constantFrom(2, 1, 3)

const changes: fc.Arbitrary<Partial<SharedSettings>> = fc.oneof(
  fc.record({ maxDeliveries }),
  fc.record({ limits }),
  fc.record({ retention }),
)
const configure = step('configure', changes, (player, chosen, by) => player.driver(by).configure(chosen))

const ageings = [
  { stepMs: HOUR_MS, cap: 65_535 },
  { stepMs: HOUR_MS, cap: 1 },
] as const

/** The settings with which a sequence begins. A backend may refuse another ageing later. */
export const settings: fc.Arbitrary<Partial<SharedSettings>> = fc.record({
  maxDeliveries,
  limits,
  retention,
  ageing: fc.constantFrom(null, ...ageings),
})

export const ofSteps = (...choices: fc.WeightedArbitrary<Step>[]): fc.Arbitrary<Step[]> =>
  fc.array(fc.oneof(...choices), { minLength: 1, maxLength: 50, size: 'max' })

const COMMON: fc.WeightedArbitrary<Step>[] = [
  { weight: 8, arbitrary: enqueue },
  { weight: 6, arbitrary: claim },
  { weight: 8, arbitrary: settle },
  { weight: 2, arbitrary: renew },
  { weight: 2, arbitrary: cancel },
  { weight: 4, arbitrary: retry },
  { weight: 1, arbitrary: purge },
  { weight: 2, arbitrary: requeueDead },
  { weight: 1, arbitrary: purgeDead },
  { weight: 1, arbitrary: pause },
  { weight: 2, arbitrary: repeat },
  { weight: 1, arbitrary: configure },
]

export const steps = ofSteps(...COMMON)

/** Limits on claims. Their times do not end during a sequence. */
const claimLimits: fc.Arbitrary<Partial<SharedSettings>> = fc.record({
  perKey: fc.constantFrom(
    null,
    { concurrency: null, whenFailed: 'wait' },
    { concurrency: 1, whenFailed: 'wait' },
    { concurrency: 2, whenFailed: 'pass' },
  ),
  rate: fc.constantFrom(
    null,
    null,
    { limit: 4, perMs: HOUR_MS, perKey: false },
    { limit: 2, perMs: HOUR_MS, perKey: true },
  ),
  limits: fc
    .tuple(fc.oneof(limits, fc.constant(DEFAULT_SETTINGS.limits)), fc.constantFrom(null, 2, 3))
    .map(([bounds, maxClaimed]) => ({ ...bounds, maxClaimed })),
})

export const changeClaimLimits = step('configure', claimLimits, (player, chosen, by) =>
  player.driver(by).configure(chosen),
)
const pauseKey = step(
  'pause or resume a key',
  fc.record({ verb: fc.constantFrom('resume', 'pause'), key: fc.constantFrom('k', 'l') }),
  (player, { verb, key }, by) => player.driver(by)[verb](key),
)
const rest = fc.record({
  kind: fc.constant('release' as const),
  delivered: fc.constant(true),
  restMs: fc.constant(HOUR_MS),
})

/** The settings and the steps for backends with limits on claims. */
export const limitedSettings = fc.tuple(settings, claimLimits).map(([others, chosen]) => ({ ...others, ...chosen }))

export const limitedSteps = ofSteps(
  ...COMMON,
  { weight: 2, arbitrary: changeClaimLimits },
  { weight: 2, arbitrary: pauseKey },
  { weight: 1, arbitrary: settleBy(rest) },
)

/** Many keys and large claims, so that one claim takes several turns of some keys. */
const keyedSketch: fc.Arbitrary<Sketch> = fc
  .record({
    key: fc.constantFrom(undefined, 'k', 'k', 'k', 'l', 'l', 'm', 'n', 'o'),
    priority: maybe(1),
    delayMs: maybe(SHORT_MS, SHORT_MS, HOUR_MS),
    ttlMs: maybe(HOUR_MS),
  })
  .map(withoutAbsent)
export const turnSettings = fc.record({
  perKey: fc.record({ concurrency: fc.constantFrom(null, null, 1, 2), whenFailed: fc.constantFrom('wait', 'pass') }),
  rate: fc.constantFrom(
    null,
    { limit: 3, perMs: HOUR_MS, perKey: true },
    { limit: 8, perMs: HOUR_MS, perKey: true },
    { limit: 30, perMs: HOUR_MS, perKey: false },
  ),
})
export const ackLast = step('ack the last claims', fc.integer({ min: 1, max: 8 }), (player, count, by) => {
  const commands = player.claims.slice(-count).map(({ id: claimed, token }) => ({ kind: 'ack', id: claimed, token }))
  return player.change(by, async (driver, token) => commands[0] && driver.settle(commands as SettleCommand[], token))
})
const skippingClaim = step(
  'claim',
  fc.record({ max: fc.integer({ min: 1, max: 12 }), take: fc.constant(false), skipKeys: fc.subarray([...'klmno']) }),
  playClaim,
)

/** The steps that compare the order of turns. */
export const turnSteps = ofSteps(
  { weight: 6, arbitrary: step('enqueue', fc.array(keyedSketch, { minLength: 4, maxLength: 12 }), playEnqueue) },
  {
    weight: 6,
    arbitrary: step('claim', fc.record({ max: fc.integer({ min: 1, max: 12 }), take: fc.constant(false) }), playClaim),
  },
  { weight: 6, arbitrary: skippingClaim },
  { weight: 4, arbitrary: ackLast },
  { weight: 4, arbitrary: settle },
  { weight: 1, arbitrary: pauseKey },
  {
    weight: 1,
    arbitrary: step('configure', turnSettings, (player, chosen, by) => player.driver(by).configure(chosen)),
  },
)

const publish = step('publish', sketch, (player, message) => {
  const batch = messages(player, [message])
  return player.change(TOPIC, (driver, token) => driver.enqueue(batch, token))
})

export const topicSteps = ofSteps(...COMMON, { weight: 10, arbitrary: publish })

const keyLimit = fc.record({
  concurrency: fc.constantFrom(null, 1),
  whenFailed: fc.constantFrom('wait', 'pass'),
  maxLength: fc.constantFrom(1, 2, 2, 3),
})
/** Often the queue itself has room, so that the limit of a key decides. */
const roomLimits = fc.oneof(
  limits,
  limits.map(({ whenFull }) => ({ ...DEFAULT_SETTINGS.limits, whenFull })),
)
const changeRoom = step(
  'configure',
  fc.oneof(fc.record({ perKey: keyLimit, limits: roomLimits }), claimLimits),
  (player, chosen, by) => player.driver(by).configure(chosen),
)
const publishMany = step('publish', fc.array(sketch, { minLength: 1, maxLength: 4 }), (player, sketches) => {
  const batch = messages(player, sketches)
  return player.change(TOPIC, (driver, token) => driver.enqueue(batch, token))
})

/** The settings and the steps for backends that limit the length of each key. */
export const roomSettings = fc.record({ maxDeliveries, retention, limits: roomLimits, perKey: keyLimit })

export const roomSteps = ofSteps(
  ...COMMON,
  { weight: 6, arbitrary: enqueue },
  { weight: 4, arbitrary: publishMany },
  { weight: 1, arbitrary: changeRoom },
)

/** As `roomSteps`, for a store without topics. */
export const queueRoomSteps = ofSteps(
  ...COMMON,
  { weight: 10, arbitrary: enqueue },
  { weight: 1, arbitrary: changeRoom },
)

const changeAgeing = step(
  'configure',
  fc.record({ ageing: fc.constantFrom(null, ...ageings, { stepMs: 2 * HOUR_MS, cap: 2 }) }),
  (player, chosen, by) => player.driver(by).configure(chosen),
)

/** Sequences whose keys take turns under an ageing, which changes after two thirds of the steps. */
export function withAgeing(keySettings: fc.Arbitrary<Partial<SharedSettings>>, keySteps: fc.Arbitrary<Step[]>) {
  return fc.tuple(
    fc.tuple(keySettings, fc.constantFrom(...ageings)).map(([chosen, ageing]) => ({ ...chosen, ageing })),
    fc.tuple(keySteps, changeAgeing).map(([all, change]) => all.toSpliced((2 * all.length) / 3, 0, change)),
  )
}

export const ephemeralSettings = settings.map((others) => ({ ...others, ephemeral: { idleMs: HOUR_MS } }))

/** A `deadMs` that ended during a sequence would end at another step in each store. */
const deadLimits = fc
  .record({ maxDead: fc.constantFrom(null, 0, 1, 2), deadMs: fc.constantFrom(null, HOUR_MS) })
  .map((bounds) => ({ retention: { ...DEFAULT_SETTINGS.retention, ...bounds } }))

export const deadSettings = fc
  .tuple(settings, deadLimits)
  .map(([others, chosen]) => ({ ...others, ...chosen, maxDeliveries: 1 }))

const enqueueDoomed = step('enqueue a message that expires at once', id, (player, chosen, by) => {
  const batch = messages(player, [{ id: chosen, ttlMs: 1, whenExpired: 'dead-letter' }])
  return player.change(by, (driver, token) => driver.enqueue(batch, token))
})

const laterDeadSteps = ofSteps(
  ...COMMON,
  { weight: 8, arbitrary: enqueueDoomed },
  { weight: 6, arbitrary: claim },
  { weight: 8, arbitrary: settleBy(end.filter(({ kind }) => kind === 'dead-letter')) },
  { weight: 2, arbitrary: step('configure', deadLimits, (player, chosen, by) => player.driver(by).configure(chosen)) },
)

/** Each sequence begins with some deaths, so that a short one reaches the bound too. */
export const deadSteps = fc
  .tuple(fc.array(enqueueDoomed, { minLength: 4, maxLength: 4 }), laterDeadSteps)
  .map((parts) => parts.flat())

/** Stores differ in what they add to the size of a finished message. Half of this is more than they add to a whole history. */
const LARGE = 100_000
const enqueueLarge = step('enqueue and cancel', fc.constantFrom(LARGE, 2 * LARGE), async (player, size, by) => {
  const [message] = messages(player, [{ size }])
  await player.change(by, (driver, token) => driver.enqueue([message], token))
  return player.change(by, (driver, token) => driver.cancel(message.id, token))
})

const historyLimits = fc.record({
  keepMs: fc.constant(HOUR_MS),
  maxMessages: fc.constantFrom(100, 3, 1),
  maxBytes: fc.constantFrom(null, 1.5 * LARGE, 3.5 * LARGE),
})
/** The numbers repeat and go back, as those of late renewals do. */
const newLines = fc.integer({ min: 2, max: 5 }).map((written) => ({
  written,
  lines: [written - 1, written].map((at) => ({ at, attempt: 1, text: `line ${at}` })),
}))
const renewWithLog = step('log', fc.record({ back, log: newLines }), (player, { back: from, log }, by) =>
  player.driver(by).renew([{ ...player.claim(from), leaseMs: HOUR_MS * 2, log }]),
)
const changeHistory = step('configure', fc.record({ history: fc.option(historyLimits) }), (player, chosen, by) =>
  player.driver(by).configure(chosen),
)

export const historySettings = fc.record({ maxDeliveries, retention, history: historyLimits })

export const historySteps = ofSteps(
  ...COMMON,
  { weight: 3, arbitrary: renewWithLog },
  { weight: 6, arbitrary: settleBy(fc.tuple(end, newLines).map(([chosen, log]) => ({ ...chosen, log }))) },
  { weight: 6, arbitrary: enqueueLarge },
  { weight: 2, arbitrary: changeHistory },
)
