/**
 * Cancels of a consumer that waits, or whose claim is on its way.
 */

import assert from 'node:assert/strict'
import { getEventListeners } from 'node:events'
import type { Queue } from '../../src/queue.ts'
import type { FaultKind } from '../../src/testing/faulty-backend.ts'
import { type Bench, type Concern, type Scenario, scenario, type WaitingBench, waitingScenario } from '../kit.ts'
import { assertDepths, receive } from '../steps.ts'
import { assertPending, rejectsAsCancelled, soon, startWaiting, tick } from '../wait.ts'
import { WAYS, type Way } from '../ways.ts'

/** One scenario for each way to consume. */
function everyWay(title: (way: string) => string, body: (bench: Bench, way: Way) => Promise<void>): Scenario[] {
  return WAYS.map((way) => scenario(title(way.name), (bench) => body(bench, way)))
}

/** Checks that the two messages are ready, in their order, and count as never claimed. */
async function untouched(queue: Queue<string>): Promise<void> {
  await assertDepths(queue, { ready: 2, enqueuedTotal: 2 })
  for (const payload of ['first', 'second']) {
    const delivery = await receive(queue)
    assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], [payload, 1, 1])
    assert.equal(await delivery.ack(), 'settled')
  }
}

async function enqueueTwo(queue: Queue<string>): Promise<void> {
  await queue.enqueueAll([{ payload: 'first' }, { payload: 'second' }])
}

async function whileParked(bench: Bench, way: Way): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  const consuming = await startWaiting(bench.backend, () => way.start(queue))
  await tick()
  const calls = bench.backend.calls.length
  await bench.atOnce('the cancel', consuming.cancel())
  assert.equal(bench.backend.calls.length, calls, 'cancelling an idle consumer touches the backend')
  await enqueueTwo(peer)
  await tick()
  await untouched(peer)
  assert.deepEqual(consuming.seen, [])
}

async function inFlight(bench: Bench, way: Way, kind: FaultKind): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await enqueueTwo(peer)
  const fault = bench.backend.inject({ verb: 'claim', kind })
  const consuming = way.start(queue)
  await soon('the claim', fault.reached)
  const cancelled = consuming.cancel()
  await assertPending(peer, 'cancelled before the claim was answered', cancelled)
  fault.release()
  await bench.atOnce('the cancel', cancelled)
  assert.deepEqual(consuming.seen, [])
  await untouched(peer)
}

/** The store has granted the claim, but its answers are lost for a while. A repeat gets the same answer. */
async function answeredLate(bench: Bench, way: Way): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await enqueueTwo(peer)
  const fault = bench.backend.inject({ verb: 'claim', kind: 'fail-reply', times: 2 })
  const consuming = way.start(queue)
  await soon('the claim', fault.reached)
  await soon('the cancel', consuming.cancel())
  assert.deepEqual(consuming.seen, [])
  await untouched(peer)
}

/** The claim is answered, but its release meets a fault. */
export async function releaseInTrouble(bench: Bench, kind: FaultKind, times: number): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await enqueueTwo(peer)
  const claim = bench.backend.inject({ verb: 'claim', kind: 'hold-reply' })
  bench.backend.inject({ verb: 'settle', kind, times })
  const source = queue.source({ credit: 2 })
  source.subscribe(() => assert.fail('delivered after the cancel'))
  await soon('the claim', claim.reached)
  const stopped = source.stop()
  claim.release()
  assert.deepEqual(await soon('stop()', stopped), { released: 2, settledDuringGrace: 0, abandoned: 0 })
  await untouched(peer)
}

/** Many waits share one signal. No listener may stay on it. */
async function leavesNoListener(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const controller = new AbortController()
  const { signal } = controller
  for (let wait = 0; wait < 50; wait += 1) {
    await queue.enqueue('x')
    await (await queue.receive({ signal }))?.ack()
    assert.equal(await queue.tryReceive({ signal }), undefined)
  }
  assert.equal(getEventListeners(signal, 'abort').length, 0)
  const { waits } = await startWaiting(bench.backend, () => ({
    waits: [queue.receive({ signal }), queue.take({ signal }), queue.source({ signal })[Symbol.asyncIterator]().next()],
  }))
  const ended = waits.map((wait) => rejectsAsCancelled(wait, signal.reason ?? 'over'))
  controller.abort('over')
  assert.equal(getEventListeners(signal, 'abort').length, 0, 'listeners are gone before abort() returns')
  await bench.atOnce('the cancels', Promise.all(ended))
}

/** A wait that times out while its claim is on its way releases the message. That was its first claim, so it tries once more. */
async function timedOutInFlight(bench: WaitingBench): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await enqueueTwo(peer)
  // Its first call may have to connect, which takes longer than the bound.
  await queue.stats()
  const fault = bench.backend.inject({ verb: 'claim', kind: 'hold-reply', times: Number.POSITIVE_INFINITY })
  // A timeout before the grant would withdraw the claim, and leave nothing to release.
  const granted = bench.briefly(() => fault.reached)
  const receiving = queue.receive({ timeoutMs: bench.briefMs })
  receiving.catch(() => {})
  await granted
  await bench.stays(bench.briefMs + 50, 'ended before the claim was answered', receiving)
  fault.release()
  const delivery = await bench.atOnce('the wait', receiving)
  assert.deepEqual([delivery?.payload, delivery?.attempt, delivery?.deliveryCount], ['first', 1, 1])
  assert.equal(await delivery?.ack(), 'settled')
  await assertDepths(peer, { ready: 1, enqueuedTotal: 2, ackedTotal: 1 })
}

/** One claim for three readers: all three messages go back in their order. */
async function manyInFlight(bench: Bench): Promise<void> {
  const queue = bench.queue<number>()
  await queue.enqueueAll([1, 2, 3, 4].map((payload) => ({ payload })))
  const fault = bench.backend.inject({ verb: 'claim', kind: 'hold-reply' })
  const iterator = queue.source()[Symbol.asyncIterator]()
  const nexts = [iterator.next(), iterator.next(), iterator.next()]
  await soon('the claim', fault.reached)
  const returned = iterator.return?.()
  fault.release()
  await soon('return()', returned as Promise<unknown>)
  for (const next of nexts) assert.equal((await next).done, true)
  await assertDepths(queue, { ready: 4 })
  for (const payload of [1, 2, 3, 4]) {
    const delivery = await receive(queue)
    assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], [payload, 1, 1])
  }
}

export const cancelling: Concern = {
  name: 'cancelling',
  scenarios: [
    ...everyWay((way) => `a waiting consumer claims no later message after ${way}`, whileParked),
    ...everyWay(
      (way) => `a claim that is answered after ${way} goes back to its place uncounted`,
      (bench, way) => inFlight(bench, way, 'hold-reply'),
    ),
    ...everyWay(
      (way) => `a claim that the store runs after ${way} goes back to its place uncounted`,
      (bench, way) => inFlight(bench, way, 'hold-request'),
    ),
    waitingScenario(
      'a message that is granted after receive() has timed out goes back to its place, and no attempt is counted',
      timedOutInFlight,
    ),
    scenario('three messages that are granted too late go back in their order', manyInFlight),
    ...everyWay(
      (way) => `a claim whose answer is lost is repeated after ${way}, and its message is released`,
      answeredLate,
    ),

    scenario('a release that does not reach the store is repeated', (bench) =>
      releaseInTrouble(bench, 'fail-request', 3),
    ),
    scenario('a release whose answer is lost is applied once', (bench) => releaseInTrouble(bench, 'fail-reply', 3)),
    scenario('a wait that has ended leaves no listener on its signal', leavesNoListener),
  ],
}
