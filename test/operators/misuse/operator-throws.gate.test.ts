/** An RxJS operator upstream of the handler throws for one message. */
import {
  batch,
  broadcast,
  concatMap,
  deadLetter,
  filter,
  handle,
  mapParts,
  mapPayload,
  merge,
  mergeMap,
  Outage,
  pipe,
  route,
  run,
  runWorker,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'

const work = () => wait(10)
const userOf = ({ payload }) => payload.user.id
const check = rx.tap(userOf)
const lanes = mergeMap(work, 4)
const inRxjs = rx.mergeMap(handle(work), 4)
const byHand = rx.mergeMap(({ ack }) => ack())
const passOn = rx.catchError((error) => rx.throwError(() => error))
const subscribe = (flow) => flow.forEach(() => {})

/** Restarts a worker after each error. The sixth of its twelve messages has no user. */
async function restarts({ testQueue }, operators, { sink = run, ...options } = {}) {
  const [errors, warnings] = [[], []]
  const queue = testQueue('', undefined, { onWarning: ({ kind }) => warnings.push(kind) })
  await queue.enqueueAll(Array.from({ length: 12 }, (_, id) => ({ payload: id === 5 ? {} : { user: { id } } })))
  for (let round = 0; round === errors.length && round < 15; round++)
    await sink(pipe(queue.source({ until: 'idle', ...options }), ...operators)).catch((error) => errors.push(error))
  return { queue, errors, warnings, stats: await queue.stats() }
}

it.each([
  ['tap', [check, lanes]],
  ['tap under runWorker', [check, lanes], { sink: (flow) => runWorker(flow, { handleSignals: false }) }],
  ['tap with a subscriber', [check, lanes], { sink: subscribe }],
  ['tap before handle', [check, inRxjs]],
  ['tap without a grace', [check, lanes], { graceMs: 0 }],
  ['tap before handle, without a grace', [check, inRxjs], { graceMs: 0 }],
  ['tap, with an operator downstream of the handler', [check, lanes, rx.tap(() => {})]],
  ['tap before a catchError that throws', [check, rx.catchError(() => userOf({ payload: {} })), lanes]],
  ['tap before a catchError with throwError', [check, passOn, lanes]],
  ['tap before two of them', [check, passOn, passOn, lanes]],
  ['tap, with that catchError downstream of the handler', [check, lanes, passOn]],
  ['tap, with that catchError on both sides of the handler', [check, passOn, lanes, passOn]],
  ['tap before that catchError and handle', [check, passOn, inRxjs]],
  ['tap before handle and that catchError', [check, inRxjs, passOn]],
  ['tap before that catchError, with a subscriber', [check, passOn, lanes], { sink: subscribe }],
  [
    'tap before a retry whose delay passes the error on',
    [check, rx.retry({ delay: (error) => rx.throwError(() => error) }), lanes],
  ],
  ['tap before share', [check, rx.share(), lanes]],
  ['tap before merge', [check, (flow) => merge([flow]), lanes], { sink: subscribe }],
  ['tap in a route', [route(() => 'a', { a: rx.pipe(check, lanes) })], { sink: subscribe }],
  ['tap in a broadcast', [broadcast([rx.pipe(check, lanes), lanes])], { sink: subscribe }],
  ['tap in mapParts', [mapParts((payload) => [payload], check), lanes], { sink: subscribe }],
  ['tap before an ack by hand', [check, byHand], { credit: 1 }],
  ['tap after delay', [rx.delay(5), check, lanes]],
  ['tap after share', [rx.share(), check, lanes]],
  ['tap after a filter', [filter(() => true, { otherwise: 'ack' }), check, lanes]],
  ['tap after a stage', [mapPayload((payload) => payload, { concurrency: 2 }), check, lanes]],
  ['tap before a stage', [check, mapPayload(String, { concurrency: 2 }), lanes]],
  ['tap on a batch', [batch({ size: 1, withinMs: 1 }), rx.tap((all) => all.map(userOf)), lanes]],
  ['tap in a group', [rx.groupBy(({ id }) => id), rx.mergeMap(check), lanes]],
  ['the key of groupBy', [rx.groupBy(userOf), rx.mergeAll(), lanes]],
  ['map on a wrapped delivery', [rx.map((d) => ({ d })), rx.map(({ d }) => userOf(d) >= 0 && d), lanes]],
])('a throw in %s ends the flow, and counts an attempt', (_, operators, options = {}) =>
  marbles(async (helpers) => {
    const { stats, errors, warnings } = await restarts(helpers, operators, options)
    expect(stats).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 1 })
    expect(errors).toEqual(Array(5).fill(expect.any(TypeError)))
    expect(warnings).toEqual(['MILLRACE_FAILED:attempt', 'MILLRACE_DEAD_LETTER:last-attempt'])
  }),
)

