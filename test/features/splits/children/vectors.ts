/** Caches some vectors, embeds documents of the given numbers of chunks, and prints how each has ended. */
import { drain, mapParts, mapPayload, mergeMap, pipe, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const [cached, ...sizes] = process.argv.slice(2)
const documents = new Queue<number>('documents', { backend: memoryBackend() })
await documents.enqueueAll(sizes.map((chunks) => ({ payload: Number(chunks) })))
const vector = Array.from({ length: 1_536 }, (_, at) => Math.sin(at))
/** Stands for the other data of the process. */
const cache = Array.from({ length: Number(cached) }, () => vector.slice())
await drain(
  pipe(
    documents.source(),
    mapParts(
      (chunks) => new Array(chunks).keys(),
      mapPayload(() => vector.slice(), { concurrency: 4 }),
    ),
    mergeMap(({ payload }) => console.log(`saved ${payload.parts.length}`), 1),
  ),
  { onFailure: ({ next, error }) => console.log(`${next} ${error.limit}`) },
)
await documents.close()
cache.length = 0
