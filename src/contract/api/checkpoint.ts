/**
 * Defines `checkpoint()`. The operators `flatMapPayload` and `mapParts` call a user's function that splits one message
 * into many items, such as the rows of a file. That function can yield a checkpoint between two items, to mark a
 * position from which it can resume after an interruption. `engine/splits` stores the checkpoints.
 *
 * The function cannot use `delivery.advance()` for this. A stream that reads ahead would call `advance()` before the
 * earlier items are done, and a crash would then skip those items.
 */

/**
 * A global symbol, because a process may load both the ES module and the CommonJS copy of Millrace. Each copy must
 * recognise the other's checkpoints, or it would process them as ordinary items.
 */
const IS_CHECKPOINT = Symbol.for('millrace.checkpoint')

/**
 * The value that `checkpoint()` returns: a marker that a split function, such as that of `flatMapPayload`, yields
 * between two items to record a position from which it can resume.
 *
 * Write `Checkpoint` without a type argument. The argument exists only to guide type inference. Suppose that a split
 * function returns the result of a generic function such as `query<Row = any>(sql)`. If `Checkpoint` were not generic,
 * the compiler would infer that `Row` is a checkpoint.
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
 * Marks a position, such as a page token, from which a split can resume after an interruption. A split is a
 * `flatMapPayload` or a `mapParts`, whose function turns one message into many items. Without checkpoints, a resumed
 * split reads its input from the start, and skips the finished items.
 *
 * Yield the checkpoint between two items. Once all earlier items are done, the next delivery of the message passes
 * `cursor` to your split function. The function must then continue with the item that followed the checkpoint.
 *
 * - `cursor` is a JSON value of up to 64 KiB. `undefined`, `null` and `''` set no checkpoint.
 * - Checkpoints are stored only if the split has the `resumable` option.
 * - The step after `mapParts` receives the last checkpoint as `payload.cursor`, with or without `resumable`.
 * - If the resumed split starts with a different item, Millrace warns. A requeued dead letter then starts from the
 *   beginning, because its file may have been edited.
 * - On a queue with `perKey`, a long split may be interrupted at any checkpoint, even the last, so that another key can
 *   run. Your function must therefore accept every cursor that it yields.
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
