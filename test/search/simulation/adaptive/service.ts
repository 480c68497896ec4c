/** A simulated service with a capacity. A call goes on after its client has given up. */
import type { Random } from '../../../support/random.ts'
import { world } from '../world.ts'

export interface ServicePlan {
  /** The mean time of a call on the idle service. */
  readonly callMs: number
  readonly shape: keyof typeof SHAPES
  readonly capacity: number
  /** What the service does above `capacity` calls at once. `'meters'` refuses above `capacity` calls in `callMs` instead. */
  readonly overload: 'queues' | 'slows' | 'refuses' | 'meters'
  /** Above 0, a service that slows down also finishes less. */
  readonly collapse: number
  readonly burstMs?: number
  /** A refusal is a 429 with this wait. Default: a 503. */
  readonly retryAfterMs?: number
  /** The share of calls that it refuses under any load. */
  readonly strayShare?: number
  readonly isDown?: boolean
  /** Between these shares of the play, the service has other fields. */
  readonly phase?: { readonly from: number; readonly to: number; readonly fields: Partial<ServicePlan> }
}

/** How the work of a call varies. Each has a mean of 1. */
const SHAPES = {
  constant: () => 1,
  even: (random: Random) => 0.7 + 0.6 * random.next(),
  skewed: (random: Random) => logNormal(random, 0.5),
  heavy: (random: Random) => logNormal(random, 1.2),
  bimodal: (random: Random) => (random.chance(0.8) ? 0.25 : 4) * (0.8 + 0.4 * random.next()),
}

function logNormal({ next }: Random, sigma: number): number {
  const normal = Math.sqrt(-2 * Math.log(1 - next())) * Math.cos(2 * Math.PI * next())
  return Math.exp(sigma * normal - sigma ** 2 / 2)
}

interface Job {
  readonly workMs: number
  readonly end: () => void
}

export class Service {
  readonly usual: ServicePlan
  readonly random: Random
  readonly playMs: number
  readonly seen = { calls: 0, refused: 0, tookMs: 0, workMs: 0 }
  readonly #inPhase: ServicePlan
  #inside = 0
  readonly #queued: Job[] = []
  /** The jobs that share the service, by the progress at which they end. */
  readonly #sharing: { readonly until: number; readonly end: () => void }[] = []
  #shared = { progress: 0, speed: 1, at: 0 }
  #bucket: { readonly tokens: number; readonly at: number }

  constructor(usual: ServicePlan, random: Random, playMs: number) {
    this.usual = usual
    this.random = random
    this.playMs = playMs
    this.#inPhase = { ...usual, ...usual.phase?.fields }
    this.#bucket = { tokens: usual.capacity, at: world.now }
  }

  get #plan(): ServicePlan {
    const { phase } = this.usual
    const share = world.elapsedMs / this.playMs
    return phase && share >= phase.from && share < phase.to ? this.#inPhase : this.usual
  }

  call(size: number, answer: (isRefused: boolean) => void): void {
    const { callMs, shape, overload, strayShare = 0, phase } = this.#plan
    const { seen, random } = this
    const refuse = () => void after(Math.max(1, phase ? callMs : callMs / 8), () => answer(true))
    seen.calls += 1
    if (random.chance(strayShare)) return refuse()
    if (!this.#tryAdmit()) {
      seen.refused += 1
      return refuse()
    }
    const [beganAt, workMs] = [world.now, callMs * size * SHAPES[shape](random)]
    const end = () => {
      this.#inside -= 1
      seen.tookMs += world.now - beganAt
      seen.workMs += workMs
      this.#serveQueued()
      answer(false)
    }
    this.#inside += 1
    if (overload === 'slows') this.#share({ workMs, end })
    else if (overload === 'queues') this.#queued.push({ workMs, end })
    else after(workMs, end)
    this.#serveQueued()
  }

  #tryAdmit(): boolean {
    const { isDown, overload, capacity, callMs, burstMs = 0 } = this.#plan
    if (isDown) return false
    if (overload !== 'meters') return overload !== 'refuses' || this.#inside < capacity
    const rate = capacity / callMs
    const tokens = Math.min(rate * burstMs, this.#bucket.tokens + rate * (world.now - this.#bucket.at))
    if (tokens >= 1) this.#bucket = { tokens: tokens - 1, at: world.now }
    return tokens >= 1
  }

  #serveQueued(): void {
    const free = this.#plan.capacity - (this.#inside - this.#queued.length)
    for (const { workMs, end } of this.#queued.splice(0, free)) after(workMs, end)
  }

  /** Adds a job, or else ends the first. All jobs advance at one speed, which depends on their number. */
  #share(job?: Job): void {
    const sharing = this.#sharing
    const progress = this.#shared.progress + (world.now - this.#shared.at) * this.#shared.speed
    if (job) {
      const until = progress + job.workMs
      sharing.splice(sharing.findLastIndex((each) => each.until <= until) + 1, 0, { until, end: job.end })
    }
    const ended = job ? undefined : sharing.shift()
    const { capacity, collapse } = this.#plan
    const shared = { progress, speed: Math.min(1, capacity / sharing.length) ** (1 + collapse), at: world.now }
    this.#shared = shared
    if (sharing[0])
      after(Math.max(0, sharing[0].until - progress) / shared.speed, () => this.#shared === shared && this.#share())
    ended?.end()
  }
}

function after(ms: number, work: () => void): void {
  world.after(ms, world.outside, work)
}
