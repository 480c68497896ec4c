/**
 * Ephemeral queues: bounded, without outcomes and dead letters, and gone when they are not used.
 */

import assert from 'node:assert/strict'
import { QueueFullError, SettingsConflictError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import { type Bench, type Concern, having, scenario, steadyScenario, waitingScenario } from '../kit.ts'
import { assertDepths, drainPayloads, drainWithGaps, filled, nextNow, receive } from '../steps.ts'
import { range, startWaiting, tick, until } from '../wait.ts'

const ephemeral = true
/** For queues that a test waits for. Each step of such a test must also hold if the queue has gone just before. */
const BRIEF = { ephemeral: { idleMs: 100 } }

async function exists(bench: Bench, { name }: Pick<Queue, 'name'>): Promise<boolean> {
  return (await bench.backend.queues()).includes(name)
}

function gone(bench: Bench, queue: Pick<Queue, 'name'>): Promise<void> {
  return until('the queue is gone', async () => !(await exists(bench, queue)))
}

export const ephemeralQueues: Concern = {
  name: 'ephemeral queues',
  needs: having('ephemeral'),
  scenarios: [
    scenario('an ephemeral queue refuses message 10 001, and keeps the oldest', async (bench) => {
      const queue = await filled(bench, 10_000, { ephemeral })
      await assert.rejects(queue.enqueue(-1), { limit: 'maxLength', maximum: 10_000 })
      await assertDepths(queue, { ready: 10_000 })
      assert.equal(await queue.tryTake(), 0)
    }),

    scenario('an ephemeral queue refuses more than 16 MiB, also when another limit is given', async (bench) => {
      const queue = bench.queue({ ephemeral, limits: { maxLength: 20, maxBytes: undefined as never } })
      for (const _ of range(16)) await queue.enqueue('x'.repeat(1024 * 1024 - 2))
      await assert.rejects(queue.enqueue(''), { limit: 'maxBytes' })
    }),

    scenario(
      'with dropOldest an ephemeral queue keeps the newest, counts the others, and emits a gap',
      async (bench) => {
        const queue = bench.queue<number>({ ephemeral, limits: { maxLength: 2, whenFull: 'dropOldest' } })
        for (const payload of range(5)) await queue.enqueue(payload)
        await assertDepths(queue, { ready: 2, droppedTotal: 3 })
        assert.deepEqual(await drainWithGaps(queue), [{ type: 'gap', missed: 3 }, 3, 4])
      },
    ),

    waitingScenario('expired messages make room in an ephemeral queue, and are a gap', async (bench) => {
      const queue = bench.queue({ ephemeral, limits: { maxLength: 1 } })
      await queue.enqueue('old', { ttlMs: 1 })
      await bench.pass(10)
      await queue.enqueue('new')
      assert.deepEqual(await drainWithGaps(queue), [{ type: 'gap', missed: 1 }, 'new'])
    }),

    scenario('a purge of an ephemeral queue voids a claim and frees its bytes', async (bench) => {
      const queue = bench.queue({ ephemeral, limits: { maxBytes: 5 } })
      await queue.enqueue('old', { id: 'a' })
      const old = await nextNow(queue)
      await queue.purge({ state: 'claimed' })
      await queue.enqueue('new', { id: 'a' })
      assert.equal(await old.ack(), 'stale')
      assert.deepEqual(await drainPayloads(queue), ['new'])
    }),

    scenario('an ephemeral queue keeps nothing of a message that is done or dead', async (bench) => {
      const queue = bench.queue({ ephemeral, maxDeliveries: 1 })
      await queue.enqueueAll(['done', 'dead'].map((id) => ({ id, payload: id })))
      const done = await nextNow(queue)
      assert.deepEqual([await done.ack('result'), await done.ack()], ['settled', 'already-settled'])
      await (await nextNow(queue)).requeue()
      await assertDepths(queue, { ackedTotal: 1, droppedTotal: 1 })
      assert.deepEqual((await bench.leftovers(queue)) ?? [], [])
      for (const id of ['done', 'dead']) assert.deepEqual(await queue.outcome(id), { state: 'unknown' })
    }),

    scenario('the messages of one key keep their order in an ephemeral queue', async (bench) => {
      const queue = bench.queue({ ephemeral, perKey: { concurrency: 1 } })
      await queue.enqueueAll(['a1', 'a2', 'b1'].map((payload) => ({ payload, key: payload.charAt(0) })))
      const first = await nextNow(queue)
      assert.deepEqual(await drainPayloads(queue), ['b1'])
      await first.requeue()
      assert.deepEqual(await drainPayloads(queue), ['a1', 'a2'])
    }),

    waitingScenario('an unused ephemeral queue is gone with its messages, although it is watched', async (bench) => {
      const queue = await filled(bench, 3, BRIEF)
      const monitor = bench.backend.open(queue.name, { close: async () => {} })
      await until('the messages are gone', async () => (await monitor.settings({})) && (await queue.size()) === 0)
      await monitor.settings({})
      assert.equal(await exists(bench, queue), false)
    }),

    waitingScenario(
      'the next use makes a deleted ephemeral queue again with its settings, and its consumer emits a gap',
      async (bench) => {
        const queue = bench.queue({ ...BRIEF, limits: { maxLength: 1 } })
        await queue.size()
        await gone(bench, queue)
        await queue.enqueue('a', { ttlMs: 60_000 })
        await assert.rejects(queue.enqueue('b'), QueueFullError)
        assert.deepEqual((await drainWithGaps(queue)).slice(0, 2), [{ type: 'gap', missed: undefined }, 'a'])
        await gone(bench, queue)
      },
    ),

    waitingScenario('a forward makes a deleted queue again as an ephemeral one, and is a use of it', async (bench) => {
      const inbox = bench.queue<number>({ ephemeral: { idleMs: bench.briefMs } })
      await inbox.size()
      await gone(bench, inbox)
      await (await nextNow(await filled(bench, 1))).forward(inbox, 1, { ttlMs: 60_000 })
      await bench.throughout(bench.briefMs + 300, async () => (await inbox.size()) === 1, 'the message stays')
      await assert.rejects((await bench.peer(inbox, { ephemeral: false })).size(), SettingsConflictError)
    }),

    steadyScenario(
      'a waiting consumer, a claim, a delay and a time to live each keep an ephemeral queue',
      async (bench) => {
        const waited = bench.queue({ ephemeral: { idleMs: bench.briefMs } })
        const { wait } = await startWaiting(bench.backend, () => ({ wait: receive(waited) }))
        const [claimed, delayed, timed] = [bench.queue(BRIEF), bench.queue(BRIEF), bench.queue(BRIEF)]
        await delayed.enqueue('a', { delayMs: 60_000 })
        for (const queue of [claimed, timed]) await queue.enqueue('a', { ttlMs: 60_000 })
        const held = await nextNow(claimed)
        await bench.throughout(
          bench.briefMs + 300,
          async () => (await bench.backend.queues()).length === 4,
          'all queues stay',
        )
        assert.equal(await held.ack(), 'settled')
        await waited.enqueue('a')
        await wait
      },
    ),

    waitingScenario('publishes keep no ephemeral group alive, but a group keeps its topic', async (bench) => {
      const topic = bench.topic(BRIEF)
      const kept = await topic.group('kept')
      await kept.enqueue('keeps the group', { delayMs: 60_000 })
      await topic.group('left')
      await until('the group is gone', async () => {
        await topic.publish('noise', { ttlMs: 60_000 })
        return (await topic.groups()).length === 1
      })
      await bench.pass(3 * BRIEF.ephemeral.idleMs)
      await assert.rejects(bench.topic({ ephemeral: false }).groups(), SettingsConflictError)
      await topic.publish('last')
      assert.equal((await drainPayloads(kept)).at(-1), 'last')
      assert.deepEqual(await bench.backend.queues(), [kept.name])
    }),

    waitingScenario('enqueues that overlap keep their order while an ephemeral queue is made again', async (bench) => {
      const queue = bench.queue<number>(BRIEF)
      await queue.size()
      await gone(bench, queue)
      const stored: Promise<unknown>[] = []
      for (const payload of range(100)) {
        stored.push(queue.enqueue(payload, { ttlMs: 60_000 }))
        await tick()
      }
      await Promise.all(stored)
      assert.deepEqual(await drainPayloads(queue), range(100))
    }),

    scenario('a full ephemeral group that rejects drops the new message', async (bench) => {
      const topic = bench.topic<number>({ ephemeral, limits: { maxLength: 2 } })
      const group = await topic.group('a')
      for (const payload of range(6)) await topic.publish(payload)
      await assertDepths(group, { ready: 2, droppedTotal: 4 })
      assert.deepEqual(await drainWithGaps(group), [{ type: 'gap', missed: 4 }, 0, 1])
    }),

    scenario('a lasting queue cannot become ephemeral, nor the other way round', async (bench) => {
      const lasting = await filled(bench, 1)
      await assert.rejects((await bench.peer(lasting, { ephemeral })).size(), SettingsConflictError)
      const delivery = await nextNow(lasting)
      await delivery.ack()
      assert.equal((await lasting.outcome(delivery.id)).state, 'done')
      const brief = await filled(bench, 1, { ephemeral })
      await assert.rejects((await bench.peer(brief, { ephemeral: false })).size(), SettingsConflictError)
      assert.equal(await (await bench.peer(brief)).size(), 1)
      await assert.rejects(brief.configure({ retention: { maxOutcomes: 1 } }), { field: 'retention' })
    }),
  ],
}
