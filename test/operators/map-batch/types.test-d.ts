import { batch, type Delivery, type Flow, mapBatch, mapPayload, pipe } from 'millrace'
import { expectTypeOf, it } from 'vitest'

interface Contact {
  name: string
  message: string
}
declare const ids: Flow<Delivery<number>>
declare const loadMany: (ids: number[]) => Promise<(Contact | RangeError)[]>
const batches = pipe(ids, batch({ size: 9, withinMs: 1 }))

it('the type of the payloads has no errors', () => {
  const loaded = pipe(
    batches,
    mapBatch((all) => loadMany(all), {
      concurrency: 1,
      cleanUp: (row) => expectTypeOf(row).toEqualTypeOf<Contact>(),
    }),
  )
  expectTypeOf(loaded).toEqualTypeOf<Flow<Delivery<Contact>>>()
  expectTypeOf(pipe(batches, mapBatch(loadMany, { concurrency: 1, returnsErrors: false }))).toEqualTypeOf<
    Flow<Delivery<Contact | RangeError>>
  >()
})

it('cleanUp gets one result', () => {
  pipe(
    ids,
    mapPayload(async (id) => id.toFixed(), { concurrency: 1, cleanUp: (path) => expectTypeOf(path).toBeString() }),
  )
  pipe(
    batches,
    mapBatch((all) => all.map(async (id) => id.toFixed()), {
      concurrency: 1,
      cleanUp: (path) => expectTypeOf(path).toBeString(),
    }),
  )
})

it('the errors stay in the type if returnsErrors may be false', () => {
  type Loaded = Flow<Delivery<Contact | RangeError>>
  expectTypeOf(pipe(batches, mapBatch(loadMany, { returnsErrors: Boolean(1) }))).toEqualTypeOf<Loaded>()
})
