/** Accidents: a deleted file, a clock that jumps, and a close during a request. */
import { renameSync, rmSync } from 'node:fs'
import { BackendError } from 'millrace'
import { expect, it, vi } from 'vitest'
import {
  backendOn,
  Client,
  clientOn,
  connect,
  expectWhole,
  freshPath,
  IS_BUILT_IN,
  queueOn,
} from '../../support/sources/sqlite/rig.ts'
import { withoutTimers } from '../../support/wait.ts'
import { databaseInStoppedTime, stepClock } from './clocks.ts'

const DAY_MS = 24 * 3_600_000

function removeFiles(path: string): void {
  for (const suffix of ['', '-wal', '-shm']) rmSync(path + suffix, { force: true })
}

it('confirms nothing in a deleted file, and goes on in a new one', async () => {
  const path = freshPath()
  const client = clientOn(path)
  await client.enqueue('a', 'b')
  const held = await client.one()
  removeFiles(path)
  // While the clock stands still, all three share a transaction. A later one would open the new file.
  using _clock = stepClock(0)
  const answers = await Promise.allSettled([client.enqueue('c'), client.ack(held), client.stats()])
  for (const answer of answers) expect((answer as PromiseRejectedResult).reason).toBeInstanceOf(BackendError)
  expect(await client.enqueue('d')).toEqual(['enqueued'])
  expect((await clientOn(path).claim(9)).map(({ id }) => id)).toEqual(['d'])
})

it('confirms no enqueue in a transaction of the caller on a deleted file', async () => {
  const path = freshPath()
  const queue = queueOn(backendOn(path))
  await queue.size()
  const own = connect(path)
  queue.enqueueIn(own, 'a')
  removeFiles(path)
  expect(() => queue.enqueueIn(own, 'lost')).toThrow('was deleted or replaced')
})

it('stores the settings of an open queue again in the new file', async () => {
  const path = freshPath()
  const queue = queueOn(backendOn(path), { limits: { maxLength: 1 } })
  await queue.size()
  removeFiles(path)
  await expect(queue.size()).rejects.toThrow('was deleted or replaced')
  await queue.enqueue('a')
  await expect(queue.enqueue('b')).rejects.toMatchObject({ name: 'QueueFullError' })
})

it.skipIf(IS_BUILT_IN)(
  'refuses a connection of the other SQLite package, whose locks the backend would not see',
  () => {
    const path = freshPath()
    const queue = queueOn(backendOn(connect(path)))
    using other = new (process.getBuiltinModule('node:sqlite').DatabaseSync)(path)
    expect(() => queue.enqueueIn(other, 'a')).toThrow('a connection of better-sqlite3')
  },
)

it('refuses a closed connection with an error that names the argument', () => {
  const path = freshPath()
  const queue = queueOn(backendOn(connect(path)))
  const closed = connect(path)
  closed.close()
  expect(() => queue.enqueueIn(closed, 'a')).toThrow('an open SQLite connection')
})

it('confirms nothing in a replaced file, and does not damage the new one', async () => {
  const [path, other] = [freshPath(), freshPath()]
  const client = clientOn(path)
  await client.enqueue('old')
  const writer = clientOn(other)
  await writer.enqueue('new')
  await writer.backend.close()
  removeFiles(path)
  renameSync(other, path)
  await expect(client.enqueue('lost')).rejects.toThrow('was deleted or replaced')
  expect((await client.claim(9)).map(({ id }) => id)).toEqual(['new'])
  expectWhole(connect(path))
})

it('a waiting consumer gets the messages of the file that has replaced its own', async () => {
  const path = freshPath()
  const queue = queueOn(backendOn(path))
  await queue.stats()
  const received = queue.receive()
  // A claim rejects if its file is deleted meanwhile. Requests run in order, and a new consumer claims twice.
  for (let round = 0; round < 3; round += 1) await queue.size()
  removeFiles(path)
  await queueOn(backendOn(path)).enqueue('a')
  expect((await received)?.payload).toBe('a')
})

