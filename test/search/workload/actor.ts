/** One process of a run, as the programs of the workload see it. */
import { type Backend, MillraceError, Queue, Topic } from 'millrace'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import type { Random } from '../../support/random.ts'
import type { Note } from './history.ts'
import type { Plan, Script } from './plan.ts'

export class Actor {
  readonly name: string
  readonly plan: Plan
  readonly backend: Backend
  readonly random: Random
  readonly note: (note: Note) => void
  /** Stops a running consumer, by its lease. The simulator aims stops at the instants of claims. */
  readonly stoppers = new Map<number, () => void>()
  /** Stops the workers of the workflow, its task and the schedule. */
  stopBackground: (() => void) | undefined
  #count = 0
  #consumers = 0

  constructor(name: string, plan: Plan, backend: Backend, random: Random, note: (note: Note) => void) {
    this.name = name
    this.plan = plan
    this.backend = backend
    this.random = random
    this.note = note
  }

  /** A number that this process has not used yet. */
  nextNumber(): number {
    return ++this.#count
  }

  /** Each consumer adds this to its lease, so that the lease names the consumer in the history. */
  nextLeaseOffset(): number {
    return ++this.#consumers
  }

  /** Makes new objects of all queues. Each connects at its first use. */
  open() {
    const { maxDeliveries, maxClaimed, perKey, rate, ageing, leases, verbs, hasRuns, hasSchedule } = this.plan
    const options = {
      backend: this.backend,
      onWarning: () => {},
      leaseMs: this.random.pick(leases),
    }
    const limits = { ...(maxClaimed && { limits: { maxClaimed } }), ...(perKey && { perKey }), ...(rate && { rate }) }
    return {
      jobs: new Queue<string>('jobs', { ...options, ...limits, ...(ageing && { ageing }), maxDeliveries }),
      next: new Queue<string>('next', options),
      news: verbs.includes('publish') ? new Topic<string>('news', options) : undefined,
      slots: hasSchedule ? new Queue<string>('slots', options) : undefined,
      schedules: hasSchedule ? new Schedules('clock', options) : undefined,
      double: hasRuns ? new Task<number, number>('double', { ...options, maxDeliveries: 1_000 }) : undefined,
      flow: hasRuns ? new Workflow<Script, string[]>('flow', { ...options, checkMs: 5_000 }) : undefined,
    }
  }

  /** Notes how long `work` takes, beside the time that the manual promises. */
  async bounded<T>(what: string, boundMs: number, work: () => Promise<T>): Promise<T> {
    const beganAt = performance.now()
    try {
      return await work()
    } finally {
      this.note({ type: 'waited', what, tookMs: Math.round(performance.now() - beganAt), boundMs })
    }
  }

  /** A call may fail in a fault, but only with an error of Millrace. */
  readonly onCallError = (error: Error): void => {
    if (error instanceof MillraceError || error.name === 'AbortError') return
    this.note({ type: 'broken', rule: 'a call fails only with an error of Millrace', detail: `${error.stack}` })
  }

  /** A consumer may end with an error only because its program has stopped it. */
  readonly onConsumerError = (error: Error): void => {
    if (error.name === 'AbortError' || error.name === 'ClosedError') return
    this.note({ type: 'broken', rule: 'a consumer outlives every fault', detail: `${error.stack}` })
  }
}

export type Queues = ReturnType<Actor['open']>
export type ScriptedFlow = NonNullable<Queues['flow']>

/** Uses the global timer, which the simulator replaces. A pause of the workload does not keep its process alive. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref())
}
