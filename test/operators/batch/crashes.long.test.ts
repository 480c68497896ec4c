/** A row that kills its process, with real processes on Redis. */
import { once } from 'node:events'
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { endLeases } from '../../support/end-leases.ts'
import { upTo } from '../../support/pipelines.ts'
import { startRedis } from '../../support/servers/redis-server.ts'

const program = await bundled(new URL('children/inserter.ts', import.meta.url))

it('one row of 1,000 that kills its process becomes the only dead letter, within 100 calls', async () => {
  const server = await startRedis()
  const url = `redis://127.0.0.1:${server.port}`
  const backend = redisBackend(url)
  onTestFinished(() => backend.close().then(() => server.stop()))
  const queue = new Queue<number>('rows', { backend })
  await queue.enqueueAll(upTo(1_000).map((payload) => ({ payload })))

  const sizes: number[] = []
  for (let isKilled = true; isKilled;) {
    const child = new Child<number>(program, [url])
    const [, signal] = await once(child.process, 'close')
    sizes.push(...child.said)
    isKilled = signal === 'SIGKILL'
    await endLeases(url)
  }

  const dead: unknown[] = []
  for await (const { payload } of queue.deadLetters) dead.push(payload)
  expect(dead).toEqual([500])
  expect(await queue.stats()).toMatchObject({ ackedTotal: 999 })
  expect(sizes.length).toBeLessThanOrEqual(100)
})
