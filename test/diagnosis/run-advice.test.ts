import { memoryBackend } from 'millrace/memory'
import { aroundEach, expect, it } from 'vitest'
import { adviseOnRun } from '../../src/diagnosis/run-advice.js'
import { onFakeClock, pass } from '../support/fake-clock.js'
import { shop } from './shop.js'

aroundEach(onFakeClock)

it('follows a run through its child to the message that holds it up', async () => {
  const backend = memoryBackend()
  const { ship, order } = shop(backend)
  await ship.pause()
  await order.start('parcels', { id: 'a' })
  await pass(1)
  expect(await ship.stats()).toMatchObject({ ready: 2 })
  const { advice, waits } = await adviseOnRun(backend, 'order', 'a')
  const remedy = { text: 'Resume the queue.', action: { verb: 'resume', queue: 'ship' } }
  expect(advice).toEqual({ reason: 'is running, and waits for one step.', notes: [], remedy })
  expect(waits.map(({ advice }) => advice)).toEqual([
    {
      reason: 'waits for workflow parcel: 0 of 2 have ended.',
      notes: [
        expect.stringMatching(/^Run run-\S+ is running, and waits for one step\.$/),
        'Step ship waits for queue ship.',
        'Its oldest open message is ready, but its queue is paused.',
      ],
      remedy,
    },
  ])
})

it('offers to send a value, and to cancel a blocked run', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  for (const id of ['wait', 'block']) await order.start(id, { id })
  const actionOf = async (id: string) => (await adviseOnRun(backend, 'order', id)).advice.remedy.action
  await pass(1)
  expect(await actionOf('wait')).toEqual({ verb: 'send', workflow: 'order', id: 'wait', name: 'approval' })
  await pass(1)
  expect(await actionOf('block')).toEqual({ verb: 'cancel-run', workflow: 'order', id: 'block' })
})

it('quotes the result, unless it must hide payloads', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  await order.start('secret', { id: 'a' })
  await order.outcome('a')
  expect((await adviseOnRun(backend, 'order', 'a')).advice.reason).toContain('Result: "secret"')
  expect((await adviseOnRun(backend, 'order', 'a', { hidesPayloads: true })).advice.reason).not.toContain('secret')
})

it('has no status for an unknown run, and creates no workflow', async () => {
  const backend = memoryBackend()
  expect(await adviseOnRun(backend, 'order', 'a')).toMatchObject({ status: undefined, waits: [] })
  expect(await backend.queues()).toEqual([])
})
