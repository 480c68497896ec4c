/** Splits the files of many tenants into rows, buys a vector for each row, and saves it. `runWorker` keeps the tenants apart. */
import {
  type Backend,
  batch,
  batchSignal,
  type Flow,
  flatMapPayload,
  mapBatch,
  mergeMap,
  pipe,
  Queue,
  rateLimit,
} from 'millrace'
import { BadRow, type Client, type Row } from './client.ts'

/** Stands in for the path of an upload. Its message has the tenant as `key`. */
export interface TenantFile {
  readonly tenant: string
  readonly name: string
  readonly rows: number
}

export function openFiles(backend: Backend): Queue<TenantFile> {
  return new Queue<TenantFile>('files', { backend, perKey: {} })
}

export function importFiles(backend: Backend, api: Client): Flow<unknown> {
  const setAside = { to: new Queue<Row>('bad-rows', { backend }), when: (error: unknown) => error instanceof BadRow }
  return pipe(
    openFiles(backend).source(),
    flatMapPayload(rowsOf, { resumable: true, setAside, name: 'split' }),
    batch({ size: 16, withinMs: 100 }),
    rateLimit({ name: 'api', backend, limit: 10, perMs: 1_000 }), // for all workers together
    mapBatch((rows, members) => api.embed(rows, batchSignal(members)), {
      concurrency: 4,
      timeoutMs: 10_000,
      name: 'embed',
    }),
    mergeMap(({ payload, signal }) => api.save(payload, signal), 16, { timeoutMs: 10_000, name: 'save' }),
  )
}

function* rowsOf({ tenant, name, rows }: TenantFile): Generator<Row> {
  for (let number = 0; number < rows; number += 1) yield { tenant, file: name, number }
}
