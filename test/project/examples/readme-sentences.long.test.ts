/** The sentences between the README's samples, in virtual time. */
import { deadLetter, mergeMap, pipe, Queue, retryLater, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { asyncScheduler, takeUntil, timer } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { programOf } from '../../support/examples/recipes/excerpt.ts'
import { quiet, stopAt, wait } from '../../support/pipelines.ts'

const DAY_MS = 86_400_000
const tooHot = () => Promise.reject(new Error('too hot'))
const hang = ({ signal }) => new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
const now = () => asyncScheduler.now()

function withOrder(body: (orders: Queue<string>, refused: Queue<string>) => Promise<void>): Promise<void> {
  const play = async () => {
    const backend = memoryBackend()
    const [orders, refused] = ['orders', 'refused'].map((name) => new Queue(name, { backend, onWarning() {} }))
    await orders.enqueue('lava', { id: 'lava' })
    await body(orders, refused)
  }
  return marbles(play, { maxFrames: 2 * DAY_MS })
}

it('the first diagram is a real run', () =>
  marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
    const queue = testQueue('abc')
    expectObservable(
      pipe(
        queue.source(),
        mergeMap(() => timer(5), 2),
      ),
      '^-------!',
    ).toBe('-----00', [0])
    expectSubscriptions(queue.claimsOf('a')).toBe('^----!')
    expectSubscriptions(queue.claimsOf('b')).toBe('-^----!')
    expectSubscriptions(queue.claimsOf('c')).toBe('-----^--!')
    expectObservable(queue.released).toBe('--------c')
  }))

describe('a cancel', () => {
  it('gives a running handler five seconds, without drainMs', () =>
    withOrder(async (orders) => {
      const began = now()
      await runWorker(pipe(orders.source(), mergeMap(hang, 2)), { signal: stopAt(500) })
      expect(now() - began).toBe(5_500)
    }))

  it.each([
    ['unsubscribe', (flow, subscription = flow.subscribe()) => wait(500).then(() => subscription.unsubscribe())],
    ['takeUntil', (flow) => flow.pipe(takeUntil(timer(500))).subscribe()],
  ])('by %s releases the order', (_, cancel) =>
    withOrder(async (orders) => {
      const source = orders.source()
      cancel(pipe(source, mergeMap(hang, 2)))
      await wait(501)
      await source.stop()
      expect(await orders.get('lava')).toMatchObject({ state: 'ready', attempts: 0 })
    }),
  )
})

it('a watcher sees the progress of a running job, and a cancel aborts its signal', () =>
  withOrder(async (orders) => {
    const seen: unknown[] = []
    orders.watch('lava').subscribe(({ state, progress }) => seen.push({ state, progress }))
    const report = (delivery) => {
      delivery.progress('half')
      return hang(delivery)
    }
    const working = runWorker(pipe(orders.source({ until: 'idle' }), mergeMap(report, 2)))
    await wait(2_000)
    await orders.cancel('lava')
    await working
    await wait(1_000)
    expect(seen).toContainEqual({ state: 'claimed', progress: 'half' })
    expect(seen.at(-1)).toMatchObject({ state: 'cancelled' })
  }))

it('a watcher gets the result that the worker stores', () =>
  withOrder(async (orders) => {
    const follow = programOf({ page: '../README', from: 'void orders.runWorker(', until: 'await orders.cancel' })
    const lines: unknown[][] = []
    await follow({
      orders,
      ship: ({ payload }) => `${payload} shipped`,
      console: { log: (...line) => lines.push(line) },
    })
    await wait(1_000)
    expect(lines.at(-1)).toEqual(['done', undefined, 'tea shipped'])
  }))

describe('in a loop', () => {
  it.each([
    ['ack', { state: 'done' }],
    ['requeue', { state: 'ready', attempts: 1 }],
    ['fail', { state: 'delayed', attempts: 1 }],
    ['release', { state: 'ready', attempts: 0 }],
    ['no settlement', { state: 'delayed', attempts: 1 }],
  ])('a break after %s leaves the order as %j', (call, status) =>
    withOrder(async (orders) => {
      for await (const order of orders.source()) {
        await order[call]?.()
        break
      }
      expect(await orders.get('lava')).toMatchObject(status)
    }),
  )

  it('an abort releases the order, and throws', () =>
    withOrder(async (orders) => {
      const loop = async () => {
        for await (const order of orders.source({ signal: stopAt(500) })) await hang(order).catch(order.fail)
      }
      await expect(loop()).rejects.toMatchObject({ name: 'AbortError' })
      expect(await orders.get('lava')).toMatchObject({ state: 'ready', attempts: 0 })
    }))
})

describe('an order becomes a dead letter', () => {
  const work = (orders, ...operators) => runWorker(pipe(orders.source({ until: 'idle' }), ...operators), quiet)

  it('after 15 seconds at most by default, and requeueAll sends it back', () =>
    withOrder(async (orders) => {
      const began = now()
      await work(orders, mergeMap(tooHot, 2))
      expect(now() - began).toSatisfy((ms) => ms >= 12_000 && ms <= 15_000)
      expect([await orders.deadLetters.requeueAll(), await orders.take()]).toEqual([1, 'lava'])
    }))

  it('in another queue, with deadLetter', () =>
    withOrder(async (orders, refused) => {
      await work(orders, retryLater({ baseMs: 100 }), deadLetter({ to: refused }), mergeMap(tooHot, 2))
      expect([(await orders.stats()).dead, await refused.take()]).toEqual([0, 'lava'])
    }))

  it('only after a day, if it hangs on a quiet queue', () =>
    withOrder(async (orders) => {
      await orders.configure({ maxDeliveries: 3 })
      const began = now()
      const { deadLettered } = await work(orders, retryLater({ baseMs: 100 }), mergeMap(hang, { timeoutMs: 1_000 }))
      expect([deadLettered, Math.round((now() - began) / DAY_MS)]).toEqual([1, 1])
    }))
})
