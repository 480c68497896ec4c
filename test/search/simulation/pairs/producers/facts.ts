/** The record of one play of a producer. Instants are by the store's clock. */
import type { Delivery, Queue, Topic } from 'millrace'

/** The options of each call, as its type declares them. The deprecated `partition` takes no value. */
export interface OptionsOf {
  enqueue: Omit<NonNullable<Parameters<Queue['enqueue']>[1]>, 'partition'>
  publish: Omit<NonNullable<Parameters<Topic['publish']>[1]>, 'partition'>
  request: NonNullable<Parameters<Queue['request']>[1]>
}

export type Verb = keyof OptionsOf
export type Options = OptionsOf['enqueue'] & OptionsOf['request']

export interface Scene {
  readonly verb: Verb
  /** The producer has the option `waitForStoreMs`. */
  readonly isPatient: boolean
  readonly outageMs: number
  /** The producer has made no call before the outage. */
  readonly isNew: boolean
}

export interface Call {
  /** The number of the call, which is also its payload. */
  readonly id: string
  readonly options: Options
  readonly calledAt: number
  endedAt: number
  answer?: unknown
  /** The name of the error with which the call has rejected. */
  refusal?: string
  readonly deliveries: Arrival[]
}

export interface Arrival extends Pick<Delivery<string>, 'key' | 'headers' | 'priority' | 'payload' | 'enqueuedAt'> {
  readonly at: number
}

export interface Facts {
  readonly scene: Scene
  readonly outageEndsAt: number
  readonly calls: readonly Call[]
  /** In the order in which the worker has got them. */
  readonly arrivals: readonly Arrival[]
  /** The codes of the producer's warnings. */
  readonly warnings: readonly string[]
}

export function fulfilledOf({ calls }: Facts): Call[] {
  return calls.filter(({ refusal }) => refusal === undefined)
}

/** The instant from which `delayMs` and `ttlMs` count. Without `waitForStoreMs`, that is the arrival in the store. */
export function startOf({ scene }: Facts, { calledAt, deliveries }: Call): number {
  return scene.isPatient ? calledAt : Number(deliveries[0]?.enqueuedAt)
}
