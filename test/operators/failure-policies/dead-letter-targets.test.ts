import { concatMap, deadLetter, drain, retryInPlace } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet } from '../../support/pipelines.ts'

const when = () => false

it.each([
  ['to', 'moves', (to) => [{ to }]],
  ['to, and a when that does not match', 'stays', (to) => [{ to, when }]],
  ['all, and a when that does not match', 'moves', (to) => [{ to, when, all: true }]],
  ['to, and a later policy with only when', 'moves', (to) => [{ to }, { when }]],
])('with %s, a message without attempts %s', (_, outcome, optionsOf) =>
  marbles(async (helpers) => {
    const [{ queue }, target] = [await numbers(helpers, 1, { maxDeliveries: 1 }), helpers.testQueue('')]
    await drain(
      queue.source().pipe(
        ...optionsOf(target).map((options) => deadLetter(options)),
        concatMap(() => Promise.reject('bad')),
      ),
      quiet,
    )
    expect([queue.inspect().stats.dead, target.inspect().stats.ready]).toEqual(outcome === 'moves' ? [0, 1] : [1, 0])
  }),
)

it.each([
  ['deadLetter.to', () => deadLetter({ to: 'failed' })],
  ['deadLetter.when', () => deadLetter({ when: true })],
  ['given together with `all`', () => deadLetter({ when, all: true })],
  ['retryInPlace({ times })', () => retryInPlace(3)],
  ['concatMap(handler, options)', () => concatMap(9)],
])('the error for bad options says %s', (text, build) => {
  expect(build).toThrow(text)
})
