/** Builds the operators of one worker. Each split has the same functions, as when a program passes `rowsOf` to two splits. */
import { batch, type Delivery, flatMapPayload, mapParts, mapPayload, mergeMap, pipe, type Queue } from 'millrace'
import { type App, BadRow } from './app.ts'
import { type Item, rowsIn } from './file.ts'
import { read } from './reader.ts'
import type { Split, Step } from './scenario.ts'

/** Each step multiplies the prices by this. So a price shows how often a step has worked on one object. */
const FACTOR = 10

const BY = {
  id: (item: Item) =>
    rowsIn(item)
      .map(({ id }) => id)
      .join(),
  NaN: (item: Item) => Number(`article ${rowsIn(item)[0]?.id}`),
}

export function isFlat(split: Split, splits: readonly Split[]): boolean {
  return split.isFlat === true && split === splits.at(-1)
}

export function operatorsOf(app: App, badRows: Queue<Item>) {
  const { splits } = app.setting
  return splits.flatMap((split) => {
    const itemsOf = (_: unknown, { cursor }: Delivery<unknown>) => read(app, split, cursor as string | undefined)
    const [steps, options] = [stepsOf(app, split), optionsOf(split, badRows)]
    if (isFlat(split, splits)) return [flatMapPayload(itemsOf, options), ...steps]
    const mapped = mapParts(itemsOf, (parts) => pipe(parts, ...steps), options)
    const count = ({ whole, counts }) => {
      app.note({ type: 'counted', job: split.job, counts })
      return whole
    }
    if (split !== splits.at(-1)) return [mapped, mapPayload(count)]
    return [mapped, mapPayload(count), mergeMap(() => app.tellUploader(split.job), 1)]
  })
}

function optionsOf({ job, isNamed, resumable, setAside }: Split, to: Queue<Item>) {
  const when = (error: unknown): boolean => error instanceof BadRow
  return {
    ...(isNamed && { name: job }),
    ...(resumable && { resumable: resumable.by ? { by: BY[resumable.by] } : true }),
    ...(setAside && { setAside: { to, ...(setAside.hasWhen && { when }), max: setAside.max } }),
  }
}

function stepsOf(app: App, { job, stage, batch: batching, handler }: Split) {
  const convert = async (item: Item): Promise<Item> => {
    const result = converted(item, stage as Step)
    await app.call(job, [])
    return result
  }
  const save = async (given: Delivery<Item> | Delivery<Item>[]): Promise<void> => {
    const items = [given]
      .flat()
      .map(({ payload }) => converted(handler.splices ? rowsIn(payload).splice(0) : payload, handler))
    const factor = stage ? FACTOR ** 2 : FACTOR
    const lines = items.flatMap(rowsIn).map(({ id, price }) => ({ id, price: price / factor }))
    await app.call(job, lines)
    app.note({ type: 'saved', job, lines, parts: [given].flat().map(({ part }) => String(part)) })
  }
  return [
    ...(stage ? [mapPayload(convert, { concurrency: stage.lanes })] : []),
    ...(batching ? [batch(batching)] : []),
    mergeMap(save, handler.lanes),
  ]
}

function converted(item: Item, step: Step): Item {
  if (Array.isArray(item) && !step.changesInPlace) return item.flatMap((row) => converted(row, step))
  if (!Array.isArray(item) && !step.changesInPlace) return { id: item.id, price: item.price * FACTOR }
  for (const row of rowsIn(item)) row.price *= FACTOR
  return item
}
