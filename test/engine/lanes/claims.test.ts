/** When the lanes of a step claim, and which waiting messages they release. */
import { batch, drain, filter, mapPayload, merge, mergeMap, rateLimit, run } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { pipelined } from '../../support/marbles/handlers.ts'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { claimedAt, recorder } from '../../support/stages/calls.ts'

const firstTwoEnd = ({ payload }) => (payload < 2 ? rx.timer(1 + payload) : rx.NEVER)
const handler = (options) => [mergeMap(firstTwoEnd, options)]
const stage = (options) => [mapPayload((_, each) => firstTwoEnd(each), options), mergeMap(() => {}, 2)]
const quickStage = mapPayload(rx.identity, { concurrency: 1 })
const look = rx.tap(() => {})

const STEPS = [
  ['a handler with 2 lanes', handler({ concurrency: 2 }), 2, 2],
  ['a handler with 8 lanes', handler({ concurrency: 8 }), 8, 2],
  ['a handler with 2 lanes and a prefetch', handler({ concurrency: 2, prefetch: 6 }), 8, 3],
  ['a handler with 1 lane and a prefetch', handler({ prefetch: 7 }), 8, 1],
  ['an ordered handler', handler({ concurrency: 8, ordered: true }), 8, 1],
  ['a handler whose lanes can change', handler({ concurrency: rx.of(8) }), undefined, 1],
  ['a stage with 8 lanes', stage({ concurrency: 8 }), 8, 2],
  ['a stage with 2 lanes and a prefetch', stage({ concurrency: 2, prefetch: 6 }), 8, 3],
  ['a stage with 1 lane and a prefetch', stage({ prefetch: 7 }), 2, 1],
  ['an ordered stage', stage({ concurrency: 8, ordered: true }), 2, 1],
] as const

it.each(STEPS)('a broker learns the lanes of %s', (_, steps, lanes) =>
  marbles(async () => {
    const told = new Set()
    const receive = async (_max, terms) => told.add(terms.lanes) && []
    await drain(
      brokerSource('empty', { receive, async ack() {}, async release() {}, async extend() {} }).pipe(...steps),
    )
    expect([...told]).toEqual([lanes])
  }),
)

it.each(STEPS)('several claims are in flight only for lanes that need no order: %s', (_, steps, _lanes, inFlight) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 20, { pipelined: true, latencies: { claim: { reply: 10 } } })
    await run(queue.source().pipe(...steps), { signal: stopAt(15) })
    expect(queue.backend.calls.filter((verb) => verb === 'claim')).toHaveLength(1 + inFlight)
  }),
)

it.each([
  ['along with its ack', true, [], {}, '1@10'],
  ['along with its ack if its ordered result has left', true, [], { ordered: true }, '1@10'],
  ['after its ack if the store may reorder calls', false, [], {}, '1@15'],
  ['after its ack downstream of a stage', true, [quickStage], {}, '1@15'],
])('a lane requests its next message %s', (_, ordered, upstream, options, requested) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2, { latencies: { settle: { reply: 5 } } })
    Object.assign(queue.backend, { features: { ...queue.backend.features, ordered } })
    const pass = recorder(() => true)
    await drain(queue.source().pipe(...upstream, filter(pass, { otherwise: 'ack' }), mergeMap(recorder(10), options)))
    expect(pass.calls).toEqual(['0@0', requested])
  }),
)

it.each([
  [1, 1],
  [2, 0],
  [3, 0],
])('when 2 lanes that await their acks become %i, %i messages on their last attempt are released', (lanes, released) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3, { maxDeliveries: 1, latencies: { settle: { reply: 10 } } })
    const save = mergeMap(recorder(5), helpers.cold('a 7ms b', { a: 2, b: lanes }))
    expect(await drain(pipelined(queue).source().pipe(save))).toMatchObject({ acked: 3, released })
  }),
)

