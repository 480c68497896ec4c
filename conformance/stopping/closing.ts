import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import { BackendUnavailableError, ClosedError } from '../../src/contract/errors/errors.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import type { Queue } from '../../src/queue.ts'
import { run } from '../../src/sinks/run.ts'
import { type Concern, scenario, waitingScenario } from '../kit.ts'
import { aborted, assertDepth, gate, nextNow } from '../steps.ts'
import { all, range, roundTrips, soon, tick, until } from '../wait.ts'

export const NOTHING = { released: 0, settledDuringGrace: 0, abandoned: 0 }

/** A queue that closes ends every wait, releases all messages and claims no others. */
export const closing: Concern = {
  name: 'closing',
  scenarios: [
    scenario('a close ends every kind of wait with a ClosedError, and claims nothing', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueue('later', { id: 'later', delayMs: 60_000 })
      const waits = [
        queue.receive(),
        queue.receive({ timeoutMs: 60_000 }),
        queue.take(),
        queue.outcome('later'),
        all(queue.source()),
        subscribed(queue),
        run(
          pipe(
            queue.source(),
            mergeMap(() => assert.fail('nothing is there'), 2),
          ),
        ),
      ].map((wait) => assert.rejects(wait, isClosed))
      await roundTrips(queue)
      assert.deepEqual(await bench.atOnce('the queue closes', queue.close()), NOTHING)
      await bench.atOnce('every wait ends', Promise.all(waits))
      await peer.enqueue('a')
      const delivery = await nextNow(peer)
      assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['a', 1, 1])
    }),

    scenario('a message that arrives while a queue object closes is not lost', async (bench) => {
      for (const _ of range(20)) {
        const queue = bench.queue()
        const peer = await bench.peer(queue)
        const waits = range(3).map(() => queue.receive().then(identity, () => undefined))
        await tick()
        const [, , ...received] = await soon(
          'everything ends',
          Promise.all([peer.enqueueAll([{ payload: 'a' }, { payload: 'b' }]), queue.close({ graceMs: 0 }), ...waits]),
        )
        for (const delivery of received) if (delivery) assert.equal(await delivery.ack(), 'stale')
        await assertDepth(peer, { ready: 2, claimed: 0, dead: 0, ackedTotal: 0 })
      }
    }),

    scenario('a queue waits for its handlers before it closes', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }, { payload: 'c' }])
      const peer = await bench.peer(queue)
      const held = gate<Delivery<string>>()
      const go = gate()
      const handler = async (delivery: Delivery<string>) => {
        held.open(delivery)
        await go.opened
      }
      const running = run(pipe(queue.source(), mergeMap(handler, 1, { afterAbort: 'keep' }))).catch(identity)
      const delivery = await soon('the handler starts', held.opened)
      const closed = queue.close({ graceMs: 600_000 })
      await until('the signal aborts', () => delivery.signal.aborted)
      go.open()
      const released = await bench.atOnce('the queue closes', closed)
      assert.deepEqual(released, { released: 0, settledDuringGrace: 1, abandoned: 0 })
      await soon('the run ends', running)
      await assertDepth(peer, { ready: 2, claimed: 0, ackedTotal: 1 })
    }),

    waitingScenario('a settlement during the grace of a close counts, and a later one is stale', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
      const peer = await bench.peer(queue)
      const [first, second] = [await nextNow(queue), await nextNow(queue)]
      const closed = queue.close({ graceMs: bench.briefMs })
      await bench.briefly(async () => {
        await aborted(first.signal)
        assert.equal(await first.ack(), 'settled')
      })
      await soon('the queue closes', closed)
      assert.equal(await second.ack(), 'stale')
      await assertDepth(peer, { ready: 1, claimed: 0, ackedTotal: 1 })
    }),

    scenario('a queue that closes without a grace releases all messages at once', async (bench) => {
      const queue = bench.queue({ leaseMs: 60_000 })
      await queue.enqueueAll(['a', 'b', 'c'].map((payload) => ({ payload })))
      const peer = await bench.peer(queue)
      const held = [await nextNow(queue), await nextNow(queue)]
      assert.deepEqual(await bench.atOnce('the queue closes', queue.close({ graceMs: 0 })), { ...NOTHING, released: 2 })

      const order = [await nextNow(peer), await nextNow(peer), await nextNow(peer)]
      assert.deepEqual(
        order.map(({ payload, attempt, deliveryCount }) => [payload, attempt, deliveryCount]),
        [
          ['a', 1, 2],
          ['b', 1, 2],
          ['c', 1, 1],
        ],
      )
      for (const delivery of held) assert.equal(await delivery.ack(), 'stale')
      for (const delivery of order) assert.equal(await delivery.ack(), 'settled')
    }),

    scenario('a message that is granted while the queue closes goes back, and counts as unseen', async (bench) => {
      const queue = bench.queue({ leaseMs: 60_000 })
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
      const peer = await bench.peer(queue)
      const fault = bench.backend.inject({ verb: 'claim', kind: 'hold-reply' })
      const wait = assert.rejects(queue.receive(), isClosed)
      await soon('the claim is granted', fault.reached)
      await assertDepth(peer, { claimed: 1 })
      const closed = queue.close()
      await roundTrips(peer)
      fault.release()
      assert.deepEqual(await bench.atOnce('the queue closes', closed), { ...NOTHING, released: 1 })
      await soon('the wait ends', wait)
      const delivery = await nextNow(peer)
      assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['a', 1, 1])
    }),

    ...[false, true].map((isSlow) =>
      scenario(
        `an enqueue during a close fulfils only if the message is stored (slow answers: ${isSlow})`,
        async (bench) => {
          const queue = bench.queue()
          const peer = await bench.peer(queue)
          if (isSlow) await queue.stats()
          const fault = isSlow && bench.backend.inject({ verb: 'enqueue', kind: 'hold-reply' })
          const ids = range(100).map(String)
          const enqueued = Promise.allSettled(ids.map((id) => queue.enqueue(id, { id })))
          if (fault) await soon('a message is stored', fault.reached)
          const closed = queue.close()
          await tick()
          if (fault) fault.release()
          await soon('the queue closes', closed)
          const answers = await soon('every enqueue ends', enqueued)
          await tellTheTruth(answers, peer)
        },
      ),
    ),

    scenario('closing the backend closes its queues and releases their messages', async (bench) => {
      const queue = bench.queue()
      const other = bench.queue()
      await queue.enqueue('a')
      const delivery = await nextNow(queue)
      const wait = assert.rejects(other.receive(), isClosed)
      await roundTrips(other)
      const closed = bench.backend.close()
      await until('the signal aborts', () => delivery.signal.aborted)
      assert.equal(await delivery.ack(), 'settled')
      await soon('the backend closes', closed)
      await soon('the wait ends', wait)
      await assert.rejects(queue.stats(), isClosed)
    }),

    scenario('closing one queue object leaves another one of the same queue open', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueue('a', { id: 'a' })
      await queue.close()
      assert.equal((await peer.enqueue('again', { id: 'a' })).status, 'duplicate')
      assert.equal((await nextNow(peer)).payload, 'a')
    }),
  ],
}

/** The ids of the enqueues are their indexes. */
async function tellTheTruth(answers: readonly PromiseSettledResult<unknown>[], queue: Queue<string>): Promise<void> {
  const stored = new Set((await all(queue.peek())).map(({ id }) => id))
  for (const [index, answer] of answers.entries()) {
    const isStored = stored.has(String(index))
    if (answer.status === 'fulfilled') assert.equal(isStored, true, `${index} was stored`)
    else if (answer.reason instanceof ClosedError) assert.equal(isStored, false, `${index} was refused`)
    else assert.ok(answer.reason instanceof BackendUnavailableError, `${answer.reason}`)
  }
}

export function isClosed(error: unknown): boolean {
  assert.ok(error instanceof ClosedError, `${error} is not a ClosedError`)
  assert.equal(error.code, 'ERR_MILLRACE_CLOSED')
  return true
}

function subscribed(queue: Queue<string>): Promise<void> {
  return new Promise((resolve, reject) => {
    queue.source().subscribe({ error: reject, complete: resolve })
  })
}

function identity<T>(value: T): T {
  return value
}
