import assert from 'node:assert/strict'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import { run } from '../../src/sinks/run.ts'
import { withoutPolls } from '../hinted.ts'
import {
  alone,
  type Concern,
  having,
  lacking,
  scenario,
  steadyScenario,
  type WaitingBench,
  waitingScenario,
} from '../kit.ts'
import { assertDepth, drainDeliveries, drainPayloads, enqueueMany, nextNow, receive } from '../steps.ts'
import { withWrongClock } from '../time.ts'
import { callsOf, range, roundTrips, soon, startWaiting } from '../wait.ts'

const DAY_MS = 86_400_000

/** A delayed message comes neither too early nor too late. */
export const delays: Concern = {
  name: 'delays',
  scenarios: [
    waitingScenario('a delayed message comes soon after its delay, with attempt 1', async (bench) => {
      const queue = bench.queue()
      const clock = bench.stopwatch()
      await queue.enqueue('a', { delayMs: 250 })
      const early = await queue.tryReceive()
      assert.ok(early === undefined || clock() >= 250, 'it was there before its time')
      const delivery = early ?? (await receive(queue))
      bench.assertTook(clock(), 250)
      assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['a', 1, 1])
      await assertDepth(queue, { ready: 0, delayed: 0, claimed: 1 })
    }),

    waitingScenario('a delayed message counts as delayed, and as ready when its delay is over', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('later', { delayMs: DAY_MS })
      await bench.briefly(async () => {
        await queue.enqueue('soon', { delayMs: bench.briefMs })
        await assertDepth(queue, { ready: 0, delayed: 2 })
      })
      await (await receive(queue)).release()
      await assertDepth(queue, { ready: 1, delayed: 1, claimed: 0 })
    }),

    waitingScenario('the shorter of two delays comes first', async (bench) => {
      const queue = bench.queue()
      const clock = bench.stopwatch()
      await bench.briefly(async () => {
        await queue.enqueue('long', { delayMs: bench.briefMs })
        await queue.enqueue('short', { delayMs: 50 })
      })
      const first = await receive(queue)
      const firstMs = clock()
      const second = await receive(queue)
      assert.deepEqual([first.payload, second.payload], ['short', 'long'])
      bench.assertTook(firstMs, 50)
      bench.assertTook(clock(), bench.briefMs)
    }),

    waitingScenario('a shorter delay wakes a waiting consumer earlier', async (bench) => {
      const queue = bench.queue({ backend: withoutPolls(bench.backend) })
      await queue.enqueue('far', { delayMs: DAY_MS })
      const { wait } = await startWaiting(bench.backend, () => ({ wait: receive(queue) }))
      const clock = bench.stopwatch()
      await queue.enqueue('near', { delayMs: 100 })
      assert.equal((await wait).payload, 'near')
      bench.assertTook(clock(), 100)
    }),

    waitingScenario(
      'messages whose delays end together come in the order in which they were enqueued',
      async (bench) => {
        const queue = bench.queue()
        const names = range(20).map(String)
        await queue.enqueueAll(names.map((payload) => ({ payload, delayMs: 100 })))
        await bench.pass(150)
        assert.deepEqual(await drainPayloads(queue), names)
      },
    ),

    waitingScenario(
      'a delayed message takes its place by the end of its delay, however late the store notices that',
      async (bench) => {
        const queue = bench.queue()
        await queue.enqueueAll([{ payload: 'delayed', delayMs: 100 }, { payload: 'before' }])
        // Nobody claims or sweeps meanwhile. So the store has not noticed the end of any delay when the last message is stored.
        await bench.pass(200)
        await queue.enqueue('after')
        assert.deepEqual(await drainPayloads(queue), ['before', 'delayed', 'after'])
      },
      having('serverTime'),
    ),

    scenario('a delayed message of higher priority does not hold up a ready one', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll(range(50).map((n) => ({ payload: `later ${n}`, delayMs: DAY_MS, priority: 0 })))
      await queue.enqueue('now', { priority: 9 })
      assert.equal((await nextNow(queue)).payload, 'now')
      assert.equal(await queue.tryReceive(), undefined)
    }),

    steadyScenario('a wait that is shorter than the delay ends in time with undefined', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { delayMs: DAY_MS })
      const clock = bench.stopwatch()
      assert.equal(await queue.receive({ timeoutMs: 100 }), undefined)
      bench.assertTook(clock(), 100)
      await assertDepth(queue, { ready: 0, delayed: 1, claimed: 0 })
    }),

    scenario('a delay of zero or less means at once, for an enqueue and for a requeue', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([
        { payload: 'zero', delayMs: 0 },
        { payload: 'negative', delayMs: -60_000 },
        { payload: 'none' },
      ])
      const first = await nextNow(queue)
      assert.equal(await first.requeue({ delayMs: -5 }), 'settled')
      assert.deepEqual(await drainPayloads(queue), ['zero', 'negative', 'none'])
    }),

    waitingScenario('a consumer that waits on an empty queue gets a delayed message in time', async (bench) => {
      const queue = bench.queue({ backend: withoutPolls(bench.backend) })
      const peer = await bench.peer(queue)
      const { wait } = await startWaiting(bench.backend, () => ({ wait: receive(queue) }))
      const clock = bench.stopwatch()
      await peer.enqueue('a', { delayMs: 200 })
      const delivery = await wait
      bench.assertTook(clock(), 200)
      assert.equal(delivery.attempt, 1)
    }),

    waitingScenario('a waiting consumer gets a message that another process requeues with a delay', async (bench) => {
      const queue = bench.queue({ backend: withoutPolls(bench.backend) })
      const peer = await bench.peer(queue)
      await queue.enqueue('a')
      const first = await nextNow(peer)
      const { wait } = await startWaiting(bench.backend, () => ({ wait: receive(queue) }))
      const clock = bench.stopwatch()
      assert.equal(await first.requeue({ delayMs: 150 }), 'settled')
      assert.equal((await wait).attempt, 2)
      bench.assertTook(clock(), 150)
    }),

    alone(waitingScenario('thousands of messages whose delays end together reach five consumers once each', mature)),

    alone(
      waitingScenario('the first claim gets a message without waiting for all delays to be ended', async (bench) => {
        const queue = bench.queue<number>()
        const count = Math.min(10_000, bench.features.maxBatch)
        await queue.enqueueAll(range(count).map((payload) => ({ payload, delayMs: 1 })))
        await bench.pass(20)
        const driver = bench.backend.open(queue.name, { close: async () => {} })
        const token = { session: 'first', seq: 1, floor: 1 }
        const { claims } = await driver.claim({ token, max: 1, leaseMs: 30_000, take: false, consumer: 'first' })
        assert.equal(claims.length, 1)
        // One operation may end the delays of a smaller batch.
        if (count === 10_000) assert.ok((await driver.stats()).delayed > 0, 'one claim has ended all delays')
      }),
    ),

    alone(
      waitingScenario(
        'a producer with a fast clock shifts no delay',
        (bench) => skewed(bench, 60_000),
        having('serverTime'),
      ),
    ),
    alone(
      waitingScenario(
        'a producer with a slow clock shifts no delay',
        (bench) => skewed(bench, -60_000),
        having('serverTime'),
      ),
    ),
    alone(
      waitingScenario(
        'where the clocks of clients decide, a slow one shortens delays and loses nothing',
        async (bench) => {
          const queue = bench.queue()
          await withWrongClock(-60_000, () => queue.enqueue('a', { delayMs: 1_000 }))
          assert.equal((await receive(queue)).payload, 'a')
        },
        lacking('serverTime'),
      ),
    ),

    steadyScenario(
      'a delay may be longer than the longest native timer, and costs nothing meanwhile',
      async (bench) => {
        const queue = bench.queue({ backend: withoutPolls(bench.backend) })
        await queue.enqueue('in a month', { delayMs: 31 * DAY_MS })
        const { wait } = await startWaiting(bench.backend, () => ({ wait: queue.receive({ timeoutMs: 200 }) }))
        const calls = bench.backend.calls.length
        assert.equal(await wait, undefined)
        assert.ok(bench.backend.calls.length - calls <= 2, 'a waiting consumer kept the backend busy')
        await assertDepth(queue, { delayed: 1 })
      },
    ),

    waitingScenario('a wait that ends before the delay leaves the message to the next wait', async (bench) => {
      const queue = bench.queue()
      const clock = bench.stopwatch()
      const controller = new AbortController()
      const cancelled = queue.receive({ signal: controller.signal })
      cancelled.catch(() => {})
      const wait = receive(queue)
      await bench.briefly(async () => {
        await queue.enqueue('a', { delayMs: bench.briefMs })
        await roundTrips(queue)
        controller.abort()
      })
      await assert.rejects(cancelled, { name: 'AbortError' })
      assert.equal((await wait).deliveryCount, 1)
      bench.assertTook(clock(), bench.briefMs)
    }),

    steadyScenario('many delays close together do not make a waiting consumer spin', async (bench) => {
      const queue = bench.queue({ backend: withoutPolls(bench.backend) })
      await enqueueMany(
        queue,
        bench.features,
        range(300).map((n) => ({ payload: String(n), delayMs: DAY_MS + n })),
      )
      const wait = queue.receive({ timeoutMs: 150 })
      const before = callsOf(bench.backend, 'claim')
      await bench.throughout(
        100,
        () => callsOf(bench.backend, 'claim') - before <= 3,
        'a waiting consumer claims now and then',
      )
      assert.equal(await wait, undefined)
    }),
  ],
}

