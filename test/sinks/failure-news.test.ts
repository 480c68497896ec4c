/** The failures and the warnings of a pipeline say whose they are, and stay readable. */
import { drain, flatMapPayload, ignoreWarnings, mapPayload, mergeMap, pipe, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, stopAt } from '../support/pipelines.ts'

const failing = (error: unknown) => mergeMap(() => Promise.reject(error), 1)

it.each([
  ['a message', () => [failing('no')]],
  ['a part', () => [flatMapPayload(() => [1]), failing('no')]],
  ['a result that cannot be stored', () => [mergeMap(() => 1n, 1, { storeResult: true })]],
])('onFailure gets the key of %s', (_, operatorsOf) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { maxDeliveries: 1 })
    await queue.enqueueAll([{ payload: 1, key: 'acme' }, { payload: 2 }])
    const keys: unknown[] = []
    await drain(queue.source().pipe(...operatorsOf()), {
      onFailure: (failure) => keys.push('key' in failure && failure.key),
    })
    expect(keys).toEqual(['acme', false])
  }),
)

it('a subscriber, which has no onFailure, finds its failures where the warning says', () =>
  marbles(async ({ testQueue }) => {
    const messages: string[] = []
    const onWarning = ({ message }) => messages.push(message)
    const source = testQueue('a|', undefined, { maxDeliveries: 1, onWarning }).source()
    const errors: unknown[] = []
    source.events.subscribe((event) => event.type === 'failed' && errors.push(event.error))
    await new Promise<void>((complete) => source.pipe(failing('no')).subscribe({ complete }))
    expect([messages, errors]).toEqual([[expect.stringContaining('subscribe to source.events')], ['no']])
  }))

it('a warning keeps only the beginning and the end of a huge error', () =>
  marbles(async (helpers) => {
    const messages: string[] = []
    const queue = helpers.testQueue('a', undefined, {
      maxDeliveries: 1,
      onWarning: ({ message }) => messages.push(message),
    })
    await run(pipe(queue.source(), failing(new Error(`502 ${'<p>😀</p>'.repeat(9_000)}`))), { signal: stopAt(9) })
    expect(messages[0].length).toBeLessThan(2_100)
    expect(messages[0]).toMatch(/^\P{Cs}*Error: 502 \P{Cs}*It is a dead letter now/u)
  }))

it.each([
  ['MILLRACE_STALLED', []],
  ['MILLRACE_STALLED:repeated', [/^MILLRACE_STALLED .*nobody settles it/]],
  ['MILLRACE_STALLED:unsettled', [/^MILLRACE_STALLED .*may repeat for ever/]],
])('ignoring %s leaves the other meanings of that code', (ignored, expected) =>
  marbles(async (helpers) => {
    const left = new Set<string>()
    const onWarning = ignoreWarnings([ignored], ({ code, message }) => left.add(`${code} ${message}`))
    const [forgotten, repeated] = ['a', 'b'].map((id) => helpers.testQueue(id, undefined, { onWarning }))
    const stage = mapPayload((n) => n, { concurrency: 1 })
    const flows = [
      forgotten.source(),
      pipe(repeated.source(), stage, failing(new RetryAfter(5_000, { inPlace: false }))),
    ]
    await Promise.all(flows.map((flow) => run(flow, { signal: stopAt(100_000), graceMs: 0 })))
    expect([...left]).toEqual(expected.map((text) => expect.stringMatching(text)))
  }),
)
