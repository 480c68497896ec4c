/** Gathers the calls of one tick into batches of `max` items at most. A call fulfils with its batch's answer, and its index there. */
export function batched<Item, Answer>(
  max: number,
  send: (items: readonly Item[]) => Promise<Answer>,
): (item: Item) => Promise<[answer: Answer, index: number]> {
  let open: { readonly items: Item[]; readonly answer: Promise<Answer> } | undefined
  return async (item) => {
    if (!open || open.items.length === max) {
      const items: Item[] = []
      const answer = Promise.resolve().then(() => {
        open = undefined
        return send(items)
      })
      open = { items, answer }
    }
    const index = open.items.push(item) - 1
    return [await open.answer, index]
  }
}
