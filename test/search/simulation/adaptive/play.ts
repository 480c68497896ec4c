/** Plays one scenario with one rule for the concurrency. Its workers never stop: the next play drops their timers. */
import { Queue, RetryAfter } from 'millrace'
import { Random } from '../../../support/random.ts'
import { Link, RELIABLE, simulatedStore } from '../network.ts'
import { Process, world } from '../world.ts'
import { CALLS_IN_A_ROW, type Scenario } from './scenario.ts'
import { Service } from './service.ts'
import { nothing, type Payload, type Program, type Request, type Rule, type Sink, startWorker, wait } from './worker.ts'

const UNAVAILABLE = Object.assign(new Error('the service is unavailable'), { status: 503 })
const BACKLOG = 800
const TROUBLED_KEY = 'key0'

export interface Figures {
  /** The messages that have succeeded in the time of one call. */
  readonly goodput: number
  /** The time of the calls at the service, as a multiple of their time at the idle service. */
  readonly latency: number
  /** The share of the calls that were refused, or have timed out. */
  readonly refused: number
  /** The dead letters of good messages. */
  readonly dead: number
}

export class Play implements Program {
  readonly scenario: Scenario
  readonly rule: Rule
  readonly sink: Sink
  readonly #store = simulatedStore()
  readonly #random: Random
  readonly #playMs: number
  readonly #services: Record<'first' | 'second' | 'tenant', Service>
  readonly #queue: Queue<Payload>
  readonly #counts = { enqueued: 0, timedOut: 0, unmeasured: 0, measuredMs: 0 }

