/**
 * Combines calls that are made in the same tick into one batched call, like DataLoader. The engine and the PostgreSQL
 * backend use it, so that the messages of a batch share one request when each makes the same call, such as `ackWithin`.
 */

interface Gathered<I, O> {
  readonly items: I[]
  readonly answers: Promise<readonly O[]>
}

/**
 * Returns a function that takes a key and one item, and resolves to that item's result.
 *
 * One microtask after the first item of a key, `send` is called with all items collected for that key. It must return
 * their results in the same order. If it rejects, the calls for all its items reject.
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
