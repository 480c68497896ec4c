import { openBackend } from '../../examples/bad-day/backend.ts'
import { playDay } from '../../examples/bad-day/day.ts'
import { openFiles } from '../../examples/bad-day/pipeline.ts'

/** Plays the bad day of the examples again and again, until `signal` aborts. */
export async function playBadDays(store: string, signal: AbortSignal): Promise<void> {
  const backend = openBackend(store)
  const files = openFiles(backend)
  await playDay({ store, signal, isOnShow: true, send: (file) => files.enqueue(file, { key: file.tenant }) })
  await backend.close()
}
