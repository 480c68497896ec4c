/** The first version of a service: a pipeline with `runWorker`, `perKey: {}` and a `timeoutMs`, and the troubles that it meets. */
import type { FleetScenario, Item, Message } from '../outages/scenario.ts'
import { SECOND } from '../units.ts'

export const TIMEOUT_MS = 5 * SECOND
/** The tenants below this number may have a trouble. The others are quiet. */
export const FIRST_QUIET_TENANT = 2

/** Each tenant has its own endpoint of the API, and all share the database. */
export type Service = 'api' | 'database'

/** A step that calls a service. A `filter` and a bare `mapPayload` have no lanes. */
export interface Calling {
  readonly kind: 'filter' | 'map' | 'handler'
  readonly name: string
  readonly service: Service
  readonly lanes?: number | undefined
  readonly batch?: 'mixed' | 'by key' | undefined
  readonly ordered?: true | undefined
}

export interface Split {
  readonly kind: 'split'
  readonly concurrency?: number | undefined
  readonly resumable?: true | undefined
  /** With these steps, the split is a `mapParts`. */
  readonly through?: Steps | undefined
}

interface Fork {
  readonly kind: 'route' | 'broadcast'
  readonly branches: readonly Steps[]
}

export type Step = Calling | Split | Fork
export type Steps = readonly Step[]

export interface Trouble {
  readonly kind: 'refuses' | 'hangs' | 'is slow' | 'says later' | 'poison' | 'a flood' | 'a huge upload'
  readonly service: Service
  /** Without a tenant, the trouble is an outage for all. */
  readonly tenant?: number
  readonly fromMs: number
  readonly untilMs: number
  /** The time in each `RetryAfter`. */
  readonly laterMs?: number | undefined
}

export interface WorkerScenario extends FleetScenario {
  readonly steps: Steps
  readonly troubles: readonly Trouble[]
}

export function innerOf(step: Step): readonly Steps[] {
  if ('branches' in step) return step.branches
  return step.kind === 'split' && step.through ? [step.through] : []
}

export function allOf(steps: Steps): Steps {
  return steps.flatMap((step) => [step, ...innerOf(step).flatMap(allOf)])
}

export function callersOf(steps: Steps): Calling[] {
  return allOf(steps).filter((step) => 'service' in step)
}

export function rowsOf(message: Message): Item[] {
  return Array.from({ length: message.rows ?? 1 }, (_, row) => ({ ...message, row }))
}

export function branchOf({ n, row = 0 }: Item): number {
  return Number((n + row) % 3 === 0)
}

/** The calls that must succeed before the ack of a message. */
export function callsFor(item: Item, [step, ...rest]: Steps): { readonly item: Item; readonly step: Calling }[] {
  if (!step) return []
  if ('service' in step) return [{ item, step }, ...callsFor(item, rest)]
  if (step.kind === 'route') return callsFor(item, step.branches[branchOf(item)])
  if (step.kind !== 'split') return step.branches.flatMap((branch) => callsFor(item, branch))
  const ofRows = rowsOf(item).flatMap((row) => callsFor(row, step.through ?? rest))
  return step.through ? [...ofRows, ...callsFor(item, rest)] : ofRows
}