  constructor(scenario: Scenario, rule: Rule, sink: Sink) {
    this.scenario = scenario
    this.rule = rule
    this.sink = sink
    world.reset()
    this.#random = new Random(scenario.seed).split()
    this.#playMs = CALLS_IN_A_ROW * scenario.callMs
    const serviceOf = (fields = {}) => new Service({ ...scenario, ...fields }, this.#random.split(), this.#playMs)
    const { secondService, tenantService } = scenario
    this.#services = { first: serviceOf(), second: serviceOf(secondService), tenant: serviceOf(tenantService) }
    this.#queue = this.#open(world.outside)
  }

  async run(): Promise<Figures> {
    let figures: Figures | undefined
    for (let index = 0; index < this.scenario.workers; index++) this.#planWorker(index)
    const supply = async () => {
      await (this.scenario.supply === 'bursts' ? this.#supplyBursts() : this.#supplyBacklog())
      figures = await this.#measure()
    }
    world.after(0, world.outside, () => void supply())
    await world.play(() => figures !== undefined)
    return figures as Figures
  }

  call({ payload, isSecond, size = 1, signal }: Request): Promise<Payload> {
    const { callMs, retryAfterMs } = this.scenario
    if (payload === 'bad') return wait(callMs / 8).then(() => Promise.reject(new Error('bad input')))
    const isMeasured = payload === 'good'
    const service = this.#services[isMeasured ? (isSecond ? 'second' : 'first') : 'tenant']
    const caller = world.current
    return new Promise((resolve, reject) => {
      const onTimeout = () => {
        if (isMeasured) this.#counts.timedOut += 1
        reject(signal?.reason)
      }
      const answer = (isRefused: boolean) => {
        if (signal?.aborted) return
        signal?.removeEventListener('abort', onTimeout)
        if (isRefused) return reject(retryAfterMs === undefined ? UNAVAILABLE : new RetryAfter(retryAfterMs))
        if (!isMeasured) this.#counts.unmeasured += 1
        resolve(payload)
      }
      signal?.addEventListener('abort', onTimeout)
      service.call(size, (isRefused) => world.after(0, caller, () => answer(isRefused)))
    })
  }

  #open(process: Process): Queue<Payload> {
    const { keys, callMs } = this.scenario
    const backend = new Link(process, this.#store, { ...RELIABLE, latencyMs: 0 }, process.random)
    const leaseMs = Math.max(30_000, 10 * callMs)
    return new Queue('queue', { backend, leaseMs, onWarning: nothing, ...(keys > 0 && { perKey: {} }) })
  }

  /** A deploy replaces one worker after the other, within a tenth of the play. */
  #planWorker(index: number): void {
    const { workers, callMs, clockErrorMs = 0 } = this.scenario
    const random = this.#random
    const deploys = workers > 1 ? [1 / 3, 2 / 3].map((share) => this.#playMs * (share + index / workers / 10)) : []
    for (const [turn, startMs] of [random.below(callMs), ...deploys].entries()) {
      const process = new Process('worker', random.below(2 ** 30), random.below(clockErrorMs))
      const stop = new AbortController()
      world.after(startMs, process, () => void startWorker(this.#open(process), this, stop.signal))
      if (deploys[turn]) world.after(deploys[turn], process, () => stop.abort())
    }
  }

  async #supplyBacklog(): Promise<void> {
    const { supply, tenantService } = this.scenario
    let mustPause = supply === 'pause'
    if (tenantService) await this.#enqueueTroubled()
    await this.#enqueue(BACKLOG)
    while (world.elapsedMs < this.#playMs && !this.#hasShownEnough) {
      const { ready, largestKeys } = await this.#measureFor(2)
      const troubled = tenantService ? (largestKeys?.find(({ key }) => key === TROUBLED_KEY)?.ready ?? 0) : 0
      if (tenantService && troubled < BACKLOG / 2) await this.#enqueueTroubled()
      if (ready - troubled < BACKLOG * 0.75) await this.#enqueue(BACKLOG - ready + troubled)
      if (mustPause && world.elapsedMs > 0.4 * this.#playMs) {
        mustPause = false
        await this.#queue.pause()
        await wait(0.3 * this.#playMs)
        await this.#queue.resume()
      }
    }
  }

  /** Between the bursts, single messages leave most lanes idle. Only the bursts count for the goodput. */
  async #supplyBursts(): Promise<void> {
    const { capacity, callMs } = this.scenario
    for (let burst = 0; burst < 5 && !this.#hasShownEnough; burst++) {
      await this.#enqueue(100 * capacity)
      for (let left = 1; left > 0;) left = await this.#measureFor(1).then(({ ready, claimed }) => ready + claimed)
      for (let single = 0; single < 100; single++)
        await wait(this.#random.below(10 * callMs)).then(() => this.#enqueue(1))
      this.#counts.unmeasured += 100
    }
  }

  /** A fixed number has nothing to learn from a steady service, so its play may end early. So may its storm of refusals. */
  get #hasShownEnough(): boolean {
    const { phase, tenantService, badShare, overload, shape } = this.scenario
    const { calls, refused } = this.#services.first.seen
    if (this.rule === 'adaptive') return false
    if (refused + this.#counts.timedOut > (phase ? 12_000 : 4_000)) return true
    const isSteady = !(phase || tenantService?.phase?.from || badShare) && overload !== 'meters' && shape !== 'heavy'
    return isSteady && calls > 2_000 && world.elapsedMs > 0.1 * this.#playMs
  }

  async #measureFor(calls: number): ReturnType<Queue['stats']> {
    await wait(calls * this.scenario.callMs)
    this.#counts.measuredMs += calls * this.scenario.callMs
    return this.#queue.stats()
  }

  #enqueue(length: number): Promise<unknown> {
    const { keys, badShare = 0 } = this.scenario
    const entries = Array.from({ length }, () => ({
      payload: this.#random.chance(badShare) ? ('bad' as const) : ('good' as const),
      ...(keys > 0 && { key: `key${1 + (this.#counts.enqueued++ % keys)}` }),
    }))
    return this.#queue.enqueueAll(entries)
  }

  #enqueueTroubled(): Promise<unknown> {
    return this.#queue.enqueueAll(Array(BACKLOG).fill({ payload: 'of-troubled-tenant', key: TROUBLED_KEY }))
  }

  async #measure(): Promise<Figures> {
    const { timedOut, unmeasured, measuredMs } = this.#counts
    const [first, second] = [this.#services.first.seen, this.#services.second.seen]
    const { ackedTotal } = await this.#queue.stats()
    let dead = 0
    for await (const { payload } of this.#queue.deadLetters) if (payload === 'good') dead += 1
    return {
      goodput: ((ackedTotal - unmeasured) * this.scenario.callMs) / measuredMs,
      latency: Math.max(first.tookMs / first.workMs, second.tookMs / second.workMs || 1),
      refused: (first.refused + second.refused + timedOut) / (first.calls + second.calls),
      dead,
    }
  }
}
