import { RetryAfter } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { aroundEach, expect, it, vi } from 'vitest'
import { onRecords } from '../../src/diagnosis/open.ts'
import { retryStep } from '../../src/steering/retry-step.ts'
import { readRecord } from '../../src/workflow/reading/read-record.ts'
import { wakeMessages } from '../../src/workflow/stored/wake.ts'
import { shop, workOn } from '../support/diagnosis/shop.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'

aroundEach(onFakeClock)

it.each(['ship', 'parcels'])('takes the open messages of the step %s from their handlers', async (step) => {
  const backend = memoryBackend()
  const { ship, order } = shop(backend)
  await order.start(step, { id: 'a' })
  await pass(1)
  expect(await ship.size()).toBe(2)
  expect(await retryStep(backend, 'order', 'a', { step })).toMatchObject({ state: 'ready', count: 0 })
  const hung = [await ship.receive(), await ship.receive()]
  expect(await retryStep(backend, 'order', 'a', { step })).toMatchObject({ state: 'retried', count: 2 })
  await pass(1)
  expect(hung.map((delivery) => delivery?.signal.aborted)).toEqual([true, true])
  for (const _ of hung) await (await ship.receive())?.ack()
  expect(await order.outcome('a')).toMatchObject({ state: 'done' })
  const sentence = expect.stringContaining('has ended, and cannot run again')
  expect(await retryStep(backend, 'order', 'a', { step })).toEqual({ state: 'finished', count: 0, sentence })
})

it('replays a blocked run before its timer', async () => {
  const backend = memoryBackend()
  const { order, code } = shop(backend)
  await order.start('block', { id: 'a' })
  const retryAt = async () => (await order.status('a'))?.blocked?.retryAt ?? 0
  await pass(1)
  expect(await retryAt()).toBeGreaterThan(0)
  // Each replay doubles the pause. All ten take less time than the first pause.
  for (let replays = 0; replays < 10; replays += 1) {
    const before = await retryAt()
    expect(await retryStep(backend, 'order', 'a')).toMatchObject({ state: 'retried', count: 1 })
    await pass(1)
    expect(await retryAt()).toBeGreaterThan(before)
  }
  code.isBroken = false
  await retryStep(backend, 'order', 'a')
  expect(await order.outcome('a')).toMatchObject({ state: 'done' })
})

it('ends no sleep, and knows no other step or run', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  await order.start('sleep', { id: 'a' })
  await pass(1)
  expect((await order.status('a'))?.steps).toHaveLength(1)
  const calls = [['a'], ['a', 'a day'], ['a', 'typo'], ['typo'], ['@run/open/a']] as const
  const answers = await Promise.all(calls.map(([id, step]) => retryStep(backend, 'order', id, { step })))
  expect(answers.map(({ state }) => state)).toEqual(['waiting', 'waiting', 'unknown', 'unknown', 'unknown'])
  expect(await order.status('a')).toMatchObject({ steps: [{ isOver: false }] })
})

it('leaves running messages with their handlers unless it may take them, and still ends a wait', async () => {
  const backend = memoryBackend()
  const { ship, order } = shop(backend)
  await order.start('ship', { id: 'a' })
  await pass(1)
  const [running, waiting] = [await ship.receive(), await ship.receive()]
  await waiting.requeue({ delayMs: 3_600_000 })
  const sentence = 'Run a runs again: 1 message. It still has 1 message with a handler.'
  expect(await retryStep(backend, 'order', 'a', { mayTake: () => false })).toEqual({
    state: 'retried',
    count: 1,
    sentence,
  })
  expect(await running.ack()).toBe('settled')
})

it('lets a late wake leave the next wait of a closure alone', async () => {
  const backend = memoryBackend()
  const call = vi.fn(() => Promise.reject(new RetryAfter(3_600_000)))
  const order = workOn(new Workflow('order', { backend, onWarning() {} }), (run) => run.do('charge', call))
  await order.start(null, { id: 'a' })
  await pass(1_000)
  await onRecords(backend, 'order', async (records) => {
    const wakes = wakeMessages('a', (await readRecord(records, 'a')).steps)
    for (const _ of [1, 2]) await records.store(wakes).then(() => pass(1_000))
  })
  expect(call).toHaveBeenCalledTimes(2)
})
