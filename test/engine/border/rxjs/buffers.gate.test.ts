/** The buffers of RxJS upstream of a handler. */
import { batch, type Delivery, handle, mergeMap, pipe, type QueueSource, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../../../support/pipelines.ts'

const now = () => rx.asyncScheduler.now()

/** Takes `ms` for each array that has members, and notes its size. */
function saver(ms: number) {
  const save = async (rows: unknown[]) => {
    if (rows.length === 0) return
    save.sizes.push(rows.length)
    await wait(ms)
  }
  save.sizes = [] as number[]
  return save
}

const READERS = [
  ['mergeMap', (save) => mergeMap(save, 1)],
  ['concatMap and handle', (save) => rx.concatMap(handle(save))],
] as const

describe.each(READERS)('bufferTime before %s', (_, reader) => {
  it.each([10, 250])('saves a backlog in few calls, if a call takes %i ms', (ms) =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 1_000), saver(ms)]
      const { acked } = await run(pipe(queue.source({ until: 'empty' }), rx.bufferTime(100), reader(save)))
      expect(acked).toBe(1_000)
      expect(save.sizes.length).toBeLessThan(15)
    }),
  )

  it('holds 1,000 messages at most', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 3_000)
      await run(pipe(queue.source({ until: 'empty' }), rx.bufferTime(100), reader(saver(250))))
      expect(seen.mostClaims).toBeLessThanOrEqual(1_000)
    }))

  it('fills a buffer of ten, and leaves the rest of a backlog to a second worker', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 500), saver(1_000)]
      const flow = pipe(queue.source(), rx.bufferTime(100, null, 10), reader(save))
      const first = run(flow, { signal: stopAt(16_000) })
      await wait(14_000)
      const second = await run(pipe(queue.source({ until: 'empty' }), mergeMap(rx.noop, 8)))
      expect(save.sizes.slice(-3)).toEqual([10, 10, 10])
      // The batch in flight, and twice its size.
      expect(queue.inspect().stats.claimed).toBeLessThanOrEqual(30)
      expect(second.acked).toBeGreaterThan(300)
      await first
    }))

  it('gets batches from each of two sources', () =>
    marbles(async (helpers) => {
      const [a, b, save] = [await numbers(helpers, 500), await numbers(helpers, 500), saver(10)]
      const sources = [a, b].map(({ queue }) => queue.source({ until: 'empty' }))
      await run(pipe(rx.merge(...sources), rx.bufferTime(100), reader(save)))
      expect(save.sizes.length).toBeLessThan(15)
    }))

  it('claims no more than its credit', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      await run(pipe(queue.source({ until: 'empty', credit: 5 }), rx.bufferTime(100), reader(saver(10))))
      expect(seen.mostClaims).toBe(5)
    }))
})

describe('an operator that has shown no room', () => {
  const work = () => wait(10)
  const byParity = ({ payload }: Delivery<number>) => payload % 2
  const inOneKey = rx.groupBy(() => 'key')

  it.each([
    ['concatMap', 2, rx.concatMap(handle(work))],
    ['groupBy with concatMap, for one key', 2, rx.pipe(inOneKey, rx.mergeMap(rx.concatMap(handle(work))))],
    ['groupBy with concatMap, for two keys', 3, rx.pipe(rx.groupBy(byParity), rx.mergeMap(rx.concatMap(handle(work))))],
    ['debounceTime', 2, rx.pipe(rx.debounceTime(20), rx.concatMap(handle(work)))],
    ['batch with concatMap', 2, rx.pipe(batch({ size: 1, withinMs: 1 }), rx.concatMap(handle(work)))],
  ])('holds one message more than it works on: %s', (_, most, operator) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 50)
      expect(await run(pipe(queue.source({ until: 'empty' }), operator))).toMatchObject({ acked: 50 })
      expect(seen.mostClaims).toBeLessThanOrEqual(most)
    }),
  )
})