it.each([0, 1])('a queue with one attempt warns only if there is a prefetch to turn off: %i', (prefetch) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 3, { maxDeliveries: 1 })
    await drain(queue.source().pipe(mergeMap(recorder(1), rx.of(2), { prefetch })))
    expect(seen.warnings).toHaveLength(prefetch)
  }),
)

async function claimedInBusyLoop(queue, step) {
  for await (const _ of queue.source().pipe(step)) return await claimedAt(queue, 30)
}

it('a prefetch is not refilled while the body of a loop is busy', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    expect(await claimedInBusyLoop(queue, mergeMap(recorder(5), 1, { prefetch: 2 }))).toEqual([2])
  }))

it('a retry with few attempts left does not wait behind a prefetched message', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2, { maxDeliveries: 3 })
    await (await queue.receive()).requeue({ delayMs: 20, countAttempt: true })
    await queue.enqueue(2, { delayMs: 10 })
    expect(await claimedInBusyLoop(queue, mergeMap(recorder(5), 3, { prefetch: 2 }))).toEqual([1])
  }))

it('a prefetched message that is cancelled does not start, although an RxJS operator has seen it', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 3), recorder(10)]
    void wait(5).then(() => queue.cancel('1'))
    await drain(queue.source().pipe(look, mergeMap(save, 1, { prefetch: 2 })))
    expect(save.calls).toEqual(['0@0', '2@10'])
  }))

function viaSubject(source) {
  const subject = new rx.Subject()
  source.subscribe(subject)
  return subject
}

it.each([
  ['releases those that an RxJS operator has seen', [look], 2],
  ['keeps those from a Subject, whose source would claim them again', [viaSubject], 0],
  ['keeps those from a Subject in a stage too', [viaSubject, mapPayload((n) => wait(4).then(() => n), {})], 0],
])('of the waiting messages, a pause %s', (_, upstream, released) =>
  marbles(async (helpers) => {
    const [{ queue }, ids] = [await numbers(helpers, 3), []]
    queue.released.subscribe((id) => ids.push(id))
    const save = mergeMap(recorder(10), helpers.cold('a----b 20ms a', { a: 1, b: 0 }), { prefetch: 2 })
    await run(queue.source({ credit: 3, until: 'empty' }).pipe(...upstream, save))
    expect([ids.length, queue.inspect().stats.ackedTotal]).toEqual([released, 3])
  }),
)

it('the end of the supply releases no message that waits for a limit after an RxJS operator', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const limit = rateLimit({ limit: 1, perMs: 20, by: () => 'a' })
    expect(await drain(queue.source().pipe(look, limit, mergeMap(recorder(1), 4)))).toMatchObject({
      acked: 3,
      released: 0,
    })
  }))

it.each([
  ['leaves for the prefetch', [], ['a@2', 'b@22', 'c@42']],
  ['downstream of a stage fills until a lane is free', [quickStage], ['a@2', 'b,c@22']],
])('a batch that is due %s', (_, upstream, calls) =>
  marbles(async ({ testQueue }) => {
    const [queue, save] = [testQueue('a----b----c|'), recorder(20)]
    await run(queue.source().pipe(...upstream, batch({ size: 3, withinMs: 2 }), mergeMap(save, 1, { prefetch: 2 })))
    expect(save.calls).toEqual(calls)
  }),
)

it('a stage that acks its messages holds only its lanes and its prefetch while the store is slow', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 9, { latencies: { settle: { request: 5 } } })
    await drain(
      queue.source().pipe(
        mapPayload((_, each) => void each.ack(), { prefetch: 2 }),
        mergeMap(recorder(), 1),
      ),
    )
    expect([seen.mostClaims, seen.acks.length]).toEqual([3, 9])
  }))

it('a merge fills its lanes through a mapPayload that follows an RxJS operator', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 3), recorder(10)]
    await drain(merge([queue.source().pipe(look, mapPayload(String))]).pipe(mergeMap(save, 3)))
    expect(save.calls).toEqual(['0@0', '1@0', '2@0'])
  }))
