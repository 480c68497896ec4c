/** A sink that was asked to finish its queue does not take a stop for the end. */
import { inspect } from 'node:util'
import { collect, consume, drain, forEach, handle, merge, mergeMap, pipe, run, runWorker, toQueue } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, stopAt, wait } from '../support/pipelines.ts'

const UNFINISHED = { name: 'AbortError', message: expect.stringMatching(/unfinished.*again/) }
const IDLE = { until: 'idle' } as const

const save = ({ payload }) => wait(10).then(() => payload)
const saving = mergeMap(save, 1)

const SINKS = {
  run: (source, options) => run(pipe(source, saving), options),
  runWorker: (source, options) => runWorker(pipe(source, saving), { ...options, handleSignals: false }),
  collect: (source, options) => collect(pipe(source, saving), options),
  forEach: (source, options) => forEach(source, (delivery) => save(delivery).then(() => delivery.ack()), options),
  consume: (source, options) => consume(source, save, options),
  toQueue: (source, options, { testQueue }) => toQueue(source, testQueue(''), save, options),
  'run with handle': (source, options) => run(pipe(source, rx.concatMap(handle(save))), options),
  'run with merge': (source, options) => run(pipe(merge([source]), saving), options),
}

describe.each(Object.entries(SINKS))('%s', (_, sink) => {
  it.each([
    ['its signal', () => [IDLE, { signal: stopAt(25) }]],
    ['its killSignal', () => [IDLE, { killSignal: stopAt(25) }]],
    ['a signal that has aborted before', () => [IDLE, { signal: AbortSignal.abort() }]],
    ["the source's signal", () => [{ ...IDLE, signal: stopAt(25) }, {}]],
    ["the source's two signals", () => [{ ...IDLE, signal: stopAt(25), killSignal: stopAt(999) }, {}]],
    ["its signal, under until: 'empty'", () => [{ until: 'empty' }, { signal: stopAt(25) }]],
  ])('rejects after its clean-up at %s', (_, optionsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 10)
      const [ofSource, ofSink] = optionsOf()
      await expect(sink(queue.source(ofSource), ofSink, helpers)).rejects.toMatchObject(UNFINISHED)
      const { claimed, ready, ackedTotal, forwardedTotal } = queue.inspect().stats
      expect([claimed, ready + ackedTotal + forwardedTotal]).toEqual([0, 10])
    }),
  )

  it.each([
    ['as a service', {}, (_) => stopAt(25)],
    ['after source.stop()', IDLE, (source) => void wait(25).then(() => source.stop())],
    ['if its queue is done before the signal', IDLE, (_) => stopAt(5_000)],
  ])('resolves %s', (_, ofSource, stop) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 10)
      const source = queue.source(ofSource)
      await sink(source, { signal: stop(source) }, helpers)
      expect(queue.inspect().stats.claimed).toBe(0)
    }),
  )
})

it.each([() => stopAt(25), () => AbortSignal.abort()])('drain rejects at its signal', (signalOf) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 10)
    await expect(drain(pipe(queue.source(), saving), { signal: signalOf() })).rejects.toMatchObject(UNFINISHED)
  }),
)

it("a loop over a source with until and gracefulShutdown()'s signals does not reach its next statement", () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 10)
    const loop = async () => {
      for await (const row of queue.source({ ...IDLE, signal: stopAt(25), killSignal: stopAt(999) }))
        await save(row).then(() => row.ack())
    }
    await expect(loop()).rejects.toMatchObject(UNFINISHED)
  }))

it('a subscriber of such a source gets its error only when the worker beside it has no claim left', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 10)
    const signals = { signal: stopAt(25), killSignal: stopAt(999) }
    void consume(queue.source(), () => wait(500), signals)
    await expect(pipe(queue.source({ ...IDLE, ...signals }), saving).forEach(rx.noop)).rejects.toMatchObject(UNFINISHED)
    expect([helpers.scheduler.now(), queue.inspect().stats.claimed]).toEqual([500, 0])
  }))

