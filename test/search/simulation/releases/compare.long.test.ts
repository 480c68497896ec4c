/** These tests need the git history. `npm run simulate -- --compare --seed N` shows the plays of a seed. */
import { describe, expect, it } from 'vitest'
import { upTo } from '../../../support/pipelines.ts'
import { NEWEST, TODAY } from '../../../support/releases/versions.ts'
import { scaled } from '../../../support/scale.ts'
import { ACCEPTED } from './accepted.ts'
import { compare, unaccepted } from './compare.ts'

const seedsUpTo = (count: number) => upTo(count).map((index) => index + 1)

it.each([
  ['programs', 80],
  ['chains', 400],
] as const)('today plays %s as the last release does, except for the accepted kinds', async (subject, count) => {
  const seeds = seedsUpTo(scaled(count))
  const all = await compare({ subject, releases: [NEWEST, TODAY], seeds, kinds: ACCEPTED[subject] })
  expect(unaccepted(all)).toEqual([])
  expect(all.filter(({ before }) => before.faults.length > 0)).toEqual([])
})

// If one of these fails after a new kind, that kind is too wide.
describe('a change that is planted in the last release is reported, in spite of the accepted kinds', () => {
  it.each([
    {
      change: 'a backoff is 1 % longer',
      planted: { file: 'src/engine/delivery/failure/decide.ts', changes: { 'baseMs = 1_000,': 'baseMs = 1_010,' } },
      subject: 'programs',
      line: /^pipeline \d+: calledAt/,
    },
    {
      change: 'runWorker counts an outage as failed attempts',
      planted: { file: 'src/sinks/run-worker.ts', changes: { 'outlastOutages = true': 'outlastOutages = false' } },
      subject: 'programs',
      line: /^service \d+: ends\[\d+\]: "done" before, "dead" after/,
    },
    {
      change: 'a stop aborts a job one millisecond earlier',
      planted: {
        file: 'src/engine/source/stopping.ts',
        changes: { '#bounds = { drainMs,': '#bounds = { drainMs: drainMs - 1,' },
      },
      subject: 'chains',
      line: /^chain \d+: abortedAt/,
    },
  ] as const)('$change', async ({ planted, subject, line }) => {
    const all = await compare({
      subject,
      releases: [NEWEST, NEWEST],
      seeds: seedsUpTo(40),
      kinds: ACCEPTED[subject],
      planted,
    })
    expect(unaccepted(all)).toContainEqual(expect.stringMatching(line))
  })
})
