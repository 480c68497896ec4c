/** Checks that a sweep finds unfinished work that counts as done. */
import { delay } from 'abort-controller-x'
import { drain, forEach, mergeMap, pipe, run } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import { describe, expect, it } from 'vitest'

const SWEEP = { arrivals: '(ab)', frames: 6 }

/** Ends early at the abort, as the stream of a client may. Resolves to whether it is whole. */
const answer = ({ signal }) =>
  delay(signal, 3).then(
    () => true,
    () => false,
  )

describe('a handler that ends quietly at its abort', () => {
  const sweep = (options) =>
    cancelSweep({
      ...SWEEP,
      scenario(source, { doneWhen }) {
        const whole = new Set<string>()
        doneWhen((id) => whole.has(id))
        return pipe(
          source,
          mergeMap(async (delivery) => (await answer(delivery)) && whole.add(delivery.id), 1, options),
        )
      },
    })

  it('passes', () => sweep({}))

  it("fails with afterAbort: 'keep'", () =>
    expect(sweep({ afterAbort: 'keep' })).rejects.toThrow('the doneWhen callback still returned false'))
})

describe('a loop over work that ends quietly at its abort', () => {
  const sweep = (settle) =>
    cancelSweep({
      ...SWEEP,
      scenario: (source, { signal }) => forEach(source, (order) => answer(order).then(() => settle(order)), { signal }),
    })

  it('passes if it checks its signal before the ack', () =>
    sweep((order) => (order.signal.aborted ? order.release() : order.ack())))

  it('fails if it always acks', () =>
    expect(sweep((order) => order.ack())).rejects.toThrow('throwIfAborted() before the ack'))
})

describe('a script', () => {
  const sweep = (script) =>
    cancelSweep({
      ...SWEEP,
      source: { until: 'idle' },
      scenario: (source, helpers) => script(pipe(source, mergeMap(answer, 1)), helpers),
    })

  it.each([
    ['its sink rejects at the signal', (flow, { signal }) => run(flow, { signal })],
    ['only source.stop() reaches it', (flow) => drain(flow)],
  ])('passes if %s', (_, script) => sweep(script))

  it('fails if it swallows that rejection', () =>
    expect(sweep((flow, { signal }) => run(flow, { signal }).catch(() => {}))).rejects.toThrow(
      'only if it has finished all messages',
    ))
})
