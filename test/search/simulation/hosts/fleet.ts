/** Runs the hosts of one scenario until each good job has ended, while an operator reads the findings. */
import { type Delivery, type Finding, Queue } from 'millrace'
import { Random } from '../../../support/random.js'
import { follow, LANES } from '../../../support/service-outages/broken-host.js'
import { sleep } from '../../workload/actor.js'
import { Link, simulatedStore } from '../network.js'
import { note } from '../record.js'
import { NETWORK, startWorker, type Worker, workerName } from '../scale/fleet.js'
import { HOUR, MINUTE, SECOND } from '../scale/load.js'
import { Process, world } from '../world.js'
import type { HostScenario } from './scenario.js'

const BAD_DEPLOY_MS = 10 * MINUTE
const MAX_JOBS = 4_000
/** Slow calls and thin trickles get fewer jobs, so that their work takes about this long. */
const WORK_MS = 15 * MINUTE
const TENANTS = 20
const BAD_JOB = -1

export interface Look {
  readonly atMs: number
  readonly findings: readonly Finding[]
}

export interface Journal {
  readonly jobs: number
  /** When each good job has succeeded, in order. */
  readonly doneAt: number[]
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

  /** With `firstHost` 1, the broken host is left out. */
  constructor(
    readonly scenario: HostScenario,
    readonly firstHost = 0,
  ) {
    world.reset()
    const { seed, callMs, hosts, traffic } = scenario
    this.#random = new Random(seed)
    this.#queue = this.#connect(world.outside).queue
    this.#gapMs = callMs / (LANES * (hosts - 1)) / (traffic === 'backlog' ? 1 : traffic)
    const jobs = Math.min(MAX_JOBS, Math.ceil(WORK_MS / this.#gapMs))
    this.#journal = { jobs, doneAt: [], firstFailuresAt: [], looks: [], dead: 0 }
  }

  /** The workers never stop: the next play drops their timers. */
  async record(): Promise<Journal> {
    let isOver = false
    world.after(0, world.outside, () => void this.#direct().then(() => (isOver = true)))
    await world.play(() => isOver)
    return this.#journal
  }

  async #direct(): Promise<void> {
    const { trouble, fromMs } = this.scenario
    const journal = this.#journal
    this.#deploy(false)
    await sleep(fromMs)
    if (trouble === 'bad deploy') {
      this.#deploy(true)
      setTimeout(() => this.#deploy(false), BAD_DEPLOY_MS)
    }
    void this.#send(new Random(this.scenario.seed + 1))

    while (journal.doneAt.length + journal.dead < journal.jobs && world.elapsedMs < 2 * HOUR) {
      // Jobs die within seconds, so the operator looks most often at first.
      await sleep(Math.min(MINUTE, SECOND + world.elapsedMs / 20))
      journal.looks.push({ atMs: world.elapsedMs, findings: await this.#queue.diagnose() })
      journal.dead = 0
      for await (const { payload } of this.#queue.deadLetters) if (payload !== BAD_JOB) journal.dead += 1
    }
  }

  /** A bad tenant sends its jobs in bursts. */
  async #send(random: Random): Promise<void> {
    const { traffic, keys, advice } = this.scenario
    const hasBadTenant = keys === 'tenants, of which one is bad' && advice !== 'breaker'
    for (let job = 0; job < this.#journal.jobs; job++) {
      void this.#queue.enqueue(job, keys === 'none' ? {} : { key: `tenant-${job % TENANTS}` })
      if (hasBadTenant && job % 500 === 20)
        void this.#queue.enqueueAll(Array.from({ length: 30 }, () => ({ payload: BAD_JOB, key: 'bad' })))
      if (traffic !== 'backlog') await sleep(-Math.log(1 - random.next()) * this.#gapMs)
    }
  }

  #deploy(hasBug: boolean): void {
    const { hosts, advice } = this.scenario
    for (const worker of this.#workers) worker.stop()
    this.#workers = []
    for (let host = this.firstHost; host < hosts; host++) {
      const process = new Process(workerName(host), this.#random.below(2 ** 30))
      const worker = startWorker(process, (signal) => {
        const { link, queue } = this.#connect(process)
        const convert = (delivery: Delivery<number>) => this.#convert(delivery, this.#errorOf(host, hasBug))
        // Real workers do not start, and so do not report, in the same instant.
        const started = sleep(process.random.below(SECOND))
        return { link, ended: started.then(() => follow(advice, queue, convert, { signal, handleSignals: false })) }
      })
      this.#workers.push(worker)
    }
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
    await sleep((error ? failMs : callMs) * (0.5 + Math.random()))
    signal.throwIfAborted()
    if (error && deliveryCount === 1) this.#journal.firstFailuresAt.push(world.elapsedMs)
    if (error) throw error
    this.#journal.doneAt.push(world.elapsedMs)
  }

  #connect(process: Process) {
    const link = new Link(process, this.#store, NETWORK, this.#random.split())
    const perKey = this.scenario.keys !== 'none' && { perKey: {} }
    return {
      link,
      queue: new Queue<number>('videos', { backend: link, consumer: process.name, onWarning() {}, ...perKey }),
    }
  }
}
