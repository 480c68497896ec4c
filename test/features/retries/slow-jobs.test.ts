import { type Delivery, flatMapPayload, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { lastValueFrom, mergeMap as rxMergeMap, take } from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { HOUR, MINUTE, now } from '../../support/service-outages/kit.ts'

/** A long lease needs few renewals. */
const OPTIONS = { leaseMs: 10 * MINUTE }
const DAYS = { maxFrames: 30 * HOUR }
const job = () => wait(90 * MINUTE)
const jobWithAck = ({ ack }: Delivery<number>) => job().then(() => ack())

it.each([
  ['a handler', (source, signal) => run(pipe(source, mergeMap(job, 2)), { signal })],
  [
    'a part',
    (source, signal) =>
      run(
        pipe(
          source,
          flatMapPayload(() => [0]),
          mergeMap(job, 2),
        ),
        { signal },
      ),
  ],
  ['a subscriber that acks', (source) => lastValueFrom(source.pipe(rxMergeMap(jobWithAck), take(1)))],
])('a silent job of 90 minutes runs once in %s, with one warning', (_, work) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1, OPTIONS)
    const stuckAt: number[] = []
    const source = queue.source()
    source.events.subscribe(({ type }) => type === 'stuck' && stuckAt.push(now()))
    await work(source, stopAt(100 * MINUTE))
    expect([seen.acks, stuckAt.map((ms) => Math.floor(ms / HOUR))]).toEqual([['0'], [1]])
  }, DAYS),
)

it('a call that hangs loses its message after a day', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, OPTIONS)
    const starts: number[] = []
    const hangOnce = () => starts.push(Math.floor(now() / HOUR)) === 1 && new Promise(() => {})
    await queue.work(hangOnce, { concurrency: 2, signal: stopAt(25 * HOUR) })
    expect(starts).toEqual([0, 24])
  }, DAYS))
