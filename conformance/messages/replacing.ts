/**
 * `enqueue` with `ifExists: 'replace'`: a new message takes the place of one that still waits.
 */

import assert from 'node:assert/strict'
import { QueueFullError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import { type Bench, type Concern, having, scenario, type WaitingBench, waitingScenario } from '../kit.ts'
import { assertDepth, drainPayloads, nextNow, receive } from '../steps.ts'
import { all } from '../wait.ts'

const REPLACE = { id: 'a', ifExists: 'replace' } as const

/** States in which a consumer works on a message, or has done so. */
const TAKEN: Readonly<Record<string, (queue: Queue<string>) => Promise<unknown>>> = {
  claimed: (queue) => nextNow(queue),
  dead: async (queue) => (await nextNow(queue)).deadLetter('no'),
  done: async (queue) => (await nextNow(queue)).ack(),
}

async function waiting(bench: Bench, delayMs = 0): Promise<Queue<string>> {
  const queue = bench.queue()
  await queue.enqueue('old', { id: 'a', delayMs, key: 'old key', headers: { old: 'header' } })
  return queue
}

const BOUNDED = { ...REPLACE, delayMs: 600_000 } as const

async function dueAtOf(queue: Queue<string>): Promise<number> {
  const found = await queue.explain('a')
  return found.state === 'delayed' ? found.dueAt : Number.NaN
}

async function boundsDelays(bench: WaitingBench): Promise<void> {
  const queue = bench.queue()
  await queue.enqueue('first', { ...BOUNDED, maxDelayMs: 60_000 })
  const dueAt = await dueAtOf(queue)
  for (const payload of ['second', 'third']) {
    await bench.pass(30)
    await queue.enqueue(payload, { ...BOUNDED, maxDelayMs: 60_000 })
    const movedMs = (await dueAtOf(queue)) - dueAt
    assert.ok(Math.abs(movedMs) < 20, `the end of the delay has moved by ${movedMs} ms`)
  }
  await queue.enqueue('other')
  await queue.enqueue('last', { ...BOUNDED, maxDelayMs: 1 })
  assert.deepEqual(await drainPayloads(queue), ['last', 'other'])
}

async function boundsAnewAfterClaim(bench: WaitingBench): Promise<void> {
  const queue = await waiting(bench)
  await (await nextNow(queue)).requeue()
  await bench.pass(30)
  await queue.enqueue('other')
  await queue.enqueue('new', { ...REPLACE, maxDelayMs: 1 })
  assert.deepEqual(await drainPayloads(queue), ['other', 'new'])
}

export const replacing: Concern = {
  name: 'replacing a message that waits',
  scenarios: [
    ...[0, 60_000].map((delayMs) =>
      scenario(`a replacing message keeps nothing of the old one (delayMs: ${delayMs})`, async (bench) => {
        const queue = await waiting(bench, delayMs)
        const answer = await queue.enqueue('new', { ...REPLACE, priority: 3, headers: { new: 'header' } })
        assert.deepEqual(answer, { id: 'a', status: 'replaced' })
        await assertDepth(queue, { ready: 1, delayed: 0, enqueuedTotal: 1 })
        const { payload, priority, key, headers, attempt } = await nextNow(queue)
        assert.deepEqual([payload, priority, key, { ...headers }, attempt], ['new', 3, undefined, { new: 'header' }, 1])
        assert.equal(await queue.tryReceive(), undefined)
      }),
    ),

    ...[0, 60_000].map((delayMs) =>
      waitingScenario(`a replacing message comes at its own time (old delayMs: ${delayMs})`, async (bench) => {
        const queue = await waiting(bench, delayMs)
        const clock = bench.stopwatch()
        await bench.briefly(async () => {
          await queue.enqueue('new', { ...REPLACE, delayMs: bench.briefMs })
          await assertDepth(queue, { ready: 0, delayed: 1 })
        })
        assert.equal((await receive(queue)).payload, 'new')
        bench.assertTook(clock(), bench.briefMs)
      }),
    ),

    waitingScenario(
      'maxDelayMs counts from the first message, and an overdue one keeps its position',
      boundsDelays,
      having('maxDelays'),
    ),
    waitingScenario('maxDelayMs counts anew after a claim', boundsAnewAfterClaim, having('maxDelays')),

    scenario('a replacing message comes behind the messages that wait already', async (bench) => {
      const queue = await waiting(bench)
      await queue.enqueue('other')
      await queue.enqueue('new', REPLACE)
      await queue.enqueue('last')
      assert.deepEqual(await drainPayloads(queue), ['other', 'new', 'last'])
    }),

    scenario('a replacing message has all its attempts, and no failures', async (bench) => {
      const queue = await waiting(bench)
      await (await nextNow(queue)).requeue({ reason: 'no' })
      assert.equal((await queue.enqueue('new', REPLACE)).status, 'replaced')
      const [shown] = await all(queue.peek())
      assert.deepEqual([shown?.attempt, shown?.deliveryCount, shown?.lastError], [1, 0, undefined])
    }),

    ...Object.entries(TAKEN).map(([state, take]) =>
      scenario(`a message that is ${state} is not replaced`, async (bench) => {
        const queue = await waiting(bench)
        await take(queue)
        assert.equal((await queue.enqueue('new', REPLACE)).status, 'duplicate')
        await assertDepth(queue, { ready: 0, enqueuedTotal: 1 })
      }),
    ),

    scenario("with a free id, ifExists 'replace' enqueues", async (bench) => {
      const queue = bench.queue()
      assert.equal((await queue.enqueue('new', REPLACE)).status, 'enqueued')
      await assertDepth(queue, { ready: 1, enqueuedTotal: 1 })
    }),

    scenario('in a full queue, a replacing message may be as large as the old one, but not larger', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 1, maxBytes: 20 } })
      await queue.enqueue('x'.repeat(18), { id: 'a' })
      assert.equal((await queue.enqueue('y'.repeat(18), REPLACE)).status, 'replaced')
      await assert.rejects(
        queue.enqueue('z'.repeat(19), REPLACE),
        (error) => error instanceof QueueFullError && error.limit === 'maxBytes',
      )
      assert.deepEqual(await drainPayloads(queue), ['y'.repeat(18)])
    }),
  ],
}
