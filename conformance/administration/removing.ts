import assert from 'node:assert/strict'
import { ClosedError, NotEmptyError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import { consume } from '../../src/sinks/consume.ts'
import { withoutPolls } from '../hinted.ts'
import { type Bench, type Concern, having, havingVerb, scenario } from '../kit.ts'
import { assertDepth, drainPayloads, makeDeadLetters, nextNow, receive } from '../steps.ts'
import { all, range, roundTrips, soon, startWaiting } from '../wait.ts'

const HOUR_MS = 3_600_000

/** Each puts one message into its state, if they run in this order. */
const FILLS: Readonly<Record<string, (queue: Queue<string>) => Promise<unknown>>> = {
  dead: (queue) => makeDeadLetters(queue, ['dead']),
  claimed: (queue) => queue.enqueue('claimed').then(() => nextNow(queue)),
  delayed: (queue) => queue.enqueue('delayed', { delayMs: HOUR_MS }),
  ready: (queue) => queue.enqueue('ready', { id: 'ready' }),
}

async function assertGone(bench: Bench, queue: Queue<string>): Promise<void> {
  assert.ok(!(await bench.backend.queues()).includes(queue.name), 'the store does not list the queue')
  assert.deepEqual((await bench.leftovers(queue)) ?? [], [])
}

/** A removal leaves nothing of a queue, and loses no message unless it is forced. */
export const removing: Concern = {
  name: 'removing a queue',
  needs: havingVerb('remove'),
  scenarios: [
    scenario(
      'a removed queue loses its name, settings, pause, counters and ids, and its object is closed',
      async (bench) => {
        const [queue, other] = [bench.queue({ limits: { maxLength: 1 } }), bench.queue()]
        await Promise.all([queue.enqueue('a', { id: 'a' }), other.enqueue('b')])
        await (await nextNow(queue)).ack()
        await queue.pause()
        assert.equal(await queue.remove(), 0)
        await assertGone(bench, queue)
        await assert.rejects(queue.enqueue('late'), ClosedError)
        const again = await bench.peer(queue, { limits: {} })
        await again.enqueueAll([{ payload: 'a', id: 'a' }, { payload: 'b' }])
        await assertDepth(again, { ready: 2, paused: false, enqueuedTotal: 2, ackedTotal: 0 })
        assert.deepEqual(await drainPayloads(other), ['b'])
      },
    ),

    ...Object.entries(FILLS).map(([state, fill]) =>
      scenario(`a ${state} message stops a removal, also if it comes at the last moment`, async (bench) => {
        const queue = bench.queue({ leaseMs: HOUR_MS })
        const peer = await bench.peer(queue)
        const held = bench.backend.inject({ verb: 'remove', kind: 'hold-request' })
        const removal = queue.remove()
        await held.reached
        await fill(peer)
        held.release()
        await assert.rejects(removal, NotEmptyError)
        await assert.rejects(peer.remove(), NotEmptyError)
        await assertDepth(peer, { [state]: 1 })
      }),
    ),

    scenario('a forced removal deletes the messages of all states, although its answers are lost', async (bench) => {
      const queue = bench.queue({ leaseMs: HOUR_MS })
      for (const fill of Object.values(FILLS)) await fill(queue)
      await queue.close({ graceMs: 0 })
      const client = await bench.client()
      client.inject({ verb: 'purge', kind: 'fail-reply' })
      client.inject({ verb: 'remove', kind: 'fail-reply', nth: 2 })
      assert.equal(await (await bench.peer(queue, { backend: client })).remove({ force: true }), 4)
      await assertGone(bench, queue)
    }),

    scenario(
      'a removal stops the consumers of its object, and no read or close of another makes the queue again',
      async (bench) => {
        const queue = bench.queue()
        const peer = await bench.peer(queue)
        await peer.stats()
        const { working } = await startWaiting(bench.backend, () => ({ working: consume(queue.source(), () => {}) }))
        await Promise.all([queue.remove(), assert.rejects(working, ClosedError)])
        await assertDepth(peer, { ready: 0 })
        await peer.close()
        await assertGone(bench, queue)
      },
    ),

    scenario('a claim from before a removal settles no later message of its id', async (bench) => {
      const queue = bench.queue({ leaseMs: HOUR_MS, limits: { maxLength: 1 } })
      await queue.enqueue('old', { id: 'a' })
      const old = await nextNow(queue)
      assert.equal(await (await bench.peer(queue)).remove({ force: true }), 1)
      await queue.enqueue('new', { id: 'a' })
      await assert.rejects(queue.enqueue('b'), /maxLength/, 'an open object brings its settings back')
      const next = await nextNow(await bench.peer(queue))
      assert.deepEqual([await old.ack(), next.payload, await next.ack()], ['stale', 'new', 'settled'])
    }),

    scenario('a consumer that waits through a removal gets the next message', async (bench) => {
      const queue = bench.queue()
      const client = await bench.client()
      const worker = await bench.peer(queue, { backend: withoutPolls(client) })
      const { taking } = await startWaiting(client, () => ({ taking: worker.take() }))
      await queue.remove()
      await (await bench.peer(queue)).enqueue('next')
      assert.equal(await soon('the message', taking), 'next')
    }),

    scenario('removals beside a producer and a worker lose no message', async (bench) => {
      const queue = bench.queue({ leaseMs: HOUR_MS })
      const [worker, backend] = [await bench.peer(queue), await bench.client()]
      for (const id of range(6).map(String)) {
        const removal = (await bench.peer(queue, { backend }))
          .remove()
          .catch((error) => assert.ok(error instanceof NotEmptyError))
        for (const _ of range(Number(id))) await queue.stats()
        const [delivery] = await Promise.all([receive(worker), queue.enqueue(id), removal])
        assert.deepEqual([delivery.payload, await delivery.ack()], [id, 'settled'])
      }
    }),

    scenario(
      'a removal deletes the history',
      async (bench) => {
        const queue = bench.queue({ history: {} })
        await queue.enqueue('a')
        await (await nextNow(queue)).ack()
        await queue.remove()
        await assertGone(bench, queue)
        assert.deepEqual(await all((await bench.peer(queue, { history: {} })).peek({ state: 'finished' })), [])
      },
      having('history'),
    ),

    scenario('a forced removal ends the wait for an outcome', async (bench) => {
      const queue = bench.queue()
      const outcome = queue.outcome((await queue.enqueue('a')).id)
      await roundTrips(queue)
      await (await bench.peer(queue)).remove({ force: true })
      assert.deepEqual(await soon('the outcome', outcome), { state: 'unknown' })
    }),

    scenario('a message that is forwarded to a removed queue makes it again', async (bench) => {
      const [from, to] = [bench.queue(), bench.queue()]
      await Promise.all([from.enqueue('a'), to.stats()])
      await (await bench.peer(to)).remove()
      await (await nextNow(from)).forward(to, 'b')
      assert.deepEqual(await drainPayloads(to), ['b'])
    }),

    scenario(
      'the queue of a group leaves its topic when it is removed',
      async (bench) => {
        const topic = bench.topic()
        const [group] = [await topic.group('a'), await topic.group('b')]
        await group.remove()
        await topic.publish('news')
        assert.deepEqual(await topic.groups(), ['b'])
        await assertGone(bench, group)
      },
      having('topics'),
    ),
  ],
}
