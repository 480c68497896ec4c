import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import type { ExpectedState } from '../../src/contract/driver/driver.ts'
import { LeaseLostError, QueueFullError } from '../../src/contract/errors/errors.ts'
import { followUpId } from '../../src/contract/reserved/names.ts'
import { type OpenQueue, openQueueOf } from '../../src/engine/store/open-queue.ts'
import { consume } from '../../src/sinks/consume.ts'
import { type Bench, type Concern, having, havingVerb, scenario } from '../kit.ts'
import { aborted, assertDepths, drainPayloads, gate, makeDeadLetters, nextNow, receive } from '../steps.ts'
import { range, soon, until } from '../wait.ts'

/** No delay ends during a test, and no lease is renewed. So only a hint can abort a signal. */
const HOUR_MS = 3_600_000
const STATES = ['delayed', 'claimed', 'dead'] as const
const REPLIES = { delayed: 'promoted', claimed: 'reclaimed', dead: 'requeued' }

/** `queue.retry` makes one message ready now. `driver/lifecycle.ts` has its answer in each state. */
export const retrying: Concern = {
  name: 'retrying a message',
  needs: havingVerb('retry'),
  scenarios: [
    scenario('a retry in another process aborts the signal of a claim, whose ack is stale', async (bench) => {
      const queue = await queueWith(bench, ['a', 'b', 'c'])
      const [a, b] = [await nextNow(queue), await nextNow(queue)]
      assert.equal(await (await bench.peer(queue)).retry('a'), 'reclaimed')
      await soon('the signal aborts', aborted(a.signal))
      assert.ok(a.signal.reason instanceof LeaseLostError)
      assert.match(a.signal.reason.message, /a retry/)
      assert.deepEqual([await a.ack(), b.signal.aborted, await b.ack()], ['stale', false, 'settled'])
      assert.deepEqual(await drainPayloads(queue), ['a', 'c'], 'it has its old position')
      await assertDepths(queue, { ackedTotal: 3 })
    }),

    scenario('a handler that hangs for ever loses its message to a retry, and then its lane', async (bench) => {
      const queue = await queueWith(bench, ['a', 'b'], { maxDeliveries: 1 })
      const began = gate()
      const runs: unknown[] = []
      const handler = ({ id, attempt, deliveryCount }: Delivery<string>) => {
        began.open()
        return runs.push([id, attempt, deliveryCount]) === 1 ? new Promise(() => {}) : undefined
      }
      const running = consume(queue.source({ until: 'idle', graceMs: 10 }), handler)
      await soon('the handler begins', began.opened)
      assert.equal(await (await bench.peer(queue)).retry('a'), 'reclaimed')
      await soon('the run ends', running)
      assert.deepEqual(runs, [
        ['a', 1, 1],
        ['a', 1, 2],
        ['b', 1, 1],
      ])
      await assertDepths(queue, { ackedTotal: 2 })
    }),

    scenario('a message is ready at once after each of many retries, and has no error', async (bench) => {
      const queue = await queueWith(bench, ['a'], { maxDeliveries: 1 })
      for (const _ of range(12)) {
        await nextNow(queue)
        assert.equal(await queue.retry('a'), 'reclaimed')
      }
      assert.deepEqual(await queue.explain('a'), { state: 'ready', ahead: 0, attempt: 1 })
    }),

    scenario('a retry wakes a consumer that waits, for a delayed, a claimed and a dead message', async (bench) => {
      const queue = bench.queue({ leaseMs: HOUR_MS })
      const peer = await bench.peer(queue)
      await queue.enqueue('a', { id: 'a', delayMs: HOUR_MS })
      for (const answer of ['promoted', 'reclaimed', 'requeued']) {
        const claims = () => bench.backend.calls.filter((verb) => verb === 'claim').length
        const before = claims()
        const wait = receive(queue)
        await until('the consumer claims', () => claims() > before)
        assert.equal(await peer.retry('a'), answer)
        const delivery = await wait
        if (answer === 'reclaimed') await delivery.deadLetter('no')
      }
    }),

    ...STATES.map((state) =>
      scenario(`a retry that expects another state or instant leaves a ${state} message alone`, async (bench) => {
        const { queue, seen } = await queueWithOne(bench, state)
        const others = STATES.filter((other) => other !== state).map((other) => ({ state: other }))
        for (const expect of [...others, { state, at: seen.at - 1 }])
          assert.equal(await queue.retry('a', { expect }), 'changed')
        await assertDepths(queue, { [state]: 1 })
        assert.equal(await queue.retry('a', { expect: { state } }), REPLIES[state])
      }),
    ),

    ...STATES.map((state) =>
      scenario(`of two retries that have seen one ${state} message, only one takes effect`, async (bench) => {
        const { queue, seen: expect } = await queueWithOne(bench, state)
        const peer = await bench.peer(queue)
        const replies = await Promise.all([queue.retry('a', { expect }), peer.retry('a', { expect })])
        assert.deepEqual(replies.sort(), [REPLIES[state], 'ready'].sort())
      }),
    ),

    scenario('a late retry of a delayed message spares the claim that the first has led to', async (bench) => {
      const { queue, seen: expect } = await queueWithOne(bench, 'delayed')
      await queue.retry('a', { expect })
      const delivery = await nextNow(queue)
      assert.equal(await queue.retry('a', { expect }), 'changed')
      assert.equal(await delivery.ack(), 'settled')
      assert.equal(await queue.retry('a', { expect }), 'finished')
    }),

    ...(['requeueDead', 'purgeDead'] as const).map((verb) =>
      scenario(`${verb} leaves a letter alone that has died after diedUntil`, async (bench) => {
        const { queue, seen } = await queueWithOne(bench, 'dead')
        const { calls } = openQueueOf(queue) as OpenQueue<string>
        const change = (diedUntil: number) => calls.change((driver, token) => driver[verb](['a'], token, diedUntil))
        assert.deepEqual([await change(seen.at - 1), await change(seen.at)], [[false], [true]])
      }),
    ),

    scenario('a message that loses its delay arrives now, and its time to live begins', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('late', { id: 'late', delayMs: HOUR_MS })
      await queue.enqueue('brief', { id: 'brief', delayMs: HOUR_MS, ttlMs: 1 })
      await queue.enqueue('before')
      for (const id of ['late', 'brief']) assert.equal(await queue.retry(id), 'promoted')
      await queue.enqueue('after')
      assert.deepEqual(await soon('it expires', queue.outcome('brief')), { state: 'expired' })
      assert.deepEqual(await drainPayloads(queue), ['before', 'late', 'after'])
    }),

    scenario('a retry of a dead letter rejects in a full queue, and changes nothing', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 1 } })
      await makeDeadLetters(queue, ['a'])
      await queue.enqueue('b')
      await assert.rejects(queue.retry('a'), QueueFullError)
      await assertDepths(queue, { ready: 1, dead: 1 })
    }),

    scenario('a retry does not end a pause', async (bench) => {
      const queue = await queueWith(bench, ['a'])
      await nextNow(queue)
      await queue.pause()
      assert.equal(await queue.retry('a'), 'reclaimed')
      assert.equal((await queue.explain('a')).state, 'paused')
    }),

    scenario('a retry whose answer is lost is repeated, and spares the next claim', async (bench) => {
      const queue = await queueWith(bench, ['a'])
      const client = await bench.client()
      const peer = await bench.peer(queue, { backend: client })
      await nextNow(queue)
      const lost = client.inject({ verb: 'retry', kind: 'fail-reply' })
      const repeat = client.inject({ verb: 'retry', kind: 'hold-request', nth: 2 })
      const retried = peer.retry('a')
      await lost.reached
      const next = await receive(queue)
      repeat.release()
      assert.equal(await soon('the retry', retried), 'reclaimed')
      assert.equal(await next.ack(), 'settled')
    }),

    scenario('a request whose claim a retry has ended gets the reply of its next handler', async (bench) => {
      const queue = bench.queue({ leaseMs: HOUR_MS })
      const reply = queue.request('a', { timeoutMs: 600_000 })
      const first = await receive(queue)
      assert.equal(await queue.retry(first.id), 'reclaimed')
      assert.equal(await first.ack('first'), 'stale')
      await (await receive(queue)).ack('second')
      assert.equal(await reply, 'second')
    }),

    scenario(
      'a retry ends the backoff that blocks a key, and the message keeps its place',
      async (bench) => {
        const queue = bench.queue({ perKey: { concurrency: 1 } })
        await queue.enqueueAll(['a', 'b'].map((id) => ({ id, payload: id, key: 'k' })))
        await (await nextNow(queue)).requeue({ delayMs: HOUR_MS })
        assert.equal(await queue.tryReceive(), undefined)
        assert.equal(await queue.retry('a'), 'promoted')
        assert.deepEqual(await drainPayloads(queue), ['a', 'b'])
      },
      having('claimLimits'),
    ),

    scenario(
      'a retry frees the room of a claim under maxClaimed and perKey, but its start still counts for the rate',
      async (bench) => {
        const limits = { limits: { maxClaimed: 1 }, perKey: { concurrency: 1 }, rate: { limit: 2, perMs: HOUR_MS } }
        const queue = bench.queue({ ...limits, leaseMs: HOUR_MS })
        await queue.enqueue('a', { id: 'a', key: 'k' })
        for (const _ of range(2)) {
          await nextNow(queue)
          assert.equal(await queue.retry('a'), 'reclaimed')
        }
        const why = await queue.explain('a')
        assert.equal(why.state === 'limited' && why.limit, 'rate')
      },
      having('claimLimits'),
    ),

    scenario(
      'a retry in one group leaves the copy in another group alone',
      async (bench) => {
        const topic = bench.topic({ leaseMs: HOUR_MS })
        const [mail, push] = [await topic.group('mail'), await topic.group('push')]
        await topic.publish('a', { id: 'a' })
        const [mailed, pushed] = [await nextNow(mail), await nextNow(push)]
        assert.equal(await mail.retry('a'), 'reclaimed')
        await soon('the signal aborts', aborted(mailed.signal))
        assert.equal(await pushed.ack(), 'settled')
        assert.deepEqual(await drainPayloads(mail), ['a'])
      },
      having('topics'),
    ),

    ...['a', followUpId('a')].map((id) =>
      scenario(
        `a retry of ${id} ends the claim of a, and its follow-up takes the place at once`,
        async (bench) => {
          const queue = await queueWith(bench, ['a'])
          const first = await nextNow(queue)
          await queue.enqueue('newer', { id: 'a', ifExists: 'again', delayMs: HOUR_MS })
          assert.equal(await queue.retry(id), 'reclaimed')
          await soon('the signal aborts', aborted(first.signal))
          const next = await nextNow(queue)
          assert.deepEqual([next.id, next.payload], ['a', 'newer'])
          await assertDepths(queue, { claimed: 1, purgedTotal: 1 })
        },
        having('followUps'),
      ),
    ),
  ],
}

async function queueWith(bench: Bench, ids: readonly string[], options: Partial<QueueOptions<string>> = {}) {
  const queue = bench.queue({ leaseMs: HOUR_MS, ...options })
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  return queue
}

/** Puts the message `a` into a state. `seen` is that state as `explain` shows it. */
async function queueWithOne(bench: Bench, state: ExpectedState['state']) {
  const queue = await queueWith(bench, ['a'])
  const delivery = await nextNow(queue)
  if (state === 'delayed') await delivery.requeue({ delayMs: HOUR_MS })
  if (state === 'dead') await delivery.deadLetter('no')
  const { dueAt, claimedAt, endedAt } = (await queue.explain('a')) as Record<string, unknown>
  return { queue, seen: { state, at: Number(dueAt ?? claimedAt ?? endedAt) } }
}
