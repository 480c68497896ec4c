/**
 * Consumers that stop while messages are on their way.
 */

import assert from 'node:assert/strict'
import type { Subscription } from 'rxjs'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import type { Queue } from '../../src/queue.ts'
import { gap, jitteryBackend } from '../jitter.ts'
import { type Bench, type Concern, scenario } from '../kit.ts'
import { assertDepths, receive } from '../steps.ts'
import { all, assertConserved, assertPending, range, roundTrips, seeded, soon, until } from '../wait.ts'

/** A consumer of a few messages. The test decides when to cancel it. */
export interface Taker {
  /** Fulfils when all messages of the consumer are settled or released. */
  readonly done: Promise<void>
  cancel(): void
}

export type Show = (delivery: Delivery<number>) => Promise<void>

export function receiver(queue: Queue<number>, show: Show): Taker {
  const controller = new AbortController()
  const done = queue.receive({ signal: controller.signal }).then(
    (delivery) => show(delivery as Delivery<number>),
    (error) => assert.equal(error.name, 'AbortError'),
  )
  return { done, cancel: () => controller.abort() }
}

export function subscriber(queue: Queue<number>, show: Show): Taker {
  const source = queue.source({ credit: 2 })
  const shown: Promise<void>[] = []
  const subscription: Subscription = source.subscribe((delivery) => void shown.push(show(delivery)))
  let cancelled = () => {}
  const done = new Promise<void>((resolve) => {
    cancelled = resolve
  })
  const cancel = () => {
    subscription.unsubscribe()
    cancelled()
  }
  return {
    done: done
      .then(() => source.stop())
      .then(() => Promise.all(shown))
      .then(() => {}),
    cancel,
  }
}

/** How the messages of many interleavings ended. */
class Tally {
  private readonly settlesAlways: boolean
  enqueued = 0
  readonly acked = new Set<string>()
  /** How often a consumer received each message, but acked it too late. */
  readonly returned = new Map<string, number>()

  constructor(settlesAlways: boolean) {
    this.settlesAlways = settlesAlways
  }

  readonly show: Show = async (delivery) => {
    if (this.settlesAlways) assert.equal(delivery.attempt, 1)
    const settlement = await delivery.ack()
    if (settlement === 'settled') {
      assert.equal(this.acked.has(delivery.id), false, 'acked twice')
      this.acked.add(delivery.id)
      return
    }
    assert.equal(this.settlesAlways, false, `an ack answered ${settlement}`)
    this.returned.set(delivery.id, (this.returned.get(delivery.id) ?? 0) + 1)
  }
}

async function interleave(
  queue: Queue<number>,
  producer: Queue<number>,
  taker: (queue: Queue<number>, show: Show) => Taker,
  tally: Tally,
  random: () => number,
): Promise<void> {
  const produce = async () => {
    tally.enqueued += 1
    await producer.enqueue(tally.enqueued)
  }
  const early = random() < 0.5 ? produce() : undefined
  await gap(random)
  const { done, cancel } = taker(queue, tally.show)
  await gap(random)
  let late: Promise<void> | undefined
  if (random() < 0.5) {
    late = produce()
    if (random() < 0.5) await gap(random)
  }
  // A server may take longer than a few ticks. So some consumers get the time of a few calls for their message.
  if (random() < 0.2) await Promise.race([done, roundTrips(producer)])
  cancel()
  if (!late && random() < 0.3) late = produce()
  await Promise.all([early, done, late])
}

