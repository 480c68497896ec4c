import assert from 'node:assert/strict'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import { LimitError, QueueFullError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import { type Bench, type Concern, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, drainPayloads, makeDeadLetters, nextNow } from '../steps.ts'
import { all, range } from '../wait.ts'

/** A queue counts messages and bytes exactly, and keeps its limits. */
export const limits: Concern = {
  name: 'limits',
  scenarios: [
    scenario("a full queue with whenFull 'reject' refuses new messages and keeps the others", async (bench) => {
      const queue = await full(bench, { maxLength: 3 }, ['a', 'b', 'c'])
      await assert.rejects(queue.enqueue('d'), (error) => isFull(error, 'maxLength', 3))
      await assertDepth(queue, { ready: 3, enqueuedTotal: 3, droppedTotal: 0 })
      assert.deepEqual(await drainPayloads(queue), ['a', 'b', 'c'])
    }),

    scenario('a batch that does not fit as a whole is refused as a whole', async (bench) => {
      const queue = await full(bench, { maxLength: 3 }, ['a', 'b'])
      const batch = [{ payload: 'c', id: 'c' }, { payload: 'd' }]
      await assert.rejects(queue.enqueueAll(batch), (error) => isFull(error, 'maxLength', 3))
      await assertDepth(queue, { ready: 2, enqueuedTotal: 2 })
      assert.deepEqual(await queue.enqueue('c', { id: 'c' }), { id: 'c', status: 'enqueued' })
    }),

    scenario('ready, delayed and claimed messages take room, and dead letters do not', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 3 } })
      await makeDeadLetters(queue, ['x'])
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }, { payload: 'c', delayMs: 60_000 }])
      await nextNow(queue)
      await assertDepth(queue, { ready: 1, delayed: 1, claimed: 1, dead: 1 })
      await assert.rejects(queue.enqueue('d'), QueueFullError)
    }),

    ...(['ack', 'deadLetter', 'forward', 'cancel', 'purge', 'take'] as const).map((way) =>
      scenario(`a message that ends by ${way} makes room for exactly one more`, async (bench) => {
        const queue = await full(bench, { maxLength: 2, maxBytes: 100 }, ['x'.repeat(40), 'y'.repeat(40)])
        await goes(bench, queue, way)
        await queue.enqueue('z'.repeat(40))
        await assert.rejects(queue.enqueue('too much'), QueueFullError)
        await assertDepth(queue, { ready: 2 })
      }),
    ),

    scenario('a full queue still answers duplicate', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 2 } })
      await queue.enqueueAll(['a', 'b'].map((id) => ({ id, payload: id })))
      assert.deepEqual(await queue.enqueue('a', { id: 'a' }), { id: 'a', status: 'duplicate' })
      const batch = ['b', 'a', 'b'].map((id) => ({ id, payload: id }))
      const statuses = (await queue.enqueueAll(batch)).map(({ status }) => status)
      assert.deepEqual(statuses, ['duplicate', 'duplicate', 'duplicate'])
      await assertDepth(queue, { ready: 2, enqueuedTotal: 2 })
    }),

    scenario('a requeue, a release and the end of a lease need no room', async (bench) => {
      const queue = await full(bench, { maxLength: 2 }, ['a', 'b'])
      assert.equal(await (await nextNow(queue)).requeue({ delayMs: 1 }), 'settled')
      assert.equal(await (await nextNow(queue)).release(), 'settled')
      await assert.rejects(queue.enqueue('c'), QueueFullError)
    }),

    scenario(
      "a full queue with whenFull 'dropOldest' keeps the newest messages, and counts the dropped ones",
      async (bench) => {
        const queue = await full(bench, { maxLength: 3, whenFull: 'dropOldest' }, ['a', 'b', 'c'])
        await queue.enqueue('d')
        await queue.enqueueAll([{ payload: 'e' }, { payload: 'f' }])
        await assertDepth(queue, { ready: 3, droppedTotal: 3, enqueuedTotal: 6 })
        assert.deepEqual(await drainPayloads(queue), ['d', 'e', 'f'])
      },
    ),

    scenario(
      'concurrent enqueues into a full queue drop one message each, and none is counted twice',
      async (bench) => {
        const queue = await full(bench, { maxLength: 3, whenFull: 'dropOldest' }, ['a', 'b', 'c'])
        await Promise.all(range(8).map((n) => queue.enqueue(String(n))))
        await assertDepth(queue, { ready: 3, droppedTotal: 8, enqueuedTotal: 11 })
        assert.deepEqual(await drainPayloads(queue), ['5', '6', '7'])
      },
    ),

    scenario('the oldest message is dropped, whatever its priority', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 2, whenFull: 'dropOldest' } })
      await queue.enqueue('slow and old', { priority: 9 })
      await queue.enqueue('urgent', { priority: 0 })
      await queue.enqueue('newest', { priority: 5 })
      assert.deepEqual(await drainPayloads(queue), ['urgent', 'newest'])
    }),

    scenario('claimed and delayed messages are not dropped, even if there are no others', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 2, whenFull: 'dropOldest' } })
      await queue.enqueueAll([{ payload: 'claimed' }, { payload: 'delayed', delayMs: 60_000 }])
      const held = await nextNow(queue)
      await assert.rejects(queue.enqueue('c'), (error) => isFull(error, 'maxLength', 2))
      assert.equal(await held.ack(), 'settled')
      await queue.enqueue('c')
      await assertDepth(queue, { ready: 1, delayed: 1, droppedTotal: 0 })
    }),

    scenario('a batch that is larger than the queue is refused, and drops nothing', async (bench) => {
      const queue = await full(bench, { maxLength: 2, whenFull: 'dropOldest' }, ['a', 'b'])
      await assert.rejects(queue.enqueueAll(range(3).map((n) => ({ payload: String(n) }))), QueueFullError)
      await assertDepth(queue, { ready: 2, droppedTotal: 0 })
      assert.deepEqual(await drainPayloads(queue), ['a', 'b'])
    }),

    scenario('a large message drops as many others as it needs', async (bench) => {
      const queue = await full(
        bench,
        { maxBytes: 100, whenFull: 'dropOldest' },
        range(4).map(() => 'x'.repeat(20)),
      )
      await queue.enqueue('y'.repeat(50))
      await assertDepth(queue, { ready: 3, droppedTotal: 2 })
    }),

    scenario('the id of a dropped message is free again', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 1, whenFull: 'dropOldest' } })
      await queue.enqueue('first', { id: 'a' })
      await queue.enqueue('other')
      assert.equal((await queue.enqueue('second', { id: 'a' })).status, 'enqueued')
      assert.deepEqual(await drainPayloads(queue), ['second'])
    }),

    waitingScenario('a full queue of expired messages takes a new one', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 3 }, ttlMs: bench.briefMs })
      await bench.briefly(async () => {
        await queue.enqueueAll(['a', 'b', 'c'].map((payload) => ({ payload })))
        await assert.rejects(queue.enqueue('too early'), QueueFullError)
      })
      // Nobody reads the queue meanwhile, so the enqueue itself must notice what has expired.
      await bench.pass(bench.briefMs + 50)
      await queue.enqueue('d', { ttlMs: 60_000 })
      assert.deepEqual(await drainPayloads(queue), ['d'])
      await assertDepth(queue, { expiredTotal: 3, enqueuedTotal: 4 })
    }),

    scenario('a forward needs room if its own ack makes the queue forget the new id', async (bench) => {
      const queue = bench.queue({ limits: { maxBytes: 10 }, retention: { maxOutcomes: 1 } })
      await queue.enqueueAll(['a', 'b'].map((id) => ({ id, payload: id })))
      await (await nextNow(queue)).ack()
      const leaving = await nextNow(queue)
      await assert.rejects(leaving.forward(queue, 'x'.repeat(20), { id: 'a' }), QueueFullError)
      assert.equal(await leaving.forward(queue, 'fits', { id: 'a' }), 'settled')
      assert.equal(await queue.tryTake(), 'fits')
    }),

    scenario('a purged claim frees its room once, although its late ack follows', async (bench) => {
      const queue = await full(bench, { maxLength: 1, maxBytes: 50 }, ['x'.repeat(40)])
      const held = await nextNow(queue)
      await queue.purge({ state: 'claimed' })
      await queue.enqueue('y'.repeat(40))
      assert.equal(await held.ack(), 'stale')
      await assert.rejects(queue.enqueue('z'), QueueFullError)
    }),

    scenario('payloads and headers take bytes, and a message that ends frees all of its own', async (bench) => {
      const queue = bench.queue({ limits: { maxBytes: 200 } })
      const message = () => ({ payload: 'x'.repeat(90), headers: { h: 'y'.repeat(10) } })
      for (const n of range(40)) {
        await queue.enqueue(message().payload, { headers: message().headers, delayMs: n % 3 ? 0 : -1 })
        await assert.rejects(queue.enqueue('x'.repeat(150)), (error) => isFull(error, 'maxBytes', 200))
        const delivery = await nextNow(queue)
        if (n % 4 === 0) await delivery.requeue()
        else await delivery.release()
        await (await nextNow(queue)).ack()
      }
      await queue.enqueue('x'.repeat(190))
      await assertDepth(queue, { ready: 1, ackedTotal: 40 })
    }),

    scenario('headers count towards maxBytes', async (bench) => {
      const queue = bench.queue({ limits: { maxBytes: 100 } })
      await assert.rejects(queue.enqueue('a', { headers: { big: 'x'.repeat(100) } }), QueueFullError)
      await queue.enqueue('a', { headers: { small: 'x' } })
    }),

    scenario('without options a queue takes payloads up to 1 MiB', async (bench) => {
      const queue = bench.queue()
      await assert.rejects(queue.enqueue('x'.repeat(1_048_575)), (error) => isTooLarge(error, 1_048_576, 1_048_577))
      await queue.enqueue('x'.repeat(1_048_574))
      assert.equal((await nextNow(queue)).payload.length, 1_048_574)
    }),

    scenario('a dead letter can be requeued only if there is room, and stays otherwise', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 2 } })
      await makeDeadLetters(queue, ['x', 'y'])
      await queue.enqueue('a')
      assert.equal(await queue.deadLetters.requeue('x'), true)
      await assert.rejects(queue.deadLetters.requeue('y'), QueueFullError)
      await assertDepth(queue, { ready: 2, dead: 1 })
      assert.deepEqual(
        (await all(queue.deadLetters)).map(({ id }) => id),
        ['y'],
      )
    }),

    scenario('if there is not room for all dead letters, those that fit are requeued', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 80 } })
      await makeDeadLetters(
        queue,
        range(70).map((n) => `dead ${n}`),
      )
      await queue.enqueueAll(range(20).map((n) => ({ payload: `ready ${n}` })))
      await assert.rejects(queue.deadLetters.requeueAll(), QueueFullError)
      await assertDepth(queue, { ready: 80, dead: 10 })
    }),

    scenario("with whenFull 'dropOldest', a requeued dead letter drops no message", async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 2, whenFull: 'dropOldest' } })
      await makeDeadLetters(queue, ['x'])
      await queue.enqueue('a')
      await queue.enqueue('b')
      await assert.rejects(queue.deadLetters.requeue('x'), QueueFullError)
      await assertDepth(queue, { ready: 2, dead: 1, droppedTotal: 0 })
    }),

    scenario("with whenFull 'dropOldest', requeueAll requeues as many dead letters as fit", async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 40, whenFull: 'dropOldest' } })
      const ids = range(60).map((n) => `dead ${n}`)
      await makeDeadLetters(queue, ids.slice(0, 30))
      await makeDeadLetters(queue, ids.slice(30))
      await assert.rejects(queue.deadLetters.requeueAll(), QueueFullError)
      await assertDepth(queue, { ready: 40, dead: 20, droppedTotal: 0 })
    }),

    scenario('a message is a duplicate although it would be the one to drop', async (bench) => {
      const queue = await full(bench, { maxLength: 2, whenFull: 'dropOldest' }, ['a', 'b'])
      assert.equal((await queue.enqueue('again', { id: '0' })).status, 'duplicate')
      const statuses = (await queue.enqueueAll(['1', 'new'].map((id) => ({ payload: id, id })))).map(
        ({ status }) => status,
      )
      assert.deepEqual(statuses, ['duplicate', 'enqueued'])
      await assertDepth(queue, { ready: 2, droppedTotal: 1 })
      assert.deepEqual(await drainPayloads(queue), ['b', 'new'])
    }),

    scenario(
      'an id that one message frees by dropping another can be used by the next, also in one tick',
      async (bench) => {
        const queue = await full(bench, { maxLength: 3, whenFull: 'dropOldest' }, ['a', 'b', 'c'])
        // While the first request is on its way, a backend may join the others into one.
        const enqueued = await Promise.all([
          queue.enqueue('first'),
          queue.enqueue('second'),
          queue.enqueue('b again', { id: '1' }),
        ])
        assert.deepEqual(
          enqueued.map(({ status }) => status),
          ['enqueued', 'enqueued', 'enqueued'],
        )
        await assertDepth(queue, { ready: 3, droppedTotal: 3 })
        assert.deepEqual(await drainPayloads(queue), ['first', 'second', 'b again'])
      },
    ),

    scenario('many producers fill a queue exactly to its limit', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 10 } })
      await queue.stats()
      const peer = await bench.peer(queue)
      const results = await Promise.allSettled(range(40).map((n) => (n % 2 ? queue : peer).enqueue(String(n))))
      assert.equal(results.filter(({ status }) => status === 'fulfilled').length, 10)
      await assertDepth(queue, { ready: 10, enqueuedTotal: 10 })
    }),
  ],
}