describe('an operator that waits for more messages than it will get', () => {
  const save = mergeMap(rx.noop, 2)
  const handled = rx.concatMap(handle(rx.noop))

  it.each([
    ['bufferCount', 1, {}, [rx.bufferCount(10), save]],
    ['bufferCount before handle', 1, {}, [rx.bufferCount(10), handled]],
    ['bufferCount after tap', 1, {}, [rx.tap(rx.noop), rx.bufferCount(10), save]],
    ['bufferCount with too little credit', 1, { credit: 5 }, [rx.bufferCount(10), save]],
    ['toArray', 1, { until: 'empty' }, [rx.toArray(), save]],
    ['bufferCount after tap and before handle', 45, {}, [rx.tap(rx.noop), rx.bufferCount(10), handled]],
    ['the last buffer of a source that ends', 45, { until: 'empty', credit: 30 }, [rx.bufferCount(10), handled]],
  ])('is refused, and loses no message and no attempt: %s, within %i s', (_, seconds, options, operators) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 25)
      const flow = pipe(queue.source({ graceMs: 0, ...options }), ...operators)
      await expect(run(flow)).rejects.toThrow(/Use batch/)
      expect(now()).toBeLessThanOrEqual(seconds * 1_000)
      const { stats, messages } = queue.inspect()
      expect(stats.ready + stats.ackedTotal).toBe(25)
      expect(messages.filter(({ attempt }) => attempt > 1)).toEqual([])
    }),
  )

  it('gets a warning long before its refusal, if an earlier operator could be acking', () =>
    marbles(async (helpers) => {
      const [{ queue }, stalledAt] = [await numbers(helpers, 25), []]
      const source = queue.source({ graceMs: 0 })
      source.events.subscribe(({ type }) => type === 'stalled' && stalledAt.push(now()))
      await expect(run(pipe(source, rx.tap(rx.noop), rx.bufferCount(10), handled))).rejects.toThrow(/Use batch/)
      expect(stalledAt[0]).toBeLessThan(2_000)
    }))
})

describe('no refusal meets', () => {
  const save = mergeMap(rx.noop, 1)
  const ackLater = rx.tap((delivery: Delivery<number>) => void wait(5_000).then(() => delivery.ack()))
  const ticks = () => rx.interval(5_000)

  it.each([
    ['bufferCount with enough lanes', {}, [rx.bufferCount(2), mergeMap(() => wait(5_000), 2)]],
    ['bufferCount with enough credit', { credit: 2 }, [rx.bufferCount(2), save]],
    ['a buffer that another stream closes', {}, [rx.buffer(ticks()), save]],
    ['zip', {}, [rx.zipWith(ticks()), rx.map(([delivery]) => delivery), save]],
    ['a long delay', {}, [rx.delay(5_000), save]],
    ['a slow look-up', {}, [rx.concatMap((delivery) => wait(5_000).then(() => delivery)), save]],
    ['acks in the background', {}, [ackLater, rx.count()]],
  ])('%s', (_, options, operators) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4)
      await run(pipe(queue.source({ until: 'empty', ...options }), ...operators))
      expect(await queue.stats()).toMatchObject({ ackedTotal: 4 })
    }),
  )

  it('bufferCount with enough credit, while its queue is empty', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      void wait(70_000).then(() => queue.enqueue(1))
      const flow = pipe(queue.source({ credit: 2 }), rx.bufferCount(2), save)
      expect(await run(flow, { signal: stopAt(80_000) })).toMatchObject({ acked: 2 })
    }))
})

describe('the last batch of a source that ends', () => {
  it('is saved by batch, also after a failure', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 25)
      const save = (members: Delivery<number>[]) => {
        if (members.some(({ payload, attempt }) => payload === 24 && attempt === 1)) throw new Error('once')
      }
      const flow = pipe(queue.source({ until: 'idle' }), batch({ size: 10, withinMs: 500 }), mergeMap(save, 1))
      expect(await run(flow, quiet)).toMatchObject({ acked: 25, requeued: 1 })
    }))

  it('hangs in a loop that gathers, and the warning names batch', () =>
    marbles(async ({ testQueue }) => {
      const warnings: string[] = []
      const queue = testQueue<number>('', undefined, { onWarning: ({ message }) => warnings.push(message) })
      await queue.enqueueAll(upTo(25).map((payload) => ({ payload })))
      const source = queue.source({ until: 'empty', credit: 30, leaseMs: 1_000, graceMs: 0 })
      const gather = async (all: QueueSource<number>) => {
        for await (const _ of all);
      }
      await Promise.all([gather(source), wait(1_900).then(() => source.stop())])
      expect(warnings).toEqual([expect.stringMatching(/^(?!.*(Import|credit)).*\bbatch\b/)])
    }))
})
