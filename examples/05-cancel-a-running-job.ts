/** Cancels a job that runs already. Any process can do it; the handler's signal aborts. */
import { setTimeout } from 'node:timers/promises'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

await using videos = new Queue<string>('videos', { backend: memoryBackend() })
await videos.enqueueAll([
  { payload: 'holiday.mp4', id: 'video-1' },
  { payload: 'cat.mp4', id: 'video-2' },
])

async function convert(name: string, signal: AbortSignal): Promise<void> {
  console.log('converting', name)
  if (name === 'cat.mp4') return
  console.log('cancel:', await videos.cancel('video-1'))
  // Give the signal to everything that takes time: fetch, child processes, timers.
  await setTimeout(60_000, undefined, { signal })
}

const stop = new AbortController()
const worker = videos.runWorker(({ payload, signal }) => convert(payload, signal), {
  signal: stop.signal,
})
console.log(await videos.outcome('video-1'), await videos.outcome('video-2'))
stop.abort()
await worker

// Prints:
// converting holiday.mp4
// cancel: cancelling
// converting cat.mp4
// { state: 'cancelled' } { state: 'done', result: undefined }
