/**
 * Provides `without`, which returns a copy of an array that lacks the given elements. The engine uses it to remove some
 * deliveries from a batch.
 */

export function without<T>(all: readonly T[], some: readonly T[]): readonly T[] {
  const excluded = new Set(some)
  return all.filter((each) => !excluded.has(each))
}
