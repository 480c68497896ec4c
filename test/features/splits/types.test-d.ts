import {
  broadcast,
  checkpoint,
  type Delivery,
  type Flow,
  flatMapPayload,
  mapParts,
  mergeMap,
  type Operator,
  pipe,
  type Queue,
} from 'millrace'
import { expectTypeOf, it } from 'vitest'

type Row = Record<string, string>
declare const files: Queue<string>
declare const badRows: Queue<Row>
declare const row: Row
declare const branches: Operator<Delivery<unknown>, void>[][]

it('a checkpoint is not among the parts, and the options know the type of the items', () => {
  async function* rowsOf() {
    yield row
    yield checkpoint(1)
  }
  const rows = pipe(
    files.source(),
    flatMapPayload(rowsOf, { resumable: { by: ({ id }) => `${id}` }, setAside: { to: badRows } }),
  )
  expectTypeOf(rows).toEqualTypeOf<Flow<Delivery<Row>>>()
  // @ts-expect-error That queue takes no rows.
  flatMapPayload(rowsOf, { setAside: { to: files } })
})

it('the step after an import has counts', () => {
  const importing = mapParts(
    (_: string) => [row],
    mergeMap(({ payload }) => payload['id'], 1),
    { resumable: true },
  )
  const told = pipe(
    files.source(),
    importing,
    mergeMap(({ payload }) => payload.counts.done, 1),
  )
  expectTypeOf(told).toEqualTypeOf<Flow<number>>()
})

it('an item with a field `cursor` is a part', () => {
  const pages = pipe(
    files.source(),
    flatMapPayload(() => [{ cursor: 1 }]),
  )
  expectTypeOf(pages).toEqualTypeOf<Flow<Delivery<{ cursor: number }>>>()
})

it('broadcast can be passed to map', () => {
  expectTypeOf(branches.map(broadcast)).toBeArray()
})
