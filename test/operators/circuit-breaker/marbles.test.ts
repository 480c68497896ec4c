import {
  batch,
  circuitBreaker,
  type Delivery,
  deadLetter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  retryInPlace,
  retryLater,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { filter, map } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { counts, failsAfter, takes } from '../../support/marbles/handlers.ts'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { claimedAt, failsFirst, recorder } from '../../support/stages/calls.ts'

const breaker = () => circuitBreaker({ failures: 2, windowMs: 10, halfOpenAfterMs: 20 })

/** A handler that fails for these messages. */
function failsFor(ids: string, count = 1) {
  return (delivery: Delivery<string>) => (ids.includes(delivery.id) ? failsAfter : takes)(count)(delivery)
}

describe('circuitBreaker', () => {
  it('claims nothing while it is open, then one message at a time until one is done', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcde)')
      const source = queue.source()
      const changes = source.events.pipe(
        map(({ type }) => type),
        filter((type) => type.startsWith('circuit')),
      )
      const handled = pipe(
        source,
        breaker(),
        retryLater(() => 500),
        mergeMap(failsFor('abc', 5), 2),
      )

      const held = '     (02)-(10) 16ms 1----0 19ms 1'
      const opened = '   -----o      24ms      o 24ms      c'
      const results = '  55ms                                d----e'

      expectObservable(queue.held, '^ 54ms !').toBe(held, counts)
      expectObservable(changes).toBe(opened, { o: 'circuit-opened', c: 'circuit-closed' })
      expectObservable(handled, '^ 99ms !').toBe(results)
    }))

  it('releases messages whose claim was on its way when it opened', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('(ab)-c', undefined, { latencies: { claim: 's-r' } })
      const handled = pipe(
        queue.source(),
        breaker(),
        mergeMap((d) => (d.id === 'a' ? failsAfter(1)(d) : failsAfter(4)(d)), 3),
      )
      expectObservable(handled, '^ 20ms !').toBe('')
      expectObservable(queue.released).toBe('-------c')
      expectSubscriptions(queue.claimsOf('c')).toBe('-----^-!')
    }))

  it('stays closed when the failures are further apart than the window', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a----------b-c')
      expectObservable(pipe(queue.source(), breaker(), mergeMap(failsFor('ab'), 1)), '^ 20ms !').toBe('14ms c')
    }))

  it('does not count failures that deadLetter() takes for the fault of the message', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abc)')
      const isFinal = deadLetter({ when: () => true })
      expectObservable(pipe(queue.source(), breaker(), isFinal, mergeMap(failsFor('ab'), 1)), '^ 9ms !').toBe('---c')
    }))

  it('tries the next message when the first is neither done nor has failed', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcd)')
      const handler = (d: Delivery<string>) =>
        d.id === 'c' ? d.requeue({ delayMs: 500, countAttempt: false }).then(() => 'later') : failsFor('ab')(d)
      expectObservable(pipe(queue.source(), breaker(), mergeMap(handler, 2)), '^ 40ms !').toBe('21ms xd', {
        x: 'later',
        d: 'd',
      })
    }))

  it('tries a batch of one message', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcdefg)')
      const handled = pipe(
        queue.source(),
        breaker(),
        batch({ size: 2, withinMs: 3 }),
        mergeMap(
          (batch) =>
            batch.some(({ id }) => id < 'c')
              ? failsAfter(1)(batch)
              : takes(1)({ id: batch.map(({ id }) => id).join('') }),
          1,
        ),
      )
      // The circuit opens before b runs alone. So b is the first trial and fails, and c is the second.
      expectObservable(handled, '^ 60ms !').toBe('50ms cxy', { c: 'c', x: 'de', y: 'fg' })
    }))

  it('is shared by all pipelines with the same operator', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const [letters, digits] = [testQueue('(ab)'), testQueue('--1')]
      const shared = breaker()
      pipe(letters.source(), shared, mergeMap(failsFor('ab'), 2)).subscribe()
      expectObservable(pipe(digits.source(), shared, mergeMap(takes(1), 1)), '^ 40ms !').toBe('22ms 1')
      expectSubscriptions(digits.claimsOf('1')).toBe('21ms ^!')
    }))
})

it.each([
  [10, 'c@61'],
  [9, 'c@15'],
])('two failures 10 ms apart, in a window of %i ms, let the next message begin as %s', (windowMs, call) =>
  marbles(async (helpers) => {
    const save = recorder(failsFirst('down', 'down'))
    const flow = helpers
      .testQueue('a 9ms b----c')
      .source()
      .pipe(circuitBreaker({ failures: 2, windowMs, halfOpenAfterMs: 50 }), mergeMap(save, 1))
    await run(flow, { signal: stopAt(100), ...quiet })
    expect(save.calls[2]).toBe(call)
  }),
)

