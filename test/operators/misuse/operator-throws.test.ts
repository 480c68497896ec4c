/** An RxJS operator upstream of the handler throws for one message. */
import { batch, deadLetter, filter, handle, mapPayload, mergeMap, pipe, run, runWorker } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { wait } from '../../support/pipelines.js'

const work = () => wait(10)
const userOf = ({ payload }) => payload.user.id
const check = rx.tap(userOf)
const lanes = mergeMap(work, 4)
const inRxjs = rx.mergeMap(handle(work), 4)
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
  ['tap before handle', [check, inRxjs], { sink: subscribe }],
  ['tap without a grace', [check, lanes], { graceMs: 0 }],
  ['tap before handle, without a grace', [check, inRxjs], { graceMs: 0 }],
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

it('the attempt counts although retry() catches the error', () =>
  marbles(async (helpers) => {
    const { stats, errors } = await restarts(helpers, [check, rx.retry(20), lanes])
    expect([stats, errors]).toMatchObject([{ ready: 0, dead: 1 }, []])
  }))

it('the policies upstream of the operator decide', () =>
  marbles(async (helpers) => {
    const to = helpers.testQueue('')
    const { errors } = await restarts(helpers, [deadLetter({ to, when: () => wait(5).then(() => true) }), check, lanes])
    expect([errors.length, await to.size()]).toEqual([1, 1])
  }))

it('a catchError may settle the delivery itself', () =>
  marbles(async (helpers) => {
    const refuse = rx.mergeMap((each) => (each.payload.user ? [each] : rx.throwError(() => each)))
    const drop = rx.catchError((each, again) => rx.from(each.ack()).pipe(rx.mergeMap(() => again)))
    const { stats, warnings } = await restarts(helpers, [refuse, drop, lanes])
    expect([stats, warnings]).toMatchObject([{ ready: 0, dead: 0 }, []])
  }))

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

it('a rejected promise names no message, so a message that keeps returning causes a warning', () =>
  marbles(async (helpers) => {
    const { warnings } = await restarts(helpers, [rx.concatMap(async (each) => userOf(each) >= 0 && each), lanes], {
      graceMs: 5,
    })
    expect(warnings).toContain('MILLRACE_STALLED:uncounted-error')
  }))
