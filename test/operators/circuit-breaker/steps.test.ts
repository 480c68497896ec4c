/** A circuit in a pipeline with several steps. */
import { batch, circuitBreaker, filter, flatMapPayload, mapPayload, mergeMap, retryLater, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { quiet, stopAt, wait } from '../../support/pipelines.ts'
import { claimedAt, failsFirst, recorder } from '../../support/stages/calls.ts'

const breaker = (halfOpenAfterMs = 20) => circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs })
const noRetry = retryLater(() => 9_000)
const pass = async (id) => id
const failA = async (id) => (id === 'a' ? Promise.reject('down') : id)
const stage = (work) => mapPayload(work, { concurrency: 2 })
const split = () => flatMapPayload((id) => [id])
const dropB = () => filter(({ payload }) => payload !== 'b', { otherwise: 'ack' })

async function eventsOf(queue, steps): Promise<string[]> {
  const [source, note] = [queue.source(), recorder(() => {})]
  source.events.subscribe(({ type }) => type.startsWith('circuit-') && note({ payload: type.slice('circuit-'.length) }))
  await run(source.pipe(breaker(), noRetry, ...steps), { signal: stopAt(99), ...quiet })
  return note.calls
}

it.each([
  ['the failing stage', 30, () => [stage(failA), dropB()]],
  ['the failing call without lanes', 30, () => [mapPayload(failA), dropB()]],
  ['the failing stage of its parts', 30, () => [split(), stage(failA), dropB()]],
  [
    'the failing stage, and a call that was quick for the failed message',
    30,
    () => [mapPayload((id) => (id === 'a' ? id : pass(id))), stage(failA), dropB()],
  ],
  ['only an earlier stage', 60, () => [stage(pass), dropB(), stage(failA)]],
  ['only an earlier call without lanes', 60, () => [mapPayload(pass), dropB(), mapPayload(failA)]],
  ['only a stage upstream of the split', 60, () => [stage(pass), stage(pass), dropB(), split(), stage(failA)]],
  ['only a stage of the outer parts', 60, () => [split(), stage(pass), dropB(), split(), stage(failA)]],
])('if a filter acks the probe after it has passed %s, the circuit closes in frame %i', (_, frame, stepsOf) =>
  marbles(async ({ testQueue }) => {
    const events = await eventsOf(testQueue('a 29ms b 29ms c'), [...stepsOf(), mergeMap(() => {}, 1)])
    expect(events).toEqual(['opened@0', `closed@${frame}`])
  }),
)

it('an older message that passes the failing stage does not count for the probe', () =>
  marbles(async ({ testQueue }) => {
    const call = (id) => (id === 'x' ? wait(10) : failA(id))
    const dropRepeats = filter(({ deliveryCount }) => deliveryCount === 1, { otherwise: 'ack' })
    const events = await eventsOf(testQueue('xa 28ms b 29ms c'), [
      dropRepeats,
      dropB(),
      stage(call),
      mergeMap(() => {}, 1),
    ])
    expect(events).toEqual(['opened@1', 'closed@60'])
  }))

it('an older message that fails during the probe does not count against it', () =>
  marbles(async ({ testQueue }) => {
    const calls = {
      x: () => wait(35).then(() => failA('a')),
      a: () => failA('a'),
      b: (each) => wait(10).then(() => each.deadLetter('bad')),
    }
    expect(await eventsOf(testQueue('xa 28ms b'), [mergeMap((each) => calls[each.id](each), 2)])).toEqual([
      'opened@1',
      'closed@40',
    ])
  }))

it('a probe that fails in its last attempt opens the circuit again, and does not count against the next probe', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('abc', undefined, { maxDeliveries: 1 })
    const save = (each) => (each.id === 'c' ? each.deadLetter('bad') : Promise.reject('down'))
    expect(await eventsOf(queue, [mergeMap(save, 1)])).toEqual(['opened@0', 'opened@20', 'closed@40'])
  }))

it('an open circuit stops the claims of an upstream stage, and counts as limiting', () =>
  marbles(async ({ testQueue }) => {
    const [queue, reports] = [testQueue('a 9ms bc'), []]
    const claimed = claimedAt(queue, 400)
    const flow = queue.source().pipe(stage(pass), breaker(499), noRetry, mergeMap(failsFirst('down'), 1))
    await run(flow, { signal: stopAt(1_000), onReport: (each) => reports.push(each), ...quiet })
    expect([await claimed, queue.claimsOf('b')[0].subscribedFrame]).toEqual([[0], 500])
    // From the arrival of b in frame 10, to the end of its call in frame 501.
    expect(reports[0].steps.find(({ kind }) => kind === 'limit')).toMatchObject({ limited: 0.491, perSecond: 3 })
  }))

it.each([
  ['before', 1, 10],
  ['after', 20, 10],
])('a circuit that opens %s the stop leaves no timer', (_, failsAt, stopsAt) =>
  marbles(async ({ testQueue, scheduler }) => {
    const save = () => wait(failsAt).then(() => Promise.reject('down'))
    const flow = testQueue('a', undefined, { maxDeliveries: 1 }).source().pipe(breaker(500), mergeMap(save, 2))
    expect(await run(flow, { signal: stopAt(stopsAt), drainMs: 99, ...quiet })).toMatchObject({ deadLettered: 1 })
    await wait(1)
    expect(scheduler.actions.map(({ delay }) => delay)).toEqual([])
  }),
)

it('a message that reaches an open circuit is released at once, and does not wait in a downstream batch', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('ab')
    const claimed = claimedAt(queue, 10, 12)
    const slowB = mapPayload((id) => (id === 'b' ? wait(10) : id))
    const flow = queue
      .source()
      .pipe(slowB, breaker(500), noRetry, batch({ size: 2, withinMs: 5 }), mergeMap(failsFirst('down'), 1))
    await run(flow, { signal: stopAt(50), ...quiet })
    expect(await claimed).toEqual([1, 0])
  }))
