/**
 * Topics: each group gets every message, and no group holds up another.
 */

import assert from 'node:assert/strict'
import { bytes } from '../../src/contract/codecs/codec.ts'
import { ClosedError, LimitError } from '../../src/contract/errors/errors.ts'
import { consume } from '../../src/sinks/consume.ts'
import { Topic } from '../../src/topic.ts'
import { type Bench, type Concern, having, scenario } from '../kit.ts'
import { assertDepths, drainPayloads, drainWithGaps, nextNow, receive, recorded } from '../steps.ts'
import { all, range, soon, startWaiting, until } from '../wait.ts'

async function twoGroups(bench: Bench) {
  const topic = bench.topic()
  return { topic, a: await topic.group('a'), b: await topic.group('b') }
}

export const topics: Concern = {
  name: 'topics',
  needs: having('topics'),
  scenarios: [
    scenario('each group gets every message, and its consumers share them', async (bench) => {
      const [one, two] = [bench.topic<number>(), bench.topic<number>({ backend: await bench.client() })]
      await one.group('a')
      await two.group('b')
      await Promise.all(range(40).map((payload) => one.publish(payload)))
      const read = async (topic: Topic<number>, group: string) =>
        (await all(topic.source({ group, until: 'empty', autoAck: true }))).map(({ payload }) => payload)
      const [first, second, other] = await Promise.all([read(one, 'a'), read(two, 'a'), read(one, 'b')])
      assert.deepEqual(
        [...first, ...second].sort((x, y) => x - y),
        range(40),
      )
      assert.deepEqual(other, range(40))
    }),

    scenario('one publish wakes the waiting consumers of all groups', async (bench) => {
      const { a, b } = await twoGroups(bench)
      const waits = [
        ...(await startWaiting(bench.backend, () => [receive(a)])),
        ...(await startWaiting(bench.backend, () => [receive(b)])),
      ]
      await bench.topic({ backend: await bench.client() }).publish('news')
      for (const wait of waits) assert.equal((await wait).payload, 'news')
    }),

    scenario('a new group begins with the next publish, although the store is slow to make it', async (bench) => {
      const topic = bench.topic()
      await topic.publish('before')
      const joining = bench.backend.inject({ verb: 'settings', kind: 'hold-request' })
      topic.source({ group: 'late' })
      const published = [topic.publish('first'), topic.publish('second')]
      await soon('the join', joining.reached)
      joining.release()
      await Promise.all(published)
      assert.deepEqual(await drainPayloads(await topic.group('late')), ['first', 'second'])
    }),

    scenario('a group retries and dead-letters by itself', async (bench) => {
      const topic = bench.topic()
      const [strict, other] = [await topic.group('strict', { maxDeliveries: 1 }), await topic.group('other')]
      await topic.publish('news')
      for (const group of [strict, other]) await (await nextNow(group)).requeue()
      await assertDepths(strict, { dead: 1 })
      assert.equal((await nextNow(other)).attempt, 2)
    }),

    scenario('each copy has the options of the publish', async (bench) => {
      const { topic, a, b } = await twoGroups(bench)
      await topic.publish('later', { delayMs: 60_000 })
      await topic.publish('now', { id: 'n', priority: 3, key: 'k', headers: { trace: 't' } })
      for (const group of [a, b]) {
        const { id, priority, key, headers } = await nextNow(group)
        assert.deepEqual([id, priority, key, { ...headers }], ['n', 3, 'k', { trace: 't' }])
        await assertDepths(group, { claimed: 1, delayed: 1 })
      }
    }),

    scenario('a new group takes the settings that its process leaves out from the topic', async (bench) => {
      const topic = bench.topic({ codec: bytes(), maxDeliveries: 1 })
      await topic.publish(Uint8Array.of(0))
      const group = await bench.topic({ backend: await bench.client() }).group('a')
      await topic.publish(Uint8Array.of(255))
      const delivery = await nextNow(group)
      assert.deepEqual(delivery.payload, Uint8Array.of(255))
      await delivery.requeue()
      await assertDepths(group, { dead: 1 })
    }),

    scenario('an id is stored once in each group', async (bench) => {
      const { topic, a } = await twoGroups(bench)
      const publish = async () => (await topic.publish('news', { id: 'n' })).status
      assert.deepEqual([await publish(), await publish()], ['enqueued', 'duplicate'])
      const c = await topic.group('c')
      assert.equal(await publish(), 'enqueued')
      for (const group of [a, c]) await assertDepths(group, { ready: 1 })
    }),

    scenario('a publish whose answer is lost stores once', async (bench) => {
      const { topic, a, b } = await twoGroups(bench)
      bench.backend.inject({ verb: 'enqueue', kind: 'fail-reply' })
      assert.equal((await topic.publish('news')).status, 'enqueued')
      for (const group of [a, b]) await assertDepths(group, { ready: 1 })
    }),

    scenario('no group gets a payload that is too large for the topic', async (bench) => {
      const { a } = await twoGroups(bench)
      await assert.rejects(bench.topic().publish('x'.repeat(1_048_576)), LimitError)
      await assertDepths(a, { enqueuedTotal: 0 })
    }),

    scenario('a full group that drops says how many it has missed, once', async (bench) => {
      const topic = bench.topic<number>()
      const slow = await topic.group('slow', { limits: { maxLength: 2, whenFull: 'dropOldest' } })
      const other = await topic.group('other')
      for (const payload of range(6)) await topic.publish(payload)
      bench.backend.inject({ verb: 'claim', kind: 'fail-reply' })
      assert.deepEqual(await drainWithGaps(slow), [{ type: 'gap', missed: 4 }, 4, 5])
      assert.deepEqual(await drainWithGaps(await topic.group('slow')), [])
      assert.deepEqual(await drainWithGaps(other), range(6))
      await assertDepths(slow, { droppedTotal: 4 })
    }),

    ...Object.entries({ maxLength: 1, maxBytes: 5, maxPayloadBytes: 5 }).map(([limit, most]) =>
      scenario(`a group that rejects makes a dead letter of a message beyond ${limit}`, async (bench) => {
        const topic = bench.topic()
        const [full, other] = [await topic.group('full', { limits: { [limit]: most } }), await topic.group('other')]
        await topic.publish('a')
        await topic.publish('too much')
        const [letter] = await all(full.deadLetters)
        assert.deepEqual(
          [letter?.payload, letter?.reason],
          ['too much', `the queue had no room for it within ${limit}`],
        )
        await assertDepths(full, { ready: 1, dead: 1 })
        assert.deepEqual(await drainWithGaps(full), [{ type: 'gap', missed: 1 }, 'a'])
        assert.deepEqual(await drainPayloads(other), ['a', 'too much'])
      }),
    ),

    scenario('a group that is full of claims drops the new message', async (bench) => {
      const topic = bench.topic({ limits: { maxLength: 1, whenFull: 'dropOldest' } })
      const group = await topic.group('a')
      await topic.publish('held')
      const held = await nextNow(group)
      await topic.publish('new')
      await assertDepths(group, { claimed: 1, droppedTotal: 1 })
      assert.equal(await held.ack(), 'settled')
    }),

    scenario('a removed group leaves nothing, and a look at it does not bring it back', async (bench) => {
      const { topic, a, b } = await twoGroups(bench)
      const peer = await bench.peer(a, { perKey: {} })
      for (const key of ['x', 'y']) await topic.publish(key, { key })
      await (await nextNow(peer)).deadLetter('no')
      assert.deepEqual([await topic.removeGroup('a'), await topic.removeGroup('a')], [true, false])
      await assert.rejects(a.stats(), ClosedError)
      await topic.publish('z')
      await assertDepths(peer, { enqueuedTotal: 0 })
      assert.deepEqual(await topic.groups(), ['b'])
      assert.deepEqual(await bench.backend.queues(), [b.name])
      assert.deepEqual((await bench.leftovers(a)) ?? [], [])
      await assertDepths(b, { ready: 3 })
    }),

    scenario('a consumer whose group another process removes makes it again, and emits a gap', async (bench) => {
      const source = bench.topic().source({ group: 'a' })
      const events = recorded(source)
      const { next } = await startWaiting(bench.backend, () => ({ next: source[Symbol.asyncIterator]().next() }))
      const other = bench.topic({ backend: await bench.client() })
      await other.removeGroup('a')
      await until('the gap', () => events.some((event) => event.type === 'gap' && event.missed === undefined))
      await other.publish('news')
      assert.equal((await soon('the message', next)).value?.payload, 'news')
    }),

    scenario('a group that is made again takes no old ack', async (bench) => {
      const { topic, a } = await twoGroups(bench)
      await topic.publish('old', { id: 'n' })
      const old = await nextNow(a)
      await bench.topic().removeGroup('a')
      await topic.group('a')
      await topic.publish('new', { id: 'n' })
      const fresh = await nextNow(a)
      assert.deepEqual([await old.ack(), await fresh.ack()], ['stale', 'settled'])
    }),

    scenario('names with slashes and braces keep topics and groups apart', async ({ backend }) => {
      const names = [
        ['a', 'b/c'],
        ['a/b', 'c'],
        ['a%2Fb', 'c'],
        ['{a}', '}%7B:é'],
      ] as const
      const opened = names.map(([name, group]) => ({ topic: new Topic(name, { backend }), group }))
      for (const { topic, group } of opened) await topic.group(group)
      for (const { topic } of opened) await topic.publish(topic.name)
      for (const { topic, group } of opened) {
        assert.deepEqual(await topic.groups(), [group])
        assert.deepEqual(await drainPayloads(await topic.group(group)), [topic.name])
      }
    }),

    scenario('a close releases what the consumers hold, and the groups stay', async (bench) => {
      const { topic, a } = await twoGroups(bench)
      await topic.publish('first')
      await nextNow(a)
      const ended = assert.rejects(
        consume(topic.source({ group: 'c' }), () => {}),
        ClosedError,
      )
      assert.equal((await topic.close({ graceMs: 0 })).released, 1)
      await ended
      await assert.rejects(topic.publish('closed'), ClosedError)
      assert.throws(() => topic.source({ group: 'a' }), ClosedError)
      const again = bench.topic()
      await again.publish('second')
      assert.deepEqual(await drainPayloads(await again.group('a')), ['first', 'second'])
    }),
  ],
}
