/** `previous` fulfils when the previous batch has succeeded or failed. */
export type WhenDue = (previous: Promise<unknown>) => Promise<void>

/**
 * Gathers calls into batches of `max` items at most. A call fulfils with its batch's answer, and its index there.
 *
 * A batch is sent when it is full, or when `whenDue` fulfils. By default, a batch has the calls of one tick.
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