it.each([false, true])(
  'a clock that is set back a day does not close a queue with a rate (perKey: %s)',
  async (perKey) => {
    let aheadMs = 0
    const client = clientOn(databaseInStoppedTime(() => aheadMs))
    await client.driver.configure({ rate: { limit: 1, perMs: 100, perKey } })
    await client.enqueue({ id: 'a', key: 'k' }, { id: 'b', key: 'k' })
    expect(await client.claim(2)).toHaveLength(1)
    aheadMs = -DAY_MS
    expect(await client.claim(1)).toEqual([])
    vi.advanceTimersByTime(100)
    expect(await client.claim(1)).toHaveLength(1)
  },
)

it('a clock that is set back lets a key with an urgent message join the round', async () => {
  let aheadMs = 0
  const backend = backendOn(databaseInStoppedTime(() => aheadMs))
  const queue = queueOn(backend, { perKey: {}, ageing: { stepMs: DAY_MS } })
  for (const key of 'abcd') await queue.enqueue('news', { key, priority: 5 })
  await queue.tryTake()
  await queue.enqueue('news', { key: 'e', priority: 5 })
  aheadMs = -DAY_MS
  await queue.enqueue('code', { key: 'e' })
  expect([await queue.tryTake(), await queue.tryTake()]).toContain('code')
})

it('a clock that is set forward a day and back ends no live claim', async () => {
  let aheadMs = 0
  const owner = databaseInStoppedTime(() => aheadMs)
  const [one, two] = [clientOn(owner), clientOn(owner)]
  await one.enqueue('a', 'b', 'c')
  const [a, b, c] = await one.claim(3, { leaseMs: 2_000 })
  if (!(a && b && c)) throw new Error('three were ready')
  await two.stats()
  aheadMs = DAY_MS
  expect(await two.stats()).toMatchObject({ ready: 0, claimed: 3 })
  expect(await one.ack(a)).toBe('acked')
  aheadMs = 0
  expect(await one.ack(b)).toBe('acked')
  // The lease of `c` still ends in time, because its consumer does not renew it.
  vi.advanceTimersByTime(1_999)
  expect(await two.stats()).toMatchObject({ ready: 0, claimed: 1 })
  vi.advanceTimersByTime(1)
  expect((await two.one()).attempt).toBe(2)
})

it('new ageing keeps an old message before a new one, whatever else is in the file', async () => {
  const backend = backendOn(freshPath())
  await new Client(backend, 'other').enqueue(...Array.from({ length: 5_000 }, (_, index) => `${index}`))
  const client = new Client(backend)
  await client.enqueue({ id: 'urgent', priority: 1 }, { id: 'old', priority: 3 })
  await client.driver.configure({ ageing: { stepMs: 3_600_000, cap: 5 } })
  await client.enqueue({ id: 'strict', priority: 6 }, { id: 'new', priority: 3 }, { id: 'first', priority: 0 })
  expect((await client.claim(9)).map(({ id }) => id)).toEqual(['first', 'urgent', 'old', 'new', 'strict'])
})

it('an enqueue that was running when its queue closed reports whether it was stored', async () => {
  const path = freshPath()
  const queue = queueOn(backendOn(path))
  const enqueues = Array.from({ length: 100 }, async (_, index) => queue.enqueue(`${index}`, { id: `${index}` }))
  const closed = queue.close()
  const answers = await Promise.allSettled(enqueues)
  await closed
  const confirmed = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value.id] : []))
  const stored = (await clientOn(path).claim(200)).map(({ id }) => id)
  expect(stored).toEqual(confirmed)
})

it('a close waits for the enqueues that are on their way', async () => {
  const path = freshPath()
  const queue = queueOn(backendOn(path))
  // Before the first answer of the store, a close refuses the enqueues without sending them.
  await queue.size()
  const enqueues = Promise.all(Array.from({ length: 100 }, () => queue.enqueue('a')))
  await withoutTimers(() => queue.close())
  expect(connect(path).prepare('SELECT id FROM millrace_messages').all()).toHaveLength(100)
  await enqueues
})