type Limits = NonNullable<QueueOptions<string>['limits']>

async function full(bench: Bench, bounds: Limits, contents: readonly string[]) {
  const queue = bench.queue({ limits: bounds })
  await queue.enqueueAll(contents.map((payload, n) => ({ payload, id: String(n) })))
  return queue
}

type Way = 'ack' | 'deadLetter' | 'forward' | 'cancel' | 'purge' | 'take'

async function goes(bench: Bench, queue: Queue<string>, way: Way): Promise<void> {
  const delivery = way === 'cancel' || way === 'take' ? undefined : await nextNow(queue)
  if (way === 'ack') await delivery?.ack()
  else if (way === 'deadLetter') await delivery?.deadLetter('no')
  else if (way === 'forward') await delivery?.forward(bench.queue(), 'moved')
  else if (way === 'purge') await queue.purge({ state: 'claimed' })
  else if (way === 'cancel') await queue.cancel('0')
  else await queue.tryTake()
}

function isFull(error: unknown, limit: string, maximum: number): boolean {
  assert.ok(error instanceof QueueFullError, `${error}`)
  assert.deepEqual([error.limit, error.maximum], [limit, maximum])
  return true
}

export function isTooLarge(error: unknown, maximum: number, value: number): boolean {
  assert.ok(error instanceof LimitError, `${error}`)
  assert.deepEqual([error.limit, error.maximum, error.value], ['maxPayloadBytes', maximum, value])
  return true
}
