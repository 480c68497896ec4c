/**
 * The mark with which a resumable split says where it can begin again.
 *
 * A checkpoint stands among the items, and is not a call of `advance`, because a stream that reads ahead would make that call too early.
 */

/** A process may load both the ES module and the CommonJS copy. Each must recognise the other's checkpoints, or they would become parts. */
const IS_CHECKPOINT = Symbol.for('millrace.checkpoint')

/**
 * The result of `checkpoint()`. Leave out the type argument. It only guides inference: without it, a split that returns the result of a
 * generic function, such as `query<Row = any>(sql)`, would make the compiler infer that `Row` is a checkpoint.
 */
export class Checkpoint<_Item = never> {
  readonly #cursor: unknown

  constructor(cursor: unknown) {
    this.#cursor = cursor
  }

  get cursor(): unknown {
    return this.#cursor
  }
}

Object.defineProperty(Checkpoint.prototype, IS_CHECKPOINT, { value: true })

export function isCheckpoint(item: unknown): item is Checkpoint {
  return typeof item === 'object' && item !== null && IS_CHECKPOINT in item
}

/**
 * Lets a resumable split seek, instead of reading its finished items again. Yield the checkpoint between two items. When all items before
 * the checkpoint are done, the split of the next delivery gets `cursor`, and must continue with the item that followed the checkpoint.
 * If another item comes, the process warns. A requeued dead letter then starts from the beginning, because its file may have been edited.
 *
 * On a queue with `perKey`, a long split may stop at any checkpoint to make room for another key, even at its last one. So the split must
 * accept each cursor that it has yielded.
 *
 * `cursor` is a JSON value of up to 64 KiB. `undefined`, `null` and `''` set no checkpoint. A split without `resumable` stores no
 * checkpoint. The step after `mapParts` receives the last checkpoint as `payload.cursor`, with or without `resumable`.
 *
 * @example
 * ```ts
 * flatMapPayload(async function* (account, { cursor }) {
 *   for await (const page of pagesOf(account, cursor)) {
 *     yield* page.rows
 *     yield checkpoint(page.next)
 *   }
 * }, { resumable: true })
 * ```
 */
export function checkpoint(cursor: unknown): Checkpoint {
  return new Checkpoint(cursor)
}
