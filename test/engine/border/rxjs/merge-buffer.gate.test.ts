/** A slow `concatMap` or bounded `mergeMap` of RxJS pauses the handler upstream, so that acked messages do not pile up in its buffer. */
import { flatMapPayload, handle, mapPayload, merge, mergeMap, mergeMapSettled, pipe, runWorker } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait } from '../../../support/pipelines.ts'

const enrich = ({ payload }) => wait(5).then(() => payload)

/** A call that takes `ms`, and records the values that it has saved. */
function saver(ms: number) {
  const save = (value: unknown) => wait(ms).then(() => void save.saved.push(value))
  save.saved = [] as unknown[]
  return save
}

const run = (flow, options = {}) => runWorker(flow, { handleSignals: false, publishReports: false, ...options })

describe('a graceful shutdown saves the result of each acked message', () => {
  it.each<[string, (queue, save) => rx.Observable<unknown>]>([
    ['with concatMap', (queue, save) => pipe(queue.source(), mergeMap(enrich, 8), rx.concatMap(save))],
    ['with a bounded mergeMap', (queue, save) => pipe(queue.source(), mergeMap(enrich, 8), rx.mergeMap(save, 2))],
    [
      'with concatAll',
      (queue, save) =>
        pipe(
          queue.source(),
          mergeMap(enrich, 8),
          rx.map((row) => rx.defer(() => save(row))),
          rx.concatAll(),
        ),
    ],
    [
      'if a quick concatMap comes first',
      (queue, save) => pipe(queue.source(), mergeMap(enrich, 8), rx.concatMap(saver(1)), rx.concatMap(save)),
    ],
    [
      'if a share follows the concatMap',
      (queue, save) => pipe(queue.source(), mergeMap(enrich, 8), rx.concatMap(save), rx.share()),
    ],
    [
      'if the handler returns its delivery',
      (queue, save) =>
        pipe(
          queue.source(),
          mergeMap((delivery) => delivery, 8),
          rx.concatMap(save),
        ),
    ],
    ['after mergeMapSettled', (queue, save) => pipe(queue.source(), mergeMapSettled(enrich, 8), rx.concatMap(save))],
    [
      'after a stage',
      (queue, save) =>
        pipe(queue.source(), mapPayload(String, { concurrency: 16 }), mergeMap(enrich, 8), rx.concatMap(save)),
    ],
    [
      'after a merge of two handlers',
      (queue, save) => pipe(merge(upTo(2).map(() => pipe(queue.source(), mergeMap(enrich, 4)))), rx.concatMap(save)),
    ],
    ['after handle', (queue, save) => pipe(queue.source(), rx.mergeMap(handle(enrich), 8), rx.concatMap(save))],
    ['under autoAck', (queue, save) => pipe(queue.source({ autoAck: true }), rx.concatMap(save))],
    [
      'under autoAck with a handler',
      (queue, save) => pipe(queue.source({ autoAck: true }), mergeMap(enrich, 8), rx.concatMap(save)),
    ],
    [
      'under autoAck with an operator before the handler',
      (queue, save) => pipe(queue.source({ autoAck: true }), rx.tap(String), mergeMap(enrich, 8), rx.concatMap(save)),
    ],
  ])('%s', (_, flowOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 300)
      const save = saver(100)
      await run(flowOf(queue, save), { signal: stopAt(3_000) })
      expect(save.saved).toHaveLength(seen.acks.length)
      // The save is never idle.
      expect(save.saved.length).toBeGreaterThanOrEqual(30)
      expect(await queue.stats()).toMatchObject({ claimed: 0, ready: 300 - seen.acks.length })
      expect(seen.warnings).toEqual([])
    }),
  )

  it('if a split continues during the drain', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const rows = flatMapPayload(() => upTo(300))
      await run(pipe(queue.source(), rows, mergeMap(enrich, 8), rx.concatMap(saver(100))), { signal: stopAt(1_000) })
      expect(seen.acks).toEqual([])
      expect(await queue.stats()).toMatchObject({ ready: 1 })
    }))
})

