/** For each limit of a queue: a value that the load of a play never comes near. */
import type { Random } from '../../../support/random.ts'
import { DAY, MINUTE, SECOND } from '../units.ts'
import type { Row, Setting } from './settings.ts'

type Draw = (random: Random) => Row['options']

/** A play has about 170 messages of 1,000 bytes, and up to 1,000 claims. */
const count = (random: Random) => 10 ** (4 + random.below(3))
const size = (random: Random) => 1_000 * count(random)
const whenFull = (random: Random) => random.pick(['reject', 'dropOldest'] as const)
/** 10,000 is the highest `limit`. */
const rate = (random: Random) => ({ limit: 10_000, perMs: random.pick([SECOND, 10 * MINUTE, 60 * MINUTE]) })

/** `undefined` marks a setting that limits nothing. A new setting needs an entry, or this file does not compile. */
export const ROOMY: Record<Setting, Draw | undefined> = {
  codec: undefined,
  maxDeliveries: () => ({ maxDeliveries: 1_000 }),
  'ageing.stepMs': undefined,
  'ageing.cap': undefined,
  'limits.maxLength': (random) => ({ limits: { maxLength: count(random) } }),
  'limits.maxBytes': (random) => ({ limits: { maxBytes: size(random), whenFull: whenFull(random) } }),
  'limits.maxPayloadBytes': () => ({ limits: { maxPayloadBytes: 100_000 } }),
  'limits.whenFull': (random) => ({ limits: { maxLength: count(random), whenFull: 'dropOldest' } }),
  'limits.maxClaimed': (random) => ({ limits: { maxClaimed: count(random) } }),
  'retention.outcomesMs': () => ({ retention: { outcomesMs: DAY } }),
  'retention.maxOutcomes': (random) => ({ retention: { maxOutcomes: count(random) } }),
  'retention.deadMs': () => ({ retention: { deadMs: DAY } }),
  'retention.maxDead': (random) => ({ retention: { maxDead: count(random) } }),
  'perKey.concurrency': (random) => ({ perKey: { concurrency: count(random) } }),
  'perKey.whenFailed': undefined,
  'perKey.maxLength': (random) => ({ perKey: { maxLength: count(random) }, limits: { whenFull: whenFull(random) } }),
  'rate.limit': () => ({ rate: { limit: 10_000, perMs: SECOND } }),
  'rate.perMs': (random) => ({ rate: rate(random) }),
  'rate.perKey': (random) => ({ rate: { ...rate(random), perKey: true }, perKey: {} }),
  'ephemeral.idleMs': () => ({ ephemeral: { idleMs: DAY } }),
  'history.keepMs': () => ({ history: { keepMs: DAY } }),
  'history.maxMessages': (random) => ({ history: { maxMessages: count(random) } }),
  'history.maxBytes': (random) => ({ history: { maxBytes: size(random) } }),
}
