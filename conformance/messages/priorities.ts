import assert from 'node:assert/strict'
import type { Queue } from '../../src/queue.ts'
import { crashOnce } from '../doomed.ts'
import { type Bench, type Concern, having, scenario, type WaitingBench, waitingScenario } from '../kit.ts'
import { drainDeliveries, drainPayloads, nextNow, receive } from '../steps.ts'
import { all, range, seeded } from '../wait.ts'

/** Lower numbers come first, and of equal ones the older message. With ageing, waiting counts too. */
export const priorities: Concern = {
  name: 'priorities',
  scenarios: [
    scenario('lower numbers come first, and of equal ones the older message', async (bench) => {
      const queue = bench.queue()
      const entries = range(60).map((n) => ({ payload: `${(n * 7) % 5}-${String(n).padStart(2, '0')}`, n }))
      for (const { payload, n } of entries) await queue.enqueue(payload, { priority: (n * 7) % 5 })
      assert.deepEqual(await drainPayloads(queue), entries.map(({ payload }) => payload).sort())
    }),

    scenario('the messages of a batch are ordered by priority like single ones', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('0 old')
      await queue.enqueueAll([2, 0, 1, 0, 2].map((priority, n) => ({ payload: `${priority} ${n}`, priority })))
      await queue.enqueue('1 new', { priority: 1 })
      assert.deepEqual(await drainPayloads(queue), ['0 old', '0 1', '0 3', '1 2', '1 new', '2 0', '2 4'])
    }),

    scenario('identical payloads stay separate messages', async (bench) => {
      const queue = bench.queue()
      const stored = [
        await queue.enqueue('same'),
        ...(await queue.enqueueAll([{ payload: 'same' }, { payload: 'same' }])),
      ]
      const ids = (await drainDeliveries(queue)).map(({ id }) => id)
      assert.deepEqual(
        ids,
        stored.map(({ id }) => id),
      )
      assert.equal(new Set(ids).size, 3)
    }),

    scenario('priorities are ordered as numbers, not as text', async (bench) => {
      const queue = bench.queue<number>()
      for (const priority of [65_535, 10, 9, 256, 255, 0, 1_000, 65_534]) await queue.enqueue(priority, { priority })
      const deliveries = await drainDeliveries(queue)
      assert.deepEqual(
        deliveries.map(({ payload }) => payload),
        [0, 9, 10, 255, 256, 1_000, 65_534, 65_535],
      )
      assert.ok(deliveries.every(({ payload, priority }) => payload === priority))
    }),

    scenario('a later message with a lower number overtakes waiting messages, but not a claimed one', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([
        { payload: 'a', priority: 5 },
        { payload: 'b', priority: 5 },
      ])
      const held = await nextNow(queue)
      await queue.enqueue('urgent')
      assert.deepEqual(await drainPayloads(queue), ['urgent', 'b'])
      assert.equal(await held.ack(), 'settled')
    }),

    waitingScenario('a message that is requeued with a delay keeps its priority', async (bench) => {
      const queue = await withOneOfEach(bench)
      const first = await nextNow(queue)
      assert.equal(await first.requeue({ delayMs: 20 }), 'settled')
      await bench.pass(60)
      await assertMiddleLast(queue)
    }),

    waitingScenario('a message whose lease has ended keeps its priority', async (bench) => {
      const queue = await withOneOfEach(bench)
      await crashed(bench, queue)
      await assertMiddleLast(queue)
    }),

    scenario('a dead letter that is requeued keeps its priority', async (bench) => {
      const queue = await withOneOfEach(bench)
      const first = await nextNow(queue)
      await first.deadLetter('no')
      assert.equal(await queue.deadLetters.requeue(first.id), true)
      await assertMiddleLast(queue)
    }),

    scenario('priorities outlast the queue object', async (bench) => {
      const queue = await withOneOfEach(bench)
      const peer = await bench.peer(queue)
      await queue.close()
      await assertMiddleLast(peer)
    }),

    waitingScenario(
      'with ageing, a message is overtaken only by those that arrive soon enough after it',
      async (bench) => {
        const queue = bench.queue({ ageing: { stepMs: 100 } })
        await queue.enqueueAll([{ payload: 'low', priority: 3 }, { payload: 'high at once' }])
        await bench.pass(350)
        await queue.enqueue('high, too late')
        assert.deepEqual(await drainPayloads(queue), ['high at once', 'low', 'high, too late'])
      },
    ),

    waitingScenario(
      'with ageing, a message of low priority comes in time although urgent ones keep arriving',
      (bench) => steadyLoad(bench, 3, 40),
    ),

    waitingScenario('with ageing, the order is by arrival time plus priority steps', async (bench) => {
      const stepMs = 10
      const queue = bench.queue<number>({ ageing: { stepMs } })
      const random = seeded(59)
      for (const n of range(60)) {
        await queue.enqueue(n, { priority: Math.floor(random() * 8) })
        await bench.pass(Math.floor(random() * 4))
      }
      const keys = (await drainDeliveries(queue)).map(({ enqueuedAt, priority }) => enqueuedAt + priority * stepMs)
      keys.reduce((last, key) => {
        assert.ok(key >= last - 2, `out of order: ${last} before ${key}`)
        return key
      })
    }),

    waitingScenario(
      'a delayed message ages from the end of its delay, however late the store notices that',
      async (bench) => {
        const queue = bench.queue({ ageing: { stepMs: 50 } })
        await queue.enqueue('low', { priority: 2, delayMs: 50 })
        // Nobody claims or sweeps meanwhile. So the store has not noticed the end of the delay when the other message is stored.
        await bench.pass(250)
        await queue.enqueue('high')
        assert.deepEqual(await drainPayloads(queue), ['low', 'high'])
      },
      having('serverTime'),
    ),

    waitingScenario('a released message keeps its age', async (bench) => {
      const queue = bench.queue({ ageing: { stepMs: 50 } })
      await queue.enqueue('low', { priority: 2 })
      await bench.pass(150)
      const held = await nextNow(queue)
      await queue.enqueue('high')
      assert.equal(await held.requeue(), 'settled')
      assert.deepEqual(await drainPayloads(queue), ['low', 'high'])
    }),

    scenario('ageing that is turned on later also reorders the waiting messages', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([{ payload: 'old' }, { payload: 'old5', priority: 5 }])
      const peer = await bench.peer(queue, { ageing: { stepMs: 60_000 } })
      await peer.enqueue('new9', { priority: 9 })
      assert.deepEqual(await drainPayloads(peer), ['old', 'old5', 'new9'])
    }),

    scenario('ageing changes nothing within one priority', async (bench) => {
      const queue = bench.queue<number>({ ageing: { stepMs: 1 } })
      for (const n of range(30)) await queue.enqueue(n, { priority: 4 })
      const held = await nextNow(queue)
      await held.release()
      assert.deepEqual(await drainPayloads(queue), range(30))
    }),

    waitingScenario('messages above the cap never age, and keep their strict order', async (bench) => {
      const queue = bench.queue({ ageing: { stepMs: 10, cap: 3 } })
      await queue.enqueueAll([
        { payload: '5 old', priority: 5 },
        { payload: '4 old', priority: 4 },
      ])
      await bench.pass(200)
      await queue.enqueueAll([4, 5, 3].map((priority) => ({ payload: `${priority} new`, priority })))
      assert.deepEqual(await drainPayloads(queue), ['3 new', '4 old', '4 new', '5 old', '5 new'])
    }),

    waitingScenario('messages up to the cap age', async (bench) => {
      const queue = bench.queue({ ageing: { stepMs: 20, cap: 3 } })
      await queue.enqueue('3 old', { priority: 3 })
      await bench.pass(150)
      await queue.enqueue('0 new')
      assert.deepEqual(await drainPayloads(queue), ['3 old', '0 new'])
    }),

    waitingScenario('without ageing, no message ever overtakes one with a lower number', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('low', { priority: 1 })
      await bench.pass(150)
      await queue.enqueue('high')
      assert.deepEqual(await drainPayloads(queue), ['high', 'low'])
    }),
  ],
}