describe.each(['sink', 'source'])('at the signal of the %s, the operators after the handler', (where) => {
  async function stopped(helpers, operator, options = {}) {
    const { queue, seen } = await numbers(helpers, 10)
    const signal = stopAt(25)
    const flow = pipe(queue.source({ ...IDLE, ...(where === 'source' && { signal }) }), saving, operator)
    await expect(run(flow, { ...options, ...(where === 'sink' && { signal }) })).rejects.toMatchObject(UNFINISHED)
    return seen
  }

  it.each([
    ['count', (swap) => rx.pipe(rx.count(), rx.tap(swap))],
    ['concatWith', (swap) => rx.concatWith(rx.defer(async () => swap()))],
    [
      'catchError',
      (swap) =>
        rx.pipe(
          rx.catchError(() => rx.EMPTY),
          rx.tap({ complete: swap }),
        ),
    ],
    ['share', (swap) => rx.pipe(rx.share(), rx.tap({ complete: swap }))],
  ])('do not complete, and hold up nothing: %s', (_, operatorOf) =>
    marbles(async (helpers) => {
      const swap = vi.fn()
      await stopped(helpers, operatorOf(swap))
      expect([swap.mock.calls, helpers.scheduler.now()]).toEqual([[], 30])
    }),
  )

  it.each([
    ['concatMap', rx.map((row) => [row])],
    ['bufferTime', rx.bufferTime(100)],
  ])('still finish their work on acked messages: %s', (_, gather) =>
    marbles(async (helpers) => {
      const written: number[] = []
      const write = rx.concatMap((rows) => wait(50).then(() => written.push(...rows)))
      const { acks, warnings } = await stopped(helpers, rx.pipe(gather, write))
      expect([written, acks.length, warnings]).toEqual([[0, 1, 2], 3, []])
      expect(helpers.scheduler.now()).toBeLessThan(500)
    }),
  )

  it("complete with whenStopped: 'flush'", () =>
    marbles(async (helpers) => {
      const counted = vi.fn()
      await stopped(helpers, rx.pipe(rx.count(), rx.tap(counted)), { whenStopped: 'flush' })
      expect(counted.mock.calls).toEqual([[3]])
    }))
})

it.each([
  ['in a round', 1_015],
  ['between two rounds', 1_500],
  ['after its first round', 500],
])('a service that polls resolves at a stop %s', (_, stopMs) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    void wait(900).then(() => queue.enqueueAll([1, 2, 3].map((payload) => ({ payload }))))
    const round = () => pipe(queue.source({ until: 'empty' }), saving)
    const polling = rx.timer(0, 1_000).pipe(rx.exhaustMap(round))
    expect(await run(polling, { signal: stopAt(stopMs) })).toMatchObject({ stopped: true })
  }),
)

it('an uncaught rejection prints no stack trace', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 10)
    const error = await drain(pipe(queue.source(), saving), { signal: stopAt(25) }).catch((error) => error)
    expect(inspect(error)).toContain('unfinished')
    expect(inspect(error)).not.toMatch(/^ +at /m)
  }))

it('a script of two phases rejects at a stop in the second', () =>
  marbles(async (helpers) => {
    const [first, second] = [await numbers(helpers, 1), await numbers(helpers, 100)]
    const phases = [first, second].map(({ queue }) => pipe(queue.source(IDLE), saving))
    await expect(run(rx.concat(...phases), { signal: stopAt(500) })).rejects.toMatchObject(UNFINISHED)
  }))

it('a sink does not take the rejection of a sink inside it for its own stop', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 10)
    const script = () => run(pipe(queue.source(IDLE), saving), { signal: stopAt(25) })
    await expect(forEach(rx.of(1), script)).rejects.toMatchObject(UNFINISHED)
  }))

it.each([1, 2])(
  'with %i lanes, the late end of a subscription that switchMap has left does not count for the next one',
  (lanes) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const source = queue.source({ ...IDLE, signal: stopAt(25) })
      const again = rx.timer(0, 5).pipe(
        rx.take(3),
        rx.switchMap(() => source),
      )
      const flow = pipe(
        again,
        mergeMap(() => wait(100), lanes),
      )
      await expect(runWorker(flow, { handleSignals: false })).rejects.toMatchObject(UNFINISHED)
    }),
)

it('the late end of a round of repeat does not count for the next round', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    await queue.enqueue(3, { delayMs: 1_000 })
    const rounds = queue.source(IDLE).pipe(rx.take(2), rx.repeat(2))
    await expect(run(pipe(rounds, mergeMap(save, 3)), { signal: stopAt(50) })).rejects.toMatchObject(UNFINISHED)
  }))
