/** What a play records, and the questions that several rules ask of that record. Instants are by the store's clock. */
import type { Queue, QueueStats } from 'millrace'

export const TROUBLES = ['503s', '502s', 'an outage of the store', 'bad messages', 'a stop'] as const
/** In these troubles the service fails only the first `RUN_LENGTH` messages, so healthy messages wait behind those. */
export const RUNS = ['a run of 503s', 'a run of 502s'] as const
export const RUN_LENGTH = 100
export type Trouble = (typeof TROUBLES | typeof RUNS)[number]

export interface Message {
  /** The number of the message, as text. */
  readonly id: string
  readonly payload: unknown
  readonly key?: string
  readonly priority?: number
  /** Each call for this message throws an ordinary error. */
  readonly isBad: boolean
  readonly sentAt: number
  /** The name of the error of its enqueue. */
  refusal?: string
  /** When `'dropOldest'` has dropped it. */
  droppedAt?: number
  readonly calls: Call[]
}

/** A claim, as the store has granted it. */
export interface Grant {
  readonly id: string
  readonly priority: number
  readonly enqueuedAt: number
  readonly claimedAt: number
}

export interface Call extends Grant {
  readonly payload: unknown
  readonly beganAt: number
  endedAt: number
  hasSucceeded: boolean
}

export interface Facts {
  readonly trouble: Trouble
  readonly troubleEndsAt: number
  readonly messages: readonly Message[]
  /** By their fences, and in that order. */
  readonly grants: ReadonlyMap<number, Grant>
  /** The counts of the store after each enqueue and each claim. */
  readonly samples: readonly QueueStats[]
  /** The errors with which workers have ended. */
  readonly crashes: readonly string[]
  /** The workers still run, so a rule can go on with the play. */
  readonly queue: Queue<unknown>
  send(count: number): void
  stopWorkers(): void
}

export function callsOf(messages: readonly Message[]): Call[] {
  return messages.flatMap(({ calls }) => calls).sort((one, other) => one.beganAt - other.beganAt)
}

export function byKey(messages: readonly Message[]): Message[][] {
  const keys = new Set(messages.map(({ key }) => key))
  return [...keys].map((key) => messages.filter((each) => each.key === key))
}

/** An enqueue that an outage has rejected may have been stored. Its call then shows that. */
export function isStored({ refusal, calls }: Message): boolean {
  return refusal === undefined || calls.length > 0
}

export function isDone({ calls }: Message): boolean {
  return calls.some(({ hasSucceeded }) => hasSucceeded)
}

/** When the last call of a message has ended. */
export function endOf({ calls }: Message): number {
  return calls.at(-1)?.endedAt ?? Number.POSITIVE_INFINITY
}

export function lengthOf({ ready, delayed, claimed }: QueueStats): number {
  return ready + delayed + claimed
}
