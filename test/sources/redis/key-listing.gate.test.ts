/** The index of the delayed messages by key, which the first listing builds. */
import { Redis } from 'ioredis'
import { redisBackend } from 'millrace/redis'
import { afterAll, expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { queueOn } from '../../support/queues.ts'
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
