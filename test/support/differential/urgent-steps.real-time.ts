/**
 * Urgent messages during a newsletter: for new keys, for keys that have had their turn, and for keys that wait for it.
 */
import * as fc from 'fast-check'
import { IDS } from './player.real-time.ts'
import {
  ackLast,
  cancel,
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
} from './steps.real-time.ts'

const CUSTOMERS = [...'klmnopqrstuv']
const BULK = 5

function newsletterTo(keys: fc.Arbitrary<string[]>) {
  return step('enqueue a newsletter', keys, (player, chosen, by) =>
    playEnqueue(
      player,
      chosen.map((key) => ({ key, priority: BULK })),
      by,
    ),
  )
}

/** The ids are those whose explanations the test compares. */
const code = fc
  .record({
    id: fc.constantFrom(undefined, ...IDS),
    ifExists: maybe('again' as const),
    key: fc.constantFrom(undefined, ...CUSTOMERS, ...'wxyz'),
    priority: maybe(1, 2, BULK, BULK + 1),
    delayMs: maybe(SHORT_MS, 0),
  })
  .map(withoutAbsent)

export const urgentSettings = fc.record({
  ageing: fc.constant({ stepMs: HOUR_MS, cap: BULK }),
  perKey: fc.record({ concurrency: fc.constantFrom(null, 1), whenFailed: fc.constantFrom('wait', 'pass') }),
  rate: fc.constantFrom(null, null, { limit: 3, perMs: HOUR_MS, perKey: true }),
})

const laterSteps = ofSteps(
  { weight: 2, arbitrary: newsletterTo(fc.subarray(CUSTOMERS, { minLength: 1 })) },
  { weight: 6, arbitrary: step('enqueue', fc.array(code, { minLength: 1, maxLength: 3 }), playEnqueue) },
  {
    weight: 8,
    arbitrary: step('claim', fc.record({ max: fc.integer({ min: 1, max: 3 }), take: fc.constant(false) }), playClaim),
  },
  { weight: 5, arbitrary: ackLast },
  { weight: 2, arbitrary: settleBy(end) },
  { weight: 1, arbitrary: cancel },
)

export const urgentSteps = fc
  .tuple(newsletterTo(fc.constant(CUSTOMERS)), laterSteps)
  .map(([first, later]) => [first, ...later])