/** After every interleaving each message is acked, or ready and counts as unseen. */
export function interleavings(
  taker: (queue: Queue<number>, show: Show) => Taker,
  rounds: number,
  settlesAlways: boolean,
  network = false,
) {
  return async (bench: Bench): Promise<void> => {
    const seed = 20_261_130
    const random = seeded(seed)
    const backend = network ? jitteryBackend(bench.backend, random) : bench.backend
    const queue = bench.queue<number>({ maxDeliveries: 1_000, backend })
    const peer = await bench.peer(queue)
    const tally = new Tally(settlesAlways)

    for (let left = rounds; left > 0; left -= 100) {
      const batch = range(100).map((index) => interleave(queue, index % 2 === 0 ? queue : peer, taker, tally, random))
      await soon(`a batch with ${left} rounds to go (seed ${seed})`, Promise.all(batch))
      const stats = await queue.stats()
      assertConserved(stats, `seed ${seed}`)
      assert.deepEqual(
        // A delivery that is unsettled when its loop is left has failed, and waits for its retry.
        [stats.claimed, stats.ackedTotal, stats.ready + stats.delayed],
        [0, tally.acked.size, tally.enqueued - tally.acked.size],
        `claimed, acked, ready with ${left} rounds to go (seed ${seed})`,
      )
    }
    if (bench.hasFakeClock)
      assert.ok(tally.acked.size > rounds / 20 && tally.enqueued > rounds / 2, 'the interleavings are one-sided')
    await remainderIsUntouched(queue, tally)
  }
}

async function remainderIsUntouched(queue: Queue<number>, tally: Tally): Promise<void> {
  // A listing could miss a message that becomes ready meanwhile.
  await until('no retry waits', async () => (await queue.stats()).delayed === 0)
  const rest = await all(queue.peek())
  for (const { id, attempt } of rest) {
    assert.equal(tally.acked.has(id), false, 'both delivered and remaining')
    assert.equal(attempt, 1 + (tally.returned.get(id) ?? 0), 'an attempt that nobody made')
  }
  assert.equal(rest.length + tally.acked.size, tally.enqueued)
}

async function breakAfterThree(bench: Bench): Promise<void> {
  const queue = bench.queue<number>()
  await queue.enqueueAll(range(6).map((payload) => ({ payload })))
  let seen = 0
  for await (const delivery of queue.source()) {
    assert.equal(await delivery.ack(), 'settled')
    seen += 1
    if (seen === 3) break
  }
  await assertDepths(queue, { ready: 3, ackedTotal: 3 })
  for (const payload of [3, 4, 5]) {
    const delivery = await receive(queue)
    assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], [payload, 1, 1])
  }
}

/** Calls `return()` while the next claim is on its way. */
async function returnInFlight(bench: Bench): Promise<void> {
  const queue = bench.queue<number>()
  await queue.enqueueAll(range(3).map((payload) => ({ payload })))
  const iterator = queue.source()[Symbol.asyncIterator]()
  const first = await iterator.next()
  await first.value?.ack()
  const fault = bench.backend.inject({ verb: 'claim', kind: 'hold-reply' })
  const second = iterator.next()
  await soon('the claim', fault.reached)
  const returned = iterator.return?.() as Promise<unknown>
  await assertPending(queue, 'return() before the claim was given back', returned)
  fault.release()
  assert.deepEqual(await soon('return()', returned), { done: true, value: undefined })
  await assertDepths(queue, { ready: 2, ackedTotal: 1 })
  assert.deepEqual(await second, { done: true, value: undefined })
  const delivery = await receive(queue)
  assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], [1, 1, 1])
}

/** A store gets 200 rounds of each kind. Thousands run in memory, among the scenarios of the engine. */
export const leaving: Concern = {
  name: 'leaving',
  scenarios: [
    scenario('200 interleavings of receive, enqueue and abort lose nothing', interleavings(receiver, 200, true)),
    scenario(
      '200 interleavings of subscribe, enqueue and unsubscribe lose nothing',
      interleavings(subscriber, 200, true),
    ),
    scenario(
      '200 interleavings of receive and abort over a slow network lose nothing',
      interleavings(receiver, 200, true, true),
    ),
    scenario('a loop that is left after three messages has claimed no fourth', breakAfterThree),
    scenario('return() waits until the message of a claim on its way is released', returnInFlight),
  ],
}
