import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import type { Payload } from '../messages.ts'
import { storeOf } from '../millrace.ts'
import type { Product } from './store.ts'

export const millrace: Product = {
  name: 'millrace',
  async open(path, durability) {
    const backend = sqliteBackend(path, { durability })
    const queue = new Queue<Payload>('bench', { backend })
    // Opens the file, which is nothing to measure.
    await queue.size()
    return { ...storeOf(queue), close: async () => backend.close() }
  },
}
