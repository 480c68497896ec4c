/** The interface that each contender of the SQLite bench implements. Its messages are in a file and outlive the process. */
import { rmSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Consume, Payload } from '../messages.js'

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
  /** The largest number of messages in a run, for slow contenders. */
  readonly most?: number
  open(path: string, durability: Durability): Promise<Store>
}

/** A store in a new folder. Closing it removes the folder. */
export interface TemporaryStore extends Store {
  readonly path: string
}

/** The folders to remove when the bench is interrupted. */
const folders = new Set<string>()
process.once('exit', () => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
})

export async function temporaryStore(product: Product, durability: Durability): Promise<TemporaryStore> {
  const folder = await mkdtemp(join(tmpdir(), 'millrace-bench-'))
  folders.add(folder)
  const remove = async () => {
    await rm(folder, { recursive: true, force: true })
    folders.delete(folder)
  }
  try {
    const path = join(folder, 'queue.db')
    const store = await product.open(path, durability)
    const close = async () => {
      await store.close()
      await remove()
    }
    return { ...store, path, close }
  } catch (error) {
    await remove()
    throw error
  }
}

/** Runs with a new file. */
export async function withStore<R>(
  product: Product,
  durability: Durability,
  work: (store: TemporaryStore) => Promise<R>,
): Promise<R> {
  const store = await temporaryStore(product, durability)
  try {
    return await work(store)
  } finally {
    await store.close()
  }
}
