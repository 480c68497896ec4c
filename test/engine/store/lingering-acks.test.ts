/** On a store whose calls are costly, the acks of handlers that end in one turn of the event loop wait for each other. */
import { drain, mergeMap, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it, vi } from 'vitest'

async function costlyQueue(length) {
  const backend = memoryBackend()
  Object.assign(backend, { features: { ...backend.features, costlyCalls: true } })
  const queue = new Queue('jobs', { backend })
  await queue.enqueueAll(Array.from({ length }, (_, payload) => ({ payload })))
  return { backend, queue }
}

/** The consumer holds a second message, so the ack of the first lingers. */
async function withOneDelivery() {
  const { backend, queue } = await costlyQueue(2)
  const deliveries = queue.source()[Symbol.asyncIterator]()
  const [{ value: delivery }] = await Promise.all([deliveries.next(), deliveries.next()])
  return { backend, queue, delivery }
}

it('a later read does not overtake an ack', async () => {
  const { queue, delivery } = await withOneDelivery()
  void delivery.ack()

  expect(await queue.stats()).toMatchObject({ claimed: 1, ready: 0 })
  await queue.close({ graceMs: 0 })
})

it('a close sends the ack first', async () => {
  const { backend, queue, delivery } = await withOneDelivery()
  const acking = delivery.ack()
  await queue.close({ graceMs: 0 })

  expect(await acking).toBe('settled')
  expect(await new Queue('jobs', { backend }).stats()).toMatchObject({ claimed: 0, ready: 1 })
})

it.for([1, 10])('%d lanes whose handlers end together wait for no turn of the event loop', async (lanes) => {
  // The memory backend itself yields when time has passed.
  using _ = vi.spyOn(performance, 'now').mockReturnValue(1)
  const { queue } = await costlyQueue(3 * lanes)
  let turns = 0
  let turnsAtLastCall: number | undefined
  const onCall = () => {
    if (turnsAtLastCall === undefined) setImmediate(() => turns++)
    turnsAtLastCall = turns
  }
  await drain(queue.source().pipe(mergeMap(onCall, lanes)))

  expect(turnsAtLastCall).toBe(0)
})
