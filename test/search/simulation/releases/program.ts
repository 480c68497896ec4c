/** A user's program and its load, as data. */

/** A *tenant* has one key, or a key for each of its messages. Tenant 0 has the troubles that meet only one. */
export interface Program {
  readonly seed: number
  readonly sink: 'run' | 'runWorker'
  readonly workers: number
  readonly latencyMs: number
  /** The store takes several claims at once, as Redis does. */
  readonly isPipelined: boolean
  /** A `merge` joins two queues. Tenants take the queues in turn. */
  readonly queues: 1 | 2
  readonly perKey: { readonly concurrency?: number } | undefined
  readonly maxDeliveries: number | undefined
  readonly ttlMs: number | undefined
  readonly tenants: number
  readonly hasDistinctKeys: boolean
  readonly messages: number
  /** The time between two messages. With 0, all are there at the start. */
  readonly everyMs: number
  readonly steps: readonly Step[]
}

export type Step =
  | { readonly kind: 'stage' | 'split'; readonly lanes: number; readonly ordered?: boolean; readonly call: Call }
  | { readonly kind: 'mapBatch'; readonly lanes: number; readonly ordered?: boolean; readonly call: Call }
  | { readonly kind: 'mapParts'; readonly lanes: number; readonly call: Call }
  | { readonly kind: 'handler' | 'batchHandler'; readonly lanes: number; readonly call: Call }
  /** An async `mapPayload` without options. */
  | { readonly kind: 'function'; readonly call: Call }
  | { readonly kind: 'oneAtATime'; readonly by: 'key' | 'tenant' }
  | { readonly kind: 'retryInPlace'; readonly times: number; readonly baseMs: number }
  | { readonly kind: 'rateLimit'; readonly perSecond: number; readonly scope: 'worker' | 'tenant' | 'shared' }
  | { readonly kind: 'circuitBreaker'; readonly failures: number }
  | { readonly kind: 'bulkhead'; readonly concurrency: number }
  /** Tenant 0 takes the first branch, and all others take the second. */
  | { readonly kind: 'route'; readonly branches: readonly [readonly Step[], readonly Step[]] }

/** The service that a step calls. */
export interface Call {
  readonly ms: number
  readonly jitterMs: number
  readonly troubles: readonly Trouble[]
}

export type Trouble =
  /** Answers 429 until the window ends. */
  | { readonly kind: 'quota'; readonly calls: number; readonly perMs: number; readonly isPerTenant: boolean }
  /** The first call for each `nth` message of tenant 0 gets a 429. */
  | { readonly kind: 'refusals'; readonly nth: number; readonly waitMs: number }
  /** Each call for each `nth` message of tenant 0 takes `ms`. */
  | { readonly kind: 'slow'; readonly nth: number; readonly ms: number }
  /** Each call for each `nth` message of tenant 0 fails. */
  | { readonly kind: 'poison'; readonly nth: number }
  /** The calls of tenant 0 get a 502 and a 429 in turn. */
  | { readonly kind: 'broken'; readonly waitMs: number; readonly untilMs: number }
  | { readonly kind: 'flaky'; readonly share: number }
  | Outage

export interface Outage {
  readonly kind: 'outage'
  readonly fromMs: number
  readonly untilMs: number
  /** Without a symptom, the calls fail with an error that does not look like an outage. */
  readonly symptom?: 'refusal' | 'timeout' | 502 | 503
  /** `'job'`: every other message of each tenant. Default: all calls fail. */
  readonly only?: 'tenant' | 'job' | undefined
}

/** The payload of a message, or of a part. */
export interface Item {
  readonly n: number
  readonly tenant: number
  readonly part?: number
}

export function itemOf({ tenants }: Program, n: number): Item {
  return { n, tenant: n % tenants }
}

export function keyOf({ hasDistinctKeys }: Program, { n, tenant }: Item): string {
  return hasDistinctKeys ? `message ${n}` : `tenant ${tenant}`
}

/** The steps that the messages of a tenant pass. */
export function pathOf(steps: readonly Step[], tenant: number): Step[] {
  return steps.flatMap((step) => (step.kind === 'route' ? pathOf(step.branches[Math.min(tenant, 1)], tenant) : [step]))
}

export function describeProgram({ steps, ...load }: Program): string {
  return [JSON.stringify(load), ...describeSteps(steps)].join('\n')
}

function describeSteps(steps: readonly Step[], indent = '  '): string[] {
  return steps.flatMap((step) => {
    const { kind, ...fields } = step
    if (step.kind !== 'route') return [`${indent}${kind} ${JSON.stringify(fields)}`]
    return step.branches.flatMap((branch, at) => [`${indent}branch ${at}`, ...describeSteps(branch, `${indent}  `)])
  })
}
