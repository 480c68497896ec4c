/** `take` and its relatives end a source while later operators still hold its last messages. */
import { batch, type Delivery, handle, mapPayload, merge, mergeMap, pipe, run, runWorker } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../../support/pipelines.ts'

type Step = rx.OperatorFunction<never, unknown>

const isEven = ({ payload }: Delivery<number>) => payload % 2 === 0
const slowly = (ms: number) => rx.concatMap((value) => wait(ms).then(() => value))
const chain = (source: rx.Observable<unknown>, ...steps: Step[]): rx.Observable<unknown> =>
  (pipe as (...parts: unknown[]) => rx.Observable<unknown>)(source, ...steps)

/** An operator whose timer RxJS cannot see. */
const ownDelay: Step = (source) =>
  new rx.Observable((output) =>
    source.subscribe({
      next: (value) => void wait(10).then(() => output.next(value)),
      complete: () => void wait(11).then(() => output.complete()),
    }),
  )

const WAITS: Record<string, Step> = {
  delay: rx.delay(10),
  'a delay that is longer than the lease': rx.delay(45_000),
  observeOn: rx.observeOn(rx.asyncScheduler),
  'an async concatMap': slowly(10),
  'an async concatMap whose calls together outlast the grace': slowly(6_000),
  'an async mapPayload': mapPayload((payload) => wait(10).then(() => payload)),
  'map and concatAll': rx.pipe(
    rx.map((value) => rx.of(value).pipe(rx.delay(10))),
    rx.concatAll(),
  ),
  "a user's operator": ownDelay,
}

const HANDLERS: Record<string, (work: (value: Delivery<number>) => Promise<void>) => Step> = {
  'one lane': (work) => mergeMap(work, 1),
  'eight lanes': (work) => mergeMap(work, 8),
  handle: (work) => rx.mergeMap(handle(work), 3),
  'lanes in each group': (work) =>
    rx.pipe(
      rx.groupBy(isEven),
      rx.mergeMap((group) => pipe(group, mergeMap(work, 2))),
    ),
  'a function that acks by hand': (work) =>
    rx.mergeMap(async (delivery: Delivery<number>) => {
      await wait(1)
      delivery.signal.throwIfAborted()
      await work(delivery).then(delivery.ack)
    }),
}

describe.each(Object.keys(WAITS))('take before %s', (name) => {
  it.each(Object.keys(HANDLERS).flatMap((handler) => [1, 3].map((count) => [count, handler] as const)))(
    'passes %i on to %s',
    (count, handler) =>
      marbles(
        async (helpers) => {
          const { queue } = await numbers(helpers, 9)
          const work = worker<number>(5)
          const flow = chain(queue.source(), rx.take(count), WAITS[name], HANDLERS[handler](work))
          await runWorker(flow, { handleSignals: false })
          expect(work.done).toEqual(upTo(count))
          expect(await queue.stats()).toMatchObject({ ready: 9 - count, claimed: 0 })
        },
        { maxFrames: 200_000 },
      ),
  )
})

