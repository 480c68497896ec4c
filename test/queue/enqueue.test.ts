import { BackendError, drain, LimitError, mergeMap, PayloadError, pipe, type Queue } from 'millrace'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock } from '../support/fake-clock.ts'
import { expectStats, memoryQueue } from '../support/queues.ts'

aroundEach(onFakeClock)

describe('payloads and ids', () => {
  it('the id of a message that is done is a duplicate while its outcome is retained', async () => {
    const { queue } = memoryQueue({ retention: { maxOutcomes: 1 } })
    await queue.enqueue('a', { id: 'x' })
    await (await queue.receive())?.ack()
    expect(await queue.enqueue('b', { id: 'x' })).toEqual({ id: 'x', status: 'duplicate' })
    await queue.enqueue('c', { id: 'y' })
    await (await queue.receive())?.ack()
    expect(await queue.enqueue('b', { id: 'x' })).toEqual({ id: 'x', status: 'enqueued' })
  })

  it('the id of a purged message is free again', async () => {
    const { queue } = memoryQueue()
    await queue.enqueue('a', { id: 'x' })
    expect(await queue.purge()).toBe(1)
    expect(await queue.enqueue('a', { id: 'x' })).toMatchObject({ status: 'enqueued' })
    await (await queue.receive())?.deadLetter('no')
    expect(await queue.deadLetters.purge('x')).toBe(true)
    expect(await queue.enqueue('a', { id: 'x' })).toMatchObject({ status: 'enqueued' })
  })

  class Money {
    readonly cents: number

    constructor(cents: number) {
      this.cents = cents
    }
  }
  const cycle: { self?: unknown } = {}
  cycle.self = cycle
  it.each([
    ['payload.n', { n: 1n }],
    ['payload.at', { at: new Date(0) }],
    ['payload.price', { price: new Money(5) }],
    ['payload.list[1]', { list: [1, undefined] }],
    ['payload.rate', { rate: Number.NaN }],
    ['payload.tags', { tags: new Set([1]) }],
    ['payload.run', { run: () => 1 }],
    ['payload.self', cycle],
    ['payload', undefined],
    ['payload', Symbol('s')],
  ])('what JSON would change is refused, naming %s', async (field, payload) => {
    const { queue } = memoryQueue<unknown>()
    await expect(queue.enqueue(payload)).rejects.toBeInstanceOf(PayloadError)
    await expect(queue.enqueue(payload)).rejects.toMatchObject({ field })
    await expectStats(queue as Queue<unknown>, { enqueuedTotal: 0 })
  })

  it('a payload over the limit is refused before it is stored', async () => {
    const { queue } = memoryQueue({ limits: { maxPayloadBytes: 1_000 } })
    await expect(queue.enqueue('x'.repeat(1_000))).rejects.toBeInstanceOf(LimitError)
    await expect(queue.enqueueAll([{ payload: 'ok' }, { payload: 'x'.repeat(2_000) }])).rejects.toThrow(
      'maxPayloadBytes is 1000, but this request has 2002',
    )
    await expectStats(queue, { enqueuedTotal: 0 })
  })

  it('a full store refuses an enqueue at once, and keeps its messages', async () => {
    const { queue, backend } = memoryQueue()
    await queue.enqueue('there')
    const full = new BackendError('out of memory')
    const enqueue = backend.inject({ verb: 'enqueue', kind: 'fail-request', error: full })
    await expect(queue.enqueueAll([{ payload: 'a', id: 'a' }, { payload: 'b' }])).rejects.toThrow('out of memory')
    await enqueue.reached
    expect(backend.calls.filter((verb) => verb === 'enqueue')).toHaveLength(2)
    await expectStats(queue, { ready: 1, enqueuedTotal: 1 })
    expect(await queue.enqueue('a', { id: 'a' })).toMatchObject({ status: 'enqueued' })
    expect([await queue.tryTake(), await queue.tryTake(), await queue.tryTake()]).toEqual(['there', 'a', undefined])
    await expectStats(queue, { ackedTotal: 2, enqueuedTotal: 2 })
  })

  it('acks whose answers are lost leave nothing behind when outcomes are forgotten', async () => {
    const ids = Array.from({ length: 20 }, (_, index) => `id ${index}`)
    const { queue, backend } = memoryQueue({
      retention: { maxOutcomes: 2 },
      limits: { maxLength: ids.length, maxBytes: ids.length * '"x"'.length },
    })
    const entries = ids.map((id) => ({ payload: 'x', id }))
    for (let round = 1; round <= 2; round += 1) {
      // The second round has room and free ids only if the first has left nothing behind.
      const statuses = (await queue.enqueueAll(entries)).map(({ status }) => status)
      expect(statuses).toEqual(ids.map(() => 'enqueued'))
      backend.inject({ verb: 'settle', kind: 'fail-reply' })
      await drain(
        pipe(
          queue.source(),
          mergeMap(() => {}, 5),
        ),
      )
      await expectStats(queue, { ackedTotal: round * ids.length, ready: 0, claimed: 0, dead: 0 })
      const states = await Promise.all(ids.map(async (id) => (await queue.outcome(id, { timeoutMs: 0 })).state))
      expect(states.filter((state) => state === 'done')).toHaveLength(2)
      expect(states.filter((state) => state === 'unknown')).toHaveLength(18)
      await queue.configure({ retention: { maxOutcomes: 0 } })
      await queue.configure({ retention: { maxOutcomes: 2 } })
    }
  })
})
