import assert from 'node:assert/strict'
import { alone, type Concern, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, drainDeliveries, drainPayloads, enqueueMany, nextNow, receive } from '../steps.ts'
import { all, range, until } from '../wait.ts'

/** A message expires when nobody claims it within its time to live. A claimed message does not expire. */
export const expiry: Concern = {
  name: 'time to live',
  scenarios: [
    waitingScenario('a message that nobody claims within its time to live is dropped and counted', async (bench) => {
      const queue = bench.queue({ ttlMs: 60 })
      await queue.enqueueAll([{ payload: 'a', id: 'a' }, { payload: 'b' }])
      await bench.pass(100)
      assert.equal(await queue.tryReceive(), undefined)
      await assertDepth(queue, { ready: 0, dead: 0, expiredTotal: 2 })
      assert.deepEqual(await queue.outcome('a'), { state: 'expired' })
    }),

    waitingScenario("with whenExpired 'dead-letter', an expired message becomes a dead letter", async (bench) => {
      const queue = bench.queue({ ttlMs: 60, whenExpired: 'dead-letter' })
      await queue.enqueue('a', { id: 'a', key: 'k' })
      await bench.pass(100)
      assert.equal(await queue.tryReceive(), undefined)
      const [letter] = await all(queue.deadLetters)
      assert.deepEqual([letter?.id, letter?.payload, letter?.key], ['a', 'a', 'k'])
      assert.match(letter?.reason ?? '', /time|ttl|expired/i)
      assert.deepEqual([letter?.attempts, letter?.deliveryCount], [0, 0])
      await assertDepth(queue, { ready: 0, dead: 1, expiredTotal: 0 })
      assert.equal((await queue.outcome('a')).state, 'dead')
    }),

    waitingScenario('an expired message is never delivered, although no sweep has run', async (bench) => {
      const queue = bench.queue()
      assert.equal(await queue.tryReceive(), undefined)
      await queue.enqueue('a', { ttlMs: 50 })
      await bench.pass(100)
      assert.equal(await queue.tryReceive(), undefined)
      await assertDepth(queue, { ready: 0, expiredTotal: 1 })
    }),

    alone(
      waitingScenario('an expired message frees its id, although a thousand have expired before it', async (bench) => {
        const queue = bench.queue()
        // The delay keeps the second enqueue from sweeping the first. Its end and the expiry are two moves for each message.
        const entries = range(1_000).map((n) => ({ payload: 'old', id: `m${n}`, delayMs: 500, ttlMs: 1 }))
        await enqueueMany(queue, bench.features, entries)
        await bench.pass(550)
        assert.equal((await queue.enqueue('new', { id: 'm999' })).status, 'enqueued')
        assert.equal((await receive(queue)).payload, 'new')
      }),
    ),

    scenario('the longest time to live never ends', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { ttlMs: Number.MAX_VALUE })
      assert.equal((await nextNow(queue)).payload, 'a')
    }),

    waitingScenario('a message does not expire before its time', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { ttlMs: 600_000 })
      await bench.pass(60)
      assert.equal((await nextNow(queue)).payload, 'a')
    }),

    waitingScenario('the time to live of a message overrides that of its queue', async (bench) => {
      const queue = bench.queue({ ttlMs: 50 })
      await queue.enqueueAll([{ payload: 'long', ttlMs: 600_000 }, { payload: 'short' }])
      await bench.pass(100)
      assert.deepEqual(await drainPayloads(queue), ['long'])
      await assertDepth(queue, { expiredTotal: 1, ackedTotal: 1 })
    }),

    alone(
      waitingScenario(
        'when more messages expire than one step handles, all are counted, and none hides a live one',
        async (bench) => {
          const queue = bench.queue()
          const expired = 2_500
          for (const _ of range(expired / 500))
            await queue.enqueueAll(range(500).map(() => ({ payload: 'short', ttlMs: 1 })))
          await queue.enqueue('long')
          await bench.pass(20)
          assert.equal((await nextNow(queue)).payload, 'long')
          await until('all are ended', async () => (await queue.stats()).ready === 0)
          await assertDepth(queue, { claimed: 1, expiredTotal: expired, enqueuedTotal: expired + 1 })
        },
      ),
    ),

    waitingScenario('an expired message in front does not hold up the one behind it', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('short', { ttlMs: 30, priority: 0 })
      await queue.enqueue('long', { priority: 9 })
      await bench.pass(80)
      assert.equal((await nextNow(queue)).payload, 'long')
    }),

    waitingScenario('a message that was claimed once does not expire any more', async (bench) => {
      const queue = bench.queue({ ttlMs: bench.briefMs })
      const ids = ['acked', 'released', 'failed', 'put off']
      const [acked, released, failed, putOff] = await bench.briefly(async () => {
        await queue.enqueueAll(ids.map((payload) => ({ payload })))
        return [await receive(queue), await receive(queue), await receive(queue), await receive(queue)] as const
      })
      await failed.requeue({ delayMs: bench.briefMs + 50 })
      await putOff.requeue({ delayMs: bench.briefMs + 50, countAttempt: false })
      await bench.pass(bench.briefMs + 100)
      assert.equal(await acked.ack(), 'settled')
      assert.equal(await released.release(), 'settled')
      const seen = (await drainDeliveries(queue)).map(({ payload, attempt }) => `${payload} ${attempt}`)
      assert.deepEqual(seen, ['released 1', 'failed 2', 'put off 1'])
      await assertDepth(queue, { expiredTotal: 0, ackedTotal: 4 })
    }),

    waitingScenario('the time to live begins when the delay is over', async (bench) => {
      const queue = bench.queue({ ttlMs: bench.briefMs })
      const peer = await bench.peer(queue)
      await Promise.all([queue.size(), peer.size()])
      await bench.briefly(async () => {
        await queue.enqueueAll([
          { payload: 'in time', delayMs: bench.briefMs + 20 },
          { payload: 'too late', delayMs: 20 },
        ])
        await bench.pass(bench.briefMs + 40)
        assert.deepEqual(await drainPayloads(peer), ['in time'])
      }, 2 * bench.briefMs)
      await assertDepth(queue, { delayed: 0, expiredTotal: 1 })
    }),

    waitingScenario('a waiting consumer gets a message whose delay is longer than its time to live', async (bench) => {
      const queue = bench.queue()
      const wait = receive(queue)
      await bench.briefly(async () => {
        await queue.enqueue('a', { delayMs: bench.briefMs + 20, ttlMs: bench.briefMs })
        assert.equal((await wait).payload, 'a')
      }, 2 * bench.briefMs)
    }),

    waitingScenario('a dead letter does not expire, also after a requeue', async (bench) => {
      const queue = bench.queue({ ttlMs: bench.briefMs })
      await bench.briefly(async () => {
        await queue.enqueue('a', { id: 'a' })
        await (await nextNow(queue)).deadLetter('no')
      })
      await bench.pass(bench.briefMs + 50)
      await queue.deadLetters.requeue('a')
      await bench.pass(bench.briefMs + 50)
      assert.equal((await nextNow(queue)).attempt, 1)
      await assertDepth(queue, { dead: 0, expiredTotal: 0 })
    }),

    ...[{}, { retention: { outcomesMs: 0 } }].map((options) =>
      waitingScenario(`an expired message frees its id (${JSON.stringify(options)})`, async (bench) => {
        const queue = bench.queue(options)
        await queue.enqueue('old', { id: 'a', ttlMs: 50 })
        await queue.enqueue('lasting', { id: 'b', ttlMs: 60_000 })
        assert.equal((await queue.enqueue('too soon', { id: 'b' })).status, 'duplicate')
        // Nobody reads the queue meanwhile, so the enqueue itself must notice what has expired.
        await bench.pass(100)
        assert.equal((await queue.enqueue('new', { id: 'a' })).status, 'enqueued')
        assert.equal((await queue.outcome('a', { timeoutMs: 0 })).state, 'pending')
        assert.deepEqual(await drainPayloads(queue), ['lasting', 'new'])
        await assertDepth(queue, { expiredTotal: 1, ackedTotal: 2 })
      }),
    ),
  ],
}