describe('take before an operator that drops or keeps messages', () => {
  const inGroups = (step: Step) => rx.pipe(rx.groupBy(isEven), rx.mergeMap(step))
  const endless = rx.mergeWith(rx.NEVER)

  it.each<[string, number[], ...Step[]]>([
    ['filter', [0, 2], rx.filter(isEven)],
    ['debounceTime', [3], rx.debounceTime(5)],
    ['last', [3], rx.last()],
    ['bufferCount', [0, 1, 2, 3], rx.bufferCount(3)],
    ['switchMap', [3], rx.switchMap((value) => wait(5).then(() => value))],
    ['filter, and then an endless stream', [0, 2], rx.filter(isEven), rx.concatWith(rx.NEVER)],
    ['filter, and then delay', [0, 2], rx.filter(isEven), rx.delay(10), endless],
  ])('releases the others at once: %s', (_, handled, ...steps) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 9)
      const work = worker<number>(5)
      const running = run(chain(queue.source(), rx.take(4), ...steps, mergeMap(work, 4)), { signal: stopAt(60) })
      await wait(50)
      expect(await queue.stats()).toMatchObject({ ready: 9 - handled.length, claimed: 0 })
      await running
      expect([work.done, seen.warnings]).toEqual([handled, []])
    }),
  )

  it.each<[string, number[], Step]>([
    ['filter', [0, 2], rx.filter(isEven)],
    ['bufferCount', [0, 1, 2], rx.bufferCount(3)],
    ['debounceTime in groups', [2, 3], inGroups(rx.debounceTime(5))],
  ])('keeps the others until a stop, if an endless stream keeps the operator open: %s', (_, handled, step) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 9)
      const work = worker<number>(5)
      const flow = chain(queue.source(), rx.take(4), endless, step, mergeMap(work, 4))
      const running = run(flow, { signal: stopAt(20_000), graceMs: 10 })
      await wait(19_000)
      expect(await queue.stats()).toMatchObject({ ready: 5, claimed: 4 - handled.length })
      await running
      expect([work.done, await queue.stats()]).toMatchObject([handled, { ready: 9 - handled.length, claimed: 0 }])
    }),
  )

  describe.each<[string, Step]>([
    ['NEVER', rx.mergeMap(() => rx.NEVER)],
    ['an interval', rx.mergeMap(() => rx.interval(100).pipe(rx.ignoreElements()))],
  ])('with %s as the inner Observable', (_, never) => {
    it('ends at an unsubscribe', () =>
      marbles(async (helpers) => {
        const { queue } = await numbers(helpers, 2)
        await run(
          chain(queue.source({ graceMs: 10 }), rx.take(2), never, mergeMap(rx.noop, 2), rx.takeUntil(rx.timer(5))),
        )
        expect(rx.asyncScheduler.now()).toBe(15)
        expect(await queue.stats()).toMatchObject({ ready: 2, claimed: 0 })
      }))
  })
})

it('take before an async mapPayload passes its last messages on to batch', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const work = worker<number>(5)
    const steps = [rx.take(4), WAITS['an async mapPayload'], batch({ size: 3, withinMs: 50 }), mergeMap(work, 1)]
    await run(chain(queue.source(), ...steps))
    expect(work.done).toEqual(upTo(4))
  }))

it('a stop causes no warning while the message of take(1) is on its way to handle', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    const steps = [rx.take(1), mapPayload(rx.identity), rx.delay(10), rx.mergeMap(handle(rx.noop))]
    const { released } = await run(chain(queue.source(), ...steps), { signal: stopAt(5) })
    expect([released, seen.warnings]).toEqual([1, []])
  }))

it('take after a stage lets a handler that has acked run for longer than the grace', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 5)
    const mail = ({ ack, signal }: Delivery<number>) => ack().then(() => wait(300).then(() => signal.aborted))
    const stage = mapPayload(rx.identity, { concurrency: 2 })
    const flow = pipe(queue.source({ graceMs: 10 }), stage, rx.take(2), mergeMap(mail, 2), rx.toArray())
    expect(await rx.lastValueFrom(flow)).toEqual([false, false])
  }))

it('take in one input of a merge releases the messages that its stage has prepared', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 5)
    const stage = mapPayload((payload) => wait(20).then(() => payload), { concurrency: 1 })
    const both = merge([chain(queue.source(), stage, rx.take(1)), helpers.testQueue('').source()])
    const running = run(chain(both, mergeMap(rx.noop, 2)), { signal: stopAt(200) })
    await wait(100)
    expect(await queue.stats()).toMatchObject({ ready: 4, claimed: 0 })
    await running
  }))

it.each<[string, ...Step[]]>([
  ['a slow lookup', rx.take(2), slowly(45_000)],
  ['a slow zip', rx.take(2), rx.zipWith(rx.interval(45_000)), rx.map(([delivery]) => delivery)],
  ['a slow lookup of a wrapped delivery', rx.take(2), rx.map((d) => ({ d })), slowly(45_000), rx.map(({ d }) => d)],
  ['a slow lookup in one row with take', rx.pipe(rx.take(2), slowly(45_000))],
  [
    'a slow lookup in one of two branches',
    rx.take(2),
    rx.share(),
    (all) => rx.merge(slowly(45_000)(all), all.pipe(rx.ignoreElements())),
  ],
  ['a slow lookup after takeUntil', rx.takeUntil(rx.defer(() => rx.timer(5))), slowly(45_000)],
])('the last messages stay claimed during %s', (_, ...steps) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const { acked } = await run(chain(queue.source({ credit: 2 }), ...steps, rx.mergeMap(handle(rx.noop))))
    expect(acked).toBe(2)
  }),
)

