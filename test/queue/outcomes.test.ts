import { type Backend, consume, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { filter, map } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { onFakeClock } from '../support/fake-clock.ts'
import { frames } from '../support/marbles/handlers.ts'
import { memoryQueue } from '../support/queues.ts'
import { tick } from '../support/wait.ts'

type Hints = ReturnType<ReturnType<Backend['open']>['arrivals']>

function withHints(backend: Backend, change: (hints: Hints) => Hints): Backend {
  return {
    ...backend,
    open(queue, owner) {
      const driver = backend.open(queue, owner)
      return { ...driver, arrivals: () => change(driver.arrivals()) }
    },
  }
}

async function waitForMany(queue: Queue<number>, count: number) {
  const enqueued = await queue.enqueueAll(Array.from({ length: count }, (_, payload) => ({ payload })))
  return enqueued.map(({ id }) => queue.outcome(id))
}

describe('many calls that wait for an outcome', () => {
  it('cost each hint the same, however many they are', () =>
    marbles(async ({ scheduler }) => {
      let looks = 0
      const get = (hint: object, field: PropertyKey) => {
        looks += 1
        return Reflect.get(hint, field)
      }
      const counted = map((hint: object) => new Proxy(hint, { get }))
      const backend = withHints(faultyBackend(memoryBackend({ scheduler })), (hints) => counted(hints) as Hints)
      const queue = new Queue<number>('q', { backend })
      const outcomes = await waitForMany(queue, 300)
      await frames(1)
      await consume(queue.source({ until: 'empty' }), () => {})
      expect((await Promise.all(outcomes)).filter(({ state }) => state === 'done')).toHaveLength(300)
      expect(looks).toBeLessThan(300 * 20)
    }))

  it('share one poll of 100 a second with the requests, which finds every end without a hint', () =>
    marbles(async ({ scheduler }) => {
      const backend = faultyBackend(memoryBackend({ scheduler }))
      const queue = new Queue<number>('q', {
        backend: withHints(
          backend,
          filter(({ kind }) => kind !== 'outcome'),
        ),
      })
      const outcomes = await waitForMany(queue, 300)
      const replies = Array.from({ length: 100 }, (_, payload) => queue.request(payload))
      await frames(500)
      const reads = () => backend.calls.filter((verb) => verb === 'outcome').length
      const before = reads()
      await frames(3_000)
      expect(reads() - before).toBe(300)
      await consume(queue.source({ until: 'empty' }), ({ payload }) => payload)
      expect((await Promise.all(outcomes)).filter(({ state }) => state === 'done')).toHaveLength(300)
      expect(await Promise.all(replies)).toEqual(replies.map((_, index) => index))
      expect(scheduler.frame).toBe(7_000)
    }))
})

it('a wait for the outcome of a purged or finished message settles', () =>
  onFakeClock(async () => {
    const { queue } = memoryQueue()
    await queue.enqueue('a', { id: 'a' })
    const removed = queue.outcome('a')
    await tick()
    await queue.cancel('a')
    expect(await removed).toEqual({ state: 'cancelled' })
    await queue.enqueue('b', { id: 'b' })
    const delivery = await queue.receive()
    await delivery?.ack({ ok: true })
    expect(await queue.outcome('b')).toEqual({ state: 'done', result: { ok: true } })
    expect(await queue.outcome('never', { timeoutMs: 10 })).toEqual({ state: 'unknown' })
  }))
