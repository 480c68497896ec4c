import assert from 'node:assert/strict'
import { mergeMap } from '../../../operators/merge-map.js'
import { pipe } from '../../../pipe.js'
import { run } from '../../../sinks/run.js'
import { type Bench, type Concern, having, lacking, scenario, waitingScenario } from '../kit.js'
import {
  assertDepth,
  drainDeliveries,
  drainPayloads,
  enqueueMany,
  nextNow,
  receive,
  stopwatch,
  throughout,
  withWrongClock,
} from '../steps.js'
import { callsOf, EARLY_MS, pass, range, SLACK_MS, within } from '../wait.js'

const DAY_MS = 86_400_000

/** A delayed message comes neither too early nor too late. */
export const delays: Concern = {
  name: 'delays',
  scenarios: [
    waitingScenario('a delayed message comes soon after its delay, with attempt 1', async (bench) => {
      const queue = bench.queue()
      const clock = stopwatch()
      await queue.enqueue('a', { delayMs: 250 })
      const early = await queue.tryReceive()
      assert.ok(early === undefined || clock() >= 250, 'it was there before its time')
      const delivery = early ?? (await receive(queue))
      assertAbout(clock(), 250)
      assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['a', 1, 1])
      await assertDepth(queue, { ready: 0, delayed: 0, claimed: 1 })
    }),

    waitingScenario('a delayed message counts as delayed, and as ready when its delay is over', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('later', { delayMs: DAY_MS })
      await queue.enqueue('soon', { delayMs: SLACK_MS })
      await assertDepth(queue, { ready: 0, delayed: 2 })
      await (await receive(queue)).release()
      await assertDepth(queue, { ready: 1, delayed: 1, claimed: 0 })
    }),

    waitingScenario('the shorter of two delays comes first', async (bench) => {
      const queue = bench.queue()
      const clock = stopwatch()
      await queue.enqueue('long', { delayMs: SLACK_MS })
      await queue.enqueue('short', { delayMs: 100 })
      const first = await receive(queue)
      const firstMs = clock()
      const second = await receive(queue)
      assert.deepEqual([first.payload, second.payload], ['short', 'long'])
      assert.ok(firstMs >= 100 - EARLY_MS && clock() >= SLACK_MS - EARLY_MS, `too early: ${firstMs}, ${clock()} ms`)
    }),

    waitingScenario('a shorter delay wakes a waiting consumer earlier', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('far', { delayMs: 20_000 })
      const wait = receive(queue)
      await pass(50)
      const clock = stopwatch()
      await queue.enqueue('near', { delayMs: 100 })
      assert.equal((await wait).payload, 'near')
      assertAbout(clock(), 100)
    }),

    scenario('messages whose delays end together come in the order in which they were enqueued', async (bench) => {
      const queue = bench.queue()
      const names = range(20).map(String)
      await queue.enqueueAll(names.map((payload) => ({ payload, delayMs: 100 })))
      await pass(150)
      assert.deepEqual(await drainPayloads(queue), names)
    }),

    waitingScenario(
      'a delayed message takes its place by the end of its delay, however late the store notices that',
      async (bench) => {
        const queue = bench.queue()
        await queue.enqueueAll([{ payload: 'delayed', delayMs: 100 }, { payload: 'before' }])
        // Nobody claims or sweeps meanwhile. So the store has not noticed the end of any delay when the last message is stored.
        await pass(200)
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

    scenario('a wait that is shorter than the delay ends in time with undefined', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { delayMs: 20_000 })
      const clock = stopwatch()
      assert.equal(await queue.receive({ timeoutMs: 100 }), undefined)
      assertAbout(clock(), 100)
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
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      const wait = receive(queue)
      await pass(50)
      const clock = stopwatch()
      await peer.enqueue('a', { delayMs: 200 })
      const delivery = await wait
      assertAbout(clock(), 200)
      assert.equal(delivery.attempt, 1)
    }),

    waitingScenario('a waiting consumer gets a message that another process requeues with a delay', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueue('a')
      const first = await nextNow(peer)
      const wait = receive(queue)
      await pass(30)
      const clock = stopwatch()
      assert.equal(await first.requeue({ delayMs: 150 }), 'settled')
      assert.equal((await wait).attempt, 2)
      assertAbout(clock(), 150)
    }),

    scenario('thousands of messages whose delays end together reach five consumers once each', mature),

    scenario('the first claim gets a message without waiting for all delays to be ended', async (bench) => {
      const queue = bench.queue<number>()
      const count = Math.min(10_000, bench.features.maxBatch)
      await queue.enqueueAll(range(count).map((payload) => ({ payload, delayMs: 1 })))
      await pass(20)
      const driver = bench.backend.open(queue.name, { close: async () => {} })
      const token = { session: 'first', seq: 1, floor: 1 }
      const { claims } = await driver.claim({ token, max: 1, leaseMs: 30_000, take: false, consumer: 'first' })
      assert.equal(claims.length, 1)
      // One step may end the delays of a smaller batch.
      if (count === 10_000) assert.ok((await driver.stats()).delayed > 0, 'one claim has ended all delays')
    }),

    scenario('a producer with a fast clock shifts no delay', (bench) => skewed(bench, 60_000), having('serverTime')),
    scenario('a producer with a slow clock shifts no delay', (bench) => skewed(bench, -60_000), having('serverTime')),
    scenario(
      'where the clocks of clients decide, a slow one shortens delays and loses nothing',
      async (bench) => {
        const queue = bench.queue()
        await withWrongClock(-60_000, () => queue.enqueue('a', { delayMs: 1_000 }))
        assert.equal((await receive(queue)).payload, 'a')
      },
      lacking('serverTime'),
    ),

    scenario('a delay may be longer than the longest native timer, and costs nothing meanwhile', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('in a month', { delayMs: 31 * DAY_MS })
      const wait = queue.receive({ timeoutMs: 200 })
      await pass(50)
      const calls = bench.backend.calls.length
      assert.equal(await wait, undefined)
      assert.ok(bench.backend.calls.length - calls <= 2, 'a waiting consumer kept the backend busy')
      await assertDepth(queue, { delayed: 1 })
    }),

    waitingScenario('a wait that ends before the delay leaves the message to the next wait', async (bench) => {
      const queue = bench.queue()
      const clock = stopwatch()
      await queue.enqueue('a', { delayMs: SLACK_MS })
      const controller = new AbortController()
      const cancelled = queue.receive({ signal: controller.signal })
      const wait = receive(queue)
      await pass(30)
      controller.abort()
      await assert.rejects(cancelled, { name: 'AbortError' })
      assert.equal((await wait).deliveryCount, 1)
      assertAbout(clock(), SLACK_MS)
    }),

    scenario('many delays close together do not make a waiting consumer spin', async (bench) => {
      const queue = bench.queue()
      await enqueueMany(
        queue,
        bench.features,
        range(300).map((n) => ({ payload: String(n), delayMs: DAY_MS + n })),
      )
      const wait = queue.receive({ timeoutMs: 150 })
      const before = callsOf(bench.backend, 'claim')
      await throughout(
        100,
        () => callsOf(bench.backend, 'claim') - before <= 3,
        'a waiting consumer claims now and then',
      )
      assert.equal(await wait, undefined)
    }),
  ],
}

