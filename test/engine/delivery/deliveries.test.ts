import { consume, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { aroundEach, expect, it, vi } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'

aroundEach(onFakeClock)

it.each([
  ['ack', ({ ack }) => ack(), { acked: 1 }],
  ['fail', ({ fail }) => fail(new Error('no')), { requeued: 1 }],
  ['requeue', ({ requeue }) => requeue({ delayMs: 60_000 }), { requeued: 1 }],
  ['deadLetter', ({ deadLetter }) => deadLetter('no'), { deadLettered: 1 }],
  ['release', ({ release, deliveryCount }) => deliveryCount === 1 && release(), { released: 1, acked: 1 }],
  ['forward', ({ forward }, other) => forward(other, 'b'), { acked: 1 }],
  ['extend and progress', ({ extend, progress }) => extend(1_000).then(progress), { acked: 1 }],
])('%s of a delivery works without its object', async (_, work, summary) => {
  const backend = memoryBackend()
  const queue = new Queue('q', { backend })
  await queue.enqueue('a')
  const errors: string[] = []
  const onFailure = ({ error }) => errors.push(error.name)
  const handle = (delivery) => work(delivery, new Queue('other', { backend }))
  expect(await consume(queue.source({ until: 'empty' }), handle, { onFailure })).toMatchObject(summary)
  expect(errors).not.toContain('TypeError')
})

it('a delivery names its queue, and a test can spy on its methods', async () => {
  const queue = new Queue('orders', { backend: memoryBackend() })
  await queue.enqueue('a')
  const delivery = await queue.receive()
  expect(delivery.queue).toBe('orders')
  delivery.fail = vi.fn()
  const ack = vi.spyOn(delivery, 'ack')
  expect(await delivery.ack()).toBe('settled')
  expect([ack.mock.calls.length, vi.isMockFunction(delivery.fail)]).toEqual([1, true])
})
