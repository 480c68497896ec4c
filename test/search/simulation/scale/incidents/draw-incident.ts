/** Draws a service with one incident, and with some tenants that are down all the time. */
import { Random } from '../../../../support/random.ts'
import { MINUTE, SECOND } from '../../units.ts'
import { capacityOf, type Load, type Trouble } from '../load.ts'

export const KINDS = ['none', 'outage', 'bad deploy', 'broken worker', 'overload', 'tenants'] as const
export const [FROM_MS, UNTIL_MS] = [3 * MINUTE, 11 * MINUTE]
const END_MS = 16 * MINUTE
export const LOOK_MS = 15 * SECOND

/** An overload lasts for the whole play. With `'tenants'`, further tenants are down for a while. */
export interface Incident extends Load {
  readonly kind: (typeof KINDS)[number]
  readonly perSecond: number
}

export function drawIncident(seed: number): Incident {
  const random = new Random(seed)
  const kind = KINDS[seed % KINDS.length]
  const tenants = random.pick([20, 20, 1_000, 10_000])
  const fleet = kind === 'overload' ? { workers: 1, callMs: 6 * SECOND } : { workers: 2 + random.below(3) }
  const base = { seed, kind, program: 'webhooks', tenants, ms: END_MS, ...fleet } as const
  const rates = { overload: [1.3, 2].map((load) => load * capacityOf(base)), none: [0.1, 1, 4] }[kind] ?? [2, 4]
  const perSecond = random.pick(rates)
  const drawSymptom = () => random.pick(['refuses', 'hangs', 500, 503] as const)
  const drawDown = (): Trouble => ({
    of: 'tenants',
    how: drawSymptom(),
    tenants: tenants / 20,
    perSecond: perSecond / 20,
  })
  const trouble: Trouble | undefined = {
    outage: { of: 'all', how: drawSymptom() },
    'bad deploy': { of: 'all', how: 400 },
    'broken worker': { of: 'worker', how: random.pick(['unknown host', 'hangs']) },
    tenants: drawDown(),
  }[kind]
  const passing = trouble ? [{ ...trouble, fromMs: FROM_MS, untilMs: UNTIL_MS }] : []
  const troubles = [{ ...drawDown(), backlog: random.pick([5, 100]) }, ...passing]
  return { ...base, perSecond, troubles, deploys: random.chance(0.5) ? [random.pick([2, 14]) * MINUTE] : [] }
}
