import { memoryBackend } from 'millrace/memory'
import { aroundEach, expect, it } from 'vitest'
import { retryStep } from '../../src/repair/retry-step.js'
import { shop } from '../support/diagnosis/shop.js'
import { onFakeClock, pass } from '../support/fake-clock.js'

aroundEach(onFakeClock)

it.each(['ship', 'parcels'])('takes the open messages of the step %s from their handlers', async (step) => {
  const backend = memoryBackend()
  const { ship, order } = shop(backend)
  await order.start(step, { id: 'a' })
  await pass(1)
  expect(await ship.size()).toBe(2)
  expect(await retryStep(backend, 'order', 'a', step)).toMatchObject({ state: 'ready', count: 0 })
  const hung = [await ship.receive(), await ship.receive()]
  expect(await retryStep(backend, 'order', 'a', step)).toMatchObject({ state: 'retried', count: 2 })
  await pass(1)
  expect(hung.map((delivery) => delivery?.signal.aborted)).toEqual([true, true])
  for (const _ of hung) await (await ship.receive())?.ack()
  expect(await order.outcome('a')).toMatchObject({ state: 'done' })
  const sentence = expect.stringContaining('has ended, and cannot run again')
  expect(await retryStep(backend, 'order', 'a', step)).toEqual({ state: 'finished', count: 0, sentence })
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
  const answers = await Promise.all(calls.map(([id, step]) => retryStep(backend, 'order', id, step)))
  expect(answers.map(({ state }) => state)).toEqual(['waiting', 'waiting', 'unknown', 'unknown', 'unknown'])
  expect(await order.status('a')).toMatchObject({ steps: [{ isOver: false }] })
})
