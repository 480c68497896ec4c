/** The settlements and the waits of `filter`, and of a `mapPayload` without lanes. */
import { bytes, concatMap, deadLetter, drain, filter, mapPayload, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { failsFirst, never, recorder } from '../../support/stages/calls.ts'

it.each([
  ['ack', true, '1@0'],
  ['dead-letter', false, '1@0'],
  ['dead-letter', true, '1@10'],
])('filter with otherwise: %s, and a queue for all dead letters: %s, calls %s', (otherwise, hasQueue, second) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2, { latencies: { settle: { reply: 10 } } })
    const policy = hasQueue ? deadLetter({ to: helpers.testQueue('', {}, { codec: bytes() }), all: true }) : rx.identity
    const refuse = recorder(() => false)
    await drain(queue.source().pipe(policy, filter(refuse, { otherwise }), concatMap(never)), quiet)
    expect(refuse.calls).toEqual(['0@0', second])
  }),
)

it.each([
  ['a RetryAfter releases its message', new RetryAfter(100), { released: 1, requeued: 0 }],
  ['another error fails the attempt', 'down', { released: 0, requeued: 1 }],
])('downstream of an ordered stage, %s', (_, error, summary) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const steps = [
      mapPayload(String, { concurrency: 2, ordered: true }),
      mapPayload(failsFirst(error)),
      concatMap(never),
    ]
    expect(await run(queue.source().pipe(...steps), { signal: stopAt(9), ...quiet })).toMatchObject(summary)
  }),
)

it.each([
  ['calls again after a RetryAfter in place', 'other', ['0@0', '0@21']],
  ['makes no call for a message that is cancelled in that wait', '0', ['0@0']],
])('filter %s', (_, cancelled, calls) =>
  marbles(async (helpers) => {
    const [{ queue }, check] = [await numbers(helpers, 1), recorder(failsFirst(new RetryAfter(20, { inPlace: true })))]
    void wait(5).then(() => queue.cancel(cancelled))
    await run(queue.source().pipe(filter(check, { otherwise: 'ack' }), concatMap(recorder())), { signal: stopAt(50) })
    expect(check.calls).toEqual(calls)
  }),
)

it('a subscriber gets each synchronous result before the next call', () =>
  marbles(async (helpers) => {
    const [{ queue }, log] = [await numbers(helpers, 2), []]
    const deliveries = rx.of(await queue.receive(), await queue.receive())
    await deliveries.pipe(mapPayload((n) => log.push(`call ${n}`))).forEach(({ id }) => void log.push(`result ${id}`))
    expect(log).toEqual(['call 0', 'result 0', 'call 1', 'result 1'])
  }))
