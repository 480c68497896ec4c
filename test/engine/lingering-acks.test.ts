/** On a store whose calls are costly, the acks of handlers that end in one turn of the event loop wait for each other. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'

async function withOneDelivery() {
  const backend = memoryBackend()
  Object.assign(backend, { features: { ...backend.features, costlyCalls: true } })
  const queue = new Queue('jobs', { backend })
  await queue.enqueue('a')
  return { backend, queue, delivery: await queue.receive() }
}

it('a later read does not overtake an ack', async () => {
  const { queue, delivery } = await withOneDelivery()
  void delivery.ack()

  expect(await queue.stats()).toMatchObject({ claimed: 0, ready: 0 })
  await queue.close()
})

it('a close sends the ack first', async () => {
  const { backend, queue, delivery } = await withOneDelivery()
  const acking = delivery.ack()
  await queue.close()

  expect(await acking).toBe('settled')
  expect(await new Queue('jobs', { backend }).stats()).toMatchObject({ claimed: 0, ready: 0 })
})
