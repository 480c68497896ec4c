/** Plays a short day of `examples/bad-day`, with real workers. Only the bench judges its times and payments. */
import { type Outcome, Queue } from 'millrace'
import { expect, it, onTestFinished, vi } from 'vitest'
import { openBackend } from '../../../examples/bad-day/backend.ts'
import { playDay } from '../../../examples/bad-day/day.ts'
import { openFiles, type TenantFile } from '../../../examples/bad-day/pipeline.ts'
import { bundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()
const worker = await bundled(new URL('../../../examples/bad-day/worker.ts', import.meta.url))

it('ends each file but the hanging one through deploys and an outage, sets the bad row aside, and leaves no claim', async () => {
  vi.stubEnv('NODE_OPTIONS', STEADY)
  onTestFinished(() => void vi.unstubAllEnvs())
  const redis = await startRedis()
  const backend = openBackend(redis.url)
  onTestFinished(() => backend.close().finally(() => redis.stop()))
  const files = openFiles(backend)
  const outcomes: Promise<Outcome>[] = []
  async function send(file: TenantFile): Promise<void> {
    const { id } = await files.enqueue(file, { key: file.tenant })
    if (file.tenant !== 'hanging') outcomes.push(files.outcome(id))
    // The last upload waits for all acks, so that none depends on the `drainMs` of the final stop.
    if (outcomes.length === 5) await Promise.all(outcomes)
  }

  const day = await playDay({ store: redis.url, send, worker, scaled: (amount) => amount / 20 })

  expect(day.files.filter(({ ms }) => Number.isFinite(ms)).map(({ rows }) => rows)).toEqual([150, 300, 5, 12, 19])
  expect(day.savesInOutage).toBeGreaterThan(0)
  expect(day.deploys).toBeGreaterThan(0)
  expect(await files.stats()).toMatchObject({ enqueuedTotal: 6, ackedTotal: 5, claimed: 0, dead: 0 })
  const badRows: unknown[] = []
  for await (const { payload } of new Queue('bad-rows', { backend }).peek()) badRows.push(payload)
  expect(badRows).toEqual([{ tenant: 'large', file: 'large/1.csv', number: 3 }])
})
