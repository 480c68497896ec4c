import { expect, it } from 'vitest'
import { healthOf } from '../../../src/engine/reports/health.ts'

const QUIET = { succeeded: 0, failed: 0, failedInARow: 0, newFailures: 0 }

it.each([
  ['a step without calls', {}, 'healthy'],
  ['two failures', { failed: 2, failedInARow: 2, newFailures: 2 }, 'healthy'],
  ['a fifth of the calls', { succeeded: 80, failed: 20 }, 'some-fail'],
  ['three bad messages that fail again and again', { failed: 3, failedInARow: 40, newFailures: 3 }, 'some-fail'],
  ['ten new messages in a row', { failedInARow: 10, newFailures: 10 }, 'all-fail'],
  ['ten new failures for each success', { succeeded: 2, failed: 20, newFailures: 10 }, 'all-fail'],
  ['ten failed retries for each success', { succeeded: 2, failed: 20, newFailures: 1 }, 'some-fail'],
  ['failures that wait out an outage', { failed: 50, failedInARow: 50, outage: { since: 1 } }, 'outage'],
])('healthOf judges %s', (_, counts, health) => {
  expect(healthOf({ ...QUIET, ...counts })).toBe(health)
})
