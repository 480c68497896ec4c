/** One file whose rows pass an async call, and are saved in batches. The calls do nothing. */
import assert from 'node:assert/strict'
import { PAYLOAD } from '../messages.ts'
import type { Load, Round, Sink } from './loads.ts'

const SIZE = 500
const SAVES_AT_ONCE = 2
const withinMs = 60_000

type Save = (rows: readonly unknown[]) => Promise<void>

async function* rowsOf(count: number): AsyncGenerator<object> {
  for (let row = 0; row < count; row += 1) yield { row, email: 'someone@example.com', name: 'A name', city: 'A city' }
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
export function rows(sink: Sink): Load {
  return ({ millrace, backend }, concurrency, count) => {
    const { batch, flatMapPayload, mapPayload, mergeMap, Queue } = millrace
    const files = new Queue('files', { backend, perKey: {} })
    const split = flatMapPayload(() => rowsOf(count))
    const batches = files
      .source({ until: 'empty' })
      .pipe(split, mapPayload(enrich, { concurrency }), batch({ size: SIZE, withinMs }))
    return {
      prepare: () => files.enqueue(PAYLOAD, { key: 'tenant' }),
      ...saving(count, (save) => millrace[sink](batches.pipe(mergeMap(save, SAVES_AT_ONCE)))),
    }
  }
}
