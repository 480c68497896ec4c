/** Runs the hosts of one scenario until each good job has ended, while an operator reads the findings. */
import { circuitBreaker, type Delivery, type Finding, mergeMap, pipe, Queue, runWorker } from 'millrace'
import { upTo } from '../../../support/pipelines.js'
import { Random } from '../../../support/random.js'
import { LANES, WAYS } from '../../../support/service-outages/ways.js'
import { sleep } from '../../workload/actor.js'
import { Link, simulatedStore } from '../network.js'
import { note } from '../record.js'
import { NETWORK, startWorker, type Worker, workerName } from '../scale/fleet.js'
import { DAY, MINUTE, SECOND } from '../scale/load.js'
import { Process, world } from '../world.js'
import type { HostScenario } from './scenario.js'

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

export class Fleet {
  readonly #store = simulatedStore()
  readonly #random: Random
  readonly #queue: Queue<number>
  readonly #journal: Journal
  /** The mean time between two jobs of a trickle. */
  readonly #gapMs: number
  #workers: Worker[] = []

  /** A calm play lacks the broken host, and the failing tenants. */
  constructor(
    readonly scenario: HostScenario,
    readonly kind: 'troubled' | 'calm',
  ) {
    world.reset()
    const { seed, callMs, hosts, traffic, trouble } = scenario
    this.#random = new Random(seed)
    this.#queue = this.#connect(world.outside).queue
    this.#gapMs = callMs / (LANES * (hosts - 1)) / (traffic === 'backlog' ? 1 : traffic)
    const jobs = Math.min(trouble === 'bad deploy' ? MAX_JOBS_IN_DEPLOY : MAX_JOBS, Math.ceil(WORK_MS / this.#gapMs))
    this.#journal = { jobs, doneAt: new Map(), firstFailuresAt: [], looks: [], dead: 0 }
  }

  /** The workers never stop: the next play drops their timers. */
  async record(): Promise<Journal> {
    let isOver = false
    world.after(0, world.outside, () => void this.#direct().then(() => (isOver = true)))
    await world.play(() => isOver)
    return this.#journal
  }

  async #direct(): Promise<void> {
    const { trouble, fromMs, deployMs } = this.scenario
    const journal = this.#journal
    this.#deploy(false)
    await sleep(fromMs)
    if (trouble === 'bad deploy') {
      this.#deploy(true)
      setTimeout(() => this.#deploy(false), deployMs)
    }
    void this.#send(new Random(this.scenario.seed + 1))

    while (journal.doneAt.size + journal.dead < journal.jobs && world.elapsedMs < 3 * DAY) {
      // The operator looks most often at first.
      await sleep(SECOND + world.elapsedMs / 20)
      journal.looks.push({ atMs: world.elapsedMs, findings: await this.#queue.diagnose() })
      journal.dead = 0
      for await (const { payload } of this.#queue.deadLetters) if (payload !== BAD_JOB) journal.dead += 1
    }
  }

  /** The failing tenants send their jobs in bursts. */
  async #send(random: Random): Promise<void> {
    const { traffic, keys, trouble } = this.scenario
    const hasBadTenants = trouble === 'thirty failing tenants' && this.kind === 'troubled'
    const keyOf = (tenant: string) => (keys === 'none' ? {} : { key: tenant })
    const badJob = (at: number) => ({ payload: BAD_JOB, ...keyOf(`failing-${at % FAILING_TENANTS}`) })
    for (let job = 0; job < this.#journal.jobs; job++) {
      void this.#queue.enqueue(job, keyOf(`tenant-${job % TENANTS}`))
      if (hasBadTenants && job % 500 === 0) void this.#queue.enqueueAll(upTo(5 * FAILING_TENANTS).map(badJob))
      if (traffic !== 'backlog') await sleep(-Math.log(1 - random.next()) * this.#gapMs)
    }
  }

  #deploy(hasBug: boolean): void {
    const { hosts, trouble } = this.scenario
    for (const worker of this.#workers) worker.stop()
    this.#workers = []
    for (let host = trouble === 'broken host' && this.kind === 'calm' ? 1 : 0; host < hosts; host++) {
      const process = new Process(workerName(host), this.#random.below(2 ** 30))
      const worker = startWorker(process, (signal) => {
        const { link, queue } = this.#connect(process)
        const convert = (delivery: Delivery<number>) => this.#convert(delivery, this.#errorOf(host, hasBug))
        // Real workers do not start, and so do not report, in the same instant.
        const started = sleep(process.random.below(SECOND))
        return { link, ended: started.then(() => this.#work(queue, convert, signal)) }
      })
      this.#workers.push(worker)
    }
  }

  #work(queue: Queue<number>, convert: (delivery: Delivery<number>) => Promise<void>, signal: AbortSignal) {
    const { way } = this.scenario
    if (way !== 'breaker') return WAYS[way](queue, convert, { signal })
    return runWorker(pipe(queue.source(), circuitBreaker(BREAKER), mergeMap(convert, LANES)), {
      signal,
      handleSignals: false,
    })
  }

  #errorOf(host: number, hasBug: boolean): Error | undefined {
    if (hasBug) return new TypeError('convert is not a function')
    const isBroken = host === 0 && this.scenario.trouble === 'broken host' && world.elapsedMs >= this.scenario.fromMs
    return isBroken ? Object.assign(new Error('spawn ffmpeg ENOENT'), { code: 'ENOENT' }) : undefined
  }

  async #convert({ payload, deliveryCount, signal }: Delivery<number>, error: Error | undefined): Promise<void> {
    const { callMs, failMs } = this.scenario
    note(() => `converts ${payload}`)
    if (!error && payload === BAD_JOB) throw new Error('the account is closed')
    // A job takes equally long in both plays.
    await sleep((error ? failMs : callMs) * (0.5 + ((payload * 37) % 100) / 100))
    signal.throwIfAborted()
    if (error && deliveryCount === 1) this.#journal.firstFailuresAt.push(world.elapsedMs)
    if (error) throw error
    this.#journal.doneAt.set(payload, world.elapsedMs)
  }

  #connect(process: Process) {
    const link = new Link(process, this.#store, NETWORK, this.#random.split())
    const perKey = this.scenario.keys === 'tenants with perKey' && { perKey: {} }
    return {
      link,
      queue: new Queue<number>('videos', { backend: link, consumer: process.name, onWarning() {}, ...perKey }),
    }
  }
}
