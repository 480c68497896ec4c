/**
 * Measures what a worker pays for the writes of the others, beside the last release. Each worker has a backend and a
 * connection of its own. All run in this process, so their processor time is that of the process.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { ROOT } from '../../../test/support/releases/live/build-release.js'
import { fill } from '../messages.js'
import { buildInTemp, importFrom, LAST_RELEASE } from '../release/last.js'
import type { Contender, Sample, Scenario } from '../scenario.js'
import { scaled } from '../trial.js'
import type { Server } from './server.js'
import { BATCH } from './store.js'

const LANES = 4
const CALL_MS = 100

type Reading = Readonly<Record<'handled' | 'at' | 'cpuUs' | 'serverUs' | 'requests', number>>

export function fleetScenarios(server: Server): Scenario[] {
  return [3, 10, 30].map((workers) => ({
    title: `fleet: ${workers} workers of ${LANES} lanes, calls of about ${CALL_MS} ms`,
    baseline: LAST_RELEASE,
    staysWarm: true,
    contenders: [
      contender('millrace', server, workers, () => ROOT),
      contender(LAST_RELEASE, server, workers, () => buildInTemp(LAST_RELEASE)),
    ],
  }))
}

function contender(name: string, server: Server, workers: number, rootOf: () => string): Contender {
  // The measurement begins when the workers have connected, and have found their places in the wait list.
  const [skipped, measured] = [scaled(2 * LANES * workers), scaled(200 + 15 * workers)]
  let handled = 0

  async function readAt(count: number): Promise<Reading> {
    while (handled < count) await sleep(20)
    const [serverUs, requests] = [await server.cpuUs(), await server.requests()]
    const { user, system } = process.cpuUsage()
    return { handled, at: performance.now(), cpuUs: user + system, serverUs, requests }
  }

  async function run(): Promise<Sample> {
    const { Queue } = await importFrom<typeof import('millrace')>(rootOf(), '.')
    const { etcdBackend } = await importFrom<typeof import('millrace/etcd')>(rootOf(), 'sources/etcd')
    await server.clear()
    const queues = Array.from({ length: workers }, () => new Queue('bench', { backend: etcdBackend(server.url) }))
    await fill(2_000, async (payloads) => queues[0]?.enqueueAll(payloads.map((payload) => ({ payload }))), BATCH)
    handled = 0
    const handle = (): Promise<void> => sleep(CALL_MS * (0.5 + ((handled++ * 0.618) % 1)))
    const stop = new AbortController()
    const working = queues.map((queue) => queue.work(handle, { concurrency: LANES, signal: stop.signal }))
    const first = await readAt(skipped)
    const last = await readAt(first.handled + measured)
    stop.abort()
    await Promise.all(working)
    await Promise.all(queues.map((queue) => queue.close()))
    return sampleBetween(first, last)
  }

  return { name, run }
}

function sampleBetween(first: Reading, last: Reading): Sample {
  const operations = last.handled - first.handled
  const amounts = {
    'server CPU µs per message': (last.serverUs - first.serverUs) / operations,
    'requests per message': (last.requests - first.requests) / operations,
  }
  return { operations, elapsedMs: last.at - first.at, cpuUs: last.cpuUs - first.cpuUs, amounts }
}
