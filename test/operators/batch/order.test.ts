/** What `docs/manual/order.md` says about batches on an ordered queue, and its recipe for a digest. */
import { batch, filter, mapPayload, mergeMap, PipelineError, pipe, retryLater, runWorker } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'

const USERS = ['ada', 'bob', 'eve']

describe('on an ordered queue', () => {
  /** Handles ten events of each user. The first call with Bob's third event fails. Returns the batches that have succeeded. */
  async function play(helpers, options = {}) {
    const { queue } = await numbers(helpers, 0, { perKey: { concurrency: 1 } })
    await queue.enqueueAll(USERS.flatMap((key) => upTo(10).map((payload) => ({ payload, key }))))
    const batches: { key: string; payload: number }[][] = []
    const apply = async (members) => {
      await wait(5)
      if (members.some(({ key, payload, attempt }) => key === 'bob' && payload === 2 && attempt === 1))
        throw new Error('try again')
      batches.push(members.map(({ key, payload }) => ({ key, payload })))
    }
    const steps = [retryLater({ baseMs: 100 }), batch({ size: 100, withinMs: 50, ...options }), mergeMap(apply, 4)]
    await runWorker(queue.source({ until: 'idle' }).pipe(...steps), quiet)
    return batches
  }

  it('batch without "by" keeps the order of each key through a retry, and fills a batch with several keys', () =>
    marbles(async (helpers) => {
      const batches = await play(helpers)
      const byUser = Map.groupBy(batches.flat(), ({ key }) => key)
      for (const user of USERS) expect(byUser.get(user)?.map(({ payload }) => payload)).toEqual(upTo(10))
      expect(batches[0]?.map(({ key }) => key)).toEqual(USERS)
    }))

  it('batch by the message key makes batches of one message', () =>
    marbles(async (helpers) => {
      const batches = await play(helpers, { by: ({ key }) => key })
      expect(batches.map(({ length }) => length)).toEqual(Array(30).fill(1))
    }))
})

it('a digest sends each event once and in order, with two workers, a failure, and events that arrive during a call', () =>
  marbles(async (helpers) => {
    const { queue: digests } = await numbers(helpers, 0)
    const table = new Set<{ user: string; id: number }>()
    const sent = new Map(USERS.map((user) => [user, [] as number[][]]))
    const sending = new Set<string>()
    let calls = 0
    let overlaps = 0
    const send = async ({ payload: user }) => {
      const events = [...table].filter((event) => event.user === user)
      if (events.length === 0) return
      if (sending.has(user)) overlaps += 1
      sending.add(user)
      await wait(1_500)
      sending.delete(user)
      calls += 1
      if (calls === 2) throw new Error('try again')
      sent.get(user)?.push(events.map(({ id }) => id))
      for (const event of events) table.delete(event)
    }
    const options = { concurrency: 8, signal: stopAt(20_000), ...quiet }
    const workers = Promise.all([digests.runWorker(send, options), digests.runWorker(send, options)])

    for (const id of upTo(50)) {
      for (const user of USERS) {
        table.add({ user, id })
        await digests.enqueue(user, { id: user, ifExists: 'again', delayMs: 200, maxDelayMs: 1_000 })
      }
      await wait(100)
    }
    await workers

    for (const ofUser of sent.values()) {
      expect(ofUser.flat()).toEqual(upTo(50))
      expect(ofUser.length).toBeLessThanOrEqual(6)
    }
    expect(overlaps).toBe(0)
  }))

it.each([
  ['mapPayload', mapPayload(String)],
  ['mapPayload with a concurrency', mapPayload(String, { concurrency: 2 })],
  ['filter', filter(Boolean, { otherwise: 'ack' })],
])('%s after batch fails with an error that names mapBatch, and returns the messages', (_, operator) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const flow = pipe(queue.source(), batch({ size: 3, withinMs: 10 }), operator, mergeMap(String, 1))
    const error = await runWorker(flow).catch((thrown) => thrown)
    expect(error).toBeInstanceOf(PipelineError)
    expect(error.message).toContain('use mapBatch()')
    expect(await queue.stats()).toMatchObject({ ready: 3, claimed: 0 })
    expect((await Array.fromAsync(queue.peek())).map(({ attempt }) => attempt)).toEqual([1, 1, 1])
  }),
)
