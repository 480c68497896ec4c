/** The service that a step calls. The pipeline knows nothing of its capacity, its quota or its faults. */
import { type Delivery, RetryAfter } from 'millrace'
import type { Random } from '../../../support/random.ts'
import { world } from '../world.ts'

export interface ServicePlan {
  /** The mean time of a call. */
  readonly ms: number
  readonly spread: keyof typeof SPREADS
  /** It works on so many calls at once. The others queue up, and take its time even if their caller has given up. */
  readonly capacity?: number | undefined
  readonly quota?: { readonly perSecond: number; readonly inPlace: boolean } | undefined
  /** Meets a `share` of the calls, of one key or of all. */
  readonly fault?:
    | {
        readonly does: 'fail' | 'refuse' | 'hang' | 'crawl'
        readonly fromMs: number
        readonly share: number
        readonly key?: string
      }
    | undefined
}

/** Factors with a mean of 1. Each comes once in eight calls, so that chance hardly changes the rate of a play. */
const SPREADS = {
  none: [1],
  even: [0.5, 0.6, 0.8, 0.9, 1.1, 1.2, 1.4, 1.5],
  tail: [0.1, 0.2, 0.4, 0.5, 0.6, 0.9, 1.3, 4],
}
const SLOWDOWNS = { fail: 0.2, refuse: 0, crawl: 8, hang: 1e6 }

export class Service {
  readonly plan: ServicePlan
  readonly random: Random
  readonly #freeAt: number[]
  #factors: number[] = []
  #window = { second: 0, calls: 0 }

  constructor(plan: ServicePlan, random: Random) {
    this.plan = plan
    this.random = random
    this.#freeAt = Array(plan.capacity ?? 0).fill(0)
  }

  async call(members: readonly Delivery<number>[], signal: AbortSignal | undefined): Promise<void> {
    const fault = this.#faultOf(members)
    if (fault === 'refuse') throw new RetryAfter(2_000)
    this.#payQuota()
    const ms = this.#queued(this.#nextMs() * (fault ? SLOWDOWNS[fault] : 1))
    await new Promise((resolve, reject) => {
      setTimeout(resolve, ms)
      signal?.addEventListener('abort', () => reject(signal.reason))
    })
    if (fault === 'fail') throw new Error('503')
  }

  #faultOf(members: readonly Delivery<number>[]): keyof typeof SLOWDOWNS | undefined {
    const { fault } = this.plan
    if (!fault || world.elapsedMs < fault.fromMs || !this.random.chance(fault.share)) return undefined
    return !fault.key || members.some(({ key }) => key === fault.key) ? fault.does : undefined
  }

  #payQuota(): void {
    const { quota } = this.plan
    const second = Math.floor(world.now / 1_000)
    if (second !== this.#window.second) this.#window = { second, calls: 0 }
    if (quota && ++this.#window.calls > quota.perSecond)
      throw new RetryAfter(Math.ceil(1_000 - (world.now % 1_000)), quota.inPlace ? { inPlace: true } : {})
  }

  #nextMs(): number {
    if (this.#factors.length === 0) this.#factors = this.random.shuffled(SPREADS[this.plan.spread])
    return Math.round(this.plan.ms * (this.#factors.pop() as number))
  }

  /** Adds the wait for a free place. */
  #queued(ms: number): number {
    if (!this.plan.capacity) return ms
    const freeAt = Math.min(...this.#freeAt)
    const endsAt = Math.max(world.now, freeAt) + ms
    this.#freeAt[this.#freeAt.indexOf(freeAt)] = endsAt
    return endsAt - world.now
  }
}
