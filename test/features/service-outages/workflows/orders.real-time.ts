/** Sixty orders meet a closed port, on three real stores at once. Their worker is replaced by a deploy, and then killed. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { Workflow } from 'millrace/workflow'
import { expect, onTestFinished } from 'vitest'
import { bundled } from '../../../support/bundled.ts'
import { Child } from '../../../support/child.ts'
import { reservePort } from '../../../support/servers/free-ports.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { freshPath } from '../../../support/sources/sqlite/rig.ts'
import { all, range } from '../../../support/workflow/world.ts'
import { backendAt } from './children/store.ts'

const IDS = range(60).map(String)
const program = await bundled(new URL('children/orders.ts', import.meta.url))

/** The outage lasts for `downMs`, or until each of the three workers has met it. */
export async function expectOrdersToOutlast(downMs: number): Promise<void> {
  const servers = await Promise.all([startRedis(), startPostgres()])
  for (const server of servers) onTestFinished(() => server.stop())
  await Promise.all([`sqlite:${freshPath()}`, ...servers.map(({ url }) => url)].map((url) => play(url, downMs)))
}

async function play(url: string, downMs: number): Promise<void> {
  const [backend, { port, release }] = [backendAt(url), await reservePort()]
  onTestFinished(release)
  onTestFinished(() => backend.close())
  const orders = new Workflow('orders', { backend })
  const workForAThird = async (failures: number) => {
    const worker = new Child<string>(program, [url, String(port)])
    await worker.hear(() => new Set(worker.said).size >= failures)
    await sleep(downMs / 3)
    return worker
  }
  for (const id of IDS) await orders.start(null, { id })

  const deployed = await workForAThird(IDS.length)
  deployed.process.kill('SIGTERM')
  await deployed.end()
  await (await workForAThird(1)).kill()
  await workForAThird(1)
  expect((await all(orders.list({ outage: true })))[0]?.outage?.error).toContain('ECONNREFUSED')

  const calls = new Set<string | undefined>()
  const service = createServer((request, response) => calls.add(request.url) && response.end())
  onTestFinished(() => service.close().closeAllConnections())
  await once(service.listen(port, '127.0.0.1'), 'listening')
  expect(await Promise.all(IDS.map((id) => orders.outcome(id)))).toEqual(IDS.map(() => ({ state: 'done' })))
  expect(calls).toEqual(new Set(IDS.flatMap((id) => [`/save/${id}`, `/mail/${id}`])))
}
