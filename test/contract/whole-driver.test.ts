/** A driver of the first release has no optional verb. */
import { type Backend, Queue, UnsupportedError } from 'millrace'
import type { QueueDriver } from 'millrace/driver'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { lacksVerb, openDriver } from '../../src/contract/driver/whole-driver.ts'
import { lacking } from '../support/lacking.ts'

const OWNER = { close: async () => {} }

function backendWith(change: (driver: QueueDriver) => QueueDriver): Backend {
  const backend = memoryBackend()
  return { ...faultyBackend(backend), open: (queue, owner) => change(backend.open(queue, owner)) }
}

it('a spy sees the calls of an open driver, on the driver itself', async () => {
  const own = memoryBackend().open('q', OWNER)
  const driver = openDriver(
    backendWith(() => own),
    'q',
  )
  const stats = vi.spyOn(own, 'stats')
  await driver.stats()
  expect(stats.mock.contexts[0]).toBe(own)
})

it('the fallback of findHeads finds what the store finds', async () => {
  const backend = memoryBackend()
  await using queue = new Queue('q', { backend })
  const keys = { a: 'a', b: 'b', 'entry/b': 'b', c: 'other', d: 'd', e: 'e' }
  await queue.enqueueAll(Object.entries(keys).map(([id, key]) => ({ id, key, payload: 0 })))
  const find = (store: Backend) => openDriver(store, 'q').findHeads('ready', { limit: 5, without: 'entry/' })
  expect(await find(backend)).toMatchObject({ items: ['a', 'd'], lastId: 'd' })
  expect(await find(lacking(backend, ['findHeads']))).toEqual(await find(backend))
})

it('a driver with private fields gets fallbacks for the verbs that it lacks, and stays as it is', async () => {
  const opened: QueueDriver[] = []
  const backend = backendWith((driver) => {
    opened.push(Object.assign(driver, { retry: undefined, finished: undefined }))
    return driver
  })
  await using queue = new Queue('q', { backend })
  await queue.enqueue(1, { id: 'a' })
  expect(await queue.size()).toBe(1)
  await expect(queue.retry('a')).rejects.toThrow(UnsupportedError)

  const driver = openDriver(backend, 'q', OWNER)
  expect(await driver.finished({ limit: 1 })).toEqual({ items: [], total: 0 })
  expect([lacksVerb(driver, 'finished'), lacksVerb(driver, 'inspect')]).toEqual([true, false])
  expect(opened.map(({ retry }) => retry)).toEqual([undefined, undefined])
})

it('queue.get() shows what a driver without inspect and finished knows', async () => {
  const backend = backendWith((driver) => Object.assign(driver, { inspect: undefined, finished: undefined }))
  await using queue = new Queue('q', { backend })
  const ids = ['done', 'dead', 'claimed', 'paused']
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  await (await queue.receive()).ack(7)
  await (await queue.receive()).deadLetter('no')
  const claimed = await queue.receive()
  await queue.pause()
  expect(await Promise.all([...ids, 'unknown'].map((id) => queue.get(id)))).toEqual([
    { id: 'done', state: 'done', result: 7, endedAt: expect.any(Number) },
    { id: 'dead', state: 'dead', reason: 'no', endedAt: expect.any(Number) },
    { id: 'claimed', state: 'claimed', payload: 'claimed', attempts: 1, claimedAt: expect.any(Number) },
    { id: 'paused', state: 'ready', payload: 'paused', attempts: 0 },
    undefined,
  ])
  await claimed.ack()
})
