import assert from 'node:assert/strict'
import { deserialize, serialize } from 'node:v8'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import { run } from '../../src/sinks/run.ts'
import { type Bench, type Concern, scenario, steadyScenario, waitingScenario } from '../kit.ts'
import { assertDepth, enqueueMany, nextNow } from '../steps.ts'
import { assertPending, range, roundTrips, soon, until } from '../wait.ts'

/** Every process can learn how a message ended. */
export const outcomes: Concern = {
  name: 'outcomes',
  scenarios: [
    scenario('a producer in another process gets the result of a message that is done', async (bench) => {
      const { queue, peer, delivery } = await claimed(bench)
      const wait = peer.outcome('a')
      await roundTrips(peer)
      await delivery.ack({ total: 3, list: ['x', null] })
      assert.deepEqual(await soon('the outcome', wait), { state: 'done', result: { total: 3, list: ['x', null] } })
      assert.deepEqual(await queue.outcome('a'), { state: 'done', result: { total: 3, list: ['x', null] } })
    }),

    scenario('a producer learns that its message is dead, and why', async (bench) => {
      const { peer, delivery } = await claimed(bench)
      const wait = peer.outcome('a')
      await delivery.deadLetter(new RangeError('too far'))
      assert.deepEqual(await soon('the outcome', wait), { state: 'dead', reason: 'RangeError: too far' })
    }),

    scenario('a producer learns that its message was cancelled', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueue('a', { id: 'a' })
      const wait = peer.outcome('a')
      await queue.cancel('a')
      assert.deepEqual(await soon('the outcome', wait), { state: 'cancelled' })
    }),

    waitingScenario('a producer learns that its message has expired', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueue('a', { id: 'a', ttlMs: 60 })
      assert.deepEqual(await soon('the outcome', peer.outcome('a')), { state: 'expired' })
      assert.equal(await peer.tryReceive(), undefined)
      await assertDepth(peer, { ready: 0, expiredTotal: 1 })
    }),

    steadyScenario('a wait for an outcome answers pending when its time is up', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { id: 'a' })
      const clock = bench.stopwatch()
      assert.deepEqual(await queue.outcome('a', { timeoutMs: 80 }), { state: 'pending' })
      bench.assertTook(clock(), 80)
      assert.deepEqual(await queue.outcome('a', { timeoutMs: 0 }), { state: 'pending' })
    }),

    scenario('the outcome of an unknown id is unknown at once', async (bench) => {
      const queue = bench.queue()
      assert.deepEqual(await bench.atOnce('the outcome', queue.outcome('nobody')), { state: 'unknown' })
    }),

    waitingScenario('after its retention an outcome is unknown, and the id is free again', async (bench) => {
      const queue = bench.queue({ retention: { outcomesMs: bench.briefMs } })
      await queue.enqueue('a', { id: 'a' })
      await bench.briefly(async () => {
        await (await nextNow(queue)).ack('kept')
        assert.deepEqual(await queue.outcome('a'), { state: 'done', result: 'kept' })
        assert.equal((await queue.enqueue('too soon', { id: 'a' })).status, 'duplicate')
      })
      await until('the retention ends', async () => (await queue.outcome('a')).state === 'unknown')
      assert.equal((await queue.enqueue('again', { id: 'a' })).status, 'enqueued')
      assert.equal((await nextNow(queue)).payload, 'again')
    }),

    scenario('a queue with too many outcomes forgets the oldest', async (bench) => {
      const queue = bench.queue({ retention: { maxOutcomes: 5 } })
      const ids = range(30).map(String)
      await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
      for (const _ of ids) await (await nextNow(queue)).ack()
      const states = await Promise.all(ids.map(async (id) => (await queue.outcome(id)).state))
      assert.deepEqual(states.slice(-5), Array(5).fill('done'))
      assert.equal(states[0], 'unknown')
    }),

    scenario('a queue with too many outcomes forgets the oldest, whichever process ended them', async (bench) => {
      const queue = bench.queue({ retention: { maxOutcomes: 20 } })
      const peer = await bench.peer(queue)
      const [old, fresh] = [range(20).map((n) => `old ${n}`), range(15).map((n) => `fresh ${n}`)]
      await queue.enqueueAll(old.map((id) => ({ id, payload: id })))
      for (const _ of old) await (await nextNow(queue)).ack()
      await peer.enqueueAll(fresh.map((id) => ({ id, payload: id })))
      for (const _ of fresh) await (await nextNow(peer)).ack()
      const stateOf = async (id: string) => (await queue.outcome(id)).state
      assert.deepEqual(await Promise.all(fresh.map(stateOf)), Array(15).fill('done'))
      assert.equal(await stateOf('old 0'), 'unknown')
    }),

    scenario('with a retention of 0, no outcome is kept', async (bench) => {
      const queue = bench.queue({ retention: { outcomesMs: 0 } })
      await queue.enqueue('a', { id: 'a' })
      await (await nextNow(queue)).ack()
      assert.deepEqual(await queue.outcome('a'), { state: 'unknown' })
      assert.equal((await queue.enqueue('again', { id: 'a' })).status, 'enqueued')
    }),

    ...[{ maxOutcomes: 0 }, { outcomesMs: 0 }].map((retention) =>
      scenario(`a shorter retention forgets older outcomes at once (${JSON.stringify(retention)})`, async (bench) => {
        const queue = bench.queue()
        const peer = await bench.peer(queue)
        await queue.enqueueAll(['a', 'b', 'c'].map((id) => ({ id, payload: id })))
        for (const _ of range(3)) await (await nextNow(queue)).ack()
        await peer.configure({ retention })
        assert.deepEqual(await queue.outcome('a'), { state: 'unknown' })
        assert.equal(await queue.cancel('b'), 'unknown')
        assert.equal((await queue.enqueue('again', { id: 'c' })).status, 'enqueued')
        await assertDepth(queue, { ready: 1, enqueuedTotal: 4, ackedTotal: 3 })
      }),
    ),

    scenario('outcomes are forgotten at once, although the store deletes them in several steps', async (bench) => {
      const queue = bench.queue()
      const entries = range(2_500).map((n) => ({ id: `m${n}`, payload: 'old' }))
      await enqueueMany(queue, bench.features, entries)
      const handler = () => {}
      await run(pipe(queue.source({ until: 'empty' }), mergeMap(handler, 250)))
      await queue.configure({ retention: { maxOutcomes: 0 } })
      assert.deepEqual(await queue.outcome('m2498'), { state: 'unknown' })
      assert.equal((await queue.enqueue('again', { id: 'm2499' })).status, 'enqueued')
    }),

    scenario('a lower maxOutcomes forgets the oldest outcomes', async (bench) => {
      const queue = bench.queue()
      const ids = range(6).map(String)
      await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
      for (const _ of ids) await (await nextNow(queue)).ack()
      await queue.configure({ retention: { maxOutcomes: 2 } })
      const states = await Promise.all(ids.map(async (id) => (await queue.outcome(id)).state))
      assert.deepEqual(states, [...Array(4).fill('unknown'), 'done', 'done'])
    }),

    scenario('all of many waits for one message get its outcome', async (bench) => {
      const { queue, peer, delivery } = await claimed(bench)
      const waits = range(20).map((n) => (n % 2 ? queue : peer).outcome('a'))
      await roundTrips(peer)
      await delivery.ack(7)
      for (const outcome of await soon('all outcomes', Promise.all(waits)))
        assert.deepEqual(outcome, { state: 'done', result: 7 })
    }),

    scenario('a wait for an outcome outlasts retries, and ends with the message', async (bench) => {
      const { peer, delivery } = await claimed(bench)
      const wait = peer.outcome('a')
      await delivery.requeue()
      await (await nextNow(peer)).release()
      await assertPending(peer, 'it is still pending', wait)
      await (await nextNow(peer)).ack('third time')
      assert.deepEqual(await soon('the outcome', wait), { state: 'done', result: 'third time' })
    }),

    scenario('a wait for an outcome that is cancelled rejects, and the next one gets it', async (bench) => {
      const { queue, delivery } = await claimed(bench)
      const controller = new AbortController()
      const cancelled = assert.rejects(queue.outcome('a', { signal: controller.signal }), (error: Error) => {
        assert.equal(error.name, 'AbortError')
        return error.cause === 'enough'
      })
      const wait = queue.outcome('a')
      await roundTrips(queue)
      controller.abort('enough')
      await bench.atOnce('the cancelled wait ends', cancelled)
      await delivery.ack()
      assert.equal((await soon('the other wait ends', wait)).state, 'done')
    }),

    scenario('a wait for the outcome of a purged message ends', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { id: 'a' })
      const wait = queue.outcome('a')
      await roundTrips(queue)
      await queue.purge()
      assert.deepEqual(await soon('the wait ends', wait), { state: 'unknown' })
    }),

    scenario('a wait for the outcome of a dropped message ends', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 1, whenFull: 'dropOldest' } })
      await queue.enqueue('a', { id: 'a' })
      const wait = queue.outcome('a')
      await roundTrips(queue)
      await queue.enqueue('b')
      assert.deepEqual(await soon('the wait ends', wait), { state: 'unknown' })
    }),

    scenario('an ack without a result leaves an outcome without a result', async (bench) => {
      const { queue, delivery } = await claimed(bench)
      await delivery.ack()
      assert.deepEqual(await queue.outcome('a'), { state: 'done', result: undefined })
    }),

    scenario('every JSON value can be a result', async (bench) => {
      const queue = bench.queue()
      const results = [null, 0, '', false, [], {}, 'ü\u0000🐟', { deep: [{ a: 1.5 }] }]
      for (const [index, result] of results.entries()) {
        const id = String(index)
        await queue.enqueue('a', { id })
        await (await nextNow(queue)).ack(result)
        assert.deepEqual(await queue.outcome(id), { state: 'done', result })
      }
    }),

    scenario('the result of a resultCodec comes back whole', async (bench) => {
      const queue = bench.queue({ resultCodec: { name: 'v8', encode: serialize, decode: deserialize } })
      await queue.enqueue('a', { id: 'a' })
      await (await nextNow(queue)).ack(1n)
      assert.deepEqual(await queue.outcome('a'), { state: 'done', result: 1n })
    }),

    scenario('only a handler with storeResult stores its result', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { id: 'a' })
      await run(
        pipe(
          queue.source({ until: 'empty' }),
          mergeMap(async ({ payload }) => `${payload}!`, 1, { storeResult: true }),
        ),
      )
      await queue.enqueue('b', { id: 'b' })
      await run(
        pipe(
          queue.source({ until: 'empty' }),
          mergeMap(async ({ payload }) => `${payload}!`, 1),
        ),
      )
      assert.deepEqual(await queue.outcome('a'), { state: 'done', result: 'a!' })
      const unstored = await queue.outcome('b')
      assert.ok(unstored.state === 'done' && unstored.result === undefined)
      assert.match(unstored.resultError ?? '', /storeResult/)
    }),

    scenario('a dead letter that is requeued is pending again, and then done', async (bench) => {
      const { queue, delivery } = await claimed(bench)
      await delivery.deadLetter('no')
      assert.equal((await queue.outcome('a')).state, 'dead')
      await queue.deadLetters.requeue('a')
      assert.deepEqual(await queue.outcome('a', { timeoutMs: 0 }), { state: 'pending' })
      await (await nextNow(queue)).ack('at last')
      assert.deepEqual(await queue.outcome('a'), { state: 'done', result: 'at last' })
    }),

    scenario('the outcome of a forwarded message is done', async (bench) => {
      const { queue, delivery } = await claimed(bench)
      const target = bench.queue()
      assert.equal(await delivery.forward(target, 'moved'), 'settled')
      assert.equal((await queue.outcome('a')).state, 'done')
    }),
  ],
}

/** Claims message 'a' in one process. Another process can ask for its outcome. */
export async function claimed(bench: Bench) {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await queue.enqueue('a', { id: 'a' })
  return { queue, peer, delivery: await nextNow(queue) }
}
