/** Each operator checks its options when it is built, and names the bad one. */
import {
  batch,
  bulkhead,
  circuitBreaker,
  filter,
  handle,
  mergeMap,
  oneAtATime,
  rateLimit,
  retryInPlace,
  retryLater,
  route,
  toReadable,
} from 'millrace'
import { expect, it } from 'vitest'

const work = () => {}

it.each([
  ['batch.size', () => batch({ size: 0, withinMs: 1 })],
  ['batch({ size, withinMs })', () => batch(9)],
  ['bulkhead({ concurrency })', () => bulkhead(9)],
  ['circuitBreaker.windowMs', () => circuitBreaker({ failures: 1 })],
  ['circuitBreaker({ failures', () => circuitBreaker(9)],
  ['filter.otherwise', () => filter(work, { otherwise: 'drop' })],
  ['handle.timeoutMs', () => handle(work, { timeoutMs: 0 })],
  ['handle(work, options)', () => handle(9)],
  ['mergeMap.ordered', () => mergeMap(work, 1, { ordered: 1 })],
  ['oneAtATime({ by })', () => oneAtATime(work)],
  ['rateLimit({ limit, perMs })', () => rateLimit(9)],
  ['retryInPlace.times', () => retryInPlace({})],
  ['retryInPlace.times', () => retryInPlace({ times: -1 })],
  ['retryLater', () => retryLater('soon')],
  ['route.by', () => route(async () => 'a', { a: work })],
  ['route.branches.a', () => route(work, { a: 9 })],
  ['toReadable.flow', () => toReadable(9)],
])('the error says %s (%#)', (text, build) => {
  expect(build).toThrow(text)
})
