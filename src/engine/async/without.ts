/** An array helper, which steps use to remove some deliveries from a batch. */

export function without<T>(all: readonly T[], some: readonly T[]): readonly T[] {
  const excluded = new Set(some)
  return all.filter((each) => !excluded.has(each))
}
