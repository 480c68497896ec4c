/** Splits documents into chunks, buys a vector for each chunk, saves it, and marks a document when all its chunks are saved. */
import {
  type Backend,
  batch,
  batchSignal,
  type Delivery,
  type Flow,
  mapBatch,
  mapParts,
  mergeMap,
  pipe,
  RetryAfter,
  rateLimit,
} from 'millrace'
import type { Chunk, SearchIndex } from './search-index.ts'

export interface Document {
  readonly name: string
  readonly text: string
}

/** `documents` is the source of a queue or of a broker. All workers with the same `backend` share the limit of the API. */
export function ingest(
  documents: Flow<Delivery<Document>>,
  apiUrl: string,
  index: SearchIndex,
  backend: Backend,
): Flow<unknown> {
  async function embed(chunks: Chunk[], deliveries: Delivery<Chunk>[]) {
    const body = JSON.stringify(chunks.map(({ text }) => text))
    const response = await fetch(apiUrl, { method: 'POST', body, signal: batchSignal(deliveries) })
    // Only this call waits and runs again. The other chunks of its documents keep their vectors.
    if (response.status === 429) throw new RetryAfter(response.headers.get('retry-after'))
    if (!response.ok) throw new Error(`the API has answered ${response.status}`, { cause: response })
    const vectors = (await response.json()) as number[][]
    return chunks.map((chunk, at) => ({ ...chunk, vector: vectors[at] as number[] }))
  }

  return pipe(
    documents,
    mapParts(
      chunksOf,
      (chunks) =>
        pipe(
          chunks,
          batch({ size: 16, withinMs: 50 }), // one call may have chunks of several documents
          rateLimit({ name: 'api', backend, limit: 20, perMs: 1_000 }),
          mapBatch(embed, { concurrency: 4, timeoutMs: 30_000, name: 'embed' }),
          batch({ size: 100, withinMs: 50 }),
          mergeMap((rows) => index.save(rows.map(({ payload }) => payload)), 1, { name: 'save' }),
        ),
      { name: 'split' },
    ),
    mergeMap(({ payload }) => index.mark(payload.whole.name), 1, { name: 'mark' }),
  )
}

/** Each paragraph is a chunk. */
function chunksOf({ name, text }: Document): Chunk[] {
  return text
    .split('\n\n')
    .filter((paragraph) => paragraph !== '')
    .map((paragraph, position) => ({ document: name, position, text: paragraph }))
}
