import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { it, onTestFinished } from 'vitest'
import { addDeadLetters } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'
import { startRedis } from '../support/servers/redis-server.ts'

const { open } = useBrowser()

it('says that the store is nearly full, and shows the bounds of a queue with what they have deleted', async () => {
  const server = await startRedis({ args: ['--maxmemory', '8mb'] })
  const backend = redisBackend(server.url)
  onTestFinished(async () => {
    await backend.close()
    await server.stop()
  })
  const history = { maxBytes: 100 * 2 ** 20 }
  const scans = new Queue('scans', { backend, history, retention: { maxDead: 1, deadMs: 14 * 86_400_000 } })
  await addDeadLetters(scans, ['blurred', 'blurred', 'blurred'])
  for (let space = await backend.space?.(); space.freeBytes > space.maxBytes / 6; space = await backend.space?.())
    await scans.cancel((await scans.enqueue('x'.repeat(100_000))).id)

  const tab = await open(await serve(backend))
  await tab.sees('The store is nearly full.')
  await tab.sees('in the history of queue "scans"')
  await tab.go('queues/scans')
  for (const text of ['2 so far', '1, for 14', '100,000 or 100 MiB']) await tab.sees(text)
})
