import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { expect, it, onTestFinished } from 'vitest'
import { NEWEST } from '../../../support/releases/versions.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { Process } from './process.ts'

ignoreStalls()

it('on Redis, the listing of a key has the changes of the last release, which keeps no index for it', async () => {
  const server = await startRedis()
  onTestFinished(() => server.stop())
  await using today = new Queue('jobs', { backend: redisBackend(server.url), perKey: {} })
  const old = new Process(NEWEST, server)
  const listed = () => Array.fromAsync(today.peek({ key: 'a' }), ({ id }) => id)
  const options = { key: 'a', delayMs: 3_600_000 }
  await today.enqueue(1, { id: 'first', ...options })
  expect(await listed()).toEqual(['first'])
  await old.ask('call', 'jobs', 'cancel', 'first')
  await old.ask('call', 'jobs', 'enqueue', 2, { id: 'second', ...options })
  expect(await listed()).toEqual(['second'])
})
