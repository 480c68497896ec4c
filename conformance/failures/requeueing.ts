/**
 * Messages that return to the queue, or die after too many attempts.
 */

import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { retryLater } from '../../src/operators/retry-later.ts'
import { pipe } from '../../src/pipe.ts'
import { crashOnce, sweptUntil } from '../doomed.ts'
import { type Bench, type Concern, scenario, type WaitingBench, waitingScenario } from '../kit.ts'
import { assertDepths, drainPayloads, receive } from '../steps.ts'
import { all, range, soon, until } from '../wait.ts'

/** Returns the first of three messages, and checks that it comes first again, with this attempt. */
async function returnsToItsPosition(
  bench: Bench,
  giveBack: (delivery: Delivery<string>) => Promise<unknown>,
  attempt: number,
): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await queue.enqueueAll([{ payload: 'first' }, { payload: 'second' }, { payload: 'third' }])
  const first = await receive(queue)
  const second = await receive(queue)
  assert.equal(await giveBack(second), 'settled')
  assert.equal(await giveBack(first), 'settled')
  await queue.enqueue('fourth')
  for (const payload of ['first', 'second']) {
    const delivery = await receive(peer)
    assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], [payload, attempt, 2])
    assert.equal(await delivery.ack(), 'settled')
  }
  assert.deepEqual(await drainPayloads(queue), ['third', 'fourth'])
}

async function lapsesToItsPosition(bench: WaitingBench): Promise<void> {
  const queue = bench.queue()
  await queue.enqueueAll([{ payload: 'first' }, { payload: 'second' }, { payload: 'third' }])
  await crashOnce(bench, queue)
  await sweptUntil(bench, queue, 'the lease ends', ({ ready }) => ready === 3)
  for (const [payload, attempt] of [
    ['first', 2],
    ['second', 1],
    ['third', 1],
  ]) {
    const delivery = await receive(queue)
    assert.deepEqual([delivery.payload, delivery.attempt], [payload, attempt])
  }
}

async function staysWithinItsPriority(bench: Bench): Promise<void> {
  const queue = bench.queue()
  await queue.enqueueAll([
    { payload: 'low', priority: 9 },
    { payload: 'high', priority: 1 },
  ])
  const high = await receive(queue)
  assert.equal(await high.requeue(), 'settled')
  assert.deepEqual(await drainPayloads(queue), ['high', 'low'])
}

/** Requeues A with a delay. B is ready all the time, and C arrives after the delay of A. */
async function delayedReturn(bench: WaitingBench, countAttempt: boolean): Promise<void> {
  const queue = bench.queue()
  await queue.enqueueAll([{ payload: 'A' }, { payload: 'B' }])
  const a = await receive(queue)
  const clock = bench.stopwatch()
  await bench.briefly(async () => {
    assert.equal(await a.requeue({ delayMs: bench.briefMs, countAttempt, reason: 'later' }), 'settled')
    const b = await receive(queue)
    assert.equal(b.payload, 'B')
    await assertDepths(queue, { delayed: 1, claimed: 1 })
    assert.equal(await queue.tryReceive(), undefined)
  })
  const again = await receive(queue)
  assert.deepEqual([again?.payload, again?.attempt, again?.deliveryCount], ['A', countAttempt ? 2 : 1, 2])
  bench.assertTook(clock(), bench.briefMs)
}

async function positionAfterDelay(bench: WaitingBench): Promise<void> {
  const queue = bench.queue()
  await queue.enqueue('A')
  const a = await receive(queue)
  await queue.enqueue('B')
  assert.equal(await a.requeue({ delayMs: 60 }), 'settled')
  await bench.pass(150)
  await queue.enqueue('C')
  assert.deepEqual(await drainPayloads(queue), ['B', 'A', 'C'])
}

async function zeroAndLess(bench: Bench): Promise<void> {
  const queue = bench.queue()
  await queue.enqueueAll([{ payload: 'A' }, { payload: 'B' }])
  for (const delayMs of [0, -1, -1e9]) {
    const delivery = await receive(queue)
    assert.equal(delivery.payload, 'A')
    assert.equal(await delivery.requeue({ delayMs, countAttempt: false }), 'settled')
    await assertDepths(queue, { ready: 2 })
  }
}

async function hotLoop(bench: WaitingBench): Promise<void> {
  const queue = bench.queue({ maxDeliveries: 4 })
  await queue.enqueue('always fails', { id: 'x' })
  const triedAt: number[] = []
  const clock = bench.stopwatch()
  const source = queue.source()
  pipe(
    source,
    retryLater({ baseMs: 40, factor: 2, jitter: 0 }),
    mergeMap((delivery: Delivery<string>) => {
      triedAt.push(clock())
      throw new Error(`try ${delivery.attempt}`)
    }, 2),
  ).subscribe()
  assert.deepEqual(await soon('its end', queue.outcome('x')), { state: 'dead', reason: 'Error: try 4' })
  await source.stop()
  assert.equal(triedAt.length, 4)
  for (const [index, wantedMs] of [40, 80, 160].entries()) {
    const gapMs = (triedAt[index + 1] ?? 0) - (triedAt[index] ?? 0)
    bench.assertTook(gapMs, wantedMs)
  }
  await assertDepths(queue, { dead: 1 })
  const [letter] = await all(queue.deadLetters)
  assert.equal(letter?.attempts, 4)
  assert.deepEqual(
    letter?.errors,
    range(4, 1).map((attempt) => `Error: try ${attempt}`),
  )
}

