/**
 * Makes one call of the calls that the members of a batch make together.
 */

interface Gathered<I, O> {
  readonly items: I[]
  readonly answers: Promise<readonly O[]>
}

/**
 * Returns a function that takes one item, and fulfils with its answer. `send` gets the items of one key a microtask after the first,
 * and answers each in their order. If `send` rejects, so do the calls of all its items.
 */
export function gathering<K, I, O>(
  send: (key: K, items: readonly I[]) => Promise<readonly O[]>,
): (key: K, item: I) => Promise<O> {
  const open = new Map<K, Gathered<I, O>>()
  const begin = (key: K): Gathered<I, O> => {
    const items: I[] = []
    const answers = Promise.resolve().then(() => {
      open.delete(key)
      return send(key, items)
    })
    open.set(key, { items, answers })
    return { items, answers }
  }
  return async (key, item) => {
    const { items, answers } = open.get(key) ?? begin(key)
    const index = items.push(item) - 1
    return (await answers)[index] as O
  }
}
