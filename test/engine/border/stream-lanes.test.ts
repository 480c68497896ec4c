/** A helper of a Node stream with a `concurrency` gets a message for each free lane. */
import { type Delivery, toReadable } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

const TRIP = { request: 1, reply: 1 }
const latencies = { claim: TRIP, settle: TRIP }

function acking(work: (row: Delivery<number>) => Promise<unknown>) {
  return (row: Delivery<number>) => work(row).then(() => row.ack())
}

it('forEach fills its lanes, and begins the messages in their order', () =>
  marbles(async (helpers) => {
    const [{ queue, seen }, work] = [await numbers(helpers, 200, { latencies }), worker<number>(10)]
    await toReadable(queue.source({ until: 'empty' })).forEach(acking(work), { concurrency: 32 })
    expect(work.most).toBeGreaterThanOrEqual(30)
    expect(work.done).toEqual(upTo(200))
    expect(seen.mostClaims).toBeLessThanOrEqual(32 + 2)
  }))

it('the credit of the source bounds the claims', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 50, { latencies })
    await toReadable(queue.source({ until: 'empty', credit: 5 })).forEach(acking(worker(10)), { concurrency: 32 })
    expect(seen.mostClaims).toBe(5)
    expect(seen.acks).toHaveLength(50)
  }))

it('a slow helper upstream gets no messages for the lanes of a later one', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 20, { latencies })
    const slowly = (row: Delivery<number>) => wait(100).then(() => row)
    await toReadable(queue.source({ until: 'empty' }))
      .map(slowly)
      .forEach(acking(worker(1)), { concurrency: 32 })
    expect(seen.mostClaims).toBeLessThanOrEqual(4)
  }))

it('a throw fails one message, and the others go back', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 100, { latencies, maxDeliveries: 1 })
    const work = ({ payload }: Delivery<number>) =>
      wait(10).then(() => payload === 20 && Promise.reject(new Error('no')))
    const source = queue.source()
    await expect(toReadable(source).forEach(acking(work), { concurrency: 16 })).rejects.toThrow('no')
    await source.stop()
    expect(queue.inspect().stats).toMatchObject({ claimed: 0, dead: 1 })
  }))

it.each(upTo(20))('an abort after %i ms leaves no claim behind, and costs no attempt', (ms) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 40, { latencies, maxDeliveries: 1 })
    const reading = toReadable(queue.source(), { signal: stopAt(ms) }).forEach(acking(worker(3)), { concurrency: 8 })
    await expect(reading).rejects.toMatchObject({ name: 'AbortError' })
    await wait(20)
    expect(queue.inspect().stats).toMatchObject({ claimed: 0, dead: 0 })
  }),
)
