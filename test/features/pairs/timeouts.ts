/** The `timeoutMs` of a handler. */
import { batch, mapPayload, rateLimit, retryInPlace } from 'millrace'
import { wait } from '../../support/pipelines.ts'
import {
  ABRUPT,
  aborts,
  acked,
  at,
  atAbort,
  before,
  by,
  calls,
  callsBy,
  complaints,
  count,
  counts,
  DAY,
  deaf,
  failures,
  faulty,
  file,
  first,
  gaps,
  HOUR,
  handle,
  hangs,
  holding,
  inTurn,
  KEYED,
  killedAt,
  later,
  letters,
  MINUTE,
  named,
  now,
  ORDERED,
  order,
  put,
  queue,
  reasons,
  resumable,
  returns,
  row,
  SECOND,
  serve,
  states,
  succeeded,
  takes,
  throws,
  trickle,
  work,
  work8,
} from './kit/index.ts'

const limit = (attempts?: number, options = {}) => ({
  timeoutMs: SECOND,
  retry: attempts ? { attempts } : {},
  ...options,
})

// biome-ignore format: a table
export const TIMEOUTS = [
  row('waiting: the time in a prefetch does not count', async () => {
    work(await holding('m1-10'), takes('0.9s'), { ...limit(), prefetch: 10 })
    return at('9s').then(() => [count(succeeded), failures()])
  }, [10, '']),

  row('waiting: the wait for a rateLimit does not count', async () => {
    serve([await holding('m1-3'), rateLimit({ limit: 1, perMs: 10 * SECOND }), handle(takes('0.5s'), 4, { timeoutMs: SECOND })])
    return [await callsBy('30s'), aborts()]
  }, ['m1@0 m2@10s m3@20s', '']),

  row('waiting: a wait for room that has timed out stores nothing later', async () => {
    const [q, next] = [await holding('x'), named('next', { limits: { maxLength: 1 } })]
    await put(next, 'z').then(() => work8(q, ({ signal }) => next.enqueue('p', { waitForRoom: true, signal }), limit(1)))
    await at('5s').then(() => next.purge())
    return at('10s').then(async () => [await letters(q), await counts(next)])
  }, ['x', 'empty']),

  row('failing: a service that hangs for two minutes kills no message', async () => {
    const q = await holding('m1-10', { maxDeliveries: 3 })
    work8(q, before('2m', hangs), limit())
    return at('5m').then(async () => [await acked(q), order(/#3/)])
  }, [10, '']),

  row('failing: a message that hangs alone ends after maxMs', async () => {
    const q = await holding('x', { maxDeliveries: 2 })
    work8(q, hangs, limit(0, { outlastOutages: { maxMs: MINUTE } }))
    return [await at('59s').then(() => letters(q)), await at('150s').then(() => letters(q))]
  }, ['', 'x']),

  row('failing: the own error of a client at the abort counts as a timeout', async () => {
    const q = await holding('x', { maxDeliveries: 2 })
    work8(q, before('1m', atAbort(throws(new Error('Request was aborted.')))), limit())
    return at('100s').then(() => states(q, 'x'))
  }, 'done'),

  row('failing: the call after a RetryAfter in place has its own time', async () => {
    work8(await holding('x'), inTurn(takes('0.1s', later('5s', { inPlace: true })), takes('0.9s')), limit())
    return at('6s').then(() => calls(succeeded))
  }, 'x@5.1s'),

  row('failing: the call of retryInPlace has its own time', async () => {
    serve([await holding('x'), retryInPlace({ times: 2, baseMs: 2_000, jitter: 0 }), handle(inTurn(hangs, takes('0.9s')), 1, { timeoutMs: SECOND })])
    return at('4s').then(() => calls(succeeded))
  }, 'x@3s'),

  row('failing: a quiet return at the abort is no result', async () => {
    const q = await holding('x')
    work8(q, inTurn(atAbort(returns('half')), returns('whole')), limit(2, { storeResult: true }))
    return [await q.outcome('x'), calls()]
  }, [{ result: 'whole' }, 'x@0 x#2@2s']),

  row('failing: afterAbort: keep counts a late payment', async () => {
    const q = await holding('x')
    work8(q, atAbort(deaf('0.5s', returns('paid'))), limit(0, { storeResult: true, afterAbort: 'keep' }))
    return [await q.outcome('x'), now(), failures()]
  }, [{ result: 'paid' }, '@1.5s', '']),

  row('failing: a message that hangs beside good ones dies, and delays none', async () => {
    const q = await holding('x', { maxDeliveries: 3 })
    work8(q, by({ x: hangs }), limit())
    await trickle(q, 'm1-60', '5s')
    return [await reasons(q), [...new Set(gaps(/m/))]]
  }, [[/time/i], [5 * SECOND]]),

  row('ending: a timeout within a drain costs its attempt', async () => {
    const q = await holding('x')
    await work8(q, hangs, limit(3, { timeoutMs: 3 * SECOND })).stopAt('1s')
    await at('10s').then(() => work8(q))
    return callsBy('11s')
  }, 'x@0 x#2@10s'),

  row('ending: a timeout after the abort of a stop costs none', async () => {
    const q = await holding('x')
    await work8(q, deaf(), limit(1, { timeoutMs: 2 * SECOND, ...ABRUPT })).stopAt('1s')
    await at('10s').then(() => work8(q))
    return callsBy('11s')
  }, 'x@0 x@10s'),

  row('ending: a long limit does not lengthen the lease of a dead worker', async () => {
    const q = await holding('x')
    await killedAt('1s', () => work8(queue(), hangs, { timeoutMs: HOUR })).then(() => work8(q))
    return callsBy('1m')
  }, 'x@0 x#2@30s..33s'),

  row('repeating: the late result of a call does not replace that of the next', async () => {
    const q = await holding('x')
    work8(q, inTurn(deaf('2.4s', returns('old')), takes('0.9s', returns('new'))), limit(3, { graceMs: 0, storeResult: true }))
    return [await q.outcome('x'), now()]
  }, [{ result: 'new' }, '@2.9s']),

  row('order: an ordered key waits for the grace of a call that ignores its signal', async () => {
    work8(await holding('a1 a2 b1', ORDERED, KEYED), by({ a1: deaf() }), limit(2))
    return callsBy('20s')
  }, 'a1@0 b1@0 a1#2@4s a2@7s'),

  row('order: a tenant who hangs delays no other, and loses no message', async () => {
    const q = await holding('a1-20', { perKey: {} }, KEYED)
    work(q, by({ a: hangs }), { concurrency: 10, timeoutMs: 10 * SECOND })
    await at('1s').then(() => trickle(q, 'b1-12', '5s', KEYED))
    return [first(/b/), [...new Set(gaps(/b/))], await at('2m').then(() => letters(q))]
  }, ['b1@1s', [5 * SECOND], '']),

  row('shapes: a message that hangs its batch dies alone', async () => {
    const q = await holding('m1-3', { maxDeliveries: 2 })
    serve([q, batch({ size: 4, withinMs: 5_000 }), handle(by({ m2: hangs }), 2, { timeoutMs: SECOND })], { outlastOutages: false })
    return at('30s').then(async () => [await states(q, 'm1-3'), order(/m[13]#/)])
  }, ['done dead done', '']),

  row('shapes: each part has its own time', async () => {
    const q = queue()
    await file(q, 'f1-5')
    serve([q, resumable(), handle(by({ f4: inTurn(hangs) }, takes('0.9s')), 1, { timeoutMs: SECOND })])
    return at('10s').then(async () => [count(), aborts(), await states(q, 'f')])
  }, [6, 'f4@3.7s', 'done']),

  row('shapes: the wait for the next step does not count for a stage', async () => {
    const stage = mapPayload((payload) => wait(900).then(() => payload), { concurrency: 4, timeoutMs: SECOND })
    serve([await holding('m1-4'), stage, handle(takes('5s'), 1, { timeoutMs: 6 * SECOND })])
    return at('20.9s').then(() => [count(succeeded), failures()])
  }, [4, '']),

  row('size: calls that never return leak no lane', async () => {
    const q = await holding('m1-100')
    work(q, deaf(), limit(1, { graceMs: 0, concurrency: 10 }))
    return at('100s').then(async () => [count(), await counts(q)])
  }, [100, 'dead:100']),

  row('time: slow replies to the claim and to the ack do not count', async () => {
    const [q, backend] = [await holding('x'), faulty()]
    const faults = ['claim', 'settle'].map((verb) => backend.inject({ verb, kind: 'hold-reply' }))
    for (const fault of faults) void fault.reached.then(() => wait(3 * SECOND)).then(fault.release)
    work8(queue({ backend }), takes('0.9s'), limit())
    return at('20s').then(async () => [order(), failures(), await states(q, 'x')])
  }, ['x', '', 'done']),

  row('time: a limit beyond the longest timer does not fire at once', async () => {
    work(await holding('x'), takes('5m'), { timeoutMs: 30 * DAY })
    return at('5m').then(() => order(succeeded))
  }, 'x'),

  row('deploys: a function that throws for an old payload fails only that message', async () => {
    const q = await holding('x y', { maxDeliveries: 2 })
    work8(q, undefined, { timeoutMs: ({ payload }) => ({ y: { ms: 1_000 } })[payload].ms })
    return at('1m').then(async () => [calls(/y/), complaints(), (await q.stats()).claimed])
  }, ['y@0', /Cannot read/, 0]),
]
