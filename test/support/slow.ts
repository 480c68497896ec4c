import { it } from 'vitest'

/** An `it` for a suite that registers its own tests. It gives the tag `slow` to those whose titles match. */
export function itSlowIf(pattern: RegExp): (title: string, body: () => Promise<unknown>) => void {
  return (title, body) => it(title, { tags: pattern.test(title) ? 'slow' : [] }, body)
}
