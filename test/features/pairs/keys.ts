/** `perKey`, also with ordered keys. */
import { batch } from 'millrace'
import { upTo } from '../../support/pipelines.ts'
import {
  AGAIN,
  AN_HOUR_LATER,
  acked,
  answer,
  at,
  atMost,
  before,
  by,
  called,
  calls,
  callsBy,
  callsOf,
  count,
  counts,
  fails,
  fatal,
  file,
  findings,
  first,
  handle,
  hangs,
  holding,
  inTurn,
  KEYED,
  killedAt,
  lastAt,
  later,
  mostAtOnce,
  names,
  now,
  ORDERED,
  order,
  put,
  queue,
  refused,
  repeated,
  retries,
  row,
  serve,
  slow,
  split,
  states,
  storeRow,
  succeeded,
  takes,
  track,
  until,
  work,
  work8,
} from './kit/index.ts'

/** An ordered key whose head `a1` has failed, and waits for an hour before `a2`. */
async function blocked() {
  const q = queue(ORDERED)
  await put(q, 'a1 a2', KEYED)
  work8(q, by({ a1: inTurn(fails) }), AN_HOUR_LATER)
  await until(async () => (await states(q, 'a1')) === 'delayed')
  return q
}

// biome-ignore format: a table
export const KEYS = [
  row('waiting: the resume of a queue leaves the pause of a key', async () => {
    const q = queue({ perKey: {} })
    await put(q, 'a1 b1', KEYED)
    await q.pause({ key: 'a' }).then(() => q.pause())
    work8(q)
    await at('1s').then(() => q.resume())
    await at('2s').then(() => q.resume({ key: 'a' }))
    return at('3s').then(() => calls())
  }, 'b1@1s a1@2s'),

  storeRow('waiting: a full key answers a duplicate, and refuses only its own new messages', async () => {
    const q = queue({ perKey: { concurrency: 1, maxLength: 2 } })
    return [await put(q, 'a1 a2 a1 b1', KEYED), await answer(put(q, 'a3', KEYED)), await q.cancel('a2').then(() => put(q, 'a3', KEYED))]
  }, ['enqueued enqueued duplicate enqueued', 'QueueFullError', 'enqueued']),

  row('waiting: a retry that is due in the pause of its key stays a retry, and goes first', async () => {
    const q = await holding('a1 a2 b1', ORDERED, KEYED)
    work8(q, inTurn(fails))
    await at('0.5s').then(() => q.pause({ key: 'a' }))
    const { count } = await at('5s').then(() => q.retries.count())
    await at('10s').then(() => q.resume({ key: 'a' }))
    return [count, await callsBy('11s')]
  }, [1, 'a1@0 b1@0 a1#2@10s a2@10s']),

  row('waiting: an enqueue that waits for its full key holds up no other key', async () => {
    const q = await holding('a1', { perKey: { maxLength: 1 } }, KEYED)
    const replies = ['a2', 'b1'].map((id) => track(put(q, id, { ...KEYED, waitForRoom: true })))
    await at('5s').then(() => work8(q))
    return at('9s').then(() => replies.map((reply) => reply()))
  }, ['enqueued@5s..7s', 'enqueued@0']),

  row('failing: a RetryAfter pauses one key, which keeps its order', async () => {
    const q = queue(ORDERED)
    await put(q, 'a1 a2 b1', KEYED)
    work8(q, by({ a1: inTurn(later('5s')) }))
    await at('1s').then(() => put(q, 'b2 a3', KEYED))
    return at('9s').then(() => calls())
  }, 'a1@0 b1@0 b2@1s a1@5s a2@5s a3@5s'),

  row('failing: a short RetryAfter does not cut a long one', async () => {
    const q = queue({ perKey: {} })
    await put(q, 'a1 a2', KEYED)
    work8(q, inTurn(takes('0.1s', later('1m')), takes('0.2s', later('1s'))))
    return at('2m').then(() => [calls((call) => call.at > 0 && call.at < 60_100), count(succeeded), lastAt()])
  }, ['', 2, '@60.1s..61s']),

  row('failing: in its outage, only the head of an ordered key is tried', async () => {
    const q = await holding('a1-3', ORDERED, KEYED)
    work8(q, by({ a: before('10m', refused) }))
    await at('400s').then(() => put(q, 'b1', KEYED))
    return at('11m').then(() => [calls(succeeded), count(/a[23]/)])
  }, ['b1@400s a1@10m..11m a2 a3', 2]),

  row('failing: the resume of a closed key tries it at once', async () => {
    const q = await holding('a1-10', { perKey: {} }, KEYED)
    work8(q, before('7m', refused))
    await at('7m').then(() => q.resume({ key: 'a' }))
    return at('7m2s').then(async () => [await acked(q), order(repeated)])
  }, [10, '']),

  row('ending: after a stop, the next worker gets the head of the key first', async () => {
    const q = queue(ORDERED)
    await put(q, 'a1 a2', KEYED)
    void work8(q, hangs).stopAt('1s')
    await at('0.1s').then(() => work8(queue()))
    return at('9s').then(() => calls())
  }, 'a1@0 a1@6s a2@6s'),

  row('ending: a crash holds up only its own key', async () => {
    const q = queue(ORDERED)
    await put(q, 'a1 a2', KEYED)
    await killedAt('1s', () => work8(queue(), hangs))
    work8(q)
    await put(q, 'b1', KEYED)
    return at('1m').then(() => calls())
  }, 'a1@0 b1@1s a1#2@30s..33s a2'),

  row('ending: the purge of a blocked key lets no worker take the next message meanwhile', async () => {
    await blocked()
    return [await queue({ backend: slow('0.1s') }).purge({ key: 'a' }), order()]
  }, [2, 'a1']),

  row('ending: the purge of an ordered key finds a message that becomes due meanwhile', async () => {
    const q = await holding('a1 a2', ORDERED, KEYED)
    for (const tenths of upTo(8)) await put(q, `a.${tenths}`, { ...KEYED, delayMs: 50 + 100 * tenths })
    return queue({ backend: slow('0.1s') }).purge({ key: 'a' }).then(() => counts(q))
  }, 'empty'),

  storeRow('ending: the purge of a key leaves no block behind', async () => {
    const q = await blocked()
    await q.purge({ key: 'a' }).then(() => put(q, 'a3', KEYED))
    return called(/a3/).then(() => order())
  }, 'a1 a3'),

  storeRow('repeating: a new version of a failing head frees its key', async () => {
    const q = await blocked()
    await put(q, 'a1=good', { ...KEYED, ...AGAIN })
    await called(/good|a2/, 2).then(() => q.idle())
    return [count(/a1/), count(), mostAtOnce()]
  }, [1, 3, 1]),

  storeRow('repeating: a new version leaves the paused key of the old one', async () => {
    const q = queue(ORDERED)
    await q.pause({ key: 'a' }).then(() => put(q, 'p=v1', { key: 'a' }))
    work8(q)
    await put(q, 'p=v2', { key: 'b', ...AGAIN })
    return called().then(() => callsOf())
  }, [{ label: 'v2', delivery: { key: 'b' } }]),

  row('repeating: a requeued letter joins the end of its key', async () => {
    const q = queue(ORDERED)
    await put(q, 'a1-3', KEYED)
    work8(q, inTurn(fatal, takes('1s'), takes('1s')))
    await at('0.5s').then(() => q.deadLetters.requeue('a1'))
    return at('3s').then(() => calls())
  }, 'a1@0 a2@0 a3@1s a1@2s'),

  row('order: messages without a key have no order', async () => {
    const q = queue(ORDERED)
    await put(q, 'x y z')
    work8(q, takes('1s'))
    return at('3s').then(() => calls())
  }, 'x@0 y@0 z@0'),

  row('shapes: no batch has two messages of an ordered key', async () => {
    const q = queue(ORDERED)
    await put(q, 'a1-3 b1', KEYED)
    await serve([q.source({ until: 'idle' }), batch({ size: 10, withinMs: 100 }), handle(undefined, 2)]).ended
    return [order(), now()]
  }, ['[a1,b1] [a2] [a3]', '@0..0.5s']),

  row('shapes: the next file of a key waits for the retry of all parts', async () => {
    const q = queue(ORDERED)
    for (const rows of ['f1-3', 'g1-3']) await file(q, rows, { key: 'k' })
    serve([q, retries(), split(), handle(takes('0.1s', by({ f2: inTurn(fails) })), 8)])
    return at('3s').then(() => first(/g/))
  }, 'g1@1.2s..1.5s'),

  row('interfaces: explain and the findings name the key that a retry blocks', async () => {
    const q = await blocked()
    await at('30m')
    return [await q.explain('a2'), JSON.stringify(await q.diagnose()), await findings(q)]
  }, [{ state: 'limited', limit: 'perKey' }, /key/, /^(?!.*no-consumer)/]),

  row('size: a key that hangs leaves lanes to fifty others', async () => {
    const q = queue({ perKey: {} })
    await put(q, 'a1-150', KEYED)
    work(q, by({ a: hangs }, takes('0.1s')), { concurrency: 10 })
    for (const key of await at('1s').then(() => names('m1-50'))) await put(q, key, { key })
    return at('6.5s').then(async () => [mostAtOnce(/a/), await acked(q)])
  }, [atMost(8), 50]),

  row('time: two workers that prefetch from a slow store keep the order', async () => {
    await put(queue(ORDERED), 'a1-5', KEYED)
    const call = takes('0.05s', by({ a2: inTurn(fails) }))
    for (const _ of [1, 2]) work8(queue({ backend: slow('0.2s') }), call, { prefetch: 10 })
    return at('20s').then(() => [order(), mostAtOnce()])
  }, ['a1 a2 a2#2 a3 a4 a5', 1]),

  storeRow('deploys: whenFailed: pass frees a key that is blocked already', async () => {
    const q = await blocked()
    await q.configure({ perKey: { concurrency: 1, whenFailed: 'pass' } })
    return called(/a2/).then(() => order())
  }, 'a1 a2'),

  row('deploys: a lower plan aborts nothing, and holds from the next call on', async () => {
    const q = await holding('a1-6', ORDERED, KEYED)
    await q.setKeyLimits('a', { concurrency: 3 }).then(() => work8(q, by({ a2: takes('2s'), a3: takes('3s') }, takes('1s'))))
    await at('0.5s').then(() => q.setKeyLimits('a', null))
    return callsBy('9s')
  }, 'a1@0 a2@0 a3@0 a4@3s a5@4s a6@5s'),
]
