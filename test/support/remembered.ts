/**
 * Runs work, and counts the keys containing `mark` that it leaves behind in any `Map`. The size of the heap would show such a leak too,
 * but only after thousands of messages.
 */
export async function countRemembered(mark: string, work: () => Promise<unknown>): Promise<number> {
  const isMarked = (key: unknown): boolean => typeof key === 'string' && key.includes(mark)
  const maps = new Set<Map<unknown, unknown>>()
  const { set } = Map.prototype
  Map.prototype.set = function (key, value) {
    if (isMarked(key)) maps.add(this)
    return set.call(this, key, value)
  }
  try {
    await work()
  } finally {
    Map.prototype.set = set
  }
  if (maps.size === 0) throw new Error(`no Map has had a key with ${mark}`)
  return [...maps].flatMap((map) => [...map.keys()]).filter(isMarked).length
}
