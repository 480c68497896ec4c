/**
 * Gives `copyStore` access to one queue in either the source or the target store. It wraps the queue's driver with
 * paging, and with retries for an unavailable store.
 */
import { setTimeout } from 'node:timers/promises'
import {
  type Backend,
  EXPORTED_STATES,
  type ExportedMessage,
  type ExportedQueue,
  type ExportedState,
} from '../contract/driver/driver.ts'
import { openDriver, requireVerb, type WholeDriver } from '../contract/driver/whole-driver.ts'
import { BackendUnavailableError } from '../contract/errors/errors.ts'

/** A snapshot of a store's queues, by name. A topic comes before its groups. */
export type Queues = ReadonlyMap<string, ExportedQueue>

/** The number of messages per page. It is kept small, because Redis serves no other client while it imports a page. */
const PAGE_SIZE = 500
/** The delays before each retry of a call that the store has not answered. */
const RETRY_MS = [200, 1_000, 3_000, 6_000]

export async function onSide<T>(backend: Backend, name: string, work: (side: Side) => Promise<T>): Promise<T> {
  const side = new Side(backend, name)
  try {
    return await work(side)
  } finally {
    await side.close()
  }
}

export class Side {
  readonly name: string
  readonly #driver: WholeDriver

  /**
   * Opens the queue's driver. Throws `UnsupportedError` if it does not support copying. If `close` is not called, the
   * driver is closed with its backend.
   */
  constructor(backend: Backend, name: string) {
    this.name = name
    this.#driver = openDriver(backend, name)
    const message = `copying is supported between SQLite, PostgreSQL and Redis, but not with ${backend.name}`
    for (const verb of ['exportQueue', 'exportMessages', 'importMessages'] as const)
      requireVerb(this.#driver, verb, 'copy', message)
  }

  /**
   * Calls the driver. If the store is unavailable, it retries after each delay in `RETRY_MS`, and then rejects.
   * Retrying is safe, because every call of a copy is idempotent.
   */
  async call<T>(verb: (driver: WholeDriver) => Promise<T>): Promise<T> {
    for (const pauseMs of RETRY_MS) {
      try {
        return await verb(this.#driver)
      } catch (error) {
        if (!(error instanceof BackendUnavailableError)) throw error
        await setTimeout(pauseMs)
      }
    }
    return verb(this.#driver)
  }

  read(): Promise<ExportedQueue> {
    return this.call((driver) => driver.exportQueue())
  }

  async find(ids: readonly string[]): Promise<Map<string, ExportedMessage>> {
    const { items } = await this.call((driver) => driver.exportMessages({ ids }))
    return new Map(items.map((message) => [message.id, message]))
  }

  /**
   * Yields the messages of the given states, page by page. A page is never empty, and has messages of only one state.
   */
  async *pages(states: readonly ExportedState[] = EXPORTED_STATES): AsyncGenerator<readonly ExportedMessage[]> {
    for (const state of states) {
      let after: string | undefined
      do {
        const selection = { state, limit: PAGE_SIZE, ...(after !== undefined && { after }) }
        const { items, next } = await this.call((driver) => driver.exportMessages(selection))
        if (items.length > 0) yield items
        after = next
      } while (after !== undefined)
    }
  }

  close(): Promise<void> {
    return this.#driver.close()
  }
}
