/** Measures the rows of one entrant, on a server behind a slow network. */
import { cpus } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { type CountingProxy, PARSERS, startCounting } from '../counting-proxy.ts'
import { sum } from '../numbers.ts'
import type { Store } from '../recommended/stores.ts'
import { Remote } from '../remote.ts'
import type { Amounts } from '../scenario.ts'
import { scaled } from '../trial.ts'
import { COLUMNS, type Entrant, LOADS, type Load, ROUND_TRIP_MS } from './loads.ts'
import type { Verbs } from './service-process.ts'

let queues = 0

/**
 * A large fleet needs longer to open its connections: on PostgreSQL, the first report opens one after 5 s. Retries and
 * delays must have begun to end at their steady rate.
 */
function warmUpMs({ load, slow }: Entrant, workers: number): number {
  const { hasRetries }: Load = LOADS[load]
  return scaled(Math.max(Math.min(5_000, 500 + 300 * workers), hasRetries ? 1_200 * slow : 0))
}

async function startNetwork({ store, slow }: Entrant, target: string): Promise<[proxy: CountingProxy, url: string]> {
  const url = new URL(target)
  const proxy = await startCounting(Number(url.port), PARSERS[store])
  proxy.delay(ROUND_TRIP_MS * slow)
  url.port = String(proxy.port)
  return [proxy, url.href.replace(/\/$/, '')]
}

/** The times of all cores since the machine has started. They include those of other programs. */
function machineTimes(): Record<'idleMs' | 'allMs', number> {
  const times = cpus().map((core) => core.times)
  return { idleMs: sum(times.map(({ idle }) => idle)), allMs: sum(times.flatMap(Object.values)) }
}

/** Yields the figures of each size of the fleet, by their columns. The sizes must rise. */
export async function* rowsOf(
  entrant: Entrant,
  store: Store,
  sizes: readonly number[],
): AsyncGenerator<[workers: number, figures: Amounts]> {
  const queue = `fleet_${++queues}`
  const place = await store.newPlace(queue)
  const [ofWorkers, workersUrl] = await startNetwork(entrant, place.target)
  const [ofProducer, producerUrl] = await startNetwork(entrant, place.target)
  const service = new Remote<Verbs>(new URL('service-process.ts', import.meta.url), entrant.name)
  await service.ask('open', entrant, producerUrl, queue)

  async function measure(ms: number): Promise<Amounts> {
    const readCounts = () => ({ workers: ofWorkers.totals.requests, producer: ofProducer.totals.requests })
    const serverUs = (await store.serverCpuUs?.()) ?? 0
    const first = { ...readCounts(), ...machineTimes() }
    const window = await service.ask('measure', ms)
    const last = { ...readCounts(), ...machineTimes() }
    const serverMs = (((await store.serverCpuUs?.()) ?? 0) - serverUs) / 1_000
    return {
      [COLUMNS.share]: window.share,
      [COLUMNS.requests]: (last.workers - first.workers) / window.jobs,
      [COLUMNS.producerRequests]: (last.producer - first.producer) / window.jobs,
      [COLUMNS.serverMs]: serverMs / window.jobs,
      [COLUMNS.nodeMs]: window.cpuMs / window.jobs,
      [COLUMNS.enqueueMs]: window.enqueueMs,
      [COLUMNS.slowEnqueueMs]: window.slowEnqueueMs,
      [COLUMNS.failedEnqueues]: window.failedEnqueues,
      [COLUMNS.machine]: 1 - (last.idleMs - first.idleMs) / Math.max(1, last.allMs - first.allMs),
      [COLUMNS.loop]: window.loop,
    }
  }

  for (const workers of sizes) {
    await service.ask('fill', workers)
    await place.tidy?.()
    await service.ask('grow', workers, workersUrl)
    await sleep(warmUpMs(entrant, workers))
    yield [workers, await measure(scaled(workers === 1 ? 2_000 : 4_000))]
  }
  await service.end()
  await Promise.all([ofWorkers.stop(), ofProducer.stop(), place.remove?.()])
}
