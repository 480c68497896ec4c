/** RxJS's `filter` drops a delivery, while other messages keep the worker busy. */
import { flatMapPayload, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { stopAt, upTo, wait } from '../../../support/pipelines.ts'

const LEASE_MS = 1_000

/** The message `bad` comes first, and then one every 100 ms. The worker stops after three leases. */
async function play(operators: rx.OperatorFunction<unknown, unknown>[], options = {}) {
  const seen = { warnings: [] as string[], bad: undefined, acked: 0 }
  await marbles(
    async ({ testQueue }) => {
      const queue = testQueue('', {}, { leaseMs: LEASE_MS, onWarning: ({ message }) => seen.warnings.push(message) })
      await queue.enqueue('bad', { id: 'bad' })
      await queue.enqueueAll(upTo(25).map((index) => ({ payload: 'good', delayMs: 100 * index + 300 })))
      await run(
        pipe(
          queue.source(options),
          ...operators,
          mergeMap(() => wait(10), 4),
        ),
        { signal: stopAt(3 * LEASE_MS), graceMs: 0 },
      )
      seen.bad = await queue.get('bad')
      seen.acked = queue.inspect().stats.ackedTotal
    },
    { maxFrames: 10 * LEASE_MS },
  )
  return seen
}

const dropsBad = (onDropped = (_) => {}) => rx.filter((job) => job.payload !== 'bad' || void onDropped(job))

it.each([
  ['message', [dropsBad()]],
  ['part', [flatMapPayload((payload) => ['good', payload]), dropsBad()]],
])(
  'a dropped %s costs an attempt after a lease, a warning names the cure, and the worker goes on',
  async (_, operators) => {
    const { bad, acked, warnings } = await play(operators)
    expect(bad).toMatchObject({ attempts: 1, reason: expect.stringContaining('has dropped') })
    expect(acked).toBe(25)
    expect(warnings.join()).toMatch(/has dropped message "bad".*import filter from millrace/)
  },
)

it('a dropped message of a quiet queue fails while another source keeps the handler busy', () =>
  marbles(async ({ testQueue }) => {
    const options = { leaseMs: LEASE_MS, onWarning() {} }
    const [quiet, busy] = [testQueue('a', { a: 'bad' }, options), testQueue('b', {}, options)]
    const sources = rx.merge(pipe(quiet.source(), dropsBad()), busy.source())
    await run(
      pipe(
        sources,
        mergeMap(() => wait(2 * LEASE_MS), 4),
      ),
      { signal: stopAt(1.5 * LEASE_MS), graceMs: 0 },
    )
    expect(await quiet.get('a')).toMatchObject({ attempts: 1 })
  }))

it('a job that is acked by hand is spared while it reports progress', async () => {
  async function work(job): Promise<void> {
    for (const _ of upTo(5)) job.progress(await wait(LEASE_MS / 2))
    await job.ack()
  }
  expect(await play([dropsBad(work)])).toMatchObject({ acked: 26, warnings: [] })
})

it('a job that is acked by hand is spared for the time of an extend, and no longer', async () => {
  const work = (job) => job.extend(2.8 * LEASE_MS).then(() => wait(2.5 * LEASE_MS).then(job.ack))
  expect(await play([dropsBad(work)])).toMatchObject({ acked: 26, warnings: [] })
  const { bad } = await play([dropsBad((job) => job.extend(1.5 * LEASE_MS))])
  expect(bad).toMatchObject({ attempts: 1, reason: expect.stringContaining('has dropped') })
})

it('an extend also spares such a job in an idle flow', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a', { a: 'bad' }, { leaseMs: 100, onWarning() {} })
    const work = (job) => job.extend(400).then(() => wait(300).then(job.ack))
    await run(
      pipe(
        queue.source(),
        dropsBad(work),
        mergeMap(() => {}, 1),
      ),
      { signal: stopAt(500) },
    )
    expect(await queue.get('a')).toMatchObject({ state: 'done' })
  }))

it('a job that is acked by hand is spared if the source has a credit', async () => {
  const work = (job) => wait(2.5 * LEASE_MS).then(() => job.ack())
  expect(await play([dropsBad(work)], { credit: 10 })).toMatchObject({ acked: 26, warnings: [] })
})

it.each([
  ['delay', rx.mergeMap((job) => rx.of(job).pipe(rx.delay(job.id === 'bad' ? 2.5 * LEASE_MS : 0)))],
  ['a slow call', rx.mergeMap((job) => wait(job.id === 'bad' ? 2.5 * LEASE_MS : 0).then(() => job))],
])('a message that waits in %s is not dropped', async (_, operator) => {
  expect(await play([operator])).toMatchObject({ acked: 26, warnings: [] })
})
