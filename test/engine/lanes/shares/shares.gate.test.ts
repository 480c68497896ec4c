import {
  batch,
  broadcast,
  concatMap,
  type FlowReport,
  filter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  Queue,
  run,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../../../support/fake-clock.ts'
import { upTo, wait } from '../../../support/pipelines.ts'
import { HANGS, runFor, tenants } from '../../../support/shares/kit.ts'

describe('the share of a key', () => {
  it.each([
    [2, 1, 2],
    [3, 2, 3],
    [4, 2, 3],
    [16, 8, 13],
  ])('of %i lanes, a lone key gets %i at first, and %i after a success', (lanes, first, later) =>
    marbles(async (helpers) => {
      const { queue, call, calls, send, lanesOf } = await tenants(helpers)
      await send('anna', 50)
      await runFor(350, pipe(queue.source(), mergeMap(call, lanes)))
      expect([calls.filter(({ at }) => at < 100).length, lanesOf('anna')]).toEqual([first, later])
    }),
  )

  it('messages without a key get all lanes at once, and no more are claimed', () =>
    marbles(async (helpers) => {
      const { queue, seen, call, send, lanesOf } = await tenants(helpers)
      await send(undefined, 50)
      await runFor(50, pipe(queue.source(), mergeMap(call, 16)))
      expect([lanesOf(undefined), seen.mostClaims]).toEqual([16, 16])
    }))

  it('a very slow call leaves its key a quarter of the lanes, if another key was the last to come', () =>
    marbles(async (helpers) => {
      const { queue, call, send, lanesOf } = await tenants(helpers, { anna: 65_000 })
      await send('anna', 1)
      void send('ben', 1, 10)
      void send('anna', 8, 66_000)
      await runFor(66_500, pipe(queue.source(), mergeMap(call, 8)))
      expect(lanesOf('anna')).toBe(2)
    }))

  it('one of two lanes stays free for a minute after another key was seen', () =>
    marbles(async (helpers) => {
      const { queue, call, send, callsOf } = await tenants(helpers, { anna: 5_000, ben: 5_000 })
      await send('ben', 1)
      await send('anna', 20)
      await runFor(70_000, pipe(queue.source(), mergeMap(call, 2)))
      expect(callsOf('anna').find(({ atOnce }) => atOnce === 2)?.at).toBe(60_000)
    }))

  it('a key whose calls time out drops to a quarter, and recovers with its first success', () =>
    marbles(async (helpers) => {
      const msOf = { anna: HANGS }
      const { queue, call, send, lanesOf } = await tenants(helpers, msOf)
      await send('anna', 60)
      const running = runFor(1_800, pipe(queue.source(), mergeMap(call, 16, { timeoutMs: 500 })))
      await wait(1_400)
      expect(lanesOf('anna', 900)).toBe(4)
      msOf.anna = 100
      await running
      expect(lanesOf('anna')).toBe(13)
    }))

  it('a key that is much slower than the others drops to a quarter too', () =>
    marbles(async (helpers) => {
      const { queue, call, send, lanesOf } = await tenants(helpers, { anna: 3_000, ben: 200 })
      await send('anna', 20)
      await send('ben', 150)
      await runFor(7_000, pipe(queue.source(), mergeMap(call, 8)))
      expect(lanesOf('anna', 5_000)).toBe(2)
    }))

  it('more dead endpoints than lanes take turns, and leave a lane to the others', () =>
    marbles(async (helpers) => {
      const dead = upTo(8).map((index) => `dead-${index}`)
      const { queue, call, send, callsOf } = await tenants(helpers, Object.fromEntries(dead.map((key) => [key, HANGS])))
      for (const key of dead) await send(key, 10)
      void send('ben', 1, 17_000)
      await runFor(31_000, pipe(queue.source(), mergeMap(call, 4, { timeoutMs: 5_000 })))
      expect(callsOf('ben')[0]?.at).toBe(17_000)
      expect(dead.filter((key) => callsOf(key, 15_000).length === 0)).toEqual([])
    }))
})

describe('a key that hangs does not delay another', () => {
  const done = () => {}
  const stage = (call, options?) => mapPayload((_, delivery) => call(delivery), options)
  it.each(
    Object.entries({
      'a handler': (call) => [mergeMap(call, 4)],
      'a handler with a prefetch': (call) => [mergeMap(call, 4, { prefetch: 4 })],
      'a handler whose concurrency is an Observable': (call) => [mergeMap(call, rx.of(4))],
      'a handler without a concurrency': (call) => [mergeMap(call, {})],
      'a handler after a stage': (call) => [stage(done, { concurrency: 4 }), mergeMap(call, 4)],
      'a handler after an RxJS operator': (call) => [rx.tap(done), mergeMap(call, 4)],
      'a stage': (call) => [stage(call, { concurrency: 4 }), concatMap(done)],
      'the rows of a split': (call) => [flatMapPayload(() => upTo(5_000)), mergeMap(call, 4)],
      'batches by key': (call) => [
        batch({ size: 3, withinMs: 10, by: ({ key }) => key }),
        mergeMap(([d]) => call(d), 4),
      ],
      'an async filter': (call) => [filter(call, { otherwise: 'ack' }), mergeMap(done, 4)],
      'a mapPayload without options': (call) => [stage(call), mergeMap(done, 4)],
      'such a mapPayload before a split': (call) => [stage(call), flatMapPayload(() => [1]), mergeMap(done, 4)],
    }),
  )('in %s', async (_, stepsOf) => {
    const play = (isolateKeys: boolean) =>
      marbles(async (helpers) => {
        const { queue, seen, call, send, callsOf } = await tenants(helpers, { anna: HANGS })
        await send('anna', 60)
        void send('ben', 1, 500)
        await runFor(520, pipe(queue.source(), ...stepsOf(call)), { isolateKeys })
        expect(callsOf('ben').length > 0).toBe(isolateKeys)
        expect(seen.mostClaims).toBeLessThan(30)
        expect(await queue.stats()).toMatchObject({ claimed: 0, dead: 0 })
      })
    await play(false)
    await play(true)
  })
})

describe('a key passes the backlog of another that waits upstream of a step without a free lane', () => {
  const done = () => {}
  const batches = batch({ size: 10, withinMs: 10 })
  it.each(
    Object.entries({
      'the results of a wide stage': (call) => [mapPayload(done, { concurrency: 64 }), mergeMap(call, 2)],
      'the copies for a slow branch': (call) => [
        broadcast([mergeMap(call, 2), (all) => pipe(all, batches, mergeMap(done, 8))]),
      ],
    }).flatMap(([name, stepsOf]) => [0, 1].map((hanging) => [name, hanging, stepsOf])),
  )('%s, while %i calls hang', (_, hanging, stepsOf) =>
    marbles(async (helpers) => {
      const { queue, call, send, callsOf } = await tenants(helpers, { cleo: HANGS })
      await send('cleo', hanging)
      await send('anna', 200)
      void send('ben', 1, 1_500)
      await runFor(9_000, pipe(queue.source(), ...stepsOf(call)))
      expect(callsOf('ben')[0]?.at).toBeLessThan(2_000)
    }),
  )
})

// Not under `marbles`, where all splits come back from the event loop at once anyway.
it.each([
  ['an array', upTo],
  [
    'an async generator',
    async function* (rows: number) {
      yield* upTo(rows)
    },
  ],
])('a small file gets half of each batch beside a large one, from %s', (_, rowsOf) =>
  onFakeClock(async () => {
    const queue = new Queue<number>('files', { backend: memoryBackend(), perKey: {}, onWarning() {} })
    const counts: number[] = []
    const save = (rows) => {
      counts.push(rows.filter(({ key }) => key === 'ben').length)
      return pass(100)
    }
    await queue.enqueue(1_000, { key: 'anna' })
    void pass(150).then(() => queue.enqueue(32, { key: 'ben' }))
    const batches = pipe(
      queue.source(),
      flatMapPayload((rows) => rowsOf(rows)),
      batch({ size: 16, withinMs: 50 }),
    )
    await runFor(1_000, pipe(batches, mergeMap(save, 1)))
    expect(counts.filter((count) => count > 0)).toEqual([8, 8, 8, 8])
  }),
)

describe('order', () => {
  it.each([
    ['one key', 'anna'],
    ['no key', undefined],
  ])('a split without a concurrency reads the files of %s one after the other', (_, key) =>
    marbles(async (helpers) => {
      const { queue, seen, call, calls, send } = await tenants(helpers)
      await send(key, 4)
      await runFor(
        2_000,
        pipe(
          queue.source(),
          flatMapPayload((file) => [file, file, file]),
          concatMap(call),
        ),
      )
      expect(calls.map(({ payload }) => payload).join('')).toBe('000111222333')
      expect(seen.mostClaims).toBe(key ? 3 : 2)
    }),
  )

  it.each(
    Object.entries({
      concatMap: (call) => [concatMap(call)],
      'concurrency: 1': (call) => [mergeMap(call, 1)],
      'an async filter before concatMap': (call) => [filter(call, { otherwise: 'ack' }), concatMap(() => {})],
      'a step of batches without a concurrency': (call) => [
        batch({ size: 1, withinMs: 1 }),
        mergeMap(([d]) => call(d), {}),
      ],
    }),
  )('%s makes one call at a time, whatever the keys', (_, stepsOf) =>
    marbles(async (helpers) => {
      const { queue, call, calls, send } = await tenants(helpers)
      for (const key of ['anna', 'ben', 'cleo']) await send(key, 1)
      await runFor(1_000, pipe(queue.source(), ...stepsOf(call)))
      expect(calls.map(({ at }) => at)).toEqual([0, 100, 200])
    }),
  )
})

it('the report counts a step as busy although lanes stay free on purpose, and has no further step', () =>
  marbles(async (helpers) => {
    const { queue, call, send } = await tenants(helpers)
    const reports: FlowReport[] = []
    await send('anna', 100)
    await runFor(2_100, pipe(queue.source(), mergeMap(call, 4)), {
      onReport: (each) => reports.push(each),
      reportEveryMs: 1_000,
    })
    expect(reports[1]?.steps).toMatchObject([{ kind: 'source' }, { lanes: 4, working: 1 }])
    expect(reports[1]?.bottleneck.kind).toBe('step')
  }))

it.each([
  ['claimed', () => {}],
  ['requeued upstream', (delivery) => void (delivery.payload > 1 && delivery.requeue({ delayMs: 60_000 }))],
])('a stop leaves no timer, although messages that are %s wait for their key', (_, look) =>
  onFakeClock(async () => {
    const [queue, stop] = [new Queue<number>('jobs', { backend: memoryBackend() }), new AbortController()]
    await queue.enqueueAll(upTo(4).map((payload) => ({ payload, key: 'anna' })))
    const working = run(
      pipe(
        queue.source(),
        rx.tap(look),
        mergeMap(() => pass(100), 4),
        rx.takeUntil(rx.fromEvent(stop.signal, 'abort')),
      ),
      { isolateKeys: true },
    )
    await pass(50)
    stop.abort()
    await working
    await queue.close()
    await pass(100)
    expect(vi.getTimerCount()).toBe(0)
  }),
)
