/** A queue with its producers, its workers and a dashboard, in virtual time. A deploy replaces the workers. */
import { type Delivery, mergeMap, Queue, type QueueOptions, rateLimit, run, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Monitor } from '../../../src/http/dashboard/monitor/monitor.ts'
import { upTo, wait } from '../pipelines.ts'

export interface Plan {
  readonly settings?: Partial<QueueOptions<number>>
  /** The messages of each key that wait at the start, and that arrive in each second. `none` stands for no key. */
  readonly backlog?: Readonly<Record<string, number>>
  readonly traffic: Readonly<Record<string, number>>
  readonly workers: number
  /** How many further queues the process of the workers reads. They stay empty. */
  readonly otherQueues?: number
  readonly lanes: number
  readonly sink: 'run' | 'runWorker'
  readonly publishReports?: boolean
  /** The operators upstream of the handler. */
  readonly upstream?: () => readonly unknown[]
  /** The calls a second that all workers may make together. */
  readonly limit?: number
  readonly timeoutMs?: number
  readonly call: (delivery: Delivery<number>) => Promise<unknown>
}

export const taking = (ms: number) => () => wait(ms)
export const hang = ({ signal }) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
export const refuse = () => Promise.reject(Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' }))
/** Only the key `acme` has the trouble. */
export const forAcme = (trouble) => (delivery) => (delivery.key === 'acme' ? trouble(delivery) : wait(200))

const USUAL: Plan = { traffic: { none: 2 }, workers: 1, lanes: 4, sink: 'run', call: taking(200) }

export class Deployment {
  public plan: Plan
  readonly backend = memoryBackend()
  readonly monitor = new Monitor(this.backend)
  readonly queue: Queue<number>
  #stop = new AbortController()
  #working: Promise<unknown>[] = []
  #sent = 0

  constructor(plan: Plan) {
    this.plan = plan
    this.queue = new Queue('jobs', { backend: this.backend, consumer: 'w', onWarning: () => {}, ...plan.settings })
  }

  async deploy(changes: Partial<Plan>): Promise<void> {
    this.#stop.abort()
    await Promise.all(this.#working)
    this.#stop = new AbortController()
    this.plan = { ...this.plan, ...changes }
    const { workers, otherQueues = 0 } = this.plan
    this.#working = upTo(workers).map(() => this.#work())
    for (const n of upTo(workers > 0 ? otherQueues : 0)) {
      const other = new Queue(`other-${n}`, { backend: this.backend })
      this.#working.push(other.runWorker(() => {}, { signal: this.#stop.signal, handleSignals: false }))
    }
  }

  /** A full queue refuses messages, and the producers give those up. */
  async send(counts: Plan['traffic']): Promise<void> {
    for (const [key, count] of Object.entries(counts)) {
      const entries = upTo(count).map(() => ({ payload: this.#sent++, ...(key !== 'none' && { key }) }))
      await this.queue.enqueueAll(entries).catch(() => {})
    }
  }

  #work(): Promise<unknown> {
    const { upstream, limit, call, lanes, timeoutMs, sink, publishReports } = this.plan
    const limits = limit ? [rateLimit({ name: 'quota', limit, perMs: 1_000, backend: this.backend })] : []
    const handler = mergeMap(call, lanes, { name: 'send', timeoutMs })
    const flow = this.queue.source().pipe(...(upstream?.() ?? []), ...limits, handler)
    const options = { signal: this.#stop.signal, drainMs: 0, graceMs: 0, publishReports }
    return sink === 'run' ? run(flow, options) : runWorker(flow, { ...options, handleSignals: false })
  }
}

export function withDeployment(plan: Partial<Plan>, play: (deployment: Deployment) => Promise<void>): Promise<void> {
  const body = async () => {
    const deployment = new Deployment({ ...USUAL, ...plan })
    let isOver = false
    const produce = async () => {
      for (; !isOver; await wait(1_000)) await deployment.send(deployment.plan.traffic)
    }
    await deployment.send(plan.backlog ?? {})
    await deployment.deploy({})
    void produce()
    try {
      await play(deployment)
    } finally {
      isOver = true
      await deployment.deploy({ workers: 0 })
      await deployment.monitor.close()
    }
  }
  return marbles(body, { maxFrames: 3_600_000 })
}
