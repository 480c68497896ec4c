/**
 * `queue.request()`: the requester gets the result or the error, and nothing stays in the store.
 */

import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import {
  BackendUnavailableError,
  ClosedError,
  QueueFullError,
  RequestFailedError,
  RequestTimeoutError,
} from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import { consume } from '../../src/sinks/consume.ts'
import { hinted } from '../hinted.ts'
import {
  type Bench,
  type Concern,
  having,
  scenario,
  steadyScenario,
  type WaitingBench,
  waitingScenario,
} from '../kit.ts'
import { aborted, assertDepths, receive } from '../steps.ts'
import { range, rejectsAsCancelled, soon, until } from '../wait.ts'

/** Answers the requests of a queue from another client, until the test closes it. */
async function serve<T>(bench: Bench, queue: Queue<T>, work: (delivery: Delivery<T>) => unknown): Promise<void> {
  // The first process decides whether a queue is ephemeral.
  await queue.size()
  const source = (await bench.peer(queue)).source()
  consume(source, work, { concurrency: 100, onFailure() {} }).catch((error) => assert.ok(error instanceof ClosedError))
}

async function assertNothingLeft<T>(bench: Bench, queue: Queue<T>, id?: string): Promise<void> {
  await until('no record is left', async () => !(await bench.leftovers(queue))?.length)
  if (id) await until('no reply is left', async () => (await queue.explain(id)).state === 'unknown')
  await assertDepths(queue, {})
}

/** A requester whose cancels never arrive, as if it was killed. */
async function killedRequester(bench: Bench): Promise<Queue<string>> {
  bench.backend.inject({ verb: 'cancel', kind: 'fail-request', error: new Error('killed') })
  const queue = bench.queue()
  // A request that times out while the queue opens is never stored.
  await queue.size()
  return queue
}

/** Long enough for a store to grant a claim and take its ack. */
function timeToClaim({ features, briefMs }: WaitingBench): number {
  return 2 * briefMs + 3 * features.leaseStepMs
}

