/** Draws a pipeline under `outlastOutages`, its workers, its messages and its troubles. Few messages keep a play of many hours cheap. */

import type { Random } from '../../../support/random.ts'
import { Scenarios } from '../shrinking.ts'
import { HOUR, MINUTE, SECOND } from '../units.ts'

/** Each outage begins then, so that some messages have succeeded before it. */
export const BEGIN_MS = 30 * SECOND

const SHAPES = ['worker', 'stages', 'batches', 'split', 'mapParts', 'route'] as const
const OUTAGES_MS = [30 * SECOND, 2 * MINUTE, 10 * MINUTE, 10 * MINUTE, 10 * MINUTE, HOUR, 6 * HOUR]

export interface Outage {
  /** A flapping service is down for the first 40 s of each minute. */
  readonly kind: 'down' | 'flapping' | 'one tenant'
  readonly ms: number
  readonly answer: 'refused' | '503' | 'hangs' | '500'
}

export interface Message {
  /** The messages are numbered in the order of their arrival. */
  readonly n: number
  readonly atMs: number
  /** Tenant 0 is the one whose service can be down alone. */
  readonly tenant: number
  readonly isPoison?: true | undefined
  /** How many rows a split makes of it, in the plays of `../workers`. */
  readonly rows?: number
}

/** A message, or one of its rows. */
export interface Item extends Message {
  readonly row?: number
}

export interface Deploy {
  readonly atMs: number
  /** Otherwise all old workers have stopped before a new one starts. */
  readonly isRolling: boolean
  /** The new workers start so long after `atMs`. By default, each starts when an old one has stopped. */
  readonly gapMs?: number
}

export interface FleetScenario {
  readonly seed: number
  /** The tenant is the key of each message. */
  readonly hasKeys?: true | undefined
  readonly perKey?: { readonly concurrency?: number } | undefined
  /** The messages alternate between two queues. */
  readonly isMerged?: true | undefined
  readonly workers?: number | undefined
  readonly latencyMs?: number | undefined
  readonly deploys: readonly Deploy[]
  readonly messages: readonly Message[]
}

export interface OutageScenario extends FleetScenario {
  readonly shape: (typeof SHAPES)[number]
  readonly lanes: number
  readonly setAside?: 'with when' | 'without when' | undefined
  readonly oneAtATime?: true | undefined
  readonly retryInPlace?: true | undefined
  readonly rateLimit?: 'local' | 'by tenant' | 'shared' | undefined
  /** The options of `outlastOutages`. Without them, the pipeline lacks the operator. */
  readonly outlast: { readonly by?: 'tenant' | 'constant' | undefined; readonly maxMs?: number | undefined } | undefined
  readonly outage?: Outage | undefined
  /** What the service does with a bad payload while it is up. */
  readonly poison?: 'throws' | 'hangs' | '500' | undefined
}

function drawScenario(random: Random): OutageScenario {
  const outage = random.maybe(0.8, drawOutage(random))
  const poison = random.maybe(outage ? 0.3 : 1, random.pick(['throws', 'throws', 'hangs', '500'] as const))
  const shape = random.pick(SHAPES)
  const hasKeys = random.maybe(0.7, true)
  const isOneTenant = outage?.kind === 'one tenant'
  // Without a key or `by`, nothing says that the messages of a tenant share their service.
  const by = random.maybe(isOneTenant && !hasKeys ? 1 : 0.15, isOneTenant ? 'tenant' : 'constant')
  const troubleMs = outage?.ms ?? 10 * MINUTE
  return {
    seed: random.below(2 ** 30),
    shape,
    lanes: random.pick([1, 2, 4, 4, 8]),
    hasKeys,
    perKey: hasKeys && random.pick([undefined, {}, {}, { concurrency: 1 }, { concurrency: 2 }]),
    setAside: shape === 'split' ? random.pick([undefined, 'with when', 'without when'] as const) : undefined,
    oneAtATime: hasKeys && random.maybe(0.15, true),
    retryInPlace: random.maybe(0.2, true),
    rateLimit: random.maybe(0.2, random.pick(['local', 'by tenant', 'shared'] as const)),
    outlast: { by, maxMs: random.maybe(0.9, troubleMs + HOUR) },
    workers: random.pick([1, 1, 2, 3]),
    latencyMs: random.pick([0, 3, 20]),
    deploys: Array.from({ length: random.pick([0, 0, 1, 3]) }, () => ({
      atMs: BEGIN_MS + random.below(troubleMs),
      isRolling: random.chance(0.5),
    })).sort((one, other) => one.atMs - other.atMs),
    outage,
    poison,
    messages: drawMessages(random, troubleMs, { minTenants: isOneTenant ? 2 : 1, hasPoison: poison !== undefined }),
  }
}

function drawOutage(random: Random): Outage {
  return {
    kind: random.pick(['down', 'down', 'flapping', 'one tenant'] as const),
    ms: random.pick(OUTAGES_MS),
    answer: random.pick(['refused', 'refused', '503', 'hangs', '500'] as const),
  }
}

/** Messages come before the trouble, in a burst at its beginning, all through it, and afterwards. Each of these groups may be empty. */
function drawMessages(random: Random, troubleMs: number, { minTenants = 1, hasPoison = false }): Message[] {
  const tenants = Math.max(minTenants, random.pick([1, 2, 3, 8]))
  const times = (counts: number[], fromMs: number, spanMs: number) =>
    Array.from({ length: random.pick(counts) }, () => fromMs + random.below(spanMs))
  const arrivals = [
    ...times([0, 6, 12], 0, BEGIN_MS),
    ...times([1, 8, 20], BEGIN_MS - 200, 2 * SECOND),
    ...times([0, 5, 20, 40], BEGIN_MS, troubleMs),
    ...times([0, 6], BEGIN_MS + troubleMs, 2 * MINUTE),
  ].sort((one, other) => one - other)
  const bad = hasPoison ? times([1, 1, 2, 4], 0, arrivals.length) : []
  return arrivals.map((atMs, n) => ({ n, atMs, tenant: random.below(tenants), isPoison: bad.includes(n) || undefined }))
}

export const OUTAGE_SCENARIOS = new Scenarios<OutageScenario>(drawScenario, {
  optional: [
    ...['perKey', 'setAside', 'oneAtATime', 'retryInPlace', 'rateLimit'],
    ...['workers', 'latencyMs', 'outage', 'isPoison'],
  ],
  counts: [],
  innerOf: () => [],
  isValid: ({ messages }) => messages.length > 0,
})
