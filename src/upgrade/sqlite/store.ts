/**
 * Finds the queues of an old file. The backend itself converts the file when it opens it, by `tables.ts`.
 */
import type { SqliteBackend } from '../../sources/sqlite/backend.js'
import { asBackendError } from '../../sources/sqlite/errors.js'
import { usableVersionOf, VERSION } from '../../sources/sqlite/schema.js'
import type { OldStore } from '../old-store.js'
import { inspectTables } from './tables.js'

export function oldStoreOf({ connection }: SqliteBackend): OldStore {
  return {
    async inspect() {
      return connection.read((database) => {
        const from = usableVersionOf(database) ?? VERSION
        return from === VERSION ? undefined : { from, to: VERSION, queues: inspectTables(database) }
      })
    },

    convert(queues) {
      try {
        connection.open()
      } catch (error) {
        throw asBackendError(error, connection.target.path)
      }
      return queues.map(({ name, messages, outcomes }) => ({ queue: name, done: messages + outcomes, renamed: 0 }))
    },
  }
}