it('a row that has left its source and shows no work keeps a message for the grace, and warns if it comes later', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    const row = rx.pipe(
      rx.take(1),
      rx.zipWith(rx.timer(20_000)),
      rx.map(([delivery]) => delivery),
    )
    const running = run(chain(queue.source(), row, mergeMap(rx.noop, 1)))
    await wait(10_001)
    expect(await queue.stats()).toMatchObject({ ready: 1, claimed: 0 })
    expect([(await running).acked, seen.warnings]).toEqual([0, ['MILLRACE_STALLED']])
  }))

it('switchMap releases at once the messages in the operators that it leaves', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const inputs = [queue.source().pipe(rx.delayWhen(({ payload }) => rx.timer(payload * 500))), rx.NEVER]
    const switching = rx.timer(0, 100).pipe(
      rx.take(2),
      rx.switchMap((turn) => inputs[turn]),
    )
    const running = run(chain(switching, mergeMap(rx.noop, 2)), { signal: stopAt(200) })
    await wait(101)
    expect(await queue.stats()).toMatchObject({ ready: 1, claimed: 0 })
    await running
  }))

it.each([
  ['upstream lets it finish', 'upstream', false],
  ['downstream aborts it', 'downstream', true],
])('with work that acks by hand, a takeUntil %s', (_, where, isAborted) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const aborted: boolean[] = []
    const work = rx.mergeMap(({ signal, ack }) => wait(20).then(() => aborted.push(signal.aborted) && ack()))
    const steps = [rx.takeUntil(rx.timer(5)), work]
    await run(chain(queue.source({ credit: 1 }), ...(where === 'upstream' ? steps : steps.reverse())))
    expect(aborted).toEqual([isAborted])
  }),
)

it('take lets a handler under autoAck run for longer than the grace', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 5)
    const mail = ({ signal }: Delivery<number>) => wait(300).then(() => signal.aborted)
    const flow = pipe(queue.source({ autoAck: true, graceMs: 10 }), rx.take(3), mergeMap(mail, 3), rx.toArray())
    expect(await rx.lastValueFrom(flow)).toEqual([false, false, false])
  }))

it('take before a delay passes its last batches on to their handler', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const work = worker<number>(5)
    await run(chain(queue.source(), batch({ size: 2, withinMs: 50 }), rx.take(2), rx.delay(10), mergeMap(work, 2)))
    expect(work.done).toEqual(upTo(4))
    expect(await queue.stats()).toMatchObject({ ready: 5, claimed: 0 })
  }))

it('batch waits for the slowest call of an async mapPayload after take', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const work = worker<number>(5)
    const slowerEachTime = mapPayload((payload: number) => wait(10 + 10 * payload).then(() => payload))
    await run(chain(queue.source(), rx.take(3), slowerEachTime, batch({ size: 5, withinMs: 50 }), mergeMap(work, 1)))
    expect(work.done).toEqual(upTo(3))
  }))

it('take before handle causes no warning while a later operator saves a result', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 5)
    const payloadOf = handle(({ payload }: Delivery<number>) => wait(5).then(() => payload))
    const flow = chain(queue.source({ credit: 1 }), rx.take(3), rx.mergeMap(payloadOf), slowly(50), rx.toArray())
    expect([await rx.lastValueFrom(flow), seen.warnings]).toEqual([upTo(3), []])
  }))

it('take after handle ends at once, although a later round of repeat has begun no call', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    await run(chain(queue.source(), rx.take(2), rx.repeat(), rx.concatMap(handle(worker<number>(5))), rx.take(1)))
    expect(rx.asyncScheduler.now()).toBe(5)
    expect(await queue.stats()).toMatchObject({ ready: 8, claimed: 0 })
  }))
