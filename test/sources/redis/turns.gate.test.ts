import { Redis } from 'ioredis'
import { afterAll, expect, it, vi } from 'vitest'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client } from '../../support/sources/redis/harness.ts'

const server = await startRedis()
afterAll(() => server.stop())

/** The replies to the calls of one tick arrive at once. */
function joinReplies(): void {
  const [send, replies] = [Redis.prototype.callBuffer, []]
  vi.spyOn(Redis.prototype, 'callBuffer').mockImplementation(async function (this: Redis, ...args) {
    const at = replies.push(send.apply(this, args)) - 1
    await new Promise(process.nextTick)
    return (await Promise.all(replies))[at]
  })
}

it('the work on one reply ends before a second reply that has arrived with it is read', async () => {
  const queue = new Client(backendOn(server.url))
  await queue.enqueue({ id: 'a' }, { id: 'b' })
  const [{ signal }, steps] = [new AbortController(), []]
  const work = async () => {
    const [{ id }] = await queue.claim(1, { signal })
    steps.push(`begin ${id}`)
    await new Promise(process.nextTick)
    steps.push(`end ${id}`)
  }
  joinReplies()
  await Promise.all([work(), work()])
  expect(steps).toEqual(['begin a', 'end a', 'begin b', 'end b'])
})
