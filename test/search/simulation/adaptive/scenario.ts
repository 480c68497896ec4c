/** Draws a service and its workers. Seeds take the kinds in turn, so a run of seeds meets each kind equally often. */
import { Random } from '../../../support/random.ts'
import type { ServicePlan } from './service.ts'

/** A play lasts so many times as long as a call, and its cold start counts. */
export const CALLS_IN_A_ROW = 1_000

export interface Scenario extends ServicePlan {
  readonly seed: number
  readonly kind: string
  readonly layout: 'work' | 'handler' | 'stage' | 'two-stages' | 'rate-limit' | 'slow-handler' | 'batches'
  readonly max: number
  /** A fleet goes through two deploys. */
  readonly workers: number
  /** How many tenants have a backlog. With 0, messages have no key. */
  readonly keys: number
  /** The share of the capacity that a `rateLimit` or a slow handler lets through. */
  readonly share: number
  readonly secondService?: Partial<ServicePlan>
  /** One more tenant calls this service of its own. Only the other tenants are measured. */
  readonly tenantService?: Partial<ServicePlan>
  readonly timeoutMs?: number
  readonly badShare?: number
  readonly clockErrorMs?: number
  readonly supply?: 'bursts' | 'pause'
}

class Draw extends Random {
  /** A whole number, evenly spread on a logarithmic scale. */
  between(low: number, high: number): number {
    return Math.round(low * (high / low) ** this.next())
  }

  fleet(workers: number): Partial<Scenario> {
    return { workers, capacity: this.between(2 * workers, 5 * workers) }
  }

  tenant(fields: Partial<ServicePlan>): Partial<Scenario> {
    const phase = { from: this.pick([0, 0.3]), to: 1, fields }
    return { keys: 8, max: 64, tenantService: { capacity: 1_000, phase } }
  }
}

const KINDS: Record<string, (draw: Draw, callMs: number) => Partial<Scenario>> = {
  pool: () => ({}),
  collapse: (draw) => ({ overload: 'slows', collapse: 0.2 + 0.6 * draw.next() }),
  unlimited: (draw) => ({ capacity: 1_000, max: draw.between(20, 40) }),
  '503-above-calls': () => ({ overload: 'refuses' }),
  '429-above-calls': (draw, ms) => ({ overload: 'refuses', retryAfterMs: ms * draw.between(1, 10) }),
  '503-above-rate': (draw, ms) => ({ overload: 'meters', burstMs: ms * draw.between(2, 20) }),
  '429-above-rate': (draw, ms) => {
    const burstMs = ms * draw.between(2, 20)
    return { overload: 'meters', burstMs, retryAfterMs: Math.ceil(burstMs / 2) }
  },
  timeouts: (draw, ms) => ({ timeoutMs: ms * draw.between(3, 6) }),
  'heavy-tail': (draw) => ({ shape: 'heavy', overload: draw.pick(['queues', 'slows']), collapse: 0 }),
  bimodal: (draw) => ({ shape: 'bimodal', overload: draw.pick(['queues', 'slows']), collapse: 0 }),
  'capacity-drops': (draw) => {
    const capacity = draw.between(12, 32)
    const phase = { from: 0.33, to: 0.66, fields: { capacity: Math.floor(capacity / 4) } }
    return { capacity, phase, overload: draw.pick(['queues', 'slows', 'refuses']) }
  },
  outage: () => ({ phase: { from: 0.4, to: 0.5, fields: { isDown: true } } }),
  'stray-429': (draw, ms) => ({ strayShare: 0.02, retryAfterMs: Math.ceil(ms * draw.pick([0, 0.5, 2])) }),
  'bad-input': () => ({ badShare: 0.05 }),
  bursts: () => ({ supply: 'bursts' }),
  '3-workers': (draw) => ({ ...draw.fleet(3), overload: draw.pick(['queues', 'slows']) }),
  '10-workers': (draw) => draw.fleet(10),
  '10-workers-503': (draw) => ({ ...draw.fleet(10), overload: 'refuses' }),
  '10-wrong-clocks': (draw) => ({ ...draw.fleet(10), clockErrorMs: 3_600_000 }),
  'two-stages': (draw, ms) => ({
    layout: 'two-stages',
    secondService: { callMs: Math.ceil(ms * (0.5 + draw.next())), capacity: draw.between(3, 32) },
  }),
  'rate-limit': () => ({ layout: 'rate-limit' }),
  'slow-handler': () => ({ layout: 'slow-handler' }),
  batches: (draw) => ({ layout: 'batches', capacity: draw.between(3, 8), overload: 'slows' }),
  pause: () => ({ supply: 'pause' }),
  'slow-tenant': (draw, ms) => draw.tenant(draw.pick([{ callMs: ms * draw.between(5, 50) }, { capacity: 1 }])),
  'hanging-tenant': (draw, ms) => ({ ...draw.tenant({ callMs: 10_000 * ms }), timeoutMs: ms * draw.between(20, 100) }),
  'failing-tenant': (draw) => draw.tenant(draw.pick([{ isDown: true }, { overload: 'refuses', capacity: 1 }])),
  '10-workers-429': (draw, ms) => ({ ...draw.fleet(10), overload: 'refuses', retryAfterMs: ms * draw.between(1, 10) }),
}

export const KIND_COUNT = Object.keys(KINDS).length

export function drawScenario(seed: number): Scenario {
  const draw = new Draw(seed)
  const [kind, drawKind] = Object.entries(KINDS).at((seed - 1) % KIND_COUNT) as [string, (typeof KINDS)[string]]
  const callMs = draw.between(5, 30_000)
  return {
    seed,
    kind,
    callMs,
    capacity: draw.between(3, 32),
    overload: 'queues',
    collapse: 0.4,
    shape: draw.pick(['constant', 'even', 'skewed']),
    layout: draw.pick(['work', 'handler', 'stage']),
    max: 200,
    workers: 1,
    keys: draw.pick([0, 1, 8]),
    share: 0.3 + 0.5 * draw.next(),
    ...drawKind(draw, callMs),
  }
}
