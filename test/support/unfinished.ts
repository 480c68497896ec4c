import assert from 'node:assert/strict'

/** Awaits a sink that a signal stops before its `until`. */
export function expectUnfinished(sinking: Promise<unknown>): Promise<void> {
  return assert.rejects(sinking, { name: 'AbortError', phase: 'unfinished' })
}
