/** The comparison finds real regressions, and takes no jitter for one. A change of `draw.ts` needs new seeds. */
import { expect, it } from 'vitest'
import { NEWEST, TODAY } from '../../../support/releases/versions.js'
import { compare } from './compare.js'
import { compareChains } from './compare-chains.js'

it.each([
  ['a quota upstream of oneAtATime, downstream of a merge', 382, 'no more paid calls'],
  ['a quota upstream of oneAtATime, with perKey and long waits', 364, 'no more paid calls'],
  ['429s beside slow calls in an ordered branch', 411, 'no key waits longer'],
  ['502s and 429s of one tenant, under retryInPlace', 52, 'no key waits longer'],
])('finds that 0.8.0 serves a program worse than 0.7.0: %s', async (_, seed, rule) => {
  const [{ regressions }] = await compare(['45f73e93', 'b358e522'], [seed])
  expect(regressions.map((each) => each.rule)).toContain(rule)
})

it.each([
  {
    fault: 'no longer waits out outages',
    file: 'src/sinks/run-worker.ts',
    changes: { 'outlastOutages = true': 'outlastOutages = false' },
    rule: 'the same messages are done',
  },
  {
    fault: 'acks a message in an outage',
    file: 'src/engine/claims/failure.ts',
    changes: { "kind: 'requeue', delayMs, countAttempt: false, isWait: true, isOutage: true": "kind: 'ack'" },
    rule: 'no message is lost',
  },
])('finds a runWorker that $fault', async (planted) => {
  const all = await compare([NEWEST, TODAY], [4, 8, 12, 16], planted)
  expect(all.flatMap(({ regressions }) => regressions.map(({ rule }) => rule))).toContain(planted.rule)
})

it('finds in the chains that 0.14.0 aborts acked work at an end, and stops later than 0.13.0', async () => {
  const { broken } = await compareChains(['bfeafa80', 'dfe95eff'], { from: 1, count: 3_000 })
  expect(Object.keys(broken)).toEqual(
    expect.arrayContaining(['an end aborts nothing', 'no work begins after the deadline']),
  )
})

it('finds no difference between a release and itself, with other jitter', async () => {
  const seeds = Array.from({ length: 150 }, (_, at) => at + 1)
  const all = await compare([NEWEST, NEWEST], seeds)
  expect(all.filter(({ regressions }) => regressions.length > 0)).toEqual([])
  expect(all.filter(({ before, after }) => before[0].paid !== after[0].paid).length).toBeGreaterThan(10)
})