it.each([
  ['in mapParts with an operator downstream', [mapParts((payload) => [payload], check), lanes, rx.map(String)], run],
  ['before merge with an operator downstream', [check, (flow) => merge([flow]), lanes, rx.map(String)], run],
  ['before a batch with an operator downstream', [check, batch({ size: 2, withinMs: 5 }), lanes, rx.map(String)], run],
  ['before handle', [check, inRxjs], subscribe],
  ['before an ack by hand', [check, byHand], subscribe],
  ['in a route with an operator downstream', [route(() => 'a', { a: rx.pipe(check, lanes) }), rx.map(String)], run],
  ['in a broadcast with an operator downstream', [broadcast([rx.pipe(check, lanes), lanes]), rx.map(String)], run],
])('a throw %s makes a dead letter, although the decision comes late', (_, operators, sink) =>
  marbles(async (helpers) => {
    const { stats } = await restarts(helpers, operators, { sink, graceMs: 50 })
    expect(stats).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 1 })
  }),
)

const again = rx.retry({ delay: 1_000 })

it.each([
  ['upstream of the handler', [again, lanes]],
  ['downstream of the handler', [lanes, again]],
  ['downstream of a stage', [mapPayload(String, { concurrency: 2 }), lanes, again]],
  ['downstream of handle', [inRxjs, again]],
  ['downstream of share', [rx.share(), inRxjs, again]],
])('a retry %s costs no attempt, and a message that keeps returning causes a warning', async (_, operators) => {
  for (const sink of [run, subscribe])
    await marbles(async (helpers) => {
      let throws = 0
      const guard = rx.tap(({ payload }) => {
        if (!payload.user && ++throws < 15) throw new Outage('down')
      })
      const { stats, errors, warnings } = await restarts(helpers, [guard, ...operators], { sink, graceMs: 5 })
      expect([stats, errors, throws]).toMatchObject([{ ready: 0, dead: 0 }, [], 15])
      expect(warnings).toContain('MILLRACE_STALLED:uncounted-error')
    })
})

it.each([
  ['upstream', (guard, handler) => [guard, rx.retry(), handler]],
  ['in one row with the throw, upstream', (guard, handler) => [rx.pipe(guard, rx.retry()), handler]],
  ['downstream', (guard, handler) => [guard, handler, rx.retry()]],
])('a retry %s of the handler keeps the order', (_, around) =>
  marbles(async ({ testQueue }) => {
    let [calls, done] = [0, '']
    const guard = rx.tap(() => ++calls === 2 && userOf({ payload: {} }))
    const handler = concatMap(({ id }) => {
      done += id
    })
    await run(pipe(testQueue('(abc)').source({ until: 'idle' }), ...around(guard, handler)))
    expect(done).toBe('abc')
  }),
)

