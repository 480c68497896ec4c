/** `batch`. */
import { batch, mapBatch, mapPayload, NonRetryableError, rateLimit } from 'millrace'
import {
  ABRUPT,
  acked,
  at,
  atMost,
  before,
  by,
  calls,
  callsBy,
  count,
  date,
  echo,
  fails,
  fatal,
  handle,
  hangs,
  holding,
  inTurn,
  KEYED,
  killedAt,
  later,
  letters,
  ms,
  noted,
  now,
  ONCE,
  ORDERED,
  order,
  put,
  queue,
  refused,
  repeated,
  retries,
  row,
  SECOND,
  serve,
  started,
  takes,
  task,
  work,
} from './kit/index.ts'

const of = (size: number, time: string) => batch({ size, withinMs: ms(time) })

/** Batches for each key, and one call for each key in ten seconds. */
const limited = () => [
  batch({ size: 10, withinMs: SECOND, by: ({ key }) => key }),
  rateLimit({ limit: 1, perMs: 10 * SECOND, by: ([{ key }]) => key }),
]

/** `a1` is sent after a second, `a2` waits for the limit, and `a3` and `a4` gather behind it. */
async function gathering(start = (q) => serve([q, ...limited(), handle()]), ofMessages = {}) {
  const q = await holding('a1', { perKey: {} }, KEYED)
  const worker = start(q)
  for (const second of [2, 4, 6])
    await at(`${second}s`).then(() => put(q, `a${1 + second / 2}`, { ...KEYED, ...ofMessages }))
  return { q, worker }
}