async function mature(bench: WaitingBench): Promise<void> {
  const queue = bench.queue<number>()
  const count = bench.features.maxBatch >= 1_000 ? 10_000 : 500
  const clock = bench.stopwatch()
  const delayMs = 500
  await enqueueMany(
    queue,
    bench.features,
    range(count).map((payload) => ({ payload, delayMs: delayMs - clock() })),
  )
  const seen = new Set<number>()
  const twice: number[] = []
  const handler = (payload: number) => {
    if (seen.has(payload)) twice.push(payload)
    seen.add(payload)
  }
  const consumers = await Promise.all(range(5).map(() => bench.peer(queue)))
  const runs = consumers.map((peer) =>
    run(
      pipe(
        peer.source({ until: 'idle' }),
        mergeMap(({ payload }) => handler(payload), 50),
      ),
    ),
  )
  await soon('all are handled', Promise.all(runs))
  assert.deepEqual(twice, [])
  assert.equal(seen.size, count)
  await assertDepth(queue, { ready: 0, delayed: 0, claimed: 0, dead: 0, ackedTotal: count })
}

async function skewed(bench: WaitingBench, skewMs: number): Promise<void> {
  const queue = bench.queue()
  const clock = bench.stopwatch()
  await withWrongClock(skewMs, () => queue.enqueueAll([{ payload: 'delayed', delayMs: 200 }, { payload: 'now' }]))
  assert.equal((await nextNow(queue)).payload, 'now')
  assert.equal((await receive(queue)).payload, 'delayed')
  bench.assertTook(clock(), 200)
  assert.equal((await drainDeliveries(queue)).length, 0)
}
