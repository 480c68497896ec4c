/** The index of the delayed messages by key, which the first listing builds. */
import { Redis } from 'ioredis'
import { redisBackend } from 'millrace/redis'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import type { RedisDriver } from '../../../src/sources/redis/driver.ts'
import { queueOn } from '../../support/queues.ts'
import { infoOf, numberIn } from '../../support/servers/redis-info.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis()
const [backend, client] = [redisBackend(server.url), new Redis(server.url)]
afterAll(async () => {
  await Promise.all([backend.close(), client.quit()])
  await server.stop()
})

const delayMs = 3_600_000

function open() {
  const queue = queueOn(backend, { perKey: {} })
  const prefix = `millrace:{${queue.name}}`
  const listed = () => Array.fromAsync(queue.peek({ key: 'a', state: 'delayed' }), ({ id }) => id)
  return { queue, listed, index: `${prefix}:deferred` }
}

it('only a listing makes the index, page by page, and also has what arrives meanwhile', async () => {
  const { queue, listed, index } = open()
  await queue.enqueueAll(range(2_500).map((at) => ({ id: `${at}`, payload: at, key: at % 1_200 ? 'b' : 'a', delayMs })))
  expect(await client.exists(index)).toBe(0)
  const driver = backend.open(queue.name, { close: async () => {} })
  expect(await driver.listOfKey('a', 'delayed', { limit: 1 })).toBe('indexing')
  await queue.enqueue('early', { id: 'early', key: 'a', delayMs: delayMs / 2 })
  await queue.cancel('0')
  expect(await listed()).toEqual(['early', '1200', '2400'])
})

it('each move keeps the index, so no later listing builds it again', async () => {
  const { queue, listed, index } = open()
  await listed()
  const add = (id: string, more = {}) => queue.enqueue(id, { id, key: 'a', delayMs, ...more })
  async function isWhole(): Promise<void> {
    const [ofIndex, ofDelayed] = await client
      .multi()
      .zcard(index)
      .zcard(index.replace(/deferred$/, 'delayed'))
      .exec()
    expect(ofIndex).toEqual(ofDelayed)
  }
  const moves = [
    () => Promise.all([add('one'), add('two'), add('due', { delayMs: 1 }), queue.enqueue('no key', { delayMs })]),
    () => add('one', { ifExists: 'replace' }),
    async () => {
      const delivery = await queue.receive()
      await add('due', { ifExists: 'again' })
      await isWhole()
      await delivery.ack()
    },
    () => queue.retry('two'),
    async () => (await queue.receive()).requeue({ delayMs }),
    () => queue.retry('two'),
    () => queue.cancel('one'),
    () => queue.purge(),
  ]
  for (const move of moves) await move().then(isWhole)
})

it('a listing builds the index again after its eviction, and after a time without perKey', async () => {
  const { queue, listed, index } = open()
  await queue.enqueue(1, { id: 'first', key: 'a', delayMs })
  await listed()
  await client.del(index)
  expect(await listed()).toEqual(['first'])
  await queue.configure({ perKey: null })
  await queue.cancel('first')
  await queue.enqueue(2, { id: 'second', key: 'a', delayMs })
  await queue.configure({ perKey: {} })
  expect(await listed()).toEqual(['second'])
  await queue.remove({ force: true })
  expect(await client.exists(index)).toBe(0)
})

describe('the index yields to messages', () => {
  const usedBytes = async () => numberIn(infoOf(await client.info('memory')), 'used_memory')

  async function setUsedShare(share: number): Promise<void> {
    onTestFinished(async () => void (await client.config('SET', 'maxmemory', 0)))
    await client.config('SET', 'maxmemory', Math.floor((await usedBytes()) / share))
  }

  /** The later a message has arrived, the earlier it is due. So the index and a search have opposite orders. */
  async function filled(count: number) {
    const opened = open()
    const entryOf = (at: number) => ({
      id: `${at}`,
      payload: at,
      key: at % 10 ? 'b' : 'a',
      delayMs: delayMs - 100 * at,
    })
    await opened.queue.enqueueAll(range(count).map(entryOf))
    const driver = backend.open(opened.queue.name, { close: async () => {} }) as RedisDriver
    return { ...opened, tidy: () => driver.tidy(), fields: opened.index.replace(/deferred$/, 'queue') }
  }

  it.each([
    ['is crowded', 0.8],
    ['would be crowded with it', 0.72],
  ])('a server that %s builds none, and searches', async (_, share) => {
    const { queue, listed, index } = await filled(5_000)
    await setUsedShare(share)
    const driver = backend.open(queue.name, { close: async () => {} })
    expect(await driver.listOfKey('a', 'delayed', { limit: 1 })).toBe('unindexed')
    expect(await listed()).toHaveLength(500)
    expect(await client.exists(index)).toBe(0)
  })

  it('a server that gets crowded drops it without a listing', async () => {
    const { listed, index, tidy } = await filled(100)
    await listed()
    await tidy()
    expect(await client.exists(index)).toBe(1)
    await setUsedShare(0.8)
    await tidy()
    expect(await client.exists(index)).toBe(0)
  })

  it('an enqueue to another queue takes its room', async () => {
    const [{ listed, index }, other] = [await filled(5_000), open().queue]
    await Promise.all([listed(), other.stats()])
    await setUsedShare(1.05)
    await other.enqueue('fits')
    expect(await client.exists(index)).toBe(0)
  })

  it('it goes a day after its last listing, and no later message makes it again', async () => {
    const { queue, listed, index, tidy, fields } = await filled(100)
    const existsAfter = async (hours: number) => {
      await client.hincrby(fields, 'deferredReadAt', -hours * 3_600_000)
      await tidy()
      return client.exists(index)
    }
    await listed()
    expect(await existsAfter(23)).toBe(1)
    await listed()
    expect([await existsAfter(23), await existsAfter(1)]).toEqual([1, 0])
    await queue.enqueue('later', { key: 'a', delayMs })
    expect(await client.exists(index)).toBe(0)
  })

  it.each([
    ['loses', 0.1, 0.8],
    ['gains', 0.8, 0.1],
  ])('a listing that %s it between two pages shows each message once', async (_, first, then) => {
    const { queue } = await filled(250)
    await setUsedShare(first)
    const ids: string[] = []
    let after: string | undefined
    do {
      const { items, total, next } = await queue.peekPage({ state: 'delayed', key: 'a', limit: 7, after })
      expect(total).toBe(25)
      ids.push(...items.map(({ id }) => id))
      await setUsedShare(then)
      after = next
    } while (after)
    expect(ids.toSorted()).toEqual(
      range(25)
        .map((at) => `${10 * at}`)
        .toSorted(),
    )
  })
})

it('a queue without perKey gets no index', async () => {
  const queue = queueOn(backend)
  await queue.enqueue(1, { key: 'a', delayMs })
  expect(await queue.peekPage({ state: 'delayed', key: 'a' })).toMatchObject({ total: 1 })
  expect(await client.exists(`millrace:{${queue.name}}:deferred`)).toBe(0)
})
