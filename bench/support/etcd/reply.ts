/** Counts the round trips of a large reply. A proxy makes each so slow that the time of a read tells their number. */
import { ROOT } from '../../../test/support/releases/live/build-release.js'
import { startTcpProxy } from '../../../test/support/servers/tcp-proxy.js'
import { documentOf } from '../messages.js'
import { buildInTemp, importFrom, LAST_RELEASE } from '../release/last.js'
import type { Sample, Scenario } from '../scenario.js'
import { isTrial } from '../trial.js'
import type { Server } from './server.js'

/** Much longer than the processor needs for 1 MB. */
const ROUND_TRIP_MS = isTrial ? 10 : 300

export function replyScenario(server: Server): Scenario {
  return {
    title: `reply: 1 MB, with round trips of ${ROUND_TRIP_MS} ms`,
    baseline: LAST_RELEASE,
    rounds: 1,
    isCold: true,
    contenders: [
      { name: 'millrace', run: () => countRoundTrips(server, ROOT) },
      { name: LAST_RELEASE, run: () => countRoundTrips(server, buildInTemp(LAST_RELEASE)) },
    ],
  }
}

async function countRoundTrips(server: Server, root: string): Promise<Sample> {
  const { Queue } = await importFrom<typeof import('millrace')>(root, '.')
  const { etcdBackend } = await importFrom<typeof import('millrace/etcd')>(root, 'sources/etcd')
  await server.clear()
  const proxy = await startTcpProxy(Number(new URL(server.url).port))
  const queue = new Queue('bench', { backend: etcdBackend(`http://127.0.0.1:${proxy.port}`) })
  async function timeTake(bytes: number): Promise<number> {
    await queue.enqueue(documentOf(bytes))
    const began = performance.now()
    await queue.take()
    return performance.now() - began
  }
  // The first claim also needs a lease.
  await timeTake(20_000)
  proxy.delay(ROUND_TRIP_MS)
  // Both payloads need the same requests, and the smaller one arrives in one round trip.
  const extraMs = (await timeTake(1_000_000)) - (await timeTake(20_000))
  await queue.close()
  await proxy.stop()
  return { amounts: { 'round trips': 1 + extraMs / ROUND_TRIP_MS } }
}
