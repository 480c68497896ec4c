/** The interface that each contender on Redis implements. */
import type { Consume, Payload } from '../messages.ts'

/** The address of the server. */
export interface Address {
  readonly host: string
  readonly port: number
}

/** The lease of every contender that has leases or locks. */
export const LEASE_MS = 30_000

/** One queue. */
export interface Store {
  /** Enqueues one message in its own call. */
  enqueue(payload: Payload): Promise<unknown>
  /** Enqueues all messages in one call or pipeline. */
  enqueueAll(payloads: readonly Payload[]): Promise<unknown>
  /** Up to `size` handlers at once. Each message is acked when its handler ends. */
  readonly consume: Consume<Payload>
}

/** The clients of one process. */
export interface Connection {
  open(queue: string): Promise<Store>
  close(): Promise<unknown>
}

export interface Product {
  readonly name: string
  connect(address: Address): Promise<Connection>
}

/** Milliseconds of a clock that the processes of a machine share. */
export function now(): number {
  return Number(process.hrtime.bigint()) / 1e6
}
