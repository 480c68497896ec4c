import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import { MessageCancelledError } from '../../src/contract/errors/errors.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import { run } from '../../src/sinks/run.ts'
import { crashOnce } from '../doomed.ts'
import { type Bench, type Concern, scenario, steadyScenario, waitingScenario } from '../kit.ts'
import { aborted, assertDepth, drainPayloads, nextNow, receive } from '../steps.ts'
import { range, roundTrips, soon, until } from '../wait.ts'

/** A message that is cancelled is not delivered again, and all processes learn of it. */
export const messageCancel: Concern = {
  name: 'cancelling a message',
  scenarios: [
    scenario('a waiting message that is cancelled is never delivered', async (bench) => {
      const queue = await queueWith(bench, ['a', 'b', 'c'])
      const peer = await bench.peer(queue)
      assert.equal(await peer.cancel('b'), 'cancelled')
      assert.deepEqual(await drainPayloads(queue), ['a', 'c'])
      assert.deepEqual(await queue.outcome('b'), { state: 'cancelled' })
      await assertDepth(queue, { ready: 0, dead: 0, cancelledTotal: 1, ackedTotal: 2 })
    }),

    steadyScenario('a delayed message that is cancelled never becomes ready', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { id: 'a', delayMs: 60 })
      assert.equal(await queue.cancel('a'), 'cancelled')
      assert.equal(await queue.receive({ timeoutMs: 150 }), undefined)
      await assertDepth(queue, { delayed: 0, cancelledTotal: 1 })
    }),

    scenario('a cancel aborts the signal of a running message, which ends as cancelled', async (bench) => {
      const queue = await queueWith(bench, ['a'])
      const peer = await bench.peer(queue)
      const reasons: unknown[] = []
      const handler = async ({ signal }: Delivery<string>) => {
        await aborted(signal)
        reasons.push(signal.reason)
        throw signal.reason
      }
      const running = run(pipe(queue.source({ until: 'idle' }), mergeMap(handler, 1)))
      await until('it runs', async () => (await peer.stats()).claimed === 1)
      assert.equal(await peer.cancel('a'), 'cancelling')
      assert.deepEqual(await soon('it ends', peer.outcome('a')), { state: 'cancelled' })
      await soon('the run ends', running)
      const [reason] = reasons
      assert.ok(reason instanceof MessageCancelledError)
      assert.deepEqual([reason.id, reason.name], ['a', 'AbortError'])
      await assertDepth(peer, { ready: 0, delayed: 0, claimed: 0, dead: 0, cancelledTotal: 1 })
    }),

    ...(['requeue', 'release', 'deadLetter', 'fail'] as const).map((settle) =>
      scenario(`a running message that was cancelled ends as cancelled after a ${settle}`, async (bench) => {
        const queue = await queueWith(bench, ['a'])
        const delivery = await nextNow(queue)
        assert.equal(await queue.cancel('a'), 'cancelling')
        assert.equal(await (settle === 'requeue' ? delivery.requeue() : delivery[settle]('given up')), 'settled')
        assert.deepEqual(await queue.outcome('a'), { state: 'cancelled' })
        await assertDepth(queue, { ready: 0, delayed: 0, claimed: 0, dead: 0, cancelledTotal: 1 })
      }),
    ),

    scenario('a running message that was cancelled and is still acked is done', async (bench) => {
      const queue = await queueWith(bench, ['a'])
      const delivery = await nextNow(queue)
      assert.equal(await queue.cancel('a'), 'cancelling')
      await soon('the signal aborts', aborted(delivery.signal))
      assert.equal(await delivery.ack('done'), 'settled')
      assert.deepEqual(await queue.outcome('a'), { state: 'done', result: 'done' })
      await assertDepth(queue, { claimed: 0, ackedTotal: 1, cancelledTotal: 0 })
    }),

    waitingScenario('a cancelled message whose consumer dies is not delivered again', async (bench) => {
      const queue = await queueWith(bench, ['a'])
      const peer = await bench.peer(queue)
      await crashOnce(bench, queue, async () => assert.equal(await peer.cancel('a'), 'cancelling'))
      assert.deepEqual(await soon('the lease ends', peer.outcome('a')), { state: 'cancelled' })
      assert.equal(await peer.tryReceive(), undefined)
      await assertDepth(peer, { ready: 0, claimed: 0, dead: 0, cancelledTotal: 1 })
    }),

    scenario('cancelling a message that has ended answers finished, and changes nothing', async (bench) => {
      const queue = await queueWith(bench, ['done', 'dead', 'cancelled'])
      await (await nextNow(queue)).ack('kept')
      await (await nextNow(queue)).deadLetter('kept too')
      assert.equal(await queue.cancel('cancelled'), 'cancelled')
      for (const id of ['done', 'dead', 'cancelled']) assert.equal(await queue.cancel(id), 'finished', id)
      assert.deepEqual(await queue.outcome('done'), { state: 'done', result: 'kept' })
      assert.deepEqual(await queue.outcome('dead'), { state: 'dead', reason: 'kept too' })
      await assertDepth(queue, { dead: 1, ackedTotal: 1, cancelledTotal: 1 })
    }),

    scenario('cancelling an unknown id answers unknown', async (bench) => {
      const queue = bench.queue()
      assert.equal(await queue.cancel('nobody'), 'unknown')
      await assertDepth(queue, { cancelledTotal: 0, enqueuedTotal: 0 })
    }),

    scenario('a cancel whose answer is lost is repeated, and gets its first answer', async (bench) => {
      const queue = await queueWith(bench, ['a'])
      bench.backend.inject({ verb: 'cancel', kind: 'fail-reply' })
      assert.equal(await soon('the cancel', queue.cancel('a')), 'cancelled')
      await assertDepth(queue, { cancelledTotal: 1, ready: 0 })
    }),

    scenario('cancelling a running message twice is the same as once', async (bench) => {
      const queue = await queueWith(bench, ['a'])
      const delivery = await nextNow(queue)
      assert.equal(await queue.cancel('a'), 'cancelling')
      assert.equal(await queue.cancel('a'), 'cancelling')
      await delivery.release()
      await assertDepth(queue, { cancelledTotal: 1, ready: 0 })
    }),

    scenario('a cancel does not touch the other messages of its consumer', async (bench) => {
      const queue = await queueWith(bench, ['a', 'b'])
      const [a, b] = [await nextNow(queue), await nextNow(queue)]
      await queue.cancel('a')
      await soon('the signal aborts', aborted(a.signal))
      await roundTrips(queue)
      assert.equal(b.signal.aborted, false)
      assert.equal(await b.ack(), 'settled')
    }),

    scenario(
      'a cancel that meets a claim either keeps the message from delivery or aborts its signal',
      async (bench) => {
        const queue = bench.queue<number>()
        const peer = await bench.peer(queue)
        for (const n of range(60)) {
          const id = String(n)
          await queue.enqueue(n, { id })
          const wait = queue.tryReceive()
          if (n % 3 === 1) await Promise.resolve()
          const reply = await peer.cancel(id)
          const delivery = await wait
          if (delivery) {
            assert.equal(reply, 'cancelling')
            await soon('the signal aborts', aborted(delivery.signal))
            assert.equal(await delivery.requeue(), 'settled')
          } else assert.equal(reply, 'cancelled')
          assert.deepEqual(await queue.outcome(id), { state: 'cancelled' })
        }
        await assertDepth(queue, { ready: 0, claimed: 0, dead: 0, cancelledTotal: 60 })
      },
    ),

    waitingScenario('a consumer goes on waiting when the delayed message is cancelled', async (bench) => {
      const queue = bench.queue()
      const wait = receive(queue)
      await bench.briefly(async () => {
        await queue.enqueue('a', { id: 'a', delayMs: bench.briefMs })
        await roundTrips(queue)
        assert.equal(await queue.cancel('a'), 'cancelled')
      })
      await bench.pass(bench.briefMs + 50)
      await queue.enqueue('b')
      assert.equal((await wait).payload, 'b')
    }),

    scenario('a cancelled message frees its id at once, whether it was waiting or running', async (bench) => {
      const queue = await queueWith(bench, ['claimed', 'ready'])
      await queue.enqueue('delayed', { id: 'delayed', delayMs: 60_000 })
      const held = await nextNow(queue)
      for (const id of ['delayed', 'ready', 'claimed']) await queue.cancel(id)
      // A store with follow-ups keeps this one back until the claim has ended: see `messages/follow-ups.ts`.
      if (!bench.features.followUps)
        assert.equal((await queue.enqueue('too soon', { id: 'claimed' })).status, 'duplicate')
      assert.equal(await held.release(), 'settled')
      for (const id of ['delayed', 'ready', 'claimed']) {
        assert.deepEqual(await queue.outcome(id), { state: 'cancelled' })
        assert.deepEqual(await queue.enqueue(`new ${id}`, { id }), { id, status: 'enqueued' })
        assert.deepEqual(await queue.outcome(id, { timeoutMs: 0 }), { state: 'pending' })
      }
      assert.deepEqual(await drainPayloads(queue), ['new delayed', 'new ready', 'new claimed'])
      await assertDepth(queue, { enqueuedTotal: 6, cancelledTotal: 3, ackedTotal: 3 })
    }),
  ],
}

async function queueWith(bench: Bench, ids: readonly string[]) {
  const queue = bench.queue()
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  return queue
}
