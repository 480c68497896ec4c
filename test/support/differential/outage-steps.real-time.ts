/**
 * The steps that compare what the stores remember of outages.
 */
import * as fc from 'fast-check'
import { IDS } from './player.real-time.ts'
import {
  ackLast,
  back,
  cancel,
  changeClaimLimits,
  claim,
  end,
  HOUR_MS,
  maybe,
  ofSteps,
  playEnqueue,
  requeueDead,
  retry,
  SHORT_MS,
  type Step,
  settleBy,
  states,
  step,
  turnSettings,
  withoutAbsent,
} from './steps.real-time.ts'

const someKey = fc.constantFrom('k', 'l', 'm')
const keyFailure = fc.record({
  error: fc.constantFrom('refused', 'timed out'),
  isNew: fc.boolean(),
  probeMs: fc.constantFrom(0, HOUR_MS),
})
/** No delay reaches a time to live. Messages that such an end cuts short are due in the same millisecond, in any order. */
export const outage = fc.record({
  kind: fc.constant('requeue' as const),
  delayMs: fc.constantFrom(0, SHORT_MS, HOUR_MS, HOUR_MS),
  countAttempt: fc.constant(false),
  isWait: fc.constant(true),
  reason: fc.constant(undefined),
  stack: fc.constant(undefined),
  outage: fc.record({ ms: fc.nat(1_000), calls: fc.nat(9), key: fc.option(keyFailure, { nil: undefined }) }),
})
const outageSketch = fc
  .record({
    id: maybe(...IDS),
    key: fc.option(someKey, { nil: undefined }),
    ttlMs: maybe(2 * HOUR_MS),
    ifExists: maybe('replace', 'again'),
  })
  .map(withoutAbsent)
const advance = step('advance', fc.tuple(back, fc.constantFrom('1', '2')), (player, [from, cursor], by) =>
  player.driver(by).renew([{ ...player.claim(from), leaseMs: HOUR_MS * 2, newCursor: { bytes: Buffer.from(cursor) } }]),
)
const purgeKey = step('purge a key', fc.tuple(someKey, states), (player, [key, [state]], by) =>
  player.change(by, async (driver, token) => driver.purgeKey?.(key, state, { limit: 1_000 }, token)),
)
const resumeKey = step('end the waits of a key', someKey, async (player, key, by) => {
  await player.driver(by).resume(key)
  return player.driver(by).endOutageWaits?.(key, { limit: 1_000 })
})

const OUTAGES: fc.WeightedArbitrary<Step>[] = [
  { weight: 6, arbitrary: step('enqueue', fc.array(outageSketch, { minLength: 3, maxLength: 6 }), playEnqueue) },
  { weight: 12, arbitrary: claim },
  {
    weight: 12,
    arbitrary: settleBy(
      fc.oneof(
        outage,
        outage,
        end.filter((each) => !('carry' in each && each.carry)),
      ),
    ),
  },
  ...[ackLast, purgeKey, cancel, retry, requeueDead].map((arbitrary) => ({ weight: 1, arbitrary })),
]

export const markSteps = ofSteps(...OUTAGES)

export const keyOutageSteps = ofSteps(
  ...OUTAGES,
  { weight: 3, arbitrary: resumeKey },
  { weight: 2, arbitrary: advance },
  { weight: 1, arbitrary: changeClaimLimits },
)
export const keyOutageSettings = turnSettings.map(({ perKey }) => ({ perKey }))
