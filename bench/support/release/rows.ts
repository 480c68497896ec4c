/** One file whose rows pass an async call, and are saved in batches. The calls do nothing. The peers have no queue, lease or ack. */
import assert from 'node:assert/strict'
import { Readable } from 'node:stream'
import type { Delivery } from 'millrace'
import { calling, type EffectModule } from '../effect.js'
import { PAYLOAD } from '../messages.js'
import { filling, type Load, type Round, type Sink } from './loads.js'

const SIZE = 500
const SAVES_AT_ONCE = 2
const withinMs = 60_000

type Save = (rows: readonly unknown[]) => Promise<void>

async function* rowsOf(count: number): AsyncGenerator<object> {
  for (let row = 0; row < count; row += 1) yield { row, email: 'someone@example.com', name: 'A name', city: 'A city' }
}

async function* arraysOf<T>(rows: AsyncIterable<T>): AsyncGenerator<T[]> {
  const array: T[] = []
  for await (const row of rows) if (array.push(row) === SIZE) yield array.splice(0)
  if (array.length > 0) yield array
}

async function enrich(row: object): Promise<object> {
  return row
}

/** Checks that `work` has saved each row. */
function saving(count: number, work: (save: Save) => Promise<unknown>): Round {
  return {
    async run() {
      let saved = 0
      await work(async ({ length }) => {
        saved += length
      })
      assert.equal(saved, count)
    },
  }
}

/** The file has a key, so that `runWorker` shares the lanes. */
export function rows(sink: Sink, size = SIZE): Load {
  return ({ millrace, backend }, concurrency, count) => {
    const { batch, flatMapPayload, mapPayload, mergeMap, Queue } = millrace
    const files = new Queue('files', { backend, perKey: {} })
    const split = flatMapPayload(() => rowsOf(count))
    const batches = files
      .source({ until: 'empty' })
      .pipe(split, mapPayload(enrich, { concurrency }), batch({ size, withinMs }))
    return {
      prepare: () => files.enqueue(PAYLOAD, { key: 'tenant' }),
      ...saving(count, (save) => millrace[sink](batches.pipe(mergeMap(save, SAVES_AT_ONCE)))),
    }
  }
}

/** It still calls `enrich` for each row. */
export const arraysOfRows: Load = (
  { millrace: { drain, flatMapPayload, mapPayload, mergeMap }, queue },
  concurrency,
  count,
) => {
  async function enrichAll(array: readonly object[]): Promise<object[]> {
    const enriched: object[] = []
    for (const row of array) enriched.push(await enrich(row))
    return enriched
  }
  const split = flatMapPayload(() => arraysOf(rowsOf(count)))
  const arrays = queue.source().pipe(split, mapPayload(enrichAll, { concurrency }))
  return {
    prepare: filling(queue, 1),
    ...saving(count, (save) =>
      drain(arrays.pipe(mergeMap(({ payload }: Delivery<object[]>) => save(payload), SAVES_AT_ONCE))),
    ),
  }
}

export const rowsInEffect: Load = async ({ importPeer }, lanes, count) => {
  const effect = await importPeer<EffectModule>('effect')
  const { Effect, Stream } = effect
  return saving(count, (save) => {
    const enriched = calling(effect, Stream.fromAsyncIterable(rowsOf(count), String), enrich, lanes)
    const batches = Stream.groupedWithin(enriched, SIZE, withinMs)
    return Effect.runPromiseExit(Stream.runDrain(calling(effect, batches, save, SAVES_AT_ONCE)), {})
  })
}

export const rowsInReadable: Load = (_, concurrency, count) =>
  saving(count, (save) => {
    const enriched = Readable.from(rowsOf(count)).map(enrich, { concurrency })
    return Readable.from(arraysOf(enriched)).forEach(save, { concurrency: SAVES_AT_ONCE })
  })

interface PMapModule {
  pMapIterable<T, R>(items: AsyncIterable<T>, map: (item: T) => Promise<R>, options: object): AsyncIterable<R>
}

export const rowsInPMap: Load = async ({ importPeer }, concurrency, count) => {
  const { pMapIterable } = await importPeer<PMapModule>('p-map')
  return saving(count, async (save) => {
    const batches = arraysOf(pMapIterable(rowsOf(count), enrich, { concurrency }))
    for await (const _ of pMapIterable(batches, save, { concurrency: SAVES_AT_ONCE }));
  })
}

/** An operation is a message. One stage makes a buffer of 1 MB for it, and the next keeps only the buffer's length. */
export function downloads(sink: Sink): Load {
  return ({ millrace, queue }, concurrency, count) => {
    const { batch, mapPayload, mergeMap } = millrace
    const batches = queue.source({ until: 'empty' }).pipe(
      mapPayload(async () => Buffer.alloc(1_000_000, 'x'), { concurrency }),
      mapPayload(async ({ length }) => length, { concurrency }),
      batch({ size: SIZE, withinMs }),
    )
    return {
      prepare: filling(queue, count),
      ...saving(count, (save) => millrace[sink](batches.pipe(mergeMap(save, SAVES_AT_ONCE)))),
      amounts: () => ({ 'peak memory of the process, MB': (1_024 * process.resourceUsage().maxRSS) / 1e6 }),
    }
  }
}
