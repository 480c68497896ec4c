/** Takes the first message of several queues. */
import { delay, race } from 'abort-controller-x'
import { merge } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../support/marbles/handlers.ts'
import { expectStats, filled, memoryQueue } from '../support/queues.ts'

const NEVER = new AbortController().signal

describe('a race of abort-controller-x', () => {
  it('gives one message of three full queues, and leaves no claim on the others', async () => {
    const queues = (await Promise.all([filled('a'), filled('b'), filled('c')])).map(({ queue }) => queue)
    const winner = await race(NEVER, (signal) => queues.map((queue) => queue.receive({ signal })))
    await winner?.ack()
    const losers = queues.filter(({ name }) => name !== winner?.queue)
    expect(losers).toHaveLength(2)
    for (const queue of losers) await expectStats(queue, { ready: 1, claimed: 0 })
    for (const queue of losers) expect(await queue.tryReceive()).toMatchObject({ attempt: 1 })
  })

  it('loses no message to a take that does not win', async () => {
    const queues = (await Promise.all([filled('a'), filled('b')])).map(({ queue }) => queue)
    const winner = await race(NEVER, (signal) => queues.map((queue) => queue.take({ signal })))
    const left = await Promise.all(queues.map((queue) => queue.tryTake()))
    expect([winner, ...left].sort()).toEqual(['a', 'b', undefined])
  })

  it('leaves no claim, after however many ticks another promise fulfils', async () => {
    const { queue } = memoryQueue()
    const afterTicks = async (ticks: number): Promise<undefined> => {
      for (let tick = 0; tick < ticks; tick += 1) await undefined
    }
    for (let ticks = 0; ticks < 60; ticks += 1) {
      await queue.enqueue('a')
      const winner = await race(NEVER, (signal) => [queue.receive({ signal }), afterTicks(ticks)])
      await winner?.ack()
      await expectStats(queue, { claimed: 0 })
    }
  })

  it('waits for a message, or for its timeout', async () => {
    const [{ queue }, { queue: other }] = [memoryQueue(), memoryQueue()]
    const first = (ms: number) =>
      race(NEVER, (signal) => [queue.receive({ signal }), other.receive({ signal }), delay(signal, ms)])
    expect(await first(1)).toBeUndefined()
    const waiting = first(600_000)
    await other.enqueue('b')
    expect(await waiting).toMatchObject({ payload: 'b' })
  })

  it.each([0, 1, 2, 3, 4, 5])('holds the winner alone, or nothing, after an abort in frame %i', (frame) =>
    marbles(async ({ testQueue }) => {
      const latencies = (claim: string) => ({ latencies: { claim, settle: '-s-r' } })
      const queues = ['-s-r', '-s-r', '--s-r'].map((claim) => testQueue('a', undefined, latencies(claim)))
      const stop = new AbortController()
      const racing = race(stop.signal, (signal) => queues.map((queue) => queue.receive({ signal })))
      void frames(frame).then(() => stop.abort())
      const winner = await racing.catch((error) => void expect(error).toMatchObject({ name: 'AbortError' }))
      const claimed = queues.filter((queue) => queue.inspect().stats.claimed > 0).map(({ name }) => name)
      expect(claimed).toEqual(winner ? [winner.queue] : [])
      await winner?.ack()
    }),
  )
})

it('a loop over a merge claims only the message after which it is left', async () => {
  const queues = (await Promise.all([filled('a'), filled('b')])).map(({ queue }) => queue)
  for await (const delivery of merge(queues.map((queue) => queue.source()))) {
    await delivery.ack()
    break
  }
  const stats = await Promise.all(queues.map((queue) => queue.stats()))
  expect(stats).toMatchObject([
    { ackedTotal: 1, claimed: 0 },
    { ready: 1, claimed: 0 },
  ])
})
