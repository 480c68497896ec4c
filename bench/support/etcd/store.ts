/** The interface that a contender on etcd implements. */
import type { Consume, Payload } from '../messages.ts'

/** The lease of every contender that has leases. */
export const LEASE_MS = 30_000

/** One queue. */
export interface Store {
  /** Enqueues one message in its own call. */
  enqueue(payload: Payload): Promise<unknown>
  /** Enqueues many messages in the fastest way. Fills queues, which is not measured. */
  enqueueAll(payloads: readonly Payload[]): Promise<unknown>
  /** Up to `size` handlers at once. Each message is acked when its handler ends. */
  readonly consume: Consume<Payload>
}

/** The client of one process. */
export interface Connection {
  open(queue: string): Promise<Store>
  close(): Promise<unknown>
}

export interface Product {
  readonly name: string
  connect(url: string): Promise<Connection>
}
