/**
 * Finds the queues of an old file. The backend itself converts the file when it opens it, by `tables.ts`.
 */
import { retry } from 'abort-controller-x'
import type { SqliteBackend } from '../../sources/sqlite/backend.js'
import { asBackendError, isBusy } from '../../sources/sqlite/errors.js'
import { usableVersionOf, VERSION } from '../../sources/sqlite/schema.js'
import type { OldStore } from '../old-store.js'
import { inspectTables } from './tables.js'

/** An old worker that still runs leaves the lock free only for moments. */
const LOCK_TRIES = {
  baseMs: 1,
  maxDelayMs: 10,
  maxAttempts: 300,
  onError(error: unknown): void {
    if (!isBusy(error)) throw error
  },
}

export function oldStoreOf({ connection }: SqliteBackend): OldStore {
  return {
    async inspect() {
      return connection.read((database) => {
        const from = usableVersionOf(database) ?? VERSION
        return from === VERSION ? undefined : { from, to: VERSION, queues: inspectTables(database) }
      })
    },

    async *convert(queues, signal) {
      await retry(signal, async () => connection.open(), LOCK_TRIES).catch((error) => {
        signal.throwIfAborted()
        throw asBackendError(error, connection.target.path)
      })
      for (const { name, messages, outcomes } of queues) yield { queue: name, done: messages + outcomes, renamed: 0 }
    },
  }
}
