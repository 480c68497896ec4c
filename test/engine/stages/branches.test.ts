/** The messages that wait for a busy branch, and branches that begin late or end early. */
import { batch, concatMap, drain, merge, mergeMap, retryLater, route, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { crash } from '../../support/marbles/handlers.ts'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { claimedAt, never, recorder } from '../../support/stages/calls.ts'
import { expectUnfinished } from '../../support/unfinished.ts'

/** The idle branch has one lane, and lets the router claim six more messages. */
const allTo = (busy) => route(() => 'busy', { busy, idle: rx.pipe(batch({ size: 6, withinMs: 1 }), concatMap(never)) })
const takes = (payload: number, delayMs = 0) => ({ payload, delayMs })
const failsOnce = takes(0)
const charge = ({ payload, attempt }) => (payload === 0 && attempt === 1 ? Promise.reject('busy') : wait(payload))
const CONGESTING = [takes(1_000), takes(500)]

it.each([
  [2, 'after a wait of 1 s', CONGESTING],
  [0, 'after a shorter wait', [takes(999), takes(500)]],
  [0, 'once a message has found its lane free', [takes(1_000), takes(10), takes(500, 1_050)]],
  [0, 'in a drain', CONGESTING, { until: 'empty' }],
  [0, 'on a broker', CONGESTING, {}, { broker: { maxDeliveries: 3, onWarning() {} } }],
])('an ordered branch postpones %i of 3 retries %s', (postponed, _, others, sourceOptions = {}, options = {}) =>
  marbles(async (helpers) => {
    await wait(5_000)
    const { queue } = await numbers(helpers, 0, { maxDeliveries: 3, ...options })
    await queue.enqueueAll([failsOnce, failsOnce, failsOnce, ...others])
    const delayed = wait(1_200).then(() => queue.inspect().stats.delayed)
    const flow = queue.source(sourceOptions).pipe(
      retryLater(() => 1_100),
      allTo(concatMap(charge)),
    )
    const running = run(flow, { signal: stopAt(1_300), ...quiet })
    await (sourceOptions.until ? expectUnfinished(running) : running)
    expect(await delayed).toBe(postponed)
  }),
)

it('new messages may wait behind a retry', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { maxDeliveries: 3 })
    await queue.enqueueAll([failsOnce, takes(50), takes(1, 20), takes(1, 20)])
    const flow = queue.source().pipe(
      retryLater(() => 10),
      allTo(concatMap(charge)),
    )
    expect(await drain(flow, quiet)).toMatchObject({ acked: 4, released: 0 })
  }))

it('a message that has lost a lease does not pass the backlog of its branch, as a retry would', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 0), worker(10)]
    await queue.enqueue(4, { priority: 1 })
    await crash(queue, 1, 1)
    await queue.enqueueAll(upTo(4).map((payload) => ({ payload, priority: 0 })))
    const { released } = await drain(queue.source().pipe(allTo(mergeMap(save, 2))))
    expect([save.done, released]).toEqual([upTo(5), 1])
  }))

it('no message overtakes those whose release is on its way', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9, { maxDeliveries: 1, latencies: { settle: [{ request: 30 }, {}] } })
    const save = worker(5)
    await drain(queue.source().pipe(allTo(concatMap(save))))
    expect(save.done).toEqual(upTo(9))
  }))

it('messages on their last attempt stay if an RxJS operator has seen them', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 6, { maxDeliveries: 1 })
    const flow = queue.source().pipe(
      rx.tap(() => {}),
      allTo(concatMap(worker(5))),
    )
    expect(await drain(flow)).toMatchObject({ acked: 6, released: 0 })
  }))

it('a branch starts no handler while the body of a loop is busy', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 3), recorder(1)]
    for await (const _ of queue.source({ until: 'empty' }).pipe(route(() => 'a', { a: concatMap(save) })))
      await wait(10)
    expect(save.calls).toEqual(['0@0', '1@11', '2@22'])
  }))

it('a branch that subscribes after the end of the source completes', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const late = (all) => rx.timer(20).pipe(rx.switchMap(() => all.pipe(concatMap(never))))
    const { acked } = await drain(queue.source().pipe(route(() => 'early', { early: concatMap(worker(1)), late })))
    expect([acked, helpers.scheduler.now()]).toEqual([1, 20])
  }))

it('idle branches get the error of another branch, and no completion', () =>
  marbles(async (helpers) => {
    const [{ queue }, ends] = [await numbers(helpers, 1), []]
    const failing = rx.pipe(
      concatMap(worker(5)),
      rx.mergeMap(() => rx.throwError(() => 'broken')),
    )
    const idle = rx.pipe(
      mergeMap(never, 2),
      rx.tap({ complete: () => ends.push('complete'), error: (error) => ends.push(error) }),
    )
    await expect(run(queue.source().pipe(route(() => 'failing', { failing, idle, other: idle })))).rejects.toBe(
      'broken',
    )
    expect(ends).toEqual(['broken', 'broken'])
  }))

it('the deliveries of a branch cannot be read outside of it', () =>
  marbles(async ({ testQueue }) => {
    const inputs: rx.Observable<unknown>[] = []
    testQueue('a')
      .source()
      .pipe(route(() => 'a', { a: (all) => inputs.push(all) && all }))
    await expect(run(inputs[0].pipe(concatMap(never)))).rejects.toThrow(
      'route.branches.a must return the flow that it reads',
    )
  }))

it('a branch that merges its deliveries with themselves is refused, and leaves no claim', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const flow = queue.source().pipe(allTo((all) => merge([all, all]).pipe(concatMap(never))))
    await expect(rx.lastValueFrom(flow)).rejects.toThrow('reads its deliveries twice')
    expect(await claimedAt(queue, 1)).toEqual([0])
  }))

it.each([
  ['leaves at once when the queue is drained', { until: 'empty' }, '0,1@0'],
  ['waits if more messages may come', {}, '0,1@50'],
])('a batch in a branch %s', (_, options, call) =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 2), recorder()]
    const inBatches = rx.pipe(batch({ size: 9, withinMs: 50 }), concatMap(save))
    await run(queue.source(options).pipe(allTo(inBatches)), { signal: stopAt(99) })
    expect(save.calls).toEqual([call])
  }),
)

it.each([
  ['as many messages as its branches hold', {}, 7],
  ['one waiting message for each lane, if they have only one attempt', { maxDeliveries: 1 }, 2],
])('a router refills to %s', (_, options, claims) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 12, options)
    const claimed = claimedAt(queue, 5, 15, 25)
    await drain(queue.source().pipe(allTo(concatMap(worker(10)))))
    expect(await claimed).toEqual([claims, claims, claims])
  }),
)
