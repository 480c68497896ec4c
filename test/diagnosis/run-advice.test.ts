import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { aroundEach, expect, it } from 'vitest'
import { onRecords } from '../../src/diagnosis/open.ts'
import { adviseOnRun } from '../../src/diagnosis/run-advice.ts'
import { retryFailedRun } from '../../src/steering/retry-runs.ts'
import { retryStep } from '../../src/steering/retry-step.ts'
import { shop, workOn } from '../support/diagnosis/shop.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'

aroundEach(onFakeClock)

it('follows a run through its child to the message that holds it up', async () => {
  const backend = memoryBackend()
  const { ship, order } = shop(backend)
  await ship.pause()
  await order.start('parcels', { id: 'a' })
  await pass(1)
  expect(await ship.stats()).toMatchObject({ ready: 2 })
  const { advice, waits } = await adviseOnRun(backend, 'order', 'a')
  const remedy = { text: 'Resume the queue.', action: { verb: 'resume', queue: 'ship', pausesTotal: 1 } }
  expect(advice).toEqual({ reason: 'is running, and waits for one step.', notes: [], remedy })
  expect(waits.map(({ advice }) => advice)).toEqual([
    {
      reason: 'waits for workflow parcel: 0 of 2 have ended.',
      notes: [
        expect.stringMatching(/^Run run-\S+ is running, and waits for one step\.$/),
        'Step ship waits for queue ship.',
        'Its oldest open message is ready, but its queue is paused.',
        'Unless its worker sets other limits, it has 5 attempts left: a message gets 5 attempts if a caller waits for it, or if its queue has a limited capacity.',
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
  expect(await actionOf('wait')).toEqual({
    verb: 'send',
    workflow: 'order',
    id: 'wait',
    instance: (await order.status('wait')).instance,
    step: 'approval',
    names: ['approval'],
  })
  await pass(1)
  const { instance } = await order.status('block')
  expect(await actionOf('block')).toEqual({ verb: 'cancel-run', workflow: 'order', id: 'block', instance })
})

it('quotes the result, unless it must hide payloads', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  await order.start('secret', { id: 'a' })
  await order.outcome('a')
  expect((await adviseOnRun(backend, 'order', 'a')).advice.reason).toContain('Result: "secret"')
  expect((await adviseOnRun(backend, 'order', 'a', { hidesPayloads: true })).advice.reason).not.toContain('secret')
})

it('says only once that a run was cancelled', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  await order.start('wait', { id: 'a' })
  await order.cancel('a').then(() => order.outcome('a'))
  expect((await adviseOnRun(backend, 'order', 'a')).advice.reason).toBe('was cancelled 0 s ago.')
})

it('has no status for an unknown run, and creates no workflow', async () => {
  const backend = memoryBackend()
  expect(await adviseOnRun(backend, 'order', 'a')).toMatchObject({ status: undefined, waits: [] })
  expect(await backend.queues()).toEqual([])
})

it('follows the attempts of a closure, which no retry hastens', async () => {
  const backend = memoryBackend()
  const reply = Promise.withResolvers<void>()
  const order = workOn(new Workflow('order', { backend }), async (run) => {
    await run.do('load', () => 1)
    await run.do('call', () => reply.promise, { retry: { baseMs: 60_000, maxMs: 60_000, jitter: 0 } })
  })
  const adviceOf = async () => (await adviseOnRun(backend, 'order', 'a')).waits[0]?.advice
  await order.start(0, { id: 'a' })
  await pass(500)
  expect(await adviceOf()).toMatchObject({ reason: 'is in attempt 1.' })
  reply.reject(new Error('busy'))
  await pass(1_000)
  expect(await adviceOf()).toMatchObject({
    reason: 'begins attempt 2 in 59 s.',
    notes: ['Attempt 1 failed: Error: busy'],
  })
  expect(await retryStep(backend, 'order', 'a', { step: 'load' })).toMatchObject({ state: 'finished' })
  expect((await retryStep(backend, 'order', 'a')).sentence).toContain('waits for a run.do callback')
})

it('offers a retry only where one works, and warns if a step took effect', async () => {
  const backend = memoryBackend()
  const order: Workflow<string> = workOn(new Workflow<string>('order', { backend }), async (run, kind) => {
    if (kind === 'parent') await run.step('child', order, 'child')
    if (kind === 'effect') await run.do('charge', () => 1n)
    if (kind === 'undone') run.undo('refund', () => {})
    if (kind === 'undo fails') run.undo('refund', () => Promise.reject(new Error('no bank')), { maxDeliveries: 1 })
    throw new Error('no stock')
  })
  const ids = ['parent', 'effect', 'undone', 'undo fails']
  for (const id of ids) await order.start(id, { id })
  await pass(100)
  for await (const { id, parent } of order.list()) if (parent) ids.push(id)
  const advices = await Promise.all(ids.map(async (id) => (await adviseOnRun(backend, 'order', id)).advice))
  expect(advices.map(({ remedy }) => remedy.action?.verb)).toEqual([
    'retry-run',
    'retry-run',
    undefined,
    'retry-run',
    'why-run',
  ])
  expect(advices[1]).toMatchObject({
    notes: ['These steps took effect, but their results were not stored: "charge"'],
    remedy: { text: expect.stringContaining('twice') },
  })
  const retries = await Promise.all(
    ids.slice(1).map((id) => onRecords(backend, 'order', (records) => retryFailedRun(records, id))),
  )
  expect(retries.map(({ state }) => state)).toEqual(['retrying', 'undone', 'retrying', 'child'])
})

it.each([
  [{ concurrency: 1 }, 'own limit with millrace key-limits'],
  [{ rate: { limit: 1 } }, 'own limit with millrace key-limits'],
  [{ rate: { limit: 9 } }, 'that limit with millrace configure'],
])('names the subcommand that frees a queued run whose key has %j', async (limits, text) => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  await order.configure({ perKey: { concurrency: 2 }, rate: { limit: 5, perMs: 60_000, perKey: true } })
  await order.setKeyLimits('acme', limits)
  for (const id of ['a', 'b', 'c']) await order.start('wait', { id, key: 'acme' })
  await pass(1)
  expect((await adviseOnRun(backend, 'order', 'c')).advice.remedy.text).toContain(text)
})

it('says which limit or delay holds a queued run back', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  await order.configure({ perKey: { concurrency: 1 } })
  for (const id of ['a', 'b', 'c']) await order.start('wait', { id, key: 'acme' })
  await order.start('wait', { id: 'later', delayMs: 600_000 })
  await pass(1)
  const reasonOf = async (id: string) => (await adviseOnRun(backend, 'order', id)).advice.reason
  expect(await reasonOf('c')).toBe(
    'is queued, because key acme is using all the concurrency slots that perKey allows. Runs of the same key ahead of it: 1.',
  )
  expect(await reasonOf('later')).toMatch(/^is queued, and its delay ends in (10|9) min/)
})