it('a probe that its handler makes a dead letter closes the circuit', () =>
  marbles(async (helpers) => {
    const save = recorder((each) =>
      each.id === 'a' ? Promise.reject('down') : wait(5).then(() => each.deadLetter('bad')),
    )
    const flow = helpers
      .testQueue('abcd')
      .source()
      .pipe(circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs: 50 }), mergeMap(save, 2))
    await run(flow, { signal: stopAt(100), ...quiet })
    expect(save.calls).toEqual(['a@0', 'b@50', 'c@55', 'd@55'])
  }))

it('an open circuit releases a message without the pause of retryInPlace', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const claimed = claimedAt(queue, 5)
    const breaker = circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs: 500 })
    await run(queue.source().pipe(breaker, retryInPlace({ times: 1, baseMs: 100 }), mergeMap(failsFirst('down'), 1)), {
      signal: stopAt(20),
      ...quiet,
    })
    expect(await claimed).toEqual([0])
  }))

it('a probe that its handler postpones does not close the circuit', () =>
  marbles(async (helpers) => {
    const save = recorder((each) =>
      each.id === 'a'
        ? Promise.reject('down')
        : wait(5).then(() => each.requeue({ delayMs: 500, countAttempt: false })),
    )
    const flow = helpers
      .testQueue('abcd')
      .source()
      .pipe(circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs: 50 }), mergeMap(save, 2))
    await run(flow, { signal: stopAt(100), ...quiet })
    expect(save.calls).toEqual(['a@0', 'b@50', 'c@55', 'd@60'])
  }))

it('a call that fails while the circuit is open does not delay the probe', () =>
  marbles(async (helpers) => {
    const save = recorder(({ id }) => id === 'c' || wait(id === 'a' ? 5 : 30).then(() => Promise.reject('down')))
    const flow = helpers
      .testQueue('ab 9ms c')
      .source()
      .pipe(circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs: 50 }), mergeMap(save, 2))
    await run(flow, { signal: stopAt(100), ...quiet })
    expect(save.calls[2]).toBe('c@55')
  }))

it('an RxJS operator does not see a message that was upstream when the circuit opened', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const look = recorder()
    const slowSecond = mapPayload((n) => wait(9 * n))
    const flow = queue
      .source()
      .pipe(
        slowSecond,
        circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs: 500 }),
        rx.tap(look),
        mergeMap(failsFirst('down'), 2),
      )
    expect(await run(flow, { signal: stopAt(99), ...quiet })).toMatchObject({ released: 1 })
    expect(look.calls).toHaveLength(1)
  }))

it('the failures that have opened the circuit do not count after it has closed', () =>
  marbles(async ({ testQueue }) => {
    const save = recorder(failsFirst('down', 'down', undefined, 'down'))
    const circuit = circuitBreaker({ failures: 2, windowMs: 500, halfOpenAfterMs: 20 })
    await run(
      testQueue('(abcde)')
        .source()
        .pipe(
          circuit,
          retryLater(() => 500),
          mergeMap(save, 1),
        ),
      { signal: stopAt(99), ...quiet },
    )
    expect(save.calls).toEqual(['a@0', 'b@1', 'c@22', 'd@23', 'e@24'])
  }))

it('the source whose message has opened a shared circuit emits the events until it closes', () =>
  marbles(async ({ testQueue }) => {
    const [circuit, events] = [circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs: 5 }), []]
    const work = (arrivals: string, index: number) => {
      const source = testQueue(arrivals).source()
      source.events.subscribe(({ type }) => type.startsWith('circuit') && events.push(`${index} ${type}`))
      return run(
        source.pipe(
          circuit,
          retryLater(() => 500),
          mergeMap(failsFor('abd'), 1),
        ),
        { signal: stopAt(99), ...quiet },
      )
    }
    await Promise.all(['a', '20ms (bcd)'].map(work))
    expect(events).toEqual(['0 circuit-opened', '0 circuit-opened', '0 circuit-closed', '1 circuit-opened'])
  }))

it('a probe that an empty split ends does not close the circuit after an earlier probe has failed downstream', () =>
  marbles(async ({ testQueue }) => {
    const check = flatMapPayload(async (id) => (id === 'a' ? Promise.reject('down') : [id].filter(() => id !== 'c')), {
      concurrency: 2,
    })
    const save = recorder(failsFirst('down'))
    const circuit = circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs: 20 })
    await run(
      testQueue('a-(bcde)')
        .source()
        .pipe(
          circuit,
          retryLater(() => 500),
          check,
          mergeMap(save, 2),
        ),
      { signal: stopAt(99), ...quiet },
    )
    expect(save.calls).toEqual(['b@20', 'd@41', 'e@42'])
  }))