// biome-ignore format: a table
export const BATCHES = [
  row('waiting: a batch keeps filling while the previous batch of its key waits for a rate limit', () =>
    gathering().then(() => callsBy('1m')), '[a1]@1s [a2]@11s [a3,a4]@21s'),

  row('waiting: a batch behind a rate limit is not sent while its queue is paused', async () => {
    const { q } = await gathering()
    await q.pause().then(() => at('40s'))
    const inPause = order()
    await q.resume().then(() => at('80s'))
    return { inPause, acked: await acked(q) }
  }, { inPause: '[a1]', acked: 4 }),

  row('failing: a batch behind a rate limit is sent although the previous batch fails', async () => {
    const { q } = await gathering((q) => serve([q, ...limited(), handle(by({ a2: fatal }))]))
    return at('1m').then(async () => ({ acked: await acked(q), dead: await letters(q) }))
  }, { acked: 3, dead: 'a2' }),

  row('ending: a batch behind a rate limit is sent if the previous batch is cancelled', async () => {
    const { q } = await gathering()
    await q.cancel('a2')
    return callsBy('1m')
  }, '[a1]@1s [a3,a4]@11s'),

  row('ending: a shutdown releases a batch behind a rate limit, and counts no attempt', async () => {
    const { q, worker } = await gathering()
    await worker.stopAt('7s')
    work(q)
    return callsBy('9s')
  }, '[a1]@1s a2@7s a3@7s a4@7s'),

  row('ending: a crash loses no member of a batch behind a rate limit', async () => {
    const { q } = await gathering(() => killedAt('7s', () => serve([queue({ perKey: {} }), ...limited(), handle()])))
    await at('8s').then(() => work(q))
    return at('2m').then(() => acked(q))
  }, 4),

  row('waiting: a batch that fills keeps its leases', async () => {
    serve([await holding('a b', { leaseMs: 3_000 }), of(10, '1m'), handle()])
    await at('1s').then(() => work(queue()))
    return callsBy('2m')
  }, '[a,b]@1m'),

  row('waiting: a batch that fills goes on in a pause', async () => {
    const q = await holding('a b')
    serve([q, of(3, '1s'), handle()])
    await at('0.1s').then(() => q.pause()).then(() => put(q, 'c'))
    await at('5s').then(() => q.resume())
    return callsBy('9s')
  }, '[a,b]@1s [c]@6s'),

  row('waiting: a batch that is larger than its queue does not stall the producer', async () => {
    const q = queue({ limits: { maxLength: 3 } })
    serve([q, of(5, '0.1s'), handle()])
    void put(q, 'm1-10', { waitForRoom: true })
    return at('1s').then(() => acked(q))
  }, 10),

  row('waiting: a member does not expire while its batch fills', async () => {
    serve([await holding('a', { ttlMs: 500 }), of(10, '2s'), handle()])
    return callsBy('9s')
  }, '[a]@2s'),

  row('failing: a batch that fails once kills no member of a single attempt', async () => {
    serve([await holding('a b c d', ONCE), of(4, '0.1s'), handle(inTurn(fails))])
    return at('9s').then(() => order())
  }, '[a,b,c,d] [a] [b] [c] [d]'),

  row('failing: an outage costs no member its single attempt', async () => {
    const q = await holding('m1-8', ONCE)
    serve([q, of(8, '0.1s'), handle(before('1m', refused))])
    return at('2m').then(() => acked(q))
  }, 8),

  row('failing: a RetryAfter begins no search', async () => {
    const q = await holding('m1-4')
    serve([q, of(4, '0.05s'), handle(inTurn(later('5s')), 2)])
    return callsBy('9s')
  }, '[m1,m2,m3,m4]@0 [m1,m2,m3,m4]@5s..5.2s'),

  row('failing: a member that was acked is in no later call', async () => {
    const [q, effects] = [await holding('a b c d'), []]
    serve([q, of(4, '0.05s'), handle(async (jobs) => { for (const job of jobs) await (job.id === 'c' ? fatal() : job.ack(effects.push(job.id))) })])
    return at('9s').then(async () => [effects, await letters(q)])
  }, [['a', 'b', 'd'], 'c']),

  row('failing: a RetryAfter pauses only the batches of its key', async () => {
    const q = await holding('a1 a2 b1 b2', { perKey: {} }, KEYED)
    serve([q, batch({ size: 2, withinMs: 50, by: ({ key }) => key, lookAhead: 4 }), handle(by({ a: inTurn(later('10s')) }), 8)])
    await at('1s').then(() => put(q, 'b3', KEYED))
    return callsBy('20s')
  }, '[a1,a2]@0 [b1,b2]@0 [b3]@1.05s [a1,a2]@10s..10.2s'),

  row('failing: a member that hangs costs the others no attempt', async () => {
    const q = await holding('a b c d')
    serve([q, of(4, '0.05s'), handle(by({ c: hangs }), 1, { timeoutMs: SECOND })])
    return at('1m').then(async () => [await acked(q), order(/[abd]#/)])
  }, [3, '']),

  row('ending: a stop releases a batch that fills', async () => {
    return [await serve([await holding('a b c'), of(10, '1m'), handle()]).stopAt('0.1s'), now(), order()]
  }, [{ released: 3 }, '@0.1s..0.2s', '']),

  row('ending: a stop in the middle of a search kills no good member', async () => {
    const q = await holding('m1-8', ONCE)
    const steps = () => [q, of(8, '0.05s'), handle(takes('0.1s', by({ m8: fails })))]
    await serve(steps(), ABRUPT).stopAt('0.15s').then(() => serve(steps()))
    return at('9s').then(async () => [await acked(q), await letters(q)])
  }, [7, 'm8']),

  row('ending: after one crash the members come back as one batch', async () => {
    const q = await holding('a b')
    await killedAt('0.1s', () => serve([queue(), of(2, '0.05s'), handle(hangs)])).then(() => serve([q, of(2, '0.05s'), handle()]))
    return callsBy('1m')
  }, '[a,b]@0 [a#2,b#2]@30s..31.1s'),

  row('order: a failing head of an ordered key holds up no other key of its batch', async () => {
    serve([await holding('a1 a2 b1 b2', ORDERED, KEYED), retries(), of(10, '0.1s'), handle(by({ a1: inTurn(fails, fails) }), 2)])
    return at('9s').then(() => [calls(/b2/), calls(/a2/)])
  }, ['[b2]@0..0.6s', '[a2]@1.1s..9s']),

  row('order: messages for one time fill their batches in order', async () => {
    serve([await holding('m1-5', {}, { runAt: date('10s') }), of(2, '0.5s'), handle()])
    return callsBy('20s')
  }, '[m1,m2]@10s [m3,m4]@10s [m5]@10.5s'),

  row('shapes: a search does not repeat the stage before it', async () => {
    const q = await holding('a b c d')
    serve([q, mapPayload((payload) => noted(() => payload.toUpperCase(), 'stage')({}), { concurrency: 4 }), of(4, '0.05s'), handle(by({ C: fatal }))])
    return at('9s').then(async () => [count(/stage/), await letters(q)])
  }, [4, 'c']),

  row('shapes: mapBatch fails only the bad input of a map', async () => {
    const labels = task()
    serve([labels, of(2, '0.05s'), mapBatch(() => [10, new NonRetryableError('no')], { concurrency: 1 }), handle(echo)])
    return (await started((run) => run.mapSettled('labels', labels, [1, 2]))).flow.outcome('r')
  }, { result: [{ state: 'done', result: 10 }, { state: 'failed' }] }),

  row('size: one bad row of 200 costs few calls', async () => {
    const q = await holding('m1-200')
    serve([q, of(100, '0.05s'), handle(takes('0.01s', by({ m77: fatal })), 2)])
    return at('9s').then(async () => [count(), await acked(q), order(repeated)])
  }, [atMost(25), 199, '']),
]
