/**
 * `perKey.maxLength`: one key neither fills a queue nor pushes out the messages of another, whichever way its messages come in.
 */
import assert from 'node:assert/strict'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import { QueueFullError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import { type Bench, type Concern, having, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, assertDepths, drainPayloads, nextNow } from '../steps.ts'
import { all, range } from '../wait.ts'

const LATER = { delayMs: 60_000 }
const DROP = { whenFull: 'dropOldest' } as const

/** The first letter of an id is the key of its message. */
function entries(ids: string, options: object = {}) {
  return ids.split(' ').map((id) => ({ id, payload: id, key: id[0] as string, ...options }))
}

async function filled(bench: Bench, maxLength: number, ids: string, limits: QueueOptions<string>['limits'] = {}) {
  const queue = bench.queue({ perKey: { maxLength }, limits })
  await queue.enqueueAll(entries(ids))
  return queue
}

/** Without a key, the limit must be one of the whole queue. */
function fullFor(key: string | undefined): (error: unknown) => boolean {
  return (error) => error instanceof QueueFullError && error.key === key
}

async function assertRoom(queue: Queue<string>, key: string, room: number): Promise<void> {
  for (const _ of range(room)) await queue.enqueue('fits', { key })
  await assert.rejects(queue.enqueue('too much', { key }), fullFor(key))
}

async function assertReady(queue: Queue<string>, ids: string): Promise<void> {
  assert.equal((await drainPayloads(queue)).sort().join(' '), ids)
}

const ENDS: Readonly<Record<string, (queue: Queue<string>) => Promise<unknown>>> = {
  'is cancelled': (queue) => queue.cancel('a1'),
  'is purged': (queue) => queue.purge({ state: 'delayed' }),
  'is replaced by one of another key': (queue) => queue.enqueue('b', { id: 'a1', key: 'b', ifExists: 'replace' }),
  'is retried and done': (queue) => queue.retry('a1').then(async () => (await nextNow(queue)).ack()),
}

export const roomOfKeys: Concern = {
  name: 'the room of each key',
  needs: having('keyLengths'),
  scenarios: [
    scenario('a full key is refused, while other keys and messages without a key go on', async (bench) => {
      const queue = await filled(bench, 2, 'a1 a2')
      await assert.rejects(queue.enqueue('a3', { key: 'a' }), {
        ...{ code: 'ERR_MILLRACE_QUEUE_FULL', queue: queue.name, key: 'a', limit: 'maxLength', maximum: 2 },
        message: /is full for the key .*perKey\.maxLength is 2/,
      })
      await assertRoom(queue, 'b', 2)
      await queue.enqueueAll(range(3).map(() => ({ payload: 'no key' })))
      await assertDepths(queue, { ready: 7 })
    }),

    scenario('a batch is refused as a whole if one of its keys has no room', async (bench) => {
      const queue = await filled(bench, 2, 'a1')
      await assert.rejects(queue.enqueueAll(entries('b1 a2 a3')), fullFor('a'))
      await assertReady(queue, 'a1')
    }),

    scenario('producers that enqueue at once fill a key exactly', async (bench) => {
      const queue = await filled(bench, 5, 'b1')
      const producers = [queue, await bench.peer(queue)]
      const add = (producer: Queue<string>, n: number) => producer.enqueue('a', { key: 'a', ...(n % 2 && LATER) })
      const results = await Promise.allSettled(range(6).flatMap((n) => producers.map((each) => add(each, n))))
      assert.equal(results.filter(({ status }) => status === 'fulfilled').length, 5)
      await assertDepth(queue, { enqueuedTotal: 6 })
    }),

    scenario('claims, retries and delayed messages take room, and dead letters do not', async (bench) => {
      const queue = await filled(bench, 4, 'a1 a2 a3')
      await (await nextNow(queue)).deadLetter('broken')
      await (await nextNow(queue)).requeue(LATER)
      await nextNow(queue)
      await queue.enqueueAll(entries('a4', LATER))
      await assertDepths(queue, { delayed: 2, claimed: 1, dead: 1 })
      await assertRoom(queue, 'a', 1)
    }),

    ...Object.entries(ENDS).map(([way, end]) =>
      scenario(`a delayed message that ${way} makes room for exactly one more`, async (bench) => {
        const queue = bench.queue({ perKey: { maxLength: 2 } })
        await queue.enqueueAll(entries('a1', LATER))
        await end(queue)
        await assertRoom(queue, 'a', 2)
      }),
    ),

    waitingScenario('a message counts once when its delay ends', async (bench) => {
      const queue = bench.queue({ perKey: { maxLength: 2 } })
      await queue.enqueueAll(entries('a1', { delayMs: 5 }))
      await queue.receive()
      await assertRoom(queue, 'a', 1)
    }),

    scenario('a full key still answers duplicate, and lets a message replace its own', async (bench) => {
      const queue = await filled(bench, 1, 'a1 b1')
      assert.equal((await queue.enqueue('again', { id: 'a1', key: 'a' })).status, 'duplicate')
      assert.equal((await queue.enqueue('new', { id: 'a1', key: 'a', ifExists: 'replace' })).status, 'replaced')
      await assert.rejects(queue.enqueue('moved', { id: 'b1', key: 'a', ifExists: 'replace' }), fullFor('a'))
      await assertReady(queue, 'b1 new')
    }),

    scenario(
      'a follow-up needs room of its own, and counts once when it takes its place',
      async (bench) => {
        const queue = await filled(bench, 3, 'a1 a2')
        const [first] = [await nextNow(queue), await nextNow(queue)]
        await queue.enqueueAll(entries('a1', { ifExists: 'again' }))
        await assert.rejects(queue.enqueueAll(entries('a2', { ifExists: 'again' })), fullFor('a'))
        await first.ack()
        await assertRoom(queue, 'a', 1)
      },
      having('followUps'),
    ),

    scenario('a forward into a full key is refused, unless the forwarded message makes the room', async (bench) => {
      const [queue, target] = [await filled(bench, 1, 'a1'), await filled(bench, 1, 'a1')]
      const delivery = await nextNow(queue)
      await assert.rejects(delivery.forward(target, 'next', { key: 'a' }), fullFor('a'))
      assert.equal(await delivery.forward(queue, 'next', { key: 'a' }), 'settled')
      await assertRoom(queue, 'a', 0)
      await assertReady(target, 'a1')
    }),

    scenario('a dead letter stays dead while its key is full', async (bench) => {
      const queue = await filled(bench, 1, 'a1')
      await (await nextNow(queue)).deadLetter('broken')
      await queue.enqueueAll(entries('a2'))
      await assert.rejects(queue.deadLetters.requeue('a1'), fullFor('a'))
      await assert.rejects(queue.retry('a1'), fullFor('a'))
      await assertDepths(queue, { ready: 1, dead: 1 })
    }),

    scenario(
      'a group with a full key makes dead letters of those copies alone',
      async (bench) => {
        const topic = bench.topic()
        const [small, large] = [await topic.group('small', { perKey: { maxLength: 2 } }), await topic.group('large')]
        for (const { id, key } of entries('a1 a2 a3 b1 a4')) await topic.publish(id, { id, key })
        const letters = (await all(small.deadLetters)).map(({ id, reason }) => `${id}: ${reason}`)
        assert.deepEqual(
          letters,
          ['a3', 'a4'].map((id) => `${id}: the queue had no room for it within perKey.maxLength`),
        )
        await assertReady(small, 'a1 a2 b1')
        await assertReady(large, 'a1 a2 a3 a4 b1')
      },
      having('topics'),
    ),

    scenario('with dropOldest a key drops its own oldest messages, whatever their priorities', async (bench) => {
      const queue = await filled(bench, 4, 'b1', DROP)
      for (const [index, priority] of [9, 0, 5, 0].entries()) await queue.enqueueAll(entries(`a${index}`, { priority }))
      await queue.enqueueAll(entries('a4 a5 a6'))
      await assertDepth(queue, { droppedTotal: 3 })
      await assertReady(queue, 'a3 a4 a5 a6 b1')
    }),

    scenario('with dropOldest a key without enough ready messages is refused, and drops nothing', async (bench) => {
      const queue = await filled(bench, 3, 'a1 a2 b1', DROP)
      await nextNow(queue)
      await queue.enqueueAll(entries('a3', LATER))
      await assert.rejects(queue.enqueueAll(entries('a4 a5')), fullFor('a'))
      await assertReady(queue, 'a2 b1')
    }),

    scenario('with dropOldest a requeued dead letter pushes out no message of its key', async (bench) => {
      const queue = await filled(bench, 1, 'a1', DROP)
      await (await nextNow(queue)).deadLetter('broken')
      await queue.enqueueAll(entries('b1 a2'))
      await assert.rejects(queue.deadLetters.requeue('a1'), fullFor('a'))
      await assertReady(queue, 'a2 b1')
    }),

    ...[{ maxLength: 4 }, { maxBytes: 16 }].map((limit) =>
      scenario(`at ${Object.keys(limit)} of the queue, each key drops only as much as it adds`, async (bench) => {
        const queue = await filled(bench, 10, 'b1 b2 a1 a2', { ...limit, ...DROP })
        await queue.enqueueAll(entries('a3'))
        await queue.enqueueAll(entries('b3 a4'))
        await assert.rejects(queue.enqueueAll(entries('b4 c1')), fullFor(undefined))
        await assert.rejects(queue.enqueue('no'), fullFor(undefined))
        await assertReady(queue, 'a3 a4 b2 b3')
      }),
    ),

    ...[{}, { perKey: {} }].map((before) =>
      scenario(
        `a new limit counts what a queue with ${JSON.stringify(before)} holds, and can be lifted`,
        async (bench) => {
          const queue = bench.queue(before)
          await queue.enqueueAll([...entries('a1'), ...entries('a2 a3', LATER)])
          await queue.configure({ perKey: { maxLength: 4 } })
          await assertRoom(queue, 'a', 1)
          await queue.configure({ perKey: { maxLength: null } })
          await queue.cancel('a2')
          await queue.enqueueAll(entries('a4 a5', LATER))
          await queue.configure({ perKey: { maxLength: 6 } })
          await assertRoom(queue, 'a', 1)
        },
      ),
    ),

    scenario('stats name the ten keys with the most ready messages, and follow each change', async (bench) => {
      const queue = bench.queue({ perKey: {} })
      const backlogs = [...'lkjihgfedcba'].map((key, index) => ({ key, ready: 13 - index }))
      await queue.enqueueAll([...entries('x1'), ...entries('y1 y2', LATER), ...range(2).map(() => ({ payload: '' }))])
      assert.equal((await queue.stats()).largestKeys, undefined)
      for (const { key, ready } of backlogs)
        await queue.enqueueAll(range(ready).map((n) => ({ id: key + n, payload: '', key })))
      await assertDepth(queue, { largestKeys: backlogs.slice(0, 10) })
      for (const n of range(12)) await queue.cancel(`l${n}`)
      await queue.pause({ key: 'k' })
      await assertDepth(queue, { largestKeys: backlogs.slice(1, 11) })
      await queue.configure({ perKey: null })
      assert.equal((await queue.stats()).largestKeys, undefined)
    }),
  ],
}
