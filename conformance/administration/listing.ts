import assert from 'node:assert/strict'
import type { Queue } from '../../src/queue.ts'
import { type Bench, type Concern, scenario } from '../kit.ts'
import { assertDepth, drainDeliveries, drainPayloads, enqueueMany, makeDeadLetters, nextNow } from '../steps.ts'
import { isAboutNow } from '../time.ts'
import { all, callsOf, range, soon } from '../wait.ts'

/** Listings show each message once, in order, and change nothing. */
export const listing: Concern = {
  name: 'listing',
  scenarios: [
    scenario('peek() shows the ready messages in the order of delivery, and claims none', async (bench) => {
      const queue = await filled(bench, 250)
      const shown = (await all(queue.peek({ state: 'ready' }))).map(({ payload }) => payload)
      await assertDepth(queue, { ready: 250, claimed: 0 })
      const deliveries = await drainDeliveries(queue)
      assert.deepEqual(
        shown,
        deliveries.map(({ payload }) => payload),
      )
      assert.ok(deliveries.every(({ attempt, deliveryCount }) => attempt === 1 && deliveryCount === 1))
    }),

    scenario('a listing makes one call for each page', async (bench) => {
      const queue = await filled(bench, 250)
      assert.equal((await all(queue.peek({ state: 'ready' }))).length, 250)
      assert.ok(callsOf(bench.backend, 'list') <= 4, `${callsOf(bench.backend, 'list')} reads of 250 messages`)
    }),

    scenario('a listing with a limit reads no more than it needs', async (bench) => {
      const queue = await filled(bench, 250)
      assert.equal((await all(queue.peek({ limit: 120 }))).length, 120)
      const reads = callsOf(bench.backend, 'list')
      assert.equal((await all(queue.peek({ limit: 5 }))).length, 5)
      assert.equal(callsOf(bench.backend, 'list'), reads + 1)
      assert.equal((await all(queue.peek({ limit: 1_000 }))).length, 250)
    }),

    scenario('a listing whose loop is left reads no further', async (bench) => {
      const queue = await filled(bench, 250)
      for await (const { payload } of queue.peek()) if (payload === (await firstOf(queue))) break
      const reads = callsOf(bench.backend, 'list')
      assert.ok(reads <= 2, `${reads} reads for one message`)
    }),

    scenario('a listing of all states shows each message once, with its state', async (bench) => {
      const queue = bench.queue({ consumer: 'worker 7' })
      await queue.enqueueAll(range(5).map((n) => ({ id: String(n), payload: String(n) })))
      await queue.enqueue('d', { id: 'd', delayMs: 60_000 })
      const held = await nextNow(queue)
      const shown = await all(queue.peek())
      assert.deepEqual(shown.map(({ id, state }) => `${id} ${state}`).sort(), [
        '0 claimed',
        '1 ready',
        '2 ready',
        '3 ready',
        '4 ready',
        'd delayed',
      ])
      const byId = new Map(shown.map((message) => [message.id, message]))
      const [claimed, delayed, ready] = [byId.get('0'), byId.get('d'), byId.get('1')]
      assert.equal(claimed?.consumer, 'worker 7')
      assert.ok(Math.abs((claimed.leaseExpiresAt ?? 0) - held.leaseExpiresAt) < 30_000)
      assert.equal(claimed.deliveryCount, 1)
      const dueInMs = (delayed?.dueAt ?? 0) - (delayed?.enqueuedAt ?? 0)
      assert.ok(Math.abs(dueInMs - 60_000) < 100, `due ${dueInMs} ms after it was enqueued`)
      assert.deepEqual([ready?.dueAt, ready?.leaseExpiresAt, ready?.consumer], [undefined, undefined, undefined])
      assert.ok(shown.every(({ enqueuedAt }) => isAboutNow(enqueuedAt)))
    }),

    scenario('a listing says when a message was claimed, and why its last attempt failed', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll(['fresh', 'failed'].map((id) => ({ id, payload: id, priority: id === 'fresh' ? 1 : 0 })))
      for (const reason of ['first', 'last']) await (await nextNow(queue)).requeue({ reason })
      const [failed, fresh] = await all(queue.peek())
      assert.deepEqual([failed?.id, failed?.lastError, failed?.claimedAt], ['failed', 'last', undefined])
      assert.deepEqual([fresh?.id, fresh?.lastError, fresh?.claimedAt], ['fresh', undefined, undefined])
      const held = await nextNow(queue)
      const [claimed] = await all(queue.peek({ state: 'claimed' }))
      assert.deepEqual([claimed?.id, claimed?.lastError, claimed?.attempt], ['failed', 'last', 3])
      const { claimedAt = 0, enqueuedAt = 0, leaseExpiresAt = 0 } = claimed ?? {}
      assert.ok(claimedAt >= enqueuedAt && claimedAt < leaseExpiresAt, `claimed at ${claimedAt}`)
      await held.requeue({ delayMs: 60_000, countAttempt: false, reason: 'put off' })
      const [delayed] = await all(queue.peek({ state: 'delayed' }))
      assert.deepEqual([delayed?.lastError, delayed?.claimedAt], ['last', undefined])
    }),

    scenario('delayed messages are listed in the order in which they become due', async (bench) => {
      const queue = bench.queue()
      for (const delayMs of [300_000, 100_000, 200_000]) await queue.enqueue(String(delayMs), { delayMs })
      const shown = await all(queue.peek({ state: 'delayed' }))
      assert.deepEqual(
        shown.map(({ payload }) => payload),
        ['100000', '200000', '300000'],
      )
    }),

    scenario('a listing shows a message once although others come and go between its pages', async (bench) => {
      const queue = await filled(bench, 300)
      const peer = await bench.peer(queue)
      const stays = new Set((await all(peer.peek())).slice(150).map(({ id }) => id))
      const seen: string[] = []
      let n = 0
      for await (const { id } of queue.peek()) {
        seen.push(id)
        n += 1
        if (n <= 150 && n % 3 === 0) await (await nextNow(peer)).ack()
        if (n % 50 === 0) await peer.enqueue('new', { priority: 0 })
      }
      assert.equal(new Set(seen).size, seen.length, 'a message was all twice')
      const missed = [...stays].filter((id) => !seen.includes(id))
      assert.deepEqual(missed, [])
    }),

    scenario('a listing of an empty queue is empty', async (bench) => {
      const queue = bench.queue()
      assert.deepEqual(await all(queue.peek()), [])
      assert.deepEqual(await all(queue.deadLetters), [])
    }),

    scenario('requeueAll() requeues all dead letters, however many pages they fill', async (bench) => {
      const queue = await dead(bench, 250)
      assert.equal(await queue.deadLetters.requeueAll(), 250)
      await assertDepth(queue, { dead: 0, ready: 250 })
      const deliveries = await drainDeliveries(queue)
      assert.deepEqual(
        deliveries.map(({ payload }) => payload),
        range(250).map(String),
      )
      assert.ok(deliveries.every(({ attempt, deliveryCount }) => attempt === 1 && deliveryCount === 1))
      assert.equal(await queue.deadLetters.requeueAll(), 0)
    }),

    scenario('a requeued dead letter comes behind the messages that wait already', async (bench) => {
      const queue = bench.queue()
      await makeDeadLetters(queue, ['x', 'y'])
      await queue.enqueue('there already')
      await queue.deadLetters.requeueAll()
      await queue.enqueue('newer')
      assert.deepEqual(await drainPayloads(queue), ['there already', 'x', 'y', 'newer'])
    }),

    scenario('the filter of requeueAll() is called once for each dead letter, and decides', async (bench) => {
      const queue = await dead(bench, 230)
      const shown: string[] = []
      const count = await queue.deadLetters.requeueAll(({ id, reason }) => {
        assert.equal(reason, 'for good')
        shown.push(id)
        return Number(id) % 3 === 0
      })
      assert.equal(count, 77)
      assert.deepEqual(shown, range(230).map(String))
      await assertDepth(queue, { dead: 153, ready: 77 })
      const left = (await all(queue.deadLetters)).map(({ id }) => Number(id))
      assert.deepEqual(
        left,
        range(230).filter((n) => n % 3 !== 0),
      )
    }),

    scenario('the filter of purgeAll() decides which dead letters are deleted', async (bench) => {
      const queue = await dead(bench, 130)
      assert.equal(await queue.deadLetters.purgeAll(({ payload }) => payload?.endsWith('7') === true), 13)
      await assertDepth(queue, { dead: 117, purgedTotal: 13 })
      assert.equal((await queue.enqueue('again', { id: '7' })).status, 'enqueued')
      assert.equal((await queue.enqueue('again', { id: '8' })).status, 'duplicate')
      assert.equal(await queue.deadLetters.purgeAll(), 117)
      await assertDepth(queue, { dead: 0, ready: 1, purgedTotal: 130 })
    }),

    scenario('a filter that throws ends the call, which changes nothing more', async (bench) => {
      const queue = await dead(bench, 10)
      const error = new Error('filter')
      const failing = queue.deadLetters.purgeAll(() => {
        throw error
      })
      await assert.rejects(failing, (rejected) => rejected === error)
      await assertDepth(queue, { dead: 10 })
    }),

    scenario('requeueAll() requeues the present dead letters once, although they die again at once', async (bench) => {
      const queue = await dead(bench, 250)
      const peer = await bench.peer(queue)
      const page = bench.backend.inject({
        verb: 'deadLetters',
        kind: 'hold-request',
        nth: 2,
        times: Number.POSITIVE_INFINITY,
      })
      const requeued = queue.deadLetters.requeueAll()
      await soon('the first page is requeued', page.reached)
      // All at once, because the engine gives up a call after ten seconds.
      await Promise.all(range(100).map(async () => (await nextNow(peer)).deadLetter('again')))
      await assertDepth(peer, { ready: 0, dead: 250 })
      page.release()
      assert.equal(await soon('it ends', requeued), 250)
      await assertDepth(peer, { ready: 150, dead: 100 })
    }),

    scenario('when two processes call requeueAll() together, each dead letter is counted once', async (bench) => {
      const queue = await dead(bench, 150)
      const peer = await bench.peer(queue)
      const [first, second] = await Promise.all([queue.deadLetters.requeueAll(), peer.deadLetters.requeueAll()])
      assert.equal(first + second, 150)
      await assertDepth(queue, { ready: 150, dead: 0 })
      assert.equal(new Set(await drainPayloads(queue)).size, 150)
    }),
  ],
}

async function filled(bench: Bench, count: number) {
  const queue = bench.queue()
  await enqueueMany(
    queue,
    bench.features,
    range(count).map((n) => ({ payload: String(n), priority: n % 3 })),
  )
  return queue
}

async function dead(bench: Bench, count: number) {
  const queue = bench.queue()
  const ids = range(count).map(String)
  const size = Math.min(bench.features.maxBatch, count)
  for (let from = 0; from < count; from += size) await makeDeadLetters(queue, ids.slice(from, from + size))
  return queue
}

async function firstOf(queue: Queue<string>): Promise<string | undefined> {
  const [first] = await all(queue.peek({ limit: 1 }))
  return first?.payload
}
