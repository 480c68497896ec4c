/**
 * Batches: how many messages they hold, and how each member ends.
 */
import assert from 'node:assert/strict'
import {
  batch,
  concatMap,
  type Delivery,
  type Flow,
  forEach,
  mapPayload,
  mergeMap,
  pipe,
  type Queue,
  type QueueSource,
  retryInPlace,
  retryLater,
  run,
} from '../../../index.js'
import { type Concern, scenario } from '../kit.js'
import { assertDepth, filled, nextNow } from '../steps.js'
import { pass, range, soon, until } from '../wait.js'

type Batch = readonly Delivery<number>[]
type Work = (deliveries: Batch) => Promise<void>

type Worker = (flow: Flow<Delivery<number>[]>, work: Work, signal: AbortSignal) => Promise<unknown>
type Stop = (queue: Queue<number>, source: QueueSource<number>, stop: AbortController) => unknown

/** The ways to work on batches, and how many of them each may work on at once. */
const WORKERS: readonly (readonly [name: string, atOnce: number, worker: Worker])[] = [
  ['mergeMap with two lanes', 2, (flow, work, signal) => run(pipe(flow, mergeMap(work, 2)), { signal })],
  ['concatMap', 1, (flow, work, signal) => run(pipe(flow, concatMap(work)), { signal })],
  ['forEach', 1, (flow, work, signal) => forEach(flow, work, { signal })],
]

const STOPS: readonly (readonly [name: string, stop: Stop])[] = [
  ['the signal of its sink', (_queue, _source, stop) => stop.abort()],
  ['source.stop()', (_queue, source) => source.stop()],
  ['queue.close()', (queue) => queue.close()],
]

/** A handler works on a whole batch, and each member is settled by itself. */
export const batches: Concern = {
  name: 'batches',
  scenarios: [
    ...WORKERS.map(([name, atOnce, worker]) =>
      scenario(`${name} claims at most ${10 * atOnce} messages for batches of ten`, async (bench) => {
        const queue = bench.queue<number>()
        const peer = await bench.peer(queue)
        const stop = new AbortController()
        let [running, mostRunning, mostClaimed] = [0, 0, 0]
        const work = async (deliveries: Batch) => {
          running += 1
          mostRunning = Math.max(mostRunning, running)
          for (const _ of range(3)) {
            await pass(5)
            mostClaimed = Math.max(mostClaimed, (await peer.stats()).claimed)
          }
          for (const delivery of deliveries) await delivery.ack()
          running -= 1
        }
        const working = worker(pipe(queue.source(), batch({ size: 10, withinMs: 5 })), work, stop.signal)
        // The messages arrive so slowly that some batches are not full.
        for (const n of range(100)) {
          await peer.enqueue(n)
          if (n % 10 < 3) await pass(6)
        }
        await until('all are handled', async () => (await peer.stats()).ackedTotal === 100)
        stop.abort()
        await soon('it ends', working)
        assert.ok(mostRunning <= atOnce, `${mostRunning} handlers ran at once`)
        assert.ok(mostClaimed <= 10 * atOnce, `${mostClaimed} were claimed at once`)
        await assertDepth(queue, { ready: 0, claimed: 0, ackedTotal: 100 })
      }),
    ),

    ...STOPS.map(([name, stopBy]) =>
      scenario(`after ${name}, an incomplete batch goes back at once and counts as unseen`, async (bench) => {
        const queue = await filled(bench, 2)
        const peer = await bench.peer(queue)
        // The batch would be due long before the handlers have to end.
        const source = queue.source({ drainMs: 30_000 })
        const stop = new AbortController()
        let gathered = 0
        let handled = 0
        const flow = pipe(
          source,
          mapPayload(() => {
            gathered += 1
          }),
          batch({ size: 3, withinMs: 1_000 }),
          mergeMap(() => {
            handled += 1
          }, 2),
        )
        const running = run(flow, { signal: stop.signal }).catch(({ code }) =>
          assert.equal(code, 'ERR_MILLRACE_CLOSED'),
        )
        await until('the batch holds both', () => gathered === 2)
        const stopped = stopBy(queue, source, stop)
        await soon('it ends', Promise.all([running, stopped]))
        assert.equal(handled, 0)
        for (const _ of range(2)) assert.equal((await nextNow(peer)).attempt, 1)
      }),
    ),

    scenario('one message that always fails does not fail the others of its batch', async (bench) => {
      const queue = await filled(bench, 10)
      const handled = new Set<number>()
      const handler = async (deliveries: Batch) => {
        if (deliveries.some(({ payload }) => payload === 4)) throw new Error('one is bad')
        for (const { payload } of deliveries) handled.add(payload)
      }
      const flow = pipe(
        queue.source({ until: 'idle' }),
        retryLater({ baseMs: 1 }),
        batch({ size: 10, withinMs: 20 }),
        mergeMap(handler, 1),
      )
      await soon('it ends', run(flow))
      assert.equal(handled.size, 9)
      await assertDepth(queue, { ready: 0, delayed: 0, claimed: 0, dead: 1, ackedTotal: 9 })
    }),

    scenario('a batch that is retried in place comes without its settled members', async (bench) => {
      const queue = await filled(bench, 3)
      const runs: number[][] = []
      const handler = async (deliveries: Batch) => {
        runs.push(deliveries.map(({ payload }) => payload))
        if (runs.length > 1) return
        await deliveries[0]?.ack()
        throw new Error('at the second')
      }
      const flow = pipe(
        queue.source({ until: 'empty' }),
        retryInPlace({ times: 1 }),
        batch({ size: 3, withinMs: 10_000 }),
        mergeMap(handler, 1),
      )
      await soon('it ends', run(flow))
      assert.deepEqual(runs, [
        [0, 1, 2],
        [1, 2],
      ])
      await assertDepth(queue, { ackedTotal: 3, ready: 0, delayed: 0 })
    }),

    scenario('a handler that settles its message and then throws does not run again', async (bench) => {
      const queue = await filled(bench, 1)
      let runs = 0
      const handler = async (delivery: Delivery<number>) => {
        runs += 1
        await delivery.ack()
        throw new Error('after the ack')
      }
      await soon(
        'it ends',
        run(
          pipe(
            queue.source({ until: 'idle' }),
            retryLater({ baseMs: 1 }),
            retryInPlace({ times: 3 }),
            mergeMap(handler, 1),
          ),
        ),
      )
      assert.equal(runs, 1)
      await assertDepth(queue, { ackedTotal: 1, ready: 0, delayed: 0 })
    }),
  ],
}
