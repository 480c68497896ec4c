/** Cancel sweeps of random scenarios, in which the store is slow and loses requests and answers. */
import * as fc from 'fast-check'
import { batch, circuitBreaker, type Delivery, filter, forEach, merge, mergeMap, pipe, retryLater, run } from 'millrace'
import { type CancelSweep, cancelSweep } from 'millrace/testing'
import { it } from 'vitest'
import { failsAfter, frames, pipelined, takes } from '../../support/marbles/handlers.ts'
import { scaled } from '../../support/scale.ts'

const sequence = fc.constantFrom('r', '--r', '-s-r', 's---r', '-sr', 's-#', '--#', 's#', '-s-#')
/** The store answers in the end. Otherwise the consumer would have to abandon messages. */
const sequences = fc
  .tuple(fc.array(sequence, { maxLength: 4 }), fc.constantFrom('r', '-s-r', '--r'))
  .map(([first, last]) => [...first, last])
const latencies = fc.record({ claim: sequences, settle: sequences, settings: sequences, renew: sequences })

const few = fc.tuple(
  fc.constantFrom('ab', 'a-b--c', '(abc)', 'ab-(cd)', '--a(bc)', '(abcde)'),
  fc.integer({ min: 1, max: 3 }),
)
const many = fc.tuple(
  fc.constantFrom('(abcdefghijkl)', '(abcdefgh)-(ijklmnopq)--r', 'a(bcdefghijk)(lmn)-(opqrst)'),
  fc.integer({ min: 8, max: 10 }),
)

type Scenario = Pick<CancelSweep<string>, 'scenario' | 'handle' | 'mayFail'>

const acksAfter = (count: number) => async (delivery: Delivery<string>) => {
  await frames(count)
  await delivery.ack()
}

const scenarios: Record<string, (lanes: number) => Scenario> = {
  source: () => ({ scenario: (source) => source, handle: acksAfter(3) }),
  handlers: (lanes) => ({ scenario: (source) => pipe(source, mergeMap(takes(2), lanes)) }),
  'handlers on a pipelined backend': (lanes) => ({
    scenario: (source, { queue }) => {
      pipelined(queue)
      return pipe(source, mergeMap(takes(1), lanes))
    },
  }),
  promises: (lanes) => ({
    scenario: (source) =>
      pipe(
        source,
        mergeMap(() => frames(5), lanes),
      ),
  }),
  batches: (lanes) => ({
    scenario: (source) =>
      pipe(
        source,
        filter(({ id }) => id !== 'a', { otherwise: 'ack' }),
        batch({ size: 2, withinMs: 2 }),
        mergeMap(() => frames(2), lanes),
      ),
  }),
  failures: (lanes) => ({
    scenario: (source) =>
      pipe(
        source,
        retryLater(() => 2),
        mergeMap((d) => (d.attempt < 2 ? failsAfter(1)(d) : takes(1)(d)), lanes),
      ),
    mayFail: () => true,
  }),
  'merged sources': (lanes) => ({
    scenario: (source) =>
      pipe(merge([[source, { weight: 3 }], [source, { reserve: 1 }], [source]]), mergeMap(takes(2), lanes)),
  }),
  'ordered results of batches by key': (lanes) => ({
    scenario: (source) =>
      pipe(
        source,
        batch({ size: 3, withinMs: 2, by: ({ id }) => (id < 'c' ? 'rare' : 'usual') }),
        mergeMap((deliveries) => frames(deliveries.length), lanes, { ordered: true }),
      ),
  }),
  'a circuit that opens': (lanes) => ({
    scenario: (source) =>
      pipe(
        source,
        circuitBreaker({ failures: 2, windowMs: 9, halfOpenAfterMs: 3 }),
        retryLater(() => 2),
        mergeMap((d) => (d.attempt < 2 ? failsAfter(1)(d) : takes(1)(d)), lanes),
      ),
    mayFail: () => true,
  }),
  run: (lanes) => ({
    scenario: (source, { signal }) => {
      const work = mergeMap((_delivery: Delivery<string>) => frames(70), lanes)
      return run(pipe(source, work), { signal })
    },
  }),
  forEach: () => ({ scenario: (source, { signal }) => forEach(source, acksAfter(2), { signal }) }),
}

it.each(Object.entries(scenarios))(
  'a cancel at any instant loses nothing on a random store: %s',
  (name, scenarioOf) => {
    const bounds = fc.record({ graceMs: fc.constantFrom(0, 3, 50), drainMs: fc.constantFrom(0, 4) })
    const property = fc.property(
      // A sweep over many messages takes many times as long.
      fc.oneof({ arbitrary: few, weight: 4 }, many),
      latencies,
      bounds,
      async ([arrivals, lanes], delays, source) => {
        await cancelSweep({ arrivals, frames: 8, options: { latencies: delays }, source, ...scenarioOf(lanes) }).catch(
          (error) => {
            // A random store may be too slow for the handler to begin. The sweep says so after all its other checks.
            if (!/has proved nothing/.test(error.message)) throw error
          },
        )
      },
    )
    return fc.assert(property, {
      numRuns: scaled(1),
      seed: Object.keys(scenarios).indexOf(name),
      plugins: [fc.unbiased()],
    })
  },
)

it('a renewal whose answer was lost is not repeated after its consumer has stopped', () =>
  cancelSweep({
    arrivals: 'ab',
    frames: 8,
    options: { latencies: { claim: ['r'], settle: ['--#', 'r'], settings: ['r'], renew: ['s#', 'r'] } },
    source: { graceMs: 50, drainMs: 0 },
    ...(scenarios['run'] as (lanes: number) => Scenario)(2),
  }))
