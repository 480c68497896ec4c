/**
 * Provides `batched`, which combines many single calls into one batch request. The SQS and JetStream adapters use it
 * for acks, releases and lease extensions, to save requests.
 */

/**
 * Returns a promise that resolves when a partial batch should be sent. `previous` resolves when the previous batch has
 * succeeded or failed.
 */
export type WhenDue = (previous: Promise<unknown>) => Promise<void>

/**
 * Returns a function that collects its calls into batches of at most `max` items, and passes each batch to `send`. Each
 * call resolves to the response for its whole batch, and to the index of its item in that batch.
 *
 * A batch is sent when it is full, or when the promise from `whenDue` resolves. Without `whenDue`, a batch contains the
 * calls of one tick.
 */
export function batched<Item, Answer>(
  max: number,
  send: (items: readonly Item[]) => Promise<Answer>,
  whenDue?: WhenDue,
): (item: Item) => Promise<[answer: Answer, index: number]> {
  let open: { readonly items: Item[]; readonly flush: () => void } | undefined
  let answer: Promise<Answer>
  return async (item) => {
    if (!open || open.items.length === max) {
      const items: Item[] = []
      const { promise: due, resolve: flush } = Promise.withResolvers<void>()
      if (whenDue) void whenDue(Promise.allSettled([answer])).then(flush)
      else flush()
      answer = due.then(() => {
        if (open?.items === items) open = undefined
        return send(items)
      })
      open = { items, flush }
    }
    const index = open.items.push(item) - 1
    if (open.items.length === max) open.flush()
    return [await answer, index]
  }
}
