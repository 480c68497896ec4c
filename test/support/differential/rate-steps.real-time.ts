/**
 * The sequences that compare rates. Each runs under a rate for each key, and then under a rate of the queue.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import * as fc from 'fast-check'
import { setLimits } from './key-limit-steps.real-time.ts'
import { outage } from './outage-steps.real-time.ts'
import {
  ackLast,
  end,
  HOUR_MS,
  maybe,
  playClaim,
  playEnqueue,
  SHORT_MS,
  type Step,
  settleBy,
  step,
  withoutAbsent,
} from './steps.real-time.ts'

const message = fc
  .record({ key: fc.constantFrom(undefined, 'k', 'k', 'l', 'm'), priority: maybe(1), delayMs: maybe(SHORT_MS) })
  .map(withoutAbsent)
const request = fc.record({
  max: fc.integer({ min: 1, max: 9 }),
  take: fc.constant(false),
  skipKeys: maybe<string[]>(['k'], ['l', 'm']),
})

const enqueue = step('enqueue', fc.array(message, { minLength: 1, maxLength: 5 }), playEnqueue)
const enqueueFor = (keys: string) => step('enqueue', fc.constant([...keys].map((key) => ({ key }))), playEnqueue)
const claimOf = (max: number) => step('claim', fc.constant({ max, take: false }), playClaim)
const claimAndWait = (chosen: typeof request) =>
  step('claim, and wait', chosen, (...given) => playClaim(...given).finally(() => sleep(2 * SHORT_MS)))

const raiseLimit = step('raise the rate of a key', fc.constant('m'), async (player, key, by) =>
  player.driver(by).setKeyLimits?.(key, { rate: { limit: 5 } }),
)

function useQueueRate(limit: number, perMs: number) {
  const changes = fc.constant({ rate: { limit, perMs, perKey: false } })
  return step('configure', changes, (player, chosen, by) => player.driver(by).configure(chosen))
}

function settingsWith(limits: readonly number[], perMs: number) {
  return fc.record({
    rate: fc.constantFrom(...limits.map((limit) => ({ limit, perMs, perKey: true }))),
    perKey: fc.constantFrom(null, { concurrency: null, whenFailed: 'wait' }, { concurrency: 3, whenFailed: 'wait' }),
    ageing: fc.constantFrom(null, { stepMs: HOUR_MS, cap: 1 }),
  })
}

function repeated(count: number, choice: fc.Arbitrary<Step>): fc.Arbitrary<Step>[] {
  return Array.from({ length: count }, () => choice)
}

const anyLongStep = fc.oneof(
  { weight: 10, arbitrary: enqueue },
  { weight: 8, arbitrary: step('claim', request, playClaim) },
  { weight: 6, arbitrary: ackLast },
  { weight: 2, arbitrary: settleBy(end) },
  { weight: 1, arbitrary: settleBy(outage) },
  { weight: 3, arbitrary: setLimits },
)

/** No start ends during such a sequence. First the key k becomes empty, and must keep its start and its turn. */
export const longRates = fc.tuple(
  settingsWith([3, 4], HOUR_MS + 0.5),
  fc.tuple(
    ...[enqueueFor('klllmmm'), claimOf(1), ackLast, claimOf(3)],
    ...[enqueueFor('kkkkmmm'), raiseLimit, claimOf(9)],
    ...repeated(20, anyLongStep),
    useQueueRate(6, HOUR_MS),
    ...repeated(12, anyLongStep),
  ),
)

const anyShortStep = fc.oneof(
  { weight: 6, arbitrary: enqueue },
  { weight: 8, arbitrary: claimAndWait(request) },
  { weight: 3, arbitrary: settleBy(end.filter(({ kind }) => kind === 'release')) },
)

/** Each start ends before the next step. No key becomes empty, because each store would forget it at another step. */
export const shortRates = fc.tuple(
  settingsWith([1, 2], SHORT_MS),
  fc.tuple(
    enqueueFor('kkkkklllll'),
    ...repeated(8, anyShortStep),
    useQueueRate(2, SHORT_MS),
    ...[enqueueFor('nnn'), claimAndWait(fc.constant({ max: 9, take: false, skipKeys: ['k'] }))],
    ...repeated(4, anyShortStep),
  ),
)
