/** A warning of Node fails the test that is running: a deprecation, a leak of listeners, or a timer with an impossible delay. */
import { afterAll, afterEach } from 'vitest'

/** Millrace's own warnings, and the plain notes of libraries such as `pg`. */
const EXPECTED = /^Millrace|^Warning: /

const unexpected: Error[] = []

function keepUnexpected(warning: Error): void {
  // Millrace also reports the errors of observers as warnings. Those keep their own names.
  if (warning.name.endsWith('Warning') && !EXPECTED.test(`${warning.name}: ${warning.message}`))
    unexpected.push(warning)
}

function throwFirst(): void {
  const [first] = unexpected.splice(0)
  if (first) throw first
}

// Vitest runs no hook of a file whose tests are all skipped, so the listener of the last file may still be there.
for (const listener of process.listeners('warning'))
  if (listener.name === keepUnexpected.name) process.off('warning', listener)
process.on('warning', keepUnexpected)
afterEach(throwFirst)
afterAll(() => {
  process.off('warning', keepUnexpected)
  throwFirst()
})
