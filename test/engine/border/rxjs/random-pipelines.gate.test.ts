/** Random pipelines of our operators and those of RxJS, with handlers that hang, throw and are cancelled. */
import * as fc from 'fast-check'
import {
  batch,
  type Delivery,
  filter,
  type Handler,
  handle,
  mapPayload,
  merge,
  mergeMap,
  type Operator,
  pipe,
  retryInPlace,
  run,
} from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { frames } from '../../../support/marbles/handlers.ts'
import { scaled } from '../../../support/scale.ts'

const LIMIT = { timeoutMs: 20 }
const BATCH_SIZE = 3

/** Steps that pass every delivery on. */
const STEPS = {
  tap: rx.tap(rx.noop),
  share: rx.share(),
  delay: rx.delay(2),
  concatMap: rx.concatMap(async (value) => value),
  filter: filter(async () => true, { otherwise: 'ack' }),
  mapPayload: mapPayload((payload) => payload),
  retryInPlace: retryInPlace({ times: 1 }),
} as Record<string, Operator<unknown, unknown>>

/** Each runs `lanes` handlers at most. `handle` lets each source claim `ahead` more. */
const WORKERS = {
  mergeMap: { ahead: 0, of: (work, lanes) => mergeMap(work, lanes, LIMIT) },
  ordered: { ahead: 0, of: (work, lanes) => mergeMap(work, lanes, { ...LIMIT, ordered: true }) },
  handle: { ahead: 1, of: (work, lanes) => rx.mergeMap(handle(work, LIMIT), lanes) },
} satisfies Record<string, { ahead: number; of(work: Handler<unknown, unknown>, lanes: number): unknown }>

const plans = fc.record({
  fates: fc.array(fc.constantFrom('ends', 'ends', 'throws', 'hangs', 'is cancelled'), { minLength: 1, maxLength: 14 }),
  durations: fc.array(fc.nat(6), { minLength: 1 }),
  queues: fc.integer({ min: 1, max: 2 }),
  latency: fc.constantFrom('r', '-r', '-s-r'),
  steps: fc.array(fc.constantFrom(...Object.keys(STEPS)), { maxLength: 3 }),
  isBatched: fc.boolean(),
  afterBatch: fc.array(fc.constantFrom('tap', 'share', 'delay'), { maxLength: 1 }),
  worker: fc.constantFrom(...(Object.keys(WORKERS) as (keyof typeof WORKERS)[])),
  lanes: fc.integer({ min: 1, max: 4 }),
  stop: fc.option(fc.record({ at: fc.nat(30), by: fc.constantFrom('signal', 'unsubscribe') }), { freq: 2 }),
})
type Plan = typeof plans extends fc.Arbitrary<infer P> ? P : never

async function play(plan: Plan, { testQueue }: MarbleHelpers): Promise<void> {
  const { fates, durations, lanes, stop } = plan
  const options = { maxDeliveries: 2, latencies: { claim: plan.latency, settle: plan.latency } }
  const queues = Array.from({ length: plan.queues }, () => testQueue<number>('', undefined, options))
  const queueOf = (n: number) => queues[n % queues.length] as (typeof queues)[0]
  await Promise.all(fates.map((_, n) => queueOf(n).enqueue(n, { id: `m${n}` })))

  const acked: string[] = []
  let mostHeld = 0
  for (const queue of queues) queue.acks.subscribe((id) => acked.push(id))
  rx.combineLatest(queues.map(({ held }) => held)).subscribe((counts) => {
    mostHeld = Math.max(mostHeld, sum(counts))
  })

  const finished = new Set<string>()
  const work = async (value: unknown) => {
    const members = [value].flat() as Delivery<number>[]
    for (const { payload: n, id } of members) {
      if (fates[n] === 'is cancelled') await queueOf(n).cancel(id)
      await frames(durations[n % durations.length] ?? 0)
      if (fates[n] === 'throws') throw new Error('no')
      if (fates[n] === 'hangs') await new Promise(rx.noop)
    }
    for (const { id } of members) finished.add(id)
  }

  const sources = queues.map((queue) => queue.source({ until: 'idle', graceMs: 5 }))
  const operators = [
    ...plan.steps.map((name) => STEPS[name]),
    ...(plan.isBatched ? [batch({ size: BATCH_SIZE, withinMs: 3 })] : []),
    ...plan.afterBatch.map((name) => STEPS[name]),
    WORKERS[plan.worker].of(work, lanes),
  ]
  const merged = sources.length > 1 ? merge(sources.map((source) => [source] as const)) : sources[0]
  const flow = (pipe as (...parts: unknown[]) => rx.Observable<unknown>)(merged, ...operators)
  const stopping = new AbortController()
  if (stop?.by === 'signal') rx.timer(stop.at).subscribe(() => stopping.abort())
  await run(stop?.by === 'unsubscribe' ? flow.pipe(rx.takeUntil(rx.timer(stop.at))) : flow, {
    signal: stopping.signal,
  }).catch((error) => {
    if (error.phase !== 'unfinished' || !stopping.signal.aborted) throw error
  })

  const bound = (lanes + WORKERS[plan.worker].ahead * queues.length) * (plan.isBatched ? BATCH_SIZE : 1)
  expect(mostHeld).toBeLessThanOrEqual(bound)
  const stats = queues.map((queue) => queue.inspect().stats)
  const waiting = sum(stats.map(({ ready, delayed }) => ready + delayed))
  const givenUp = sum(stats.map(({ dead, cancelledTotal }) => dead + cancelledTotal))
  expect(sum(stats.map(({ claimed }) => claimed))).toBe(0)
  expect(acked.length + givenUp + waiting).toBe(fates.length)
  expect(acked.filter((id) => !finished.has(id))).toEqual([])
  if (stop) return
  expect(waiting).toBe(0)
  expect(acked).toEqual(expect.arrayContaining(fates.flatMap((fate, n) => (fate === 'ends' ? `m${n}` : []))))
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0)
}

it('a random pipeline never holds more than its bound, and accounts for every message', () =>
  fc.assert(
    fc.property(plans, (plan) => marbles((helpers) => play(plan, helpers))),
    { seed: 1, numRuns: scaled(100) },
  ))
