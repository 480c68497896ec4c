/**
 * The steps that compare rates.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import fc from 'fast-check'
import { setLimits } from './key-limit-steps.system.js'
import { outage } from './outage-steps.system.js'
import {
  ackLast,
  end,
  HOUR_MS,
  maybe,
  ofSteps,
  playClaim,
  playEnqueue,
  SHORT_MS,
  settleBy,
  step,
  withoutAbsent,
} from './steps.system.js'

const message = fc
  .record({ key: fc.constantFrom(undefined, 'k', 'k', 'l', 'm'), priority: maybe(1), delayMs: maybe(SHORT_MS) })
  .map(withoutAbsent)
const request = fc.record({
  max: fc.integer({ min: 1, max: 9 }),
  take: fc.constant(false),
  skipKeys: maybe<string[]>(['k'], ['l', 'm']),
})

function enqueueUpTo(maxLength: number) {
  return step('enqueue', fc.array(message, { minLength: 1, maxLength }), playEnqueue)
}

function settingsWith(...rates: readonly { limit: number; perMs: number; perKey: boolean }[]) {
  return fc.record({
    rate: fc.constantFrom(...rates),
    perKey: fc.constantFrom(null, { concurrency: null, whenFailed: 'wait' }, { concurrency: 3, whenFailed: 'wait' }),
  })
}

/** No start of these rates ends during a sequence. Keys often become empty, and must keep their starts and their turns. */
export const rateSettings = settingsWith(
  { limit: 3, perMs: HOUR_MS, perKey: true },
  { limit: 7, perMs: HOUR_MS + 0.5, perKey: true },
  { limit: 12, perMs: HOUR_MS, perKey: true },
  { limit: 15, perMs: HOUR_MS, perKey: false },
)

export const rateSteps = ofSteps(
  { weight: 10, arbitrary: enqueueUpTo(4) },
  { weight: 8, arbitrary: step('claim', request, playClaim) },
  { weight: 6, arbitrary: ackLast },
  { weight: 3, arbitrary: settleBy(end) },
  { weight: 1, arbitrary: settleBy(outage) },
  { weight: 2, arbitrary: setLimits },
  {
    weight: 1,
    arbitrary: step('configure', rateSettings, (player, chosen, by) => player.driver(by).configure(chosen)),
  },
)

/** Each start of these rates ends before the next step. */
export const windowSettings = settingsWith(
  { limit: 1, perMs: SHORT_MS, perKey: true },
  { limit: 2, perMs: SHORT_MS, perKey: true },
  { limit: 3, perMs: SHORT_MS, perKey: false },
)

/** No key becomes empty, because each store would forget such a key at another step. */
export const windowSteps = ofSteps(
  { weight: 4, arbitrary: enqueueUpTo(9) },
  {
    weight: 8,
    arbitrary: step('claim, and wait', request, (...given) => playClaim(...given).finally(() => sleep(2 * SHORT_MS))),
  },
  { weight: 4, arbitrary: settleBy(end.filter(({ kind }) => kind === 'release')) },
)
