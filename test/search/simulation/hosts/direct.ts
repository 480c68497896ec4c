/** Runs the hosts of one scenario until each good job has ended, while an operator reads the findings. */
import { circuitBreaker, type Delivery, type Finding, mergeMap, pipe, Queue, runWorker } from 'millrace'
import { upTo } from '../../../support/pipelines.ts'
import { Random } from '../../../support/random.ts'
import { LANES, WAYS } from '../../../support/service-outages/ways.ts'
import { sleep } from '../../workload/actor.ts'
import { Fleet, type Main } from '../fleet/fleet.ts'
import type { Link } from '../network.ts'
import { note } from '../record.ts'
import { DAY, MINUTE, SECOND } from '../units.ts'
import { world } from '../world.ts'
import type { HostScenario } from './scenario.ts'

/** In a long bad deploy each job runs twenty times, so that play has fewer jobs. */
const [MAX_JOBS, MAX_JOBS_IN_DEPLOY] = [2_000, 200]
/** Slow calls and thin trickles get fewer jobs, so that their work takes about this long. */
const WORK_MS = 15 * MINUTE
const TENANTS = 20
const FAILING_TENANTS = 30
const BAD_JOB = -1
const BREAKER = { failures: 20, failureShare: 0.9, windowMs: 60_000, halfOpenAfterMs: 30_000 }

export interface Look {
  readonly atMs: number
  readonly findings: readonly Finding[]
}

export interface Journal {
  readonly jobs: number
  /** When each good job has succeeded, in order. */
  readonly doneAt: Map<number, number>
  /** When a job has failed its first call on a broken worker. */
  readonly firstFailuresAt: number[]
  readonly looks: Look[]
  dead: number
}

/** A calm play lacks the broken host, and the failing tenants. */
export async function record(scenario: HostScenario, kind: 'troubled' | 'calm'): Promise<Journal> {
  const { seed, way, hosts, callMs, failMs, traffic, keys, trouble, fromMs, deployMs } = scenario
  const options = { onWarning() {}, ...(keys === 'tenants with perKey' && { perKey: {} }) }
  const open = (backend: Link) => new Queue<number>('videos', { backend, consumer: backend.process.name, ...options })
  const fleet = new Fleet(new Random(seed), open)
  const queue = fleet.connect()
  /** The mean time between two jobs of a trickle. */
  const gapMs = callMs / (LANES * (hosts - 1)) / (traffic === 'backlog' ? 1 : traffic)
  const jobs = Math.min(trouble === 'bad deploy' ? MAX_JOBS_IN_DEPLOY : MAX_JOBS, Math.ceil(WORK_MS / gapMs))
  const journal: Journal = { jobs, doneAt: new Map(), firstFailuresAt: [], looks: [], dead: 0 }

  /** The failing tenants send their jobs in bursts. */
  async function send(random: Random): Promise<void> {
    const hasBadTenants = trouble === 'thirty failing tenants' && kind === 'troubled'
    const keyOf = (tenant: string) => (keys === 'none' ? {} : { key: tenant })
    const badJob = (at: number) => ({ payload: BAD_JOB, ...keyOf(`failing-${at % FAILING_TENANTS}`) })
    for (let job = 0; job < jobs; job++) {
      void queue.enqueue(job, keyOf(`tenant-${job % TENANTS}`))
      if (hasBadTenants && job % 500 === 0) void queue.enqueueAll(upTo(5 * FAILING_TENANTS).map(badJob))
      if (traffic !== 'backlog') await sleep(-Math.log(1 - random.next()) * gapMs)
    }
  }

  function deploy({ hasBug }: { hasBug: boolean }): void {
    const main: Main<Queue<number>> = async (queue, signal, host) => {
      // Real workers do not start, and so do not report, in the same instant.
      await sleep(world.current.random.below(SECOND))
      const handler = (delivery: Delivery<number>) => convert(delivery, errorOf(host, hasBug))
      if (way !== 'breaker') return WAYS[way](queue, handler, { signal })
      const flow = pipe(queue.source(), circuitBreaker(BREAKER), mergeMap(handler, LANES))
      return runWorker(flow, { signal, handleSignals: false })
    }
    fleet.deploy(hosts, main, trouble === 'broken host' && kind === 'calm' ? 1 : 0)
  }

  function errorOf(host: number, hasBug: boolean): Error | undefined {
    if (hasBug) return new TypeError('convert is not a function')
    const isBroken = host === 0 && trouble === 'broken host' && world.elapsedMs >= fromMs
    return isBroken ? Object.assign(new Error('spawn ffmpeg ENOENT'), { code: 'ENOENT' }) : undefined
  }

  async function convert(
    { payload, deliveryCount, signal }: Delivery<number>,
    error: Error | undefined,
  ): Promise<void> {
    note(() => `converts ${payload}`)
    if (!error && payload === BAD_JOB) throw new Error('the account is closed')
    // A job takes equally long in both plays.
    await sleep((error ? failMs : callMs) * (0.5 + ((payload * 37) % 100) / 100))
    signal.throwIfAborted()
    if (error && deliveryCount === 1) journal.firstFailuresAt.push(world.elapsedMs)
    if (error) throw error
    journal.doneAt.set(payload, world.elapsedMs)
  }

  await fleet.play(async () => {
    deploy({ hasBug: false })
    await sleep(fromMs)
    if (trouble === 'bad deploy') {
      deploy({ hasBug: true })
      setTimeout(() => deploy({ hasBug: false }), deployMs)
    }
    void send(new Random(seed + 1))

    while (journal.doneAt.size + journal.dead < jobs && world.elapsedMs < 3 * DAY) {
      // The operator looks most often at first.
      await sleep(SECOND + world.elapsedMs / 20)
      journal.looks.push({ atMs: world.elapsedMs, findings: await queue.diagnose() })
      journal.dead = 0
      for await (const { payload } of queue.deadLetters) if (payload !== BAD_JOB) journal.dead += 1
    }
  })
  return journal
}