function assertAbout(actualMs: number, expectedMs: number): void {
  assert.ok(actualMs >= expectedMs - EARLY_MS, `after ${actualMs} ms instead of ${expectedMs}: too early`)
  assert.ok(actualMs <= expectedMs + SLACK_MS, `after ${actualMs} ms instead of ${expectedMs}: too late`)
}

async function mature(bench: Bench): Promise<void> {
  const queue = bench.queue<number>()
  const count = bench.features.maxBatch >= 1_000 ? 10_000 : 500
  const clock = stopwatch()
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
  await within(25_000, 'all are handled', Promise.all(runs))
  assert.deepEqual(twice, [])
  assert.equal(seen.size, count)
  await assertDepth(queue, { ready: 0, delayed: 0, claimed: 0, dead: 0, ackedTotal: count })
}

async function skewed(bench: Bench, skewMs: number): Promise<void> {
  const queue = bench.queue()
  const clock = stopwatch()
  await withWrongClock(skewMs, () => queue.enqueueAll([{ payload: 'delayed', delayMs: 200 }, { payload: 'now' }]))
  assert.equal((await nextNow(queue)).payload, 'now')
  assert.equal((await receive(queue)).payload, 'delayed')
  assertAbout(clock(), 200)
  assert.equal((await drainDeliveries(queue)).length, 0)
}