it.each([
  ['route', (branch) => route(() => 'a', { a: branch })],
  ['broadcast', (branch) => broadcast([branch, lanes])],
])('a throw in a branch of %s costs no attempt if a retry downstream catches it', (_, divide) =>
  marbles(async ({ testQueue }) => {
    let calls = 0
    const guard = rx.tap(() => ++calls <= 2 && userOf({ payload: {} }))
    const queue = testQueue('a', undefined, { maxDeliveries: 1 })
    await run(pipe(queue.source({ until: 'idle', graceMs: 5 }), divide(rx.pipe(guard, lanes)), again))
    expect([calls, await queue.stats()]).toMatchObject([3, { ackedTotal: 1, dead: 0 }])
  }),
)

it.each([
  ['catchError', rx.catchError(() => rx.EMPTY)],
  ['retry', rx.retry()],
])('a throw that %s catches in a side branch costs no attempt', (_, recover) =>
  marbles(async (helpers) => {
    const beside = rx.connect((all) => rx.merge(all.pipe(check, rx.ignoreElements(), recover), all))
    const { stats, warnings } = await restarts(helpers, [beside, lanes])
    expect([stats, warnings]).toMatchObject([{ ready: 0, dead: 0 }, []])
  }),
)

it('the policies upstream of the operator decide', () =>
  marbles(async (helpers) => {
    const to = helpers.testQueue('')
    const { errors } = await restarts(helpers, [deadLetter({ to, when: () => wait(5).then(() => true) }), check, lanes])
    expect([errors.length, await to.size()]).toEqual([1, 1])
  }))

const refuse = rx.mergeMap((each) => (each.payload.user ? [each] : rx.throwError(() => each)))
const ackLater = ({ ack }) => wait(5).then(() => ack())
const catchWith = (settle) => rx.catchError((each, source) => rx.from(settle(each)).pipe(rx.mergeMap(() => source)))

it.each([
  ['a catchError', [catchWith(({ ack }) => ack()), lanes]],
  ['an async catchError', [catchWith(ackLater), lanes]],
  ['a subscriber that acks by hand', [byHand], { credit: 1, sink: (flow) => subscribe(flow).catch(ackLater) }],
])('%s may settle the delivery itself', (_, operators, options = {}) =>
  marbles(async (helpers) => {
    const { stats, warnings } = await restarts(helpers, [refuse, ...operators], options)
    expect([stats, warnings]).toMatchObject([{ claimed: 0, delayed: 0, dead: 0 }, []])
  }),
)

const broken = rx.throwError(() => new Error('no'))

it.each([
  ['an abort', [rx.tap(() => AbortSignal.abort().throwIfAborted())]],
  ['an error of another stream', [rx.delay(9), rx.mergeWith(rx.timer(5).pipe(rx.mergeMap(() => broken)))]],
  ['an error that follows the delivery', [rx.take(1), rx.concatWith(broken), rx.delay(5)]],
])('%s costs no attempt, and causes no warning', (_, operators) =>
  marbles(async ({ testQueue }) => {
    const warnings: string[] = []
    const queue = testQueue('a', undefined, { maxDeliveries: 1, onWarning: ({ kind }) => warnings.push(kind) })
    await expect(run(pipe(queue.source(), ...operators, lanes))).rejects.toThrow()
    expect([await queue.stats(), warnings]).toMatchObject([{ ready: 1, dead: 0 }, []])
  }),
)

it.each([
  ['upstream', (late) => [late, lanes]],
  ['downstream', (late) => [lanes, late]],
])('a catchError %s of the handler that passes the error on later causes a warning about that error', (_, around) =>
  marbles(async (helpers) => {
    const late = rx.catchError((error) => wait(5).then(() => Promise.reject(error)))
    const { warnings } = await restarts(helpers, [check, ...around(late)], { graceMs: 5 })
    expect(warnings).toEqual(['MILLRACE_STALLED:uncounted-error'])
  }),
)

it('a rejected promise names no message, so a message that keeps returning causes a warning', () =>
  marbles(async (helpers) => {
    const { warnings } = await restarts(helpers, [rx.concatMap(async (each) => userOf(each) >= 0 && each), lanes], {
      graceMs: 5,
    })
    expect(warnings).toContain('MILLRACE_STALLED:uncounted-error')
  }))
