/** A handler that keeps running after `queue.cancel` or `workflow.cancel`. */
import { batch, filter, mapPayload, mergeMap, handle as ownHandle, through } from 'millrace'
import * as rx from 'rxjs'
import { wait } from '../../support/pipelines.ts'
import {
  at,
  by,
  calls,
  count,
  deaf,
  endBy,
  handle,
  lastAt,
  MINUTE,
  mostAtOnce,
  names,
  noted,
  order,
  put,
  queue,
  row,
  SECOND,
  serve,
  split,
  started,
  states,
  step,
  takes,
  task,
  track,
  undo,
  warnings,
  work,
  work8,
} from './kit/index.ts'

const cancelAt = (time: string, q) => at(time).then(() => q.cancel('a'))

/** The ways in which user code can work on a message. */
const CONSUMERS = {
  'a handler': (q, handler) => work8(q, handler),
  'a stage': (q, handler) =>
    serve([q, mapPayload((payload) => noted(handler)({ payload }), { concurrency: 2 }), mergeMap(() => {}, 1)]),
  'an async filter': (q, handler) =>
    serve([
      q,
      filter(({ payload }) => noted(handler)({ payload }).then(() => true), { otherwise: 'ack' }),
      mergeMap(() => {}, 1),
    ]),
  'a batch': (q, handler) => serve([q, batch({ size: 1, withinMs: 1 }), handle(handler, 2)]),
  'a part': (q, handler) => serve([q, split(), handle(handler, 2)]),
  'a call of handle': (q, handler) => serve([q, rx.mergeMap(ownHandle(noted(handler)))]),
  'a generator in through': (q, handler) =>
    serve([
      q,
      through(async function* (jobs) {
        for await (const job of jobs) yield await noted(handler)(job).then(() => job)
      }),
      mergeMap(() => {}, 1),
    ]),
  async 'a loop'(q, handler) {
    for await (const job of q.source({ until: 'empty' })) await noted(handler)(job).then(() => job.ack())
  },
  async 'the caller of receive()'(q, handler) {
    const job = await q.receive()
    await noted(handler)(job).then(() => job.ack())
  },
}

// biome-ignore format: a table
export const CANCELLED_HANDLERS = [
  ...Object.entries(CONSUMERS).map(([shape, start]) =>
    row(`repeating: the next message of a cancelled id does not overlap ${shape} that needs a minute`, async () => {
      const q = queue()
      await put(q, 'a=v1')
      start(q, by({ v1: deaf('1m') }))
      await cancelAt('5s', q).then(() => put(q, 'a=v2'))
      await at('10s').then(() => work(queue()))
      return at('2m').then(async () => [count(), lastAt(), mostAtOnce(), await states(q, 'a')])
    }, [2, '@1m..61s', 1, 'done'])),

  row('repeating: a handler that has passed its signal to only one of its calls also keeps its id', async () => {
    const q = queue()
    work8(q, by({ v1: takes('1s', deaf('1m')) }))
    await put(q, 'a=v1')
    await cancelAt('5s', q).then(() => put(q, 'a=v2'))
    return at('2m').then(() => calls())
  }, 'v1@0 v2@61s..62s'),

  ...[
    ['five minutes', {}, 'b@305s..306s'],
    ['its timeoutMs and the grace period', { timeoutMs: MINUTE }, 'b@62s..63s'],
    ['an explicit graceMs', { graceMs: 20 * SECOND }, 'b@25s..26s'],
    ['an explicit graceMs that is longer than five minutes', { graceMs: 10 * MINUTE }, 'b@605s..606s'],
  ].map(([bound, options, next]) =>
    row(`ending: a cancelled handler that hangs keeps its slot for ${bound}, and then causes a warning`, async () => {
      const q = queue()
      work(q, by({ a: deaf() }), options)
      await put(q, 'a b')
      await cancelAt('5s', q)
      return at('20m').then(async () => [calls(/b/), await states(q, 'a b'), warnings()])
    }, [next, 'cancelled done', /MILLRACE_GIVEN_UP/])),

  row('ending: a shutdown waits for a cancelled handler no longer than for any other', async () => {
    const q = queue()
    await put(q, 'a')
    const stopped = track(work(q, deaf()).stopAt('10s'))
    await cancelAt('5s', q)
    return at('1m').then(async () => [stopped(), await states(q, 'a')])
  }, ['resolved@17s', 'cancelled']),

  row('ending: outcome waits for the cancelled handler', async () => {
    const q = queue()
    work(q, deaf('1m'))
    await put(q, 'a')
    const outcome = track(q.outcome('a'))
    return cancelAt('5s', q).then(() => at('2m')).then(outcome)
  }, 'cancelled@1m'),

  row('shapes: a cancelled message that only waits in an RxJS delay does not keep its id', async () => {
    const q = queue()
    serve([q, rx.delay(MINUTE), handle()])
    await put(q, 'a')
    const outcome = track(q.outcome('a'))
    await cancelAt('5s', q)
    return at('2m').then(() => [outcome(), count()])
  }, ['cancelled@5s..7s', 0]),

  ...Object.entries({
    'returns a value': deaf('10s', () => 'result'),
    'yields a value': () => (async function* () { yield await wait(10 * SECOND).then(() => 'result') })(),
  }).flatMap(([way, handler]) => [undefined, 'keep'].map((afterAbort) =>
    row(`shapes: a cancelled handler that ${way} after the grace period emits nothing (afterAbort: ${afterAbort})`, async () => {
      const [q, emitted] = [queue(), []]
      serve([q, mergeMap((job) => handler(job, {}), { concurrency: 1, afterAbort }), rx.tap((result) => emitted.push(result))])
      await put(q, 'a')
      await cancelAt('2s', q)
      return at('1m').then(async () => [emitted.length, await states(q, 'a')])
    }, [0, 'cancelled']))),

  ...Object.entries({
    'a task': (run, payments) => run.step('pay', payments, 'pay'),
    'a run.do callback': (run) => step(run, 'pay', deaf('1m')),
  }).map(([kind, pay]) =>
    row(`shapes: the undo of a cancelled run waits for ${kind} that needs a minute`, async () => {
      const payments = task()
      work(payments, deaf('1m'))
      const run = await started((run) => [undo(run, 'refund'), pay(run, payments)][1])
      await at('5s').then(() => run.flow.cancel('r'))
      return [(await endBy('5m', run)).state, calls()]
    }, ['cancelled', 'pay@0 refund@1m..61s'])),

  row('interfaces: error.ends reports the inputs that finish a minute after the cancel as done', async () => {
    const [payments, ends] = [task(), []]
    work(payments, deaf('1m'), { concurrency: 2 })
    const run = await started((run) => run.map('pay', payments, names('p1-3')).catch((error) => {
      ends.push(error.ends.map(({ state }) => state).join(' '))
      throw error
    }))
    await at('5s').then(() => run.flow.cancel('r'))
    return endBy('5m', run).then(() => [ends.at(-1), order()])
  }, ['done done cancelled', 'p1 p2']),
]
