/**
 * The steps that compare the limits of single keys.
 */
import * as fc from 'fast-check'
import { outage } from './outage-steps.real-time.ts'
import {
  ackLast,
  changeClaimLimits,
  claim,
  HOUR_MS,
  maybe,
  ofSteps,
  playEnqueue,
  settleBy,
  step,
  withoutAbsent,
} from './steps.real-time.ts'

const someKey = fc.constantFrom('k', 'k', 'l', 'm')
const limits = fc
  .record({
    concurrency: maybe(1, 2, 3, 5),
    rate: maybe({ limit: 1 }, { limit: 4 }, { limit: 20 }),
    rateLimits: maybe({ api: 7 }),
  })
  .map(withoutAbsent)
  .map((given) => (Object.keys(given).length > 0 ? given : null))

export const setLimits = step(
  'set the limits of a key',
  fc.tuple(someKey, limits),
  async (player, [key, chosen], by) => {
    await player.driver(by).setKeyLimits?.(key, chosen)
    return [await player.driver(by).keyLimits?.('k'), await player.driver(by).listKeyLimits?.({ limit: 2 })]
  },
)

export const keyLimitSteps = ofSteps(
  {
    weight: 6,
    arbitrary: step('enqueue', fc.array(fc.record({ key: someKey }), { minLength: 4, maxLength: 9 }), playEnqueue),
  },
  { weight: 12, arbitrary: claim },
  { weight: 8, arbitrary: setLimits },
  { weight: 4, arbitrary: ackLast },
  { weight: 2, arbitrary: settleBy(outage) },
  { weight: 1, arbitrary: changeClaimLimits },
)

export const keyLimitSettings = fc.record({
  perKey: fc.record({ concurrency: fc.constantFrom(1, 2), whenFailed: fc.constantFrom('wait', 'pass') }),
  rate: fc.constantFrom(null, { limit: 3, perMs: HOUR_MS, perKey: true }),
})
