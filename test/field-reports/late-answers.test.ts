/** Answers that come late or never, or that refuse a request. */
import { BackendError, type Delivery, mergeMap, pipe, Queue, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { NEVER, of } from 'rxjs'
import { expect, it } from 'vitest'
import { hinted } from '../../src/testing/conformance/hinted.js'
import { frames } from '../marbles/handlers.js'
import { expectStats, memoryQueue } from '../support/queues.js'

it('an outage during a claim counts no attempt, although it is longer than the lease', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('(ab)', undefined, { leaseMs: 1_000 })
    const source = queue.source()
    const lost: string[] = []
    source.events.subscribe((event) => {
      if (event.type.startsWith('lease') && 'id' in event) lost.push(`${event.type} ${event.id}`)
    })
    const seen: string[] = []
    const handler = ({ attempt, id }: Delivery<string>) => {
      seen.push(`${id}${attempt}`)
      return attempt === 1 ? NEVER : of(id)
    }
    pipe(source, mergeMap(handler, 2)).subscribe()
    await frames(1)
    const outage = queue.backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    await frames(4_999)
    outage.remove()
    await frames(50_000)
    expect(seen).toEqual(['a1', 'b1', 'a2', 'b2'])
    expect(lost).toEqual(['lease-expired a', 'lease-expired b'])
  }))

it('a message whose claim was lost for longer than its lease comes with attempt 1', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('1s a', undefined, { maxDeliveries: 1 }) // default lease of 30 s
    const seen: string[] = []
    queue.source().subscribe(async (delivery) => {
      seen.push(delivery.id)
      await delivery.ack()
    })
    await frames(500)
    const outage = queue.backend.inject({ verb: 'claim', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
    await frames(30_500)
    outage.remove()
    await frames(60_000)
    expect(seen).toEqual(['a'])
    expect(queue.inspect().stats).toMatchObject({ dead: 0, ackedTotal: 1 })
  }))

it('a source reports that hints are back, and that they are lost again', () =>
  marbles(async ({ scheduler }) => {
    const hints = hinted(faultyBackend(memoryBackend({ scheduler })))
    const queue = new Queue<string>('q', { backend: hints.backend })
    const source = queue.source()
    const events: string[] = []
    source.events.subscribe(({ type }) => {
      if (type.startsWith('reconnect')) events.push(type)
    })
    source.subscribe((delivery) => delivery.ack())
    for (const payload of ['x', 'y']) {
      await frames(10)
      hints.end(new BackendError('Unauthenticated'))
      await frames(5_000)
      await queue.enqueue(payload)
    }
    await frames(10_000)
    expect(events).toEqual(['reconnecting', 'reconnected', 'reconnecting', 'reconnected'])
  }))

it('a message comes although hints are lost and a slow claim is on its way', () =>
  marbles(async ({ scheduler }) => {
    const faulty = faultyBackend(memoryBackend({ scheduler }))
    const hints = hinted(faulty)
    const queue = new Queue<string>('q', { backend: hints.backend })
    const claim = faulty.inject({ verb: 'claim', kind: 'hold-reply' }) // run at 0: the queue is empty
    const seen: string[] = []
    queue.source().subscribe(({ payload }) => seen.push(payload))
    await frames(10)
    hints.end(new BackendError('gone'))
    await frames(10)
    await queue.enqueue('x') // no hint: nobody listens
    await frames(3_980)
    claim.release() // after the poll at 2 010 has listened again
    await frames(10_000)
    expect(seen).toEqual(['x'])
  }))

it('a settlement that the store refuses leaves the message claimed', async () => {
  const { queue, backend } = memoryQueue()
  await queue.enqueue('a')
  const delivery = await queue.receive()
  backend.inject({ verb: 'settle', kind: 'fail-request', error: new BackendError('out of memory') })
  await expect(delivery?.ack()).rejects.toThrow('out of memory')
  await expectStats(queue, { claimed: 1 })
  expect(delivery?.signal.aborted).toBe(false)
  expect(delivery?.settled).toBe(false)
  expect(await delivery?.ack()).toBe('settled')
})

it('a lane goes on when the store refuses the ack and the requeue of its message', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('', undefined, { leaseMs: 400 })
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    queue.backend.inject({ verb: 'settle', kind: 'fail-request', times: 2, error: new BackendError('out of room') })
    const seen: string[] = []
    const source = queue.source()
    const running = run(
      pipe(
        source,
        mergeMap(({ payload, attempt }) => void seen.push(`${payload}${attempt}`), 1),
      ),
    )
    await frames(1_000)
    expect(seen).toEqual(['a1', 'b1', 'a2'])
    expect((await queue.stats()).ackedTotal).toBe(2)
    await source.stop()
    expect(await running).toMatchObject({ acked: 2, lost: 1, abandoned: 0 })
  }))

it.each(['take', 'autoAck'])(
  'a taken message is never delivered again, although its ack was refused (%s)',
  async (way) => {
    const { queue, backend } = memoryQueue({ leaseMs: 80 })
    await queue.enqueue('a')
    backend.inject({ verb: 'settle', kind: 'fail-request', error: new BackendError('out of room') })
    if (way === 'take') expect(await queue.take()).toBe('a')
    else for await (const { payload } of queue.source({ autoAck: true })) if (payload === 'a') break
    await expect.poll(async () => (await queue.stats()).droppedTotal).toBe(1)
    expect(await queue.tryReceive()).toBeUndefined()
  },
)