it.each([
  ['a fixed concurrency', mergeMap(enrich, 32)],
  ['a changing concurrency', mergeMap(enrich, new rx.BehaviorSubject(32))],
  ['a prefetch', mergeMap(enrich, 32, { prefetch: 32 })],
  ['ordered results', mergeMap(enrich, 32, { ordered: true })],
])('with %s, at most one more result waits than the handler has concurrency slots', (_, handler) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 200)
    let waiting = 0
    let most = 0
    const flow = pipe(
      queue.source({ until: 'idle' }),
      handler,
      rx.tap(() => {
        waiting += 1
        most = Math.max(most, waiting)
      }),
      rx.concatMap(() => {
        waiting -= 1
        return wait(100)
      }),
    )
    await run(flow)
    expect(most).toBeLessThanOrEqual(33)
  }),
)

it('a shutdown warns if the waiting results need more than its drain and grace period', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 200)
    const save = saver(1_000)
    await run(pipe(queue.source(), mergeMap(enrich, 32), rx.concatMap(save)), { signal: stopAt(10_000) })
    // 33 results wait, one is being saved, and the shutdown has time for at least six.
    expect(seen.acks.length - save.saved.length).toBeLessThanOrEqual(28)
    expect(seen.warnings).toEqual(['MILLRACE_RESULTS_CUT'])
  }))

it('a paused handler holds no claim', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 100)
    const running = run(pipe(queue.source(), mergeMap(enrich, 8), rx.concatMap(saver(10_000))), {
      signal: stopAt(6_000),
    })
    await wait(5_000)
    const { claimed, ackedTotal } = await queue.stats()
    expect(claimed).toBe(0)
    expect(ackedTotal).toBeLessThanOrEqual(10)
    await running
  }))

it.each(['sink', 'source'])('the signal of the %s ends a paused worker within its drain and grace period', (owner) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 100)
    const options = { signal: stopAt(1_000) }
    const source = queue.source(owner === 'source' ? options : {})
    await run(
      pipe(
        source,
        mergeMap(enrich, 8),
        rx.concatMap(() => rx.NEVER),
      ),
      owner === 'sink' ? options : {},
    )
    expect(helpers.scheduler.now()).toBeLessThanOrEqual(8_000)
  }),
)

it('a source that is paused for a concatMap does not take a partial buffer for a starved one', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 60)
    const flow = pipe(
      queue.source({ until: 'idle', credit: 4 }),
      rx.bufferCount(3),
      rx.mergeMap(handle(() => wait(5))),
      rx.concatMap(saver(3_000)),
    )
    await run(flow)
    expect(seen.acks).toHaveLength(60)
    expect(seen.warnings).toEqual([])
  }))

