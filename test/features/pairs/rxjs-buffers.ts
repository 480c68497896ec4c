/** A handler that pauses while its results wait in RxJS's `concatMap`. */
import { batch } from 'millrace'
import * as rx from 'rxjs'
import { wait } from '../../support/pipelines.ts'
import {
  acked,
  at,
  atMost,
  before,
  by,
  count,
  counts,
  echo,
  fails,
  findings,
  handle,
  holding,
  KEYED,
  killedAt,
  later,
  ms,
  names,
  ORDERED,
  order,
  put,
  queue,
  refused,
  repeated,
  retries,
  row,
  serve,
  warnings,
  work,
} from './kit/index.ts'

/** An RxJS `concatMap` whose calls take this long. Its `saved` lists the values of the finished calls. */
function saves(time: string) {
  const saved: unknown[] = []
  return Object.assign(
    rx.concatMap((value) => wait(ms(time)).then(() => saved.push(value))),
    { saved },
  )
}

// biome-ignore format: a table
export const RXJS_BUFFERS = [
  row('waiting: a backlog stays in the queue, where another worker can take it', async () => {
    serve([await holding('m1-50'), handle(echo, 2), saves('10s')])
    await at('1s').then(() => work(queue()))
    await at('2s')
    return { calls: count(), repeats: count(repeated) }
  }, { calls: 50, repeats: 0 }),

  row('waiting: the waiting results are saved while the queue is paused', async () => {
    const q = await holding('m1-50')
    const save = saves('1s')
    serve([q, handle(echo, 4), save])
    await at('0.5s').then(() => q.pause()).then(() => at('20s'))
    return { acked: await acked(q), unsaved: (await acked(q)) - save.saved.length }
  }, { acked: atMost(6), unsaved: 0 }),

  row('waiting: a pause that outlasts leaseMs and maxLeaseMs costs no attempt', async () => {
    const q = await holding('m1-10', { leaseMs: 3_000 })
    serve([q.source({ maxLeaseMs: 5_000 }), handle(echo, 2), saves('20s')])
    await at('4m')
    return { calls: count(), repeats: count(repeated), warnings: warnings() }
  }, { calls: 10, repeats: 0, warnings: '' }),

  row('failing: a failed message is retried, and each result is saved once', async () => {
    const save = saves('1s')
    serve([await holding('m1-8'), retries(), handle(by({ m1: before('0.5s', fails, echo) }, echo), 2), save])
    return at('1m').then(() => save.saved.toSorted())
  }, names('m1-8')),

  row('failing: the handler pauses again after an outage and a 429', async () => {
    const q = await holding('m1-50')
    const save = saves('1s')
    serve([q, handle(before('5s', refused, before('15s', later('2s'), echo)), 2), save])
    await at('40s')
    return { unsaved: (await acked(q)) - save.saved.length, isSaving: save.saved.length > 0 }
  }, { unsaved: atMost(4), isSaving: true }),

  row('ending: a graceful shutdown loses no result', async () => {
    const q = await holding('m1-50')
    const save = saves('1s')
    await serve([q, handle(echo, 4), save]).stopAt('3.5s')
    return (await acked(q)) - save.saved.length
  }, 0),

  row('ending: a crash loses only the waiting results and the running call', async () => {
    const q = await holding('m1-50')
    const save = saves('1s')
    await killedAt('3.5s', () => serve([queue(), handle(echo, 4), save]))
    return (await acked(q)) - save.saved.length
  }, atMost(6)),

  row('ending: a message that the paused handler has not reached can be cancelled', async () => {
    const q = await holding('m1-9')
    serve([q, handle(echo), saves('1s')])
    await at('0.5s').then(() => q.cancel('m4')).then(() => at('1m'))
    return order()
  }, 'm1 m2 m3 m5 m6 m7 m8 m9'),

  row('order: the results of an ordered key are saved in order', async () => {
    const save = saves('1s')
    serve([await holding('a1-5 b1-5', ORDERED, KEYED), handle(echo, 4), save])
    return at('1m').then(() => save.saved.filter((id) => String(id).startsWith('a')))
  }, names('a1-5')),

  row('order: a tenant who floods does not fill the buffer ahead of another', async () => {
    const q = await holding('a1-50', { perKey: { concurrency: 4 } }, KEYED)
    const save = saves('1s')
    serve([q, handle(echo, 4), save])
    await at('0.5s').then(() => put(q, 'b1', KEYED)).then(() => at('1m'))
    return save.saved.indexOf('b1')
  }, atMost(10)),

  row('shapes: the result of a batch occupies one concurrency slot', async () => {
    const q = await holding('m1-100')
    serve([q, batch({ size: 5, withinMs: 10 }), handle(undefined, 2), saves('10s')])
    return at('5s').then(() => acked(q))
  }, atMost(20)),

  row('interfaces: the backlog shows as ready, and no finding says that its worker is missing', async () => {
    const q = await holding('m1-200')
    serve([q, handle(echo, 2), saves('0.5s')])
    await at('70.25s')
    return { counts: await counts(q), findings: await findings(q) }
  }, { counts: /^ready:\d+$/, findings: /^(?!.*no-consumer)/ }),
]
