import type { Consume, Payload } from '../messages.ts'

/** In WAL mode `full` syncs every commit. With `normal` a power cut may lose the last ones. */
export type Durability = 'full' | 'normal'

/** The poll interval of contenders without a wake-up. Their own defaults are a second, or none. */
export const POLL_MS = 1

/** One open file. */
export interface Store {
  /** Enqueues one message in its own transaction. */
  enqueue(payload: Payload): Promise<unknown>
  /** Enqueues all messages in one transaction, or at once where the contender has no batches. */
  enqueueAll(payloads: readonly Payload[]): Promise<unknown>
  /** Runs up to `size` handlers at once, if the contender can. Each message is acked when its handler ends. */
  readonly consume: Consume<Payload>
  close(): Promise<unknown>
}

export interface Product {
  readonly name: string
  open(path: string, durability: Durability): Promise<Store>
}
