import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import { LimitError, QueueFullError } from '../../src/contract/errors/errors.ts'
import { deadLetter } from '../../src/operators/dead-letter.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { retryLater } from '../../src/operators/retry-later.ts'
import { pipe } from '../../src/pipe.ts'
import { Queue } from '../../src/queue.ts'
import { run } from '../../src/sinks/run.ts'
import { toQueue } from '../../src/sinks/to-queue.ts'
import { whileLeased } from '../doomed.ts'
import { type Bench, type Concern, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, drainPayloads, nextNow, receive, recorded } from '../steps.ts'
import { range, roundTrips, soon, until } from '../wait.ts'

/** A forward acks the message here and enqueues one in the other queue, or does neither. */
export const forwarding: Concern = {
  name: 'forwarding',
  scenarios: [
    scenario('a forwarded message is done here, and stored in the other queue with its options', async (bench) => {
      const { queue, target, delivery } = await claimed(bench)
      const options = { id: 'moved', priority: 7, key: 'k', headers: { trace: '1' } }
      assert.equal(await delivery.forward(target, { from: delivery.payload }, options), 'settled')
      await assertDepth(queue, { ready: 0, claimed: 0, dead: 0, forwardedTotal: 1, ackedTotal: 0 })
      const moved = await nextNow(target)
      assert.deepEqual([moved.id, moved.payload, moved.priority, moved.key], ['moved', { from: 'a' }, 7, 'k'])
      assert.deepEqual({ ...moved.headers }, { trace: '1' })
      assert.deepEqual([moved.attempt, moved.deliveryCount], [1, 1])
    }),

    scenario('a forward wakes the consumer of the other queue, and keeps its delay', async (bench) => {
      const { target, delivery, queue } = await claimed(bench)
      const wait = receive(target)
      await roundTrips(target)
      await delivery.forward(target, { from: 'x' })
      assert.deepEqual((await soon('the waiter wakes', wait)).payload, { from: 'x' })
      await queue.enqueue('b')
      await (await nextNow(queue)).forward(target, { from: 'y' }, { delayMs: 60_000 })
      await assertDepth(target, { ready: 0, delayed: 1, claimed: 1 })
    }),

    ...(['fail-request', 'fail-reply'] as const).map((kind) =>
      scenario(
        `a forward whose ${kind === 'fail-request' ? 'request' : 'reply'} is lost moves the message once`,
        async (bench) => {
          const { queue, target, delivery } = await claimed(bench)
          bench.backend.inject({ verb: 'settle', kind, times: 2 })
          assert.equal(await soon('it is confirmed', delivery.forward(target, { from: 'a' })), 'settled')
          await assertDepth(queue, { claimed: 0, ready: 0, forwardedTotal: 1 })
          await assertDepth(target, { ready: 1, enqueuedTotal: 1 })
        },
      ),
    ),

    scenario('a forward under a lost claim stores nothing', async (bench) => {
      const { queue, target, delivery } = await claimed(bench)
      await queue.purge({ state: 'claimed' })
      assert.equal(await delivery.forward(target, { from: 'a' }), 'stale')
      await assertDepth(target, { enqueuedTotal: 0 })
      await assertDepth(queue, { forwardedTotal: 0, purgedTotal: 1 })
    }),

    scenario('a forward with an id that the other queue knows acks the message and stores nothing', async (bench) => {
      const { queue, target, delivery } = await claimed(bench)
      await target.enqueue({ from: 'before' }, { id: 'same' })
      assert.equal(await delivery.forward(target, { from: 'a' }, { id: 'same' }), 'settled')
      await assertDepth(target, { ready: 1, enqueuedTotal: 1 })
      await assertDepth(queue, { claimed: 0, forwardedTotal: 1 })
    }),

    scenario('a message can be forwarded to its own queue although that is full', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 1 } })
      await queue.enqueue('a')
      assert.equal(await (await nextNow(queue)).forward(queue, 'b'), 'settled')
      assert.deepEqual(await drainPayloads(queue), ['b'])
      await assertDepth(queue, { enqueuedTotal: 2, forwardedTotal: 1, ackedTotal: 1 })
    }),

    scenario('a forward creates a queue that nobody has opened yet', async (bench) => {
      const { target, delivery } = await claimed(bench)
      await delivery.forward(target, { from: 'a' })
      // Nobody has named its settings, so those of the first process that opens it are no change.
      const source = (await bench.peer(target, { maxDeliveries: 9, limits: { maxLength: 3 } })).source({
        until: 'empty',
      })
      const events = recorded(source)
      await soon(
        'it ends',
        run(
          pipe(
            source,
            mergeMap(() => 'done', 1),
          ),
        ),
      )
      assert.deepEqual(
        events.map(({ type }) => type).filter((type) => type === 'setting-changed'),
        [],
      )
      await assertDepth(target, { ackedTotal: 1 })
    }),

    scenario('a forward to a full queue is refused, and the message stays claimed', async (bench) => {
      const { queue, delivery } = await claimed(bench)
      const target = await fullQueue(bench)
      await assert.rejects(delivery.forward(target, 'a'), (error) => {
        assert.ok(error instanceof QueueFullError, `${error}`)
        return error.queue === target.name
      })
      assert.equal(delivery.settled, false)
      await assertDepth(queue, { claimed: 1, forwardedTotal: 0 })
      await assertDepth(target, { ready: 1, enqueuedTotal: 1 })
      await (await nextNow(target)).ack()
      assert.equal(await delivery.forward(target, 'a'), 'settled')
    }),

    scenario('a forward of a payload that is too large is refused, and the message stays claimed', async (bench) => {
      const { queue, delivery } = await claimed(bench)
      const target = bench.queue({ limits: { maxPayloadBytes: 10 } })
      await assert.rejects(delivery.forward(target, 'x'.repeat(50)), LimitError)
      assert.equal(await delivery.ack(), 'settled')
      await assertDepth(queue, { ackedTotal: 1, forwardedTotal: 0 })
    }),

    scenario('a full dead-letter queue refuses a message, which stays in its own queue', async (bench) => {
      const queue = bench.queue()
      const refused = await fullQueue(bench)
      await queue.enqueue('a')
      const errors: unknown[] = []
      const source = queue.source()
      source.events.subscribe((event) => event.type === 'error' && errors.push(event.error))
      const fail = () => Promise.reject(new Error('no'))
      const flow = pipe(source, deadLetter({ to: refused, when: () => true }), mergeMap(fail, 1))
      const subscription = flow.subscribe()
      await until('the source reports the refusal', () => errors.some((error) => error instanceof QueueFullError))
      subscription.unsubscribe()
      await soon('the source stops', source.stop({ graceMs: 0 }))
      const { ready, delayed, claimed: held, dead } = await queue.stats()
      assert.equal(ready + delayed + held + dead, 1)
      await assertDepth(refused, { ready: 1, enqueuedTotal: 1 })
    }),

    scenario('deadLetter moves a failed message to its queue in one atomic step', async (bench) => {
      const queue = bench.queue()
      const refused = bench.queue()
      await queue.enqueueAll([{ payload: 'good' }, { payload: 'bad', id: 'bad' }])
      const handler = ({ payload }: Delivery<string>) => {
        if (payload === 'bad') throw new RangeError('refused')
      }
      await run(
        pipe(queue.source({ until: 'idle' }), deadLetter({ to: refused, when: () => true }), mergeMap(handler, 1)),
      )
      await assertDepth(queue, { ready: 0, claimed: 0, dead: 0, ackedTotal: 1, forwardedTotal: 1 })
      assert.deepEqual(await drainPayloads(refused), ['bad'])
      assert.deepEqual(await queue.outcome('bad'), { state: 'dead', reason: 'RangeError: refused' })
    }),

    scenario('a pipeline of two queues loses and doubles nothing when answers are lost', async (bench) => {
      const queue = bench.queue<number>()
      const target = bench.queue<number>()
      await queue.enqueueAll(range(60).map((payload) => ({ payload })))
      for (const nth of [2, 5, 9, 17]) {
        bench.backend.inject({ verb: 'settle', kind: nth % 2 ? 'fail-reply' : 'fail-request', nth })
        bench.backend.inject({ verb: 'claim', kind: nth % 2 ? 'fail-request' : 'fail-reply', nth })
      }
      const double = ({ payload }: Delivery<number>) => payload * 2
      await soon('all are moved', toQueue(queue.source({ until: 'idle' }), target, double))
      assert.deepEqual(
        await drainPayloads(target),
        range(60).map((n) => n * 2),
      )
      await assertDepth(queue, { ready: 0, claimed: 0, forwardedTotal: 60 })
    }),

    waitingScenario('a repeated forward to another backend stores one message', async (bench) => {
      const queue = bench.queue({ leaseMs: bench.shortLeaseMs })
      const target = bench.queue()
      const elsewhere = await bench.peer(target)
      await queue.enqueue('a', { id: 'a' })
      // The message is stored in the other queue, and then the process dies before it can ack.
      const faults = (['settle', 'renew'] as const).map((verb) =>
        bench.backend.inject({ verb, kind: 'fail-request', times: Number.POSITIVE_INFINITY }),
      )
      await whileLeased(bench, queue, async () => {
        const first = await nextNow(queue)
        first.forward(elsewhere, 'moved').catch(() => {})
      })
      await until('it is stored there', async () => (await elsewhere.stats()).ready === 1)
      const again = await soon('the lease ends', receive(await bench.peer(queue)))
      for (const fault of faults) fault.remove()
      assert.equal(await again.forward(target, 'moved'), 'settled')
      await assertDepth(elsewhere, { ready: 1, enqueuedTotal: 1 })
    }),

    scenario('messages of two queues with similar names and ids stay two on another backend', async (bench) => {
      const target = await elsewhere(bench)
      const base = bench.queue().name
      for (const [name, id] of [
        [`${base}/b`, 'c'],
        [base, 'b/c'],
      ] as const) {
        const queue = new Queue<string>(name, { backend: bench.backend })
        await queue.enqueue(name, { id })
        assert.equal(await (await nextNow(queue)).forward(target, name), 'settled')
      }
      assert.deepEqual(await drainPayloads(target), [`${base}/b`, base])
    }),

    scenario('a forward to another backend keeps the id that it is given', async (bench) => {
      const { delivery } = await claimed(bench)
      const target = await elsewhere(bench)
      assert.equal(await delivery.forward(target, 'moved', { id: 'mine' }), 'settled')
      assert.equal((await nextNow(target)).id, 'mine')
    }),

    ...['one backend', 'another backend'].map((where) =>
      scenario(
        `a dead-letter queue on ${where} keeps the messages of two queues apart that have equal ids`,
        async (bench) => {
          const target = where === 'one backend' ? bench.queue() : await elsewhere(bench)
          const names: string[] = []
          for (const payload of ['first', 'second']) {
            const queue = bench.queue({ maxDeliveries: 2 })
            names.push(queue.name)
            await queue.enqueue(payload, { id: 'same', key: 'k', priority: 7, headers: { trace: payload } })
            const fail = () => Promise.reject(new RangeError('no'))
            const flow = pipe(
              queue.source({ until: 'idle' }),
              retryLater(() => 0),
              deadLetter({ to: target }),
              mergeMap(fail, 1),
            )
            await soon('it is moved', run(flow))
          }
          const letters = [await nextNow(target), await nextNow(target)]
          for (const [index, { payload, key, priority, headers }] of letters.entries()) {
            assert.deepEqual([payload, key, priority], [index ? 'second' : 'first', 'k', 7])
            assert.deepEqual(
              { ...headers },
              {
                trace: payload,
                'millrace-reason': 'RangeError: no',
                'millrace-attempts': '2',
                'millrace-queue': names[index],
                'millrace-id': 'same',
              },
            )
          }
        },
      ),
    ),
  ],
}

export async function claimed(bench: Bench) {
  const queue = bench.queue()
  const target = bench.queue<unknown>()
  await queue.enqueue('a', { id: 'a' })
  return { queue, target, delivery: await nextNow(queue) }
}

/** Makes a queue on another backend than that of `bench.queue()`. */
async function elsewhere(bench: Bench): Promise<Queue<string>> {
  return bench.queue({ backend: await bench.client() })
}

export async function fullQueue(bench: Bench) {
  const queue = bench.queue({ limits: { maxLength: 1 } })
  await queue.enqueue('there already')
  return queue
}
