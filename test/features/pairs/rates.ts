/** The `rate` of a queue, and of each key. */
import { batch } from 'millrace'
import { upTo } from '../../support/pipelines.ts'
import {
  ABRUPT,
  acked,
  at,
  atLeast,
  atMost,
  before,
  called,
  calls,
  callsBy,
  callsOf,
  count,
  counts,
  fails,
  failures,
  fatal,
  faulty,
  file,
  gaps,
  handle,
  hangs,
  holding,
  inTurn,
  KEYED,
  killedAt,
  later,
  leastGap,
  MINUTE,
  ms,
  names,
  order,
  put,
  queue,
  refused,
  repeated,
  row,
  SECOND,
  serve,
  since,
  split,
  storeRow,
  work,
  work8,
} from './kit/index.ts'

const per = (time: string, limit = 1, options = {}) => ({ rate: { limit, perMs: ms(time), ...options } })

// biome-ignore format: a table
export const RATES = [
  row('waiting: a resume does not reset the rate', async () => {
    const q = await holding('m1-4', per('1s'))
    work8(q)
    for (const [time, verb] of [['0.1s', 'pause'], ['0.2s', 'resume'], ['1.5s', 'pause'], ['1m', 'resume']]) await at(time).then(() => q[verb]())
    return callsBy('2m')
  }, 'm1@0 m2@1s m3@1m m4@61s'),

  row('waiting: a wait beyond the lease holds no claim, and causes no timeout', async () => {
    const q = await holding('m1-3', per('5m'))
    work8(q, undefined, { timeoutMs: SECOND, prefetch: 10 })
    return [await at('2m').then(() => counts(q)), await callsBy('11m'), failures()]
  }, ['ready:2', 'm1@0 m2@5m m3@10m', '']),

  row('waiting: a night saves no credit', async () => {
    await holding('m1-12', per('1s', 3))
    await at('8h0.9s').then(() => upTo(3).map(() => work8(queue())))
    return at('8h5s').then(() => [count(), callsOf().filter(({ at }, index, all) => at - all[index - 3]?.at < SECOND)])
  }, [12, []]),

  row('failing: a retry takes a slot', async () => {
    work8(await holding('x y', per('1s')), inTurn(fails), { retry: { baseMs: 10 } })
    return callsBy('5s')
  }, 'x@0 y@1s x#2@2s'),

  row('failing: probes obey the rate', async () => {
    const q = await holding('m1-10', per('1s'))
    for (const each of [q, queue()]) work8(each, before('30s', refused))
    return at('75s').then(async () => [leastGap(), await acked(q), order(repeated)])
  }, [atLeast(SECOND), 10, '']),

  row('failing: no burst follows a RetryAfter', async () => {
    work8(await holding('m1-3', per('1s')), inTurn(later('5s')))
    return at('9s').then(() => [gaps(), order(repeated)])
  }, [[5_000, 1_000, 1_000], '']),

  row('failing: a short RetryAfter does not pass the rate', async () => {
    work8(await holding('x', per('10s')), inTurn(later('0.1s')))
    return callsBy('20s')
  }, 'x@0 x@10s'),

  row('failing: a RetryAfter pauses only the rate of its key', async () => {
    work8(await holding('a1 a2 b1-3', per('1s', 1, { perKey: true }), KEYED), inTurn(later('10s')))
    return at('20s').then(() => [gaps(/a/), calls(/b/)])
  }, [[10_000, 1_000], 'b1@0 b2@1s b3@2s']),

  row('failing: an outage leaves enough of a daily quota for the backlog', async () => {
    const q = await holding('m1-20', per('1d', 100))
    work8(q, before('10m', refused))
    return at('12m').then(async () => [count(), await acked(q)])
  }, [atMost(100), 20]),

  row('ending: a call that a stop has cut still counts', async () => {
    const q = await holding('x y', per('1m'))
    await work8(q, hangs, ABRUPT).stopAt('1s').then(() => work8(q))
    return callsBy('3m')
  }, 'x@0 x@1m y@2m'),

  row('ending: the end of a lease gives no slot', async () => {
    const q = await holding('x y', per('1m'))
    await killedAt('0.1s', () => work8(queue(), hangs)).then(() => work8(q))
    return at('3m').then(() => [gaps(), order(repeated)])
  }, [[MINUTE, MINUTE], 'x#2']),

  row('ending: a cancelled message uses no slot', async () => {
    const q = await holding('m1-4', per('1s'))
    work8(q)
    await at('0.5s').then(() => Promise.all([q.cancel('m2'), q.cancel('m3')]))
    return callsBy('5s')
  }, 'm1@0 m4@1s'),

  row('repeating: neither a requeue nor a retry passes the rate', async () => {
    const q = await holding('m1-3', per('1s'))
    work8(q, before('10s', fatal))
    await at('10s').then(() => q.deadLetters.requeueAll()).then(() => at('10.1s')).then(() => q.retry('m3'))
    return at('20s').then(() => gaps(since(10 * SECOND)))
  }, [SECOND, SECOND]),

  row('order: a prefetch does not hold up an urgent message', async () => {
    const q = await holding('m1-5', per('1s'), { priority: 5 })
    work8(q, undefined, { prefetch: 10 })
    await at('1.5s').then(() => put(q, 'x'))
    return callsBy('3.5s')
  }, 'm1@0 m2@1s x@2s m3@3s'),

  row('order: an urgent key at its limit holds up nobody', async () => {
    const q = await holding('a1-3', per('1s', 1, { perKey: true }), KEYED)
    await put(q, 'b1', { ...KEYED, priority: 5 }).then(() => work8(q))
    return callsBy('5s')
  }, 'a1@0 b1@0 a2@1s a3@2s'),

  row('order: a purged key remembers its last call', async () => {
    const q = await holding('a1 a2', per('1m', 1, { perKey: true }), KEYED)
    work8(q)
    await at('2s').then(() => q.purge({ key: 'a' })).then(() => put(q, 'a3', KEYED))
    return callsBy('2m')
  }, 'a1@0 a3@1m'),

  row('order: a flood does not take all of a shared rate', async () => {
    const q = await holding('a1-20', { ...per('1s'), perKey: {} }, KEYED)
    work8(q)
    await at('2.5s').then(() => put(q, 'b1', KEYED))
    return at('9s').then(() => calls(/b/))
  }, 'b1@3s..4.1s'),

  row('shapes: the members of a batch count', async () => {
    serve([await holding('m1-6', per('1s', 2)), batch({ size: 10, withinMs: 100 }), handle(undefined, 2)])
    return callsBy('5s')
  }, '[m1,m2]@0.1s [m3,m4] [m5,m6]@2s..3.5s'),

  row('shapes: the parts of a file do not count', async () => {
    const q = queue(per('1s'))
    for (const rows of ['f1-2', 'g1-2']) await file(q, rows)
    serve([q, split(), handle(undefined, 8)])
    return callsBy('5s')
  }, 'f1@0 f2@0 g1@1s g2@1s'),

  row('size: a worker whose keys are all at their limits does not poll for each', async () => {
    const backend = faulty()
    const q = queue({ backend, ...per('1m', 1, { perKey: true }) })
    for (const key of names('k1-100')) await put(q, `${key}a ${key}b`, { key })
    work(q, undefined, { concurrency: 32 })
    const asked = await at('1s').then(() => backend.calls.length)
    return [await at('59s').then(() => backend.calls.length - asked), await at('1m').then(() => count())]
  }, [atMost(100), 200]),

  storeRow('deploys: a higher rate ends the wait for the old one', async () => {
    work8(await holding('m1-4', per('1h')))
    await called().then(() => queue().configure(per('1s', 10)))
    return called(undefined, 4).then(() => count())
  }, 4),

  row('deploys: the same rate again gives no new quota', async () => {
    const q = await holding('x y', per('1m'))
    await work8(q).stopAt('1s').then(() => q.configure(per('1m')))
    work8(queue(per('1m')))
    return callsBy('2m')
  }, 'x@0 y@1m'),
]