/** Makes a queue with 'first' (priority 3) and 'last' (priority 7). */
async function withOneOfEach(bench: Bench) {
  const queue = bench.queue()
  await queue.enqueueAll([
    { payload: 'last', priority: 7 },
    { payload: 'first', priority: 3 },
  ])
  return queue
}

/** Checks that a new message with a priority in between comes after 'first' and before 'last'. */
async function assertMiddleLast(queue: Queue<string>): Promise<void> {
  await queue.enqueue('middle', { priority: 5 })
  const deliveries = await drainDeliveries(queue)
  assert.deepEqual(
    deliveries.map(({ payload, priority }) => [payload, priority]),
    [
      ['first', 3],
      ['middle', 5],
      ['last', 7],
    ],
  )
}

/** Claims the next message with a consumer that then dies. */
async function crashed(bench: WaitingBench, queue: Queue<string>): Promise<void> {
  const { id } = await crashOnce(bench, queue)

  const again = await eventuallyClaimed(queue, id)
  assert.equal(again.attempt, 2)
  assert.equal(await again.release(), 'settled')
}

/** Claims messages until it gets this one, and releases the others. */
async function eventuallyClaimed(queue: Queue<string>, id: string) {
  const others: Awaited<ReturnType<typeof nextNow>>[] = []
  for (;;) {
    const delivery = await receive(queue)
    if (delivery.id === id) {
      for (const other of others) assert.equal(await other.release(), 'settled')
      return delivery
    }
    others.push(delivery)
  }
}

async function steadyLoad(bench: WaitingBench, priority: number, stepMs: number): Promise<void> {
  const queue = bench.queue({ ageing: { stepMs } })
  await queue.enqueueAll(range(5).map((n) => ({ payload: `high ${n}` })))
  await queue.enqueue('low', { priority })
  const low = (await all(queue.peek())).find(({ payload }) => payload === 'low')
  const bound = (low?.enqueuedAt ?? 0) + priority * stepMs
  for (;;) {
    // Two urgent messages arrive for each that is handled, so there is always one.
    await queue.enqueueAll([{ payload: 'high' }, { payload: 'high' }])
    const delivery = await receive(queue)
    await delivery.ack()
    if (delivery.payload === 'low') return
    assert.ok(delivery.enqueuedAt <= bound + 2, 'the low one starves')
    await bench.pass(1)
  }
}
