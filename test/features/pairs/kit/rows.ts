/** A row is a rule, a short play, and the value that a user expects of that play. */
import { inspect } from 'node:util'
import type { Backend } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect } from 'vitest'
import { DAY, fits, START } from './times.ts'
import { inWorld } from './world.ts'

/**
 * The title begins with its category, from the table in CONTRIBUTING.md. An object in `expected` names only the fields that matter.
 * A string with an `@` is a timeline: `a@0 a#2@1s..3s b` is a call for `a` at once, its second attempt after one to three seconds, and
 * then a call for `b` at any time.
 */
export function row(title: string, play: () => Promise<unknown>, expected: unknown) {
  return { title, play, expected, needsStores: false }
}

/** A row that also runs on each real store. Its play waits for events, and neither it nor its value names a time. */
export const storeRow: typeof row = (...fields) => ({ ...row(...fields), needsStores: true })

/** Plays a row on a store in real time, or else on memory in virtual time. */
export async function check({ play, expected }: ReturnType<typeof row>, store?: Backend): Promise<void> {
  const playOn = (backend: Backend) =>
    inWorld(backend, async () => {
      const value = await play()
      expect({ value }, `the play has given ${inspect(value, { depth: 4, breakLength: Infinity })}`).toMatchObject({
        value: withPatterns(expected),
      })
    })
  await (store ? playOn(store) : marbles(() => playOn(memoryBackend()), { startAt: START, maxFrames: 400 * DAY }))
}

function matcher(text: string, asymmetricMatch: (value) => boolean) {
  return { $$typeof: Symbol.for('jest.asymmetricMatcher'), asymmetricMatch, toAsymmetricMatcher: () => text }
}

export const between = (least: number, most: number) =>
  matcher(`${least} to ${most}`, (value) => typeof value === 'number' && value >= least && value <= most)
export const atMost = (most: number) => between(0, most)
export const atLeast = (least: number) => between(least, Number.POSITIVE_INFINITY)

function withPatterns(expected: unknown): unknown {
  if (expected instanceof RegExp) return expect.stringMatching(expected)
  if (typeof expected === 'string' && expected.includes('@'))
    return matcher(`"${expected}"`, (value) => typeof value === 'string' && fits(value, expected))
  if (Array.isArray(expected)) return expected.map(withPatterns)
  if (expected?.constructor !== Object || 'asymmetricMatch' in expected) return expected
  return Object.fromEntries(Object.entries(expected).map(([name, value]) => [name, withPatterns(value)]))
}