export const replies: Concern = {
  name: 'request and reply',
  scenarios: [
    ...[{}, { retention: { outcomesMs: 0, maxOutcomes: 0 } }].map((options) =>
      scenario(`each request gets its own result, with the options ${JSON.stringify(options)}`, async (bench) => {
        const queue = bench.queue<number>(options)
        const results = [undefined, null, 'a:b é', 'x'.repeat(5_000), ...range(100)]
        let last = ''
        await serve(bench, queue, ({ id, payload }) => {
          last = id
          return results[payload]
        })
        assert.deepEqual(
          await Promise.all(results.map((_, index) => queue.request(index, { timeoutMs: 600_000 }))),
          results,
        )
        await assertNothingLeft(bench, queue, last)
      }),
    ),

    scenario(
      '10 000 requests at once get their results from an ephemeral queue',
      async (bench) => {
        const queue = bench.queue<number>({ ephemeral: true })
        await serve(bench, queue, ({ payload }) => payload + 1)
        const results = await Promise.all(
          range(10_000).map((payload) => queue.request(payload, { timeoutMs: 600_000 })),
        )
        assert.deepEqual(results, range(10_000, 1))
        await assertNothingLeft(bench, queue)
      },
      having('ephemeral'),
    ),

    scenario('a request rejects with the first error of its handler, and leaves no dead letter', async (bench) => {
      const queue = bench.queue()
      await serve(bench, queue, ({ attempt }) => Promise.reject(new RangeError(`no price ${attempt}`)))
      const expected = { name: 'RequestFailedError', message: 'no price 1', reason: 'RangeError: no price 1' }
      await assert.rejects(queue.request('a', { timeoutMs: 600_000 }), expected)
      await assertNothingLeft(bench, queue)
    }),

    scenario('a request rejects if its result cannot be stored', async (bench) => {
      const queue = bench.queue()
      await serve(bench, queue, () => new Map())
      await assert.rejects(queue.request('a', { timeoutMs: 600_000 }), /result is an instance of Map/)
    }),

    scenario('a request rejects if it finds no room, or is purged', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 1 } })
      const purged = assert.rejects(queue.request('a', { timeoutMs: 600_000 }), RequestFailedError)
      await assert.rejects(queue.request('b', { timeoutMs: 600_000 }), QueueFullError)
      await (await bench.peer(queue)).purge()
      await purged
    }),

    steadyScenario('a request without a consumer times out, and never starts', async (bench) => {
      const queue = bench.queue({ ttlMs: 1, whenExpired: 'dead-letter' })
      await assert.rejects(queue.request('a', { timeoutMs: bench.briefMs }), RequestTimeoutError)
      await assertNothingLeft(bench, queue)
    }),

    ...(['hold-request', 'hold-reply', 'fail-reply'] as const).map((kind) =>
      scenario(`a request that is aborted during its enqueue is cancelled (${kind})`, async (bench) => {
        const queue = bench.queue()
        const leaving = new AbortController()
        const fault = bench.backend.inject({ verb: 'enqueue', kind })
        const reply = queue.request('a', { signal: leaving.signal, timeoutMs: 600_000 })
        await soon('the enqueue', fault.reached)
        leaving.abort('left')
        fault.release()
        await rejectsAsCancelled(reply, 'left')
        await until('the cancel', async () => (await queue.stats()).cancelledTotal === 1)
        await assertNothingLeft(bench, queue)
      }),
    ),

    waitingScenario('a request that has rejected during an outage is not stored after it', async (bench) => {
      const queue = bench.queue()
      await queue.size()
      const outage = bench.backend.inject({ verb: 'enqueue', kind: 'fail-request', times: 1_000 })
      await assert.rejects(queue.request('a', { timeoutMs: 20 }), BackendUnavailableError)
      outage.remove()
      await until('the cancel', () => bench.backend.calls.includes('cancel'))
      await assertDepths(queue, { enqueuedTotal: 0 })
    }),

    ...(['ack', 'release'] as const).map((settle) =>
      scenario(`a close of the requester aborts the handler, whose ${settle} leaves nothing`, async (bench) => {
        const queue = bench.queue()
        const worker = await bench.peer(queue)
        const closed = assert.rejects(queue.request('a', { timeoutMs: 600_000 }), ClosedError)
        const delivery = await receive(worker)
        await Promise.all([queue.close(), closed, soon('the abort', aborted(delivery.signal))])
        await delivery[settle]()
        await assertNothingLeft(bench, worker, delivery.id)
      }),
    ),

    steadyScenario('the waiting request of a killed requester ends at its timeout', async (bench) => {
      const queue = await killedRequester(bench)
      await assert.rejects(queue.request('a', { timeoutMs: bench.briefMs }), RequestTimeoutError)
      await until('the expiry', async () => (await queue.stats()).expiredTotal === 1)
      await assertNothingLeft(bench, queue)
    }),

    waitingScenario('the handler of a killed requester aborts at the timeout, and starts no more', async (bench) => {
      const queue = await killedRequester(bench)
      const timedOut = assert.rejects(queue.request('a', { timeoutMs: timeToClaim(bench) }), RequestTimeoutError)
      timedOut.catch(() => {})
      const delivery = await bench.briefly(() => receive(queue), timeToClaim(bench))
      await soon('the abort', aborted(delivery.signal))
      await delivery.release()
      assert.equal(await queue.tryReceive(), undefined)
      await timedOut
      await assertNothingLeft(bench, queue, delivery.id)
    }),

    waitingScenario('a reply that a killed requester has left is deleted after the timeout', async (bench) => {
      const queue = await killedRequester(bench)
      const answer = async () => {
        const delivery = await receive(queue)
        await delivery.ack('result')
        return delivery
      }
      const timeoutMs = timeToClaim(bench)
      const [delivery] = await bench.briefly(
        () => Promise.all([answer(), queue.request('a', { timeoutMs })]),
        timeoutMs,
      )
      await until('the reply is gone', async () => (await queue.explain(delivery.id)).state === 'unknown')
      await assertNothingLeft(bench, queue)
    }),

    scenario('a request that one consumer releases gets its result from the next', async (bench) => {
      const queue = bench.queue()
      const reply = queue.request('a', { timeoutMs: 600_000 })
      await (await receive(queue)).release()
      await (await receive(queue)).ack('second')
      assert.equal(await reply, 'second')
    }),

    waitingScenario('a reply arrives although its hint is lost, and no outcomes are kept', async (bench) => {
      const deaf = hinted(bench.backend)
      deaf.mute(true)
      const queue = bench.queue({ backend: deaf.backend, retention: { outcomesMs: 0, maxOutcomes: 0 } })
      await serve(bench, queue, () => 'result')
      assert.equal(await queue.request('a', { timeoutMs: 600_000 }), 'result')
      await until('the requester stops listening', () => deaf.live === 0)
    }),
  ],
}