async function countedLoop(bench: Bench): Promise<void> {
  const queue = bench.queue({ maxDeliveries: 3 })
  await queue.enqueue('x')
  for (const attempt of range(3, 1)) {
    const delivery = await receive(queue)
    assert.deepEqual([delivery.attempt, delivery.deliveryCount], [attempt, attempt])
    assert.equal(await delivery.requeue({ reason: 'no' }), 'settled')
  }
  await assertDepths(queue, { dead: 1 })
  const [letter] = await all(queue.deadLetters)
  assert.deepEqual([letter?.attempts, letter?.deliveryCount, letter?.reason], [3, 3, 'no'])
}

async function onlyOneAttempt(bench: WaitingBench): Promise<void> {
  const queue = bench.queue({ maxDeliveries: 1 })
  await queue.enqueue('x', { id: 'x' })
  assert.equal((await crashOnce(bench, queue)).attempt, 1)
  await soon('the lease ends', queue.outcome('x'))
  assert.equal(await queue.tryReceive(), undefined, 'redelivered')
  await assertDepths(queue, { dead: 1 })
  const [letter] = await all(queue.deadLetters)
  assert.deepEqual([letter?.attempts, letter?.deliveryCount, letter?.errors.length], [1, 1, 1])
  assert.equal((await queue.outcome('x', { timeoutMs: 0 })).state, 'dead')
}

async function waiterOutlivesTheDead(bench: WaitingBench): Promise<void> {
  const queue = bench.queue({ maxDeliveries: 1 })
  await queue.enqueue('x')
  await crashOnce(bench, queue)
  const waiter = receive(queue)
  await until('the dead letter', async () => (await queue.stats()).dead === 1)
  await queue.enqueue('y')
  const delivery = await waiter
  assert.deepEqual([delivery?.payload, delivery?.attempt], ['y', 1])
}

async function boundary(bench: WaitingBench, failures: readonly ('requeue' | 'fail' | 'crash')[]): Promise<void> {
  const queue = bench.queue({ maxDeliveries: failures.length })
  await queue.enqueue('x', { id: 'x' })
  for (const [index, failure] of failures.entries()) {
    await assertDepths(queue, { ready: 1 })
    if (failure === 'crash') {
      assert.equal((await crashOnce(bench, queue)).attempt, index + 1)
      await sweptUntil(bench, queue, 'the lease ends', ({ claimed }) => claimed === 0)
      continue
    }
    const delivery = await receive(queue)
    assert.equal(delivery.attempt, index + 1)
    const last = index === failures.length - 1
    // The last failure is another one, because this one would wait for the default backoff.
    assert.equal(failure === 'fail' && last ? await delivery.fail('no') : await delivery.requeue(), 'settled')
  }
  await assertDepths(queue, { dead: 1 })
  const [letter] = await all(queue.deadLetters)
  assert.equal(letter?.attempts, failures.length)
}

const BOUNDARIES = [
  ['requeue', 'requeue', 'requeue'],
  ['requeue', 'requeue', 'fail'],
  ['crash', 'crash', 'crash'],
  ['requeue', 'crash', 'requeue'],
  ['crash', 'requeue', 'crash'],
] as const

export const requeueing: Concern = {
  name: 'requeueing',
  scenarios: [
    scenario('a requeued message returns to its old place, with attempt 2', (bench) =>
      returnsToItsPosition(bench, (delivery) => delivery.requeue(), 2),
    ),
    scenario('a message that is requeued with countAttempt false returns to its old place, with attempt 1', (bench) =>
      returnsToItsPosition(bench, (delivery) => delivery.requeue({ countAttempt: false }), 1),
    ),
    scenario('a released message returns to its old place, with attempt 1', (bench) =>
      returnsToItsPosition(bench, (delivery) => delivery.release(), 1),
    ),
    waitingScenario('a message whose lease has ended returns to its old place, with attempt 2', lapsesToItsPosition),
    scenario('a requeued message keeps its priority', staysWithinItsPriority),
    waitingScenario('a message that is requeued with a delay comes after it, and its attempt counts', (bench) =>
      delayedReturn(bench, true),
    ),
    waitingScenario('a message that is requeued with a delay and countAttempt false keeps its attempt', (bench) =>
      delayedReturn(bench, false),
    ),
    waitingScenario('after its delay a message takes the place of a new arrival', positionAfterDelay),
    scenario('a requeue with a delay of zero or less makes the message ready at once', zeroAndLess),
    waitingScenario('a message that always fails is tried maxDeliveries times, with growing delays', hotLoop),
    scenario('a loop of requeues ends after maxDeliveries attempts', countedLoop),
    waitingScenario('with maxDeliveries 1, a message is dead after one crash', onlyOneAttempt),
    waitingScenario('a waiting consumer does not get a message that has died', waiterOutlivesTheDead),
    ...BOUNDARIES.map((failures) =>
      waitingScenario(`after three attempts (${failures.join(', ')}) a message is dead`, (bench) =>
        boundary(bench, failures),
      ),
    ),
  ],
}
