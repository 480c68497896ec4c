import { openBackend } from '../../examples/bad-day/backend.js'
import { playDay } from '../../examples/bad-day/day.js'
import { openFiles } from '../../examples/bad-day/pipeline.js'

/** Plays the bad day of the examples again and again, until `signal` aborts. */
export async function playBadDays(store: string, signal: AbortSignal): Promise<void> {
  const backend = openBackend(store)
  const files = openFiles(backend)
  await playDay({ store, signal, isOnShow: true, send: (file) => files.enqueue(file, { key: file.tenant }) })
  await backend.close()
}
