/** The pipelines and sinks that the cancel sweeps play. */
import {
  batch,
  circuitBreaker,
  collect,
  concatMap,
  consume,
  type Delivery,
  filter,
  forEach,
  mapPayload,
  merge,
  mergeMap,
  pipe,
  Queue,
  retryInPlace,
  retryLater,
  run,
  toQueue,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { type CancelSweep, cancelSweep, type Latencies } from 'millrace/testing'
import { map, NEVER, mergeMap as rxMergeMap, take, timer } from 'rxjs'
import { expect, it } from 'vitest'
import { failsAfter, frames, takes } from '../../support/marbles/handlers.ts'

const acksAfter = (count: number) => async (delivery: Delivery<string>) => {
  await frames(count)
  await delivery.ack()
}

const pipelines: Record<string, Omit<CancelSweep<string>, 'options'>> = {
  'a source alone': { arrivals: 'ab--c', frames: 12, scenario: (source) => source },
  'a source with autoAck': {
    arrivals: 'ab-(cd)',
    frames: 12,
    source: { autoAck: true },
    scenario: (source) => source,
  },
  'a source whose deliveries are held before they are acked': {
    arrivals: 'ab-c',
    frames: 14,
    scenario: (source) => source,
    handle: acksAfter(3),
  },
  'mergeMap with 1 lane': {
    arrivals: 'ab-(cde)',
    frames: 16,
    scenario: (source) => pipe(source, mergeMap(takes(2), 1)),
  },
  'mergeMap with 3 lanes': {
    arrivals: 'ab-(cde)',
    frames: 16,
    scenario: (source) => pipe(source, mergeMap(takes(2), 3)),
  },
  'mergeMap with 8 lanes': {
    arrivals: '(abcdefghijkl)-(mn)-o-(pqrstuvwx)',
    frames: 16,
    scenario: (source) =>
      pipe(
        source,
        mergeMap((d) => takes(d.id < 'e' ? 1 : 2)(d), 8),
      ),
  },
  'mergeMap with prefetch': {
    arrivals: '(abcd)-e',
    frames: 14,
    scenario: (source) => pipe(source, mergeMap(takes(2), 1, { prefetch: 2 })),
  },
  'mergeMap with prefetch and lanes that change': {
    arrivals: 'ab-(cde)',
    frames: 16,
    scenario: (source) => {
      const lanes = timer(1, 3).pipe(
        take(4),
        map((step) => [3, 1, 0][step] ?? 2),
      )
      return pipe(source, mergeMap(takes(2), lanes, { prefetch: 1 }))
    },
  },
  'handlers that end at once': {
    arrivals: '(abc)-d',
    frames: 10,
    scenario: (source) =>
      pipe(
        source,
        concatMap((d) => d.payload),
      ),
  },
  'handlers that never end': {
    arrivals: 'ab',
    frames: 6,
    scenario: (source) =>
      pipe(
        source,
        mergeMap(() => NEVER, 2),
      ),
  },
  'batch and mergeMap': {
    arrivals: 'ab-c-(de)',
    frames: 16,
    scenario: (source) =>
      pipe(
        source,
        batch({ size: 2, withinMs: 3 }),
        mergeMap(() => frames(2), 2),
      ),
  },
  'mergeMap with ordered results': {
    arrivals: 'ab-(cde)',
    frames: 16,
    scenario: (source) => {
      const work = (delivery: Delivery<string>) => takes(delivery.id === 'a' ? 5 : 1)(delivery)
      return pipe(source, mergeMap(work, 3, { ordered: true }))
    },
  },
  'merge of two sources': {
    arrivals: 'ab-(cde)',
    frames: 16,
    scenario: (source) =>
      pipe(
        merge([
          [source, { weight: 2 }],
          [source, { reserve: 1 }],
        ]),
        mergeMap(takes(2), 2),
      ),
  },
  'a merge behind a merge, a circuitBreaker and a batch': {
    arrivals: 'ab-(cde)',
    frames: 16,
    scenario: (source) => {
      const breaker = circuitBreaker({ failures: 9, windowMs: 20, halfOpenAfterMs: 5 })
      const inner = merge([[pipe(source, breaker)], [source]])
      return pipe(
        merge([[inner, { weight: 2 }], [source]]),
        breaker,
        batch({ size: 2, withinMs: 2, by: ({ id }) => (id === 'b' ? 'rare' : 'usual') }),
        mergeMap(() => frames(2), 2),
      )
    },
  },
  circuitBreaker: {
    arrivals: 'ab-(cde)',
    frames: 24,
    scenario: (source) => {
      const breaker = circuitBreaker({ failures: 2, windowMs: 20, halfOpenAfterMs: 5 })
      const work = (delivery: Delivery<string>) => (delivery.id < 'd' ? failsAfter : takes)(2)(delivery)
      return pipe(source, breaker, mergeMap(work, 2))
    },
    mayFail: () => true,
  },
  'batch by key': {
    arrivals: 'ab-c-(de)',
    frames: 16,
    scenario: (source) =>
      pipe(
        source,
        batch({ size: 2, withinMs: 3, by: ({ id }) => (id === 'b' ? 'rare' : 'usual') }),
        mergeMap(() => frames(2), 2),
      ),
  },
  'batch by bytes': {
    arrivals: 'ab-c-d',
    frames: 16,
    scenario: (source) =>
      pipe(
        source,
        batch({ size: 9, withinMs: 3, bytes: 7 }),
        mergeMap(() => frames(2), 2),
      ),
  },
  'filter and mapPayload': {
    arrivals: 'abcd',
    frames: 12,
    scenario: (source) =>
      pipe(
        source,
        filter((d) => d.payload !== 'b', { otherwise: 'ack' }),
        mapPayload((text) => text.toUpperCase()),
        mergeMap(takes(1), 2),
      ),
  },
  'retryInPlace and retryLater': {
    arrivals: 'ab',
    frames: 20,
    scenario: (source) => {
      const runs = new Map<string, number>()
      const work = (delivery: Delivery<string>) => {
        const nth = (runs.get(delivery.id) ?? 0) + 1
        runs.set(delivery.id, nth)
        return nth < 4 ? failsAfter(0)(delivery) : takes(1)(delivery)
      }
      const [later, inPlace] = [retryLater(() => 3), retryInPlace({ times: 1, baseMs: 2, jitter: 0 })]
      return pipe(source, later, inPlace, mergeMap(work, 2))
    },
    mayFail: () => true,
  },
  'operators of RxJS': {
    arrivals: 'ab-c',
    frames: 14,
    scenario: (source) =>
      pipe(
        source,
        map((d) => d),
        rxMergeMap(async (d) => {
          await frames(2)
          return d
        }, 2),
      ),
  },
  'forward to a queue of the same backend': {
    arrivals: 'ab',
    frames: 8,
    scenario: (source, { queue }) => {
      const next = new Queue<string>('next', { backend: queue.backend })
      return pipe(
        source,
        mergeMap((d) => d.forward(next, d.payload), 1),
      )
    },
  },
  'forward to a queue of another backend': {
    arrivals: 'ab',
    frames: 8,
    scenario: (source, { scheduler }) => {
      const next = new Queue<string>('next', { backend: memoryBackend({ scheduler }) })
      return pipe(
        source,
        mergeMap((d) => d.forward(next, d.payload), 1),
      )
    },
  },
}

type Sink = (...given: Parameters<CancelSweep<string>['scenario']>) => Promise<unknown>

const sinks: Record<string, Sink> = {
  run: (source, { signal }) => run(pipe(source, mergeMap(takes(2), 2)), { signal, graceMs: 20 }),
  collect: (source, { signal }) => collect(pipe(source, mergeMap(takes(2), 2)), { signal }),
  forEach: (source, { signal }) => forEach(source, acksAfter(2), { signal }),
  consume: (source, { signal }) => consume(source, () => frames(2), { signal }),
  toQueue: (source, { queue, signal }) =>
    toQueue(source, new Queue<string>('next', { backend: queue.backend }), (d) => d.payload, { signal }),
}

/** Registers one test for each pipeline and each sink. */
export function sweepAll(latencies: Latencies): void {
  it.each(Object.entries(pipelines))('%s', async (_title, sweep) => {
    const { runs, steps } = await cancelSweep({ ...sweep, options: { latencies } })
    expect(runs).toBeGreaterThan(4 * 2 * steps)
  })

  it.each(Object.entries(sinks))('%s', async (_title, scenario) => {
    const { runs, steps } = await cancelSweep({ arrivals: 'ab-(cd)', frames: 14, scenario, options: { latencies } })
    expect(runs).toBeGreaterThan(2 * 2 * steps)
  })

  it('an async schema', async () => {
    const validate = async (value: unknown) => {
      await frames(2)
      return { value: value as string }
    }
    await cancelSweep({
      arrivals: 'ab-c',
      frames: 16,
      scenario: (source) => pipe(source, mergeMap(takes(1), 2)),
      options: { latencies, schema: { '~standard': { version: 1, vendor: 'test', validate } } },
    })
  })
}
