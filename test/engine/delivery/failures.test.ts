import { collect, consume, deadLetter, mergeMap, pipe, retryLater, run } from 'millrace'
import { aroundEach, describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/events.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { expectStats, memoryQueue, queueOn } from '../../support/queues.ts'

aroundEach(onFakeClock)

describe('failures', () => {
  it('when the dead-letter queue is full, the message stays in its queue, and the source reports the error', async () => {
    const { queue, backend } = memoryQueue()
    const full = queueOn(backend, { limits: { maxLength: 1 } })
    await full.enqueue('there')
    await queue.enqueue('a')
    const source = queue.source({ until: 'empty' })
    const events = eventsOf(source)
    await run(
      pipe(
        source,
        deadLetter({ to: full, when: () => true }),
        mergeMap(() => {
          throw new Error('no')
        }, 1),
      ),
    )
    expect(events).toContainEqual({
      type: 'error',
      error: expect.objectContaining({ code: 'ERR_MILLRACE_QUEUE_FULL' }),
    })
    await expectStats(queue, { delayed: 1, forwardedTotal: 0 })
    expect(await full.size()).toBe(1)
  })

  it('the failure policies decide whichever way an attempt fails', async () => {
    const { queue, backend } = memoryQueue()
    const refused = queueOn(backend)
    const boom = () => {
      throw new Error('boom')
    }
    const flow = () => pipe(queue.source({ until: 'empty' }), deadLetter({ to: refused, when: () => true }))
    await queue.enqueue('thrown')
    await run(pipe(flow(), mergeMap(boom, 1)))
    await queue.enqueue('failed by hand')
    for await (const delivery of flow()) await delivery.fail(new Error('by hand'))
    await queue.enqueue('consumed')
    await consume(flow(), boom)
    expect(await refused.size()).toBe(3)
    await expectStats(queue, { forwardedTotal: 3, ready: 0 })
  })

  it('a message that always fails becomes a dead letter after growing delays', async () => {
    const { queue } = memoryQueue({ maxDeliveries: 3 })
    await queue.enqueue('a', { id: 'a' })
    const delays: number[] = []
    const backoff = (attempt: number) => {
      delays.push(attempt * 5)
      return attempt * 5
    }
    await run(
      pipe(
        queue.source({ until: 'idle' }),
        retryLater(backoff),
        mergeMap(({ attempt }) => {
          throw new Error(`attempt ${attempt}`)
        }, 1),
      ),
    )
    expect(delays).toEqual([5, 10, 15])
    for await (const letter of queue.deadLetters) {
      expect(letter).toMatchObject({ id: 'a', attempts: 3, reason: 'Error: attempt 3' })
      expect(letter.errors).toHaveLength(3)
    }
    await expectStats(queue, { dead: 1 })
  })

  it('a message that does not decode is reported, and does not hold up the others', async () => {
    const { queue, backend } = memoryQueue()
    await queue.stats()
    const store = backend.open(queue.name, { close: () => Promise.resolve() })
    const hollow = { id: 'hollow', bytes: new Uint8Array(), priority: 0, delayMs: 0 }
    await store.enqueue([hollow], { session: 'by hand', seq: 1, floor: 1 })
    await store.close()
    await queue.enqueue('behind')
    const source = queue.source({ until: 'empty' })
    const events = eventsOf(source)
    const seen = pipe(
      source,
      mergeMap(({ payload }) => payload, 1),
    )
    expect(await collect(seen)).toEqual(['behind'])
    expect(events).toContainEqual(expect.objectContaining({ type: 'decode-failed', id: 'hollow' }))
    await expectStats(queue, { dead: 1, ready: 0 })
  })

  it('a message that goes back 39 times without a failure keeps its only attempt', async () => {
    const { queue } = memoryQueue({ maxDeliveries: 1 })
    await queue.enqueue('a')
    for (let returns = 0; returns < 39; returns += 1) {
      await (await queue.tryReceive())?.requeue({ countAttempt: false, delayMs: 1 })
      // The longest pause after a return.
      await pass(1_000)
    }
    const delivery = await queue.tryReceive()
    expect(delivery).toMatchObject({ attempt: 1, deliveryCount: 40 })
    await delivery?.ack()
    await expectStats(queue, { dead: 0, ackedTotal: 1 })
  })
})
