import assert from 'node:assert/strict'
import { LeaseLostError } from '../../src/contract/errors/errors.ts'
import { type OpenQueue, openQueueOf } from '../../src/engine/store/open-queue.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import { run } from '../../src/sinks/run.ts'
import { whileLeased } from '../doomed.ts'
import { type Bench, type Concern, havingVerb, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, drainPayloads, enqueueMany, makeDeadLetters, nextNow, receive } from '../steps.ts'
import { all, range, roundTrips, tick, until } from '../wait.ts'

/** A purge deletes and counts the messages in the named states, and no others. */
export const purging: Concern = {
  name: 'purging',
  scenarios: [
    scenario('a purge leaves claimed messages, whose acks still count', async (bench) => {
      const { queue, claimed } = await oneOfEach(bench)
      assert.equal(await queue.purge(), 4)
      await assertDepth(queue, { ready: 0, delayed: 0, claimed: 1, dead: 1, purgedTotal: 4 })
      assert.equal(await claimed.ack(), 'settled')
      await assertDepth(queue, { claimed: 0, ackedTotal: 1 })
    }),

    scenario('a claimed message that is purged never comes back, and its ack is stale', async (bench) => {
      const { queue, claimed } = await oneOfEach(bench)
      assert.equal(await queue.purge({ state: 'claimed' }), 1)
      assert.equal(await claimed.ack(), 'stale')
      assert.equal((await queue.outcome(claimed.id)).state, 'unknown')
      await assertDepth(queue, { ready: 2, delayed: 2, claimed: 0, dead: 1, purgedTotal: 1, ackedTotal: 0 })
    }),

    scenario(
      'the purge of a key deletes only the messages of that key, in the named states',
      async (bench) => {
        const queue = bench.queue()
        const messages = [{ payload: 'gone', key: 'a%' }, { payload: 'kept', key: 'a%b' }, { payload: 'kept' }]
        await queue.enqueueAll([...messages, ...messages, ...messages])
        await queue.enqueueAll(messages.map((message) => ({ ...message, delayMs: 3_600_000 })))
        for (const _ of messages) await (await nextNow(queue)).deadLetter('bad')
        const claimed = await nextNow(queue)
        assert.equal(await queue.purge({ key: 'a' }), 0)
        assert.equal(await queue.purge({ key: 'a%' }), 2)
        await assertDepth(queue, { ready: 4, delayed: 2, claimed: 1, dead: 3 })
        assert.equal(await queue.purge({ key: 'a%', state: ['dead', 'claimed'] }), 2)
        assert.equal(await claimed.ack(), 'stale')
        await assertDepth(queue, { claimed: 0, dead: 2, purgedTotal: 4 })
        assert.deepEqual(await drainPayloads(queue), ['kept', 'kept', 'kept', 'kept'])
      },
      havingVerb('purgeKey'),
    ),

    scenario(
      'the purge of a key finds its messages behind those of other keys',
      async (bench) => {
        const queue = bench.queue()
        for (const batch of range(30))
          await queue.enqueueAll(range(20).map(() => ({ payload: 'a', key: batch < 26 ? 'kept' : 'gone' })))
        assert.equal(await queue.purge({ key: 'gone' }), 80)
        await assertDepth(queue, { ready: 520, purgedTotal: 80 })
      },
      havingVerb('purgeKey'),
    ),

    scenario(
      'the purge of a key spares a message that was enqueued after enqueuedUntil',
      async (bench) => {
        const queue = bench.queue()
        await queue.enqueue('a', { id: 'a', key: 'k' })
        const { enqueuedAt = 0 } = (await queue.get('a')) ?? {}
        const { calls } = openQueueOf(queue) as OpenQueue<string>
        const purge = (enqueuedUntil: number) =>
          calls.change(async (driver, token) => driver.purgeKey?.('k', 'ready', { limit: 10, enqueuedUntil }, token))
        assert.deepEqual([await purge(enqueuedAt - 1), await purge(enqueuedAt)], [{ count: 0 }, { count: 1 }])
      },
      havingVerb('purgeKey'),
    ),

    waitingScenario('the signal of a purged message aborts', async (bench) => {
      const queue = bench.queue({ leaseMs: bench.shortLeaseMs })
      await queue.enqueue('a')
      const delivery = await whileLeased(bench, queue, async () => {
        const held = await nextNow(queue)
        assert.equal(await queue.purge({ state: 'claimed' }), 1)
        return held
      })
      const { signal } = delivery
      await until('the signal aborts', () => signal.aborted)
      assert.ok(signal.reason instanceof LeaseLostError)
      assert.equal(await delivery.requeue(), 'stale')
      await assertDepth(queue, { ready: 0, claimed: 0, purgedTotal: 1 })
    }),

    scenario('a purge whose answer is lost is repeated, and gets the count of the first time', async (bench) => {
      const { queue } = await oneOfEach(bench)
      bench.backend.inject({ verb: 'purge', kind: 'fail-reply' })
      assert.equal(await queue.purge(), 4)
      await assertDepth(queue, { ready: 0, delayed: 0, claimed: 1, purgedTotal: 4 })
    }),

    scenario('the claim of a purged message cannot settle a new message with the same id', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('old', { id: 'a' })
      const old = await nextNow(queue)
      await queue.purge({ state: 'claimed' })
      assert.equal((await queue.enqueue('new', { id: 'a' })).status, 'enqueued')
      const fresh = await nextNow(queue)
      assert.deepEqual([fresh.payload, fresh.attempt, fresh.deliveryCount], ['new', 1, 1])
      assert.ok(fresh.fence > old.fence, 'the fence did not rise')
      assert.equal(await old.ack(), 'stale')
      assert.equal(await old.deadLetter('no'), 'stale')
      assert.equal(await fresh.ack(), 'settled')
      await assertDepth(queue, { ackedTotal: 1, purgedTotal: 1, dead: 0 })
    }),

    ...(['ready', 'delayed', 'claimed', 'dead'] as const).map((state) =>
      scenario(`a purge of ${state} messages deletes no others`, async (bench) => {
        const { queue, counts } = await oneOfEach(bench)
        assert.equal(await queue.purge({ state }), counts[state])
        await assertDepth(queue, { ...counts, [state]: 0, purgedTotal: counts[state] })
      }),
    ),

    scenario('a purge of several states deletes their messages, and counts them', async (bench) => {
      const { queue, counts } = await oneOfEach(bench)
      assert.equal(await queue.purge({ state: ['claimed', 'dead', 'ready'] }), 4)
      await assertDepth(queue, { ready: 0, claimed: 0, dead: 0, delayed: counts.delayed, purgedTotal: 4 })
    }),

    scenario('a purge of no state, or of an empty queue, deletes nothing', async (bench) => {
      const { queue, counts } = await oneOfEach(bench)
      assert.equal(await queue.purge({ state: [] }), 0)
      await assertDepth(queue, { ...counts, purgedTotal: 0 })
      assert.equal(await bench.queue().purge(), 0)
    }),

    scenario('purged ids are free again', async (bench) => {
      const { queue } = await oneOfEach(bench)
      await queue.purge({ state: ['ready', 'delayed', 'claimed', 'dead'] })
      await assertDepth(queue, { ready: 0, delayed: 0, claimed: 0, dead: 0, purgedTotal: 6 })
      for (const id of ['r1', 'd1', 'c', 'x']) {
        assert.equal((await queue.enqueue(`${id} again`, { id })).status, 'enqueued')
      }
      assert.deepEqual(await drainPayloads(queue), ['r1 again', 'd1 again', 'c again', 'x again'])
    }),

    scenario('a purge deletes and counts thousands of messages', async (bench) => {
      const queue = bench.queue()
      const count = 2_500
      await enqueueMany(
        queue,
        bench.features,
        range(count).map((n) => ({ payload: String(n), delayMs: n % 2 ? 60_000 : 0 })),
      )
      assert.equal(await queue.purge(), count)
      await assertDepth(queue, { ready: 0, delayed: 0, purgedTotal: count })
    }),

    scenario('beside running consumers, each message is either purged or delivered, never both', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      const count = 300
      await queue.enqueueAll(range(count).map((n) => ({ payload: String(n) })))
      let handled = 0
      let purging = Promise.resolve(0)
      const handler = async () => {
        handled += 1
        if (handled === 10) purging = peer.purge()
        // Otherwise the consumers could be done before the purge begins.
        await (handled < 100 ? tick() : purging)
      }
      await run(pipe(queue.source({ until: 'idle' }), mergeMap(handler, 5)))
      const purged = await purging
      assert.ok(purged > 0, 'the purge came too late to say anything')
      assert.equal(handled + purged, count)
      await assertDepth(queue, { ready: 0, claimed: 0, ackedTotal: handled, purgedTotal: purged })
    }),

    waitingScenario('a consumer goes on waiting during a purge, and gets later messages', async (bench) => {
      const queue = bench.queue()
      const wait = receive(queue)
      await bench.briefly(async () => {
        await queue.enqueue('later', { delayMs: bench.briefMs })
        await roundTrips(queue)
        await queue.purge()
      })
      await bench.pass(bench.briefMs + 50)
      await queue.enqueue('new')
      assert.equal((await wait).payload, 'new')
    }),

    scenario('a queue from which everything was purged has all of its room again', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 4, maxBytes: 400 } })
      const payload = 'x'.repeat(40)
      for (const _ of range(3)) {
        await queue.enqueueAll(range(4).map((n) => ({ payload, delayMs: n === 3 ? 60_000 : 0 })))
        const held = await nextNow(queue)
        assert.equal(await queue.purge({ state: ['ready', 'delayed', 'claimed'] }), 4)
        assert.equal(await held.ack(), 'stale')
        assert.deepEqual(await all(queue.peek()), [])
      }
      await assertDepth(queue, { ready: 0, delayed: 0, claimed: 0, purgedTotal: 12 })
    }),
  ],
}

/** r1, r2 ready; d1, d2 delayed; c claimed; x dead. */
async function oneOfEach(bench: Bench) {
  const queue = bench.queue()
  await makeDeadLetters(queue, ['x'])
  await queue.enqueue('c', { id: 'c' })
  const claimed = await nextNow(queue)
  await queue.enqueueAll(['r1', 'r2'].map((id) => ({ id, payload: id })))
  await queue.enqueueAll(['d1', 'd2'].map((id) => ({ id, payload: id, delayMs: 60_000 })))
  const counts = { ready: 2, delayed: 2, claimed: 1, dead: 1 }
  await assertDepth(queue, counts)
  return { queue, claimed, counts }
}