describe('the handler keeps its rate', () => {
  const slow = () => wait(10_000)
  it.each<[string, rx.OperatorFunction<number, unknown>[]]>([
    ['exhaustMap', [rx.exhaustMap(slow)]],
    ['switchMap', [rx.switchMap(slow)]],
    ['throttle', [rx.throttle(slow)]],
    ['audit', [rx.audit(slow)]],
    ['debounce', [rx.debounce(slow)]],
    ['delay', [rx.delay(10_000)]],
    ['an unbounded mergeMap', [rx.mergeMap(slow)]],
    ['a concatMap that is quick enough', [rx.concatMap(() => wait(1))]],
    ['a bounded mergeMap with one slow call among EMPTY ones', [rx.mergeMap((row) => (row ? rx.EMPTY : slow()), 2)]],
    ['a bounded mergeMap with one slow call among quick ones', [rx.mergeMap((row) => (row ? wait(1) : slow()), 2)]],
    ['a share and a slow concatMap', [rx.share(), rx.concatMap(() => wait(100))]],
  ])('before %s', (_, operators) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 200)
      const running = run(queue.source({ until: 'idle' }).pipe(mergeMap(enrich, 4), ...operators))
      // 200 calls of 5 ms in four slots take 250 ms.
      await wait(260)
      expect(seen.acks).toHaveLength(200)
      await running
      expect(seen.warnings).toEqual([])
    }),
  )

  it('before a concatMap that returns EMPTY for most rows, except while another row is saved', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 200)
      const saveSome = rx.concatMap((row: number) => (row % 10 ? rx.EMPTY : wait(5)))
      await run(pipe(queue.source({ until: 'idle' }), mergeMap(enrich, 4), saveSome))
      expect(helpers.scheduler.now()).toBeLessThanOrEqual(250 + 20 * 5)
    }))

  it('in a pipeline inside concatMap', () =>
    marbles(async (helpers) => {
      const queues = [await numbers(helpers, 100), await numbers(helpers, 100), await numbers(helpers, 100)]
      const flowOf = ({ queue }) => pipe(queue.source({ until: 'idle' }), mergeMap(enrich, 4))
      await run(pipe(rx.from(queues), rx.concatMap(flowOf)))
      expect(queues.map(({ seen }) => seen.acks.length)).toEqual([100, 100, 100])
      expect(helpers.scheduler.now()).toBeLessThan(400)
    }))

  it('in a pipeline that each result starts inside concatMap', () =>
    marbles(async (helpers) => {
      const { queue: accounts, seen } = await numbers(helpers, 10)
      const { queue: rows } = await numbers(helpers, 0)
      const sync = () =>
        rx
          .from(rows.enqueueAll(upTo(20).map((payload) => ({ payload }))))
          .pipe(rx.concatMap(() => pipe(rows.source({ until: 'idle' }), mergeMap(enrich, 4))))
      await run(pipe(accounts.source({ until: 'idle' }), mergeMap(enrich, 2), rx.concatMap(sync)))
      expect(await rows.stats()).toMatchObject({ ackedTotal: 200 })
      expect(helpers.scheduler.now()).toBeLessThan(400)
      expect(seen.warnings).toEqual([])
    }))

  it('if bufferTime makes batches for the concatMap', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 400)
      const save = saver(50)
      await run(pipe(queue.source({ until: 'idle' }), mergeMap(enrich, 4), rx.bufferTime(100), rx.concatMap(save)))
      expect(save.saved.flat()).toHaveLength(400)
      expect(helpers.scheduler.now()).toBeLessThanOrEqual(650)
    }))
})

describe('if no call finishes, the handler continues', () => {
  it('after 30 s, and warns', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      const hangs = rx.concatMap(() => rx.NEVER)
      const running = run(pipe(queue.source(), mergeMap(enrich, 4), hangs), { signal: stopAt(40_000) })
      await wait(29_000)
      expect(seen.acks.length).toBeLessThanOrEqual(6)
      await wait(2_000)
      expect(seen.acks).toHaveLength(100)
      expect(seen.warnings).toEqual(['MILLRACE_ACKS_EARLY'])
      await running
    }))

  it('but not if each call takes 29 s', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      const flow = pipe(queue.source(), mergeMap(enrich, 4), rx.concatMap(saver(29_000)))
      await run(flow, { signal: stopAt(90_000) })
      expect(seen.acks.length).toBeLessThanOrEqual(9)
    }))

  it('until the buffer is empty', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 20)
      const save = (row: number) => wait(row === 0 ? 40_000 : 100)
      const running = run(pipe(queue.source(), mergeMap(enrich, 4), rx.concatMap(save)), { signal: stopAt(60_000) })
      await wait(50_000)
      await queue.enqueueAll(upTo(100).map(() => ({ payload: 1 })))
      await wait(50)
      expect(seen.acks.length).toBeLessThanOrEqual(20 + 6)
      await running
    }))

  it('so a crawler that waits for capacity in its own queue finishes', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1, { limits: { maxLength: 10 } })
      const follow = async (page: number) => {
        for (const link of upTo(5).map((index) => page * 5 + index + 1))
          if (link < 200) await queue.enqueue(link, { waitForRoom: true })
      }
      await run(pipe(queue.source(), mergeMap(enrich, 2), rx.concatMap(follow)), { signal: stopAt(35_000) })
      expect(seen.acks).toHaveLength(200)
    }))

  it.each([
    ['outcome', async (queue) => queue.outcome((await queue.enqueue(-1)).id)],
    ['request', (queue) => queue.request(-1)],
  ])('so a result can await its own follow-up job with %s', (_, followUp) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 50)
      const then = rx.concatMap((row: number) => (row < 0 ? rx.EMPTY : followUp(queue)))
      await run(pipe(queue.source(), mergeMap(enrich, 2), then), { signal: stopAt(35_000) })
      expect(seen.acks).toHaveLength(100)
    }),
  )
})
