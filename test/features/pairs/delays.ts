/** `delayMs` and `runAt`. */
import { batch, merge } from 'millrace'
import { upTo } from '../../support/pipelines.ts'
import {
  ABRUPT,
  AGAIN,
  AN_HOUR_LATER,
  acked,
  answer,
  at,
  before,
  called,
  calls,
  counts,
  DAY,
  date,
  down,
  elapsed,
  fails,
  fatal,
  first,
  HOUR,
  handle,
  hangs,
  inTurn,
  KEYED,
  killedAt,
  later,
  MINUTE,
  messages,
  ms,
  named,
  names,
  ORDERED,
  order,
  put,
  queue,
  refused,
  row,
  SECOND,
  serve,
  skewed,
  slow,
  states,
  storeRow,
  succeeded,
  takes,
  times,
  topic,
  track,
  until,
  waiting,
  work,
  work8,
} from './kit/index.ts'

const delay = (time: string, options = {}) => ({ delayMs: ms(time), ...options })
const runAt = (time: string | number, options = {}) => ({ runAt: date(time), ...options })

// biome-ignore format: a table
export const DELAYS = [
  row('waiting: a delayed message arrives when it is due, also in a night without workers', async () => {
    const q = queue()
    await put(q, 'a', runAt('3h'))
    await put(q, 'b', delay('1h'))
    await at('2h').then(() => put(q, 'c'))
    await at('8h').then(() => work(q))
    return at('8h1s').then(() => calls())
  }, 'b@8h c@8h a@8h'),

  row('waiting: a resume ends no delay', async () => {
    const q = queue()
    work(q)
    await put(q, 'a', delay('10s'))
    await put(q, 'b', delay('1m'))
    await at('5s').then(() => q.pause())
    await at('30s').then(() => q.resume())
    return at('2m').then(() => calls())
  }, 'a@30s b@1m'),

  row('waiting: delayed messages count towards maxLength', async () => {
    const q = queue({ limits: { maxLength: 2 } })
    await put(q, 'a b', delay('10m'))
    work(q)
    return [await answer(put(q, 'c')), await at('11m').then(() => calls())]
  }, ['QueueFullError', 'a@10m b@10m']),

  row('waiting: the wait for room does not move a runAt', async () => {
    const q = queue({ limits: { maxLength: 1 } })
    await put(q, 'x')
    void put(q, 'a', runAt('1m', { waitForRoom: true }))
    await at('40s').then(() => work(q))
    return at('2m').then(() => calls())
  }, 'x@40s a@1m'),

  row('waiting: messages for one time obey the rate', async () => {
    const q = queue({ rate: { limit: 1, perMs: 10 * SECOND } })
    work(q)
    await put(q, 'a b c', runAt('1m'))
    return at('2m').then(() => calls())
  }, 'a@1m b@70s..71s c@80s..82s'),

  row('failing: a long delay uses up none of the two days of retries', async () => {
    const q = queue()
    await put(q, 'a', delay('3d'))
    await at('3d').then(() => work(q, inTurn(...times(6, fails))))
    await at('3d2m')
    return [calls(), await states(q, 'a')]
  }, ['a@3d a#2@3d1s a#3@3d3s a#4@3d7s a#5@3d15s a#6@3d31s a#7@3d63s', 'done']),

  row('failing: the day of an outage does not count from the enqueue', async () => {
    const q = queue()
    await put(q, 'a', runAt('2d'))
    await at('2d').then(() => work(q, before('2d10m', refused)))
    return at('2d12m').then(() => calls(succeeded))
  }, 'a@2d10m..2d11m'),

  row('failing: a delay and the pause of a RetryAfter overlap', async () => {
    const q = queue()
    await put(q, 'x')
    await put(q, 'a', delay('10s'))
    await put(q, 'b', delay('2m'))
    work(q, inTurn(later('1m')))
    return at('3m').then(() => calls(/a|b/))
  }, 'a@1m..1m6s b@2m'),

  storeRow('failing: running all retries now ends no delay of a producer', async () => {
    const q = queue()
    await put(q, 'a', delay('2h'))
    await put(q, 'x')
    work(q, inTurn(fails), AN_HOUR_LATER)
    await until(async () => (await q.retries.count()).count > 0)
    return [await q.retries.runAll(), await answer(q.outcome('x')), await states(q, 'a')]
  }, [1, 'done', 'delayed']),

  row('failing: neither a probe nor the resume of a key takes a message before its time', async () => {
    const q = queue({ perKey: {} })
    await put(q, 'a', runAt('20m', { key: 'k' }))
    await put(q, 'k1-10', KEYED)
    work(q, before('10m', refused))
    await at('10m').then(() => q.resume({ key: 'k' }))
    return [await at('11m').then(() => acked(q)), await at('21m').then(() => calls(/a/))]
  }, [10, 'a@20m']),

  row('ending: a delay does not begin again after a stop', async () => {
    const q = queue()
    await put(q, 'a', delay('1m'))
    await work(q, takes('10s'), ABRUPT).stopAt('62s')
    const state = await states(q, 'a')
    await at('65s').then(() => work(q))
    return [state, await at('3m').then(() => calls())]
  }, ['ready', 'a@1m a@65s']),

  row('ending: a delay does not begin again after a crash', async () => {
    const q = queue()
    await put(q, 'a', delay('10m'))
    await killedAt('10m1s', () => work(queue(), hangs))
    work(q)
    return at('11m').then(() => calls())
  }, 'a@10m a#2@10m30s..10m35s'),

  ...[['idle', 'resolved@10m..10m2s', 'a@10m', 'empty'], ['empty', 'resolved@0', '', 'ready:1']].map(([goal, ...expected]) =>
    row(`ending: a script waits for a delayed message only until it is idle (${goal})`, async () => {
      const q = queue()
      await put(q, 'a', delay('10m'))
      const script = track(serve([q.source({ until: goal }), handle()]).ended)
      await at('11m')
      return [script(), calls(), await counts(q)]
    }, expected)),

  storeRow('repeating: an idle worker wakes for a time that was moved forward', async () => {
    const q = queue()
    work(q)
    await put(q, 'a=v1', delay('1h'))
    await put(q, 'x').then(() => q.outcome('x'))
    await put(q, 'a=v2', { runAt: Date.now() + 50, ...AGAIN })
    return called(/v/).then(() => q.idle()).then(() => order())
  }, 'x v2'),

  row('repeating: a message that is due can be moved to a later time', async () => {
    const q = queue()
    await put(q, 'a=v1', runAt('10s'))
    await at('20s').then(() => put(q, 'a=v2', runAt('10m', AGAIN)))
    const left = await counts(q)
    work(q)
    return [left, await at('11m').then(() => calls())]
  }, ['delayed:1', 'v2@10m']),

  row('repeating: the delay of a follow-up counts from its enqueue', async () => {
    const q = queue()
    work8(q, takes('10s'))
    await put(q, 'a=v1')
    await at('5s').then(() => put(q, 'a=v2', delay('30s', AGAIN)))
    return at('1m').then(() => calls())
  }, 'v1@0 v2@35s'),

  row('repeating: maxDelayMs bounds each round of a debounce', async () => {
    const q = queue()
    work(q)
    for (let second = 0; second <= 46; second += 2)
      await at(second * SECOND).then(() => put(q, `a=v${second}`, delay('5s', { maxDelayMs: 21 * SECOND, ...AGAIN })))
    return at('2m').then(() => calls())
  }, 'v20@21s v42@43s v46@51s'),

  row('repeating: a requeued dead letter has no delay', async () => {
    const q = queue()
    work(q, inTurn(fatal))
    await put(q, 'a', delay('10m'))
    await at('20m').then(() => q.deadLetters.requeue('a'))
    return at('21m').then(() => calls())
  }, 'a@10m a@20m'),

  row('order: messages for one time keep their order, in each notation and on a slow store', async () => {
    let turn = 0
    const q = queue({ backend: slow(() => (turn++ * 17) % 31) })
    const notations = [new Date(date('1m')), Temporal.Instant.fromEpochMilliseconds(date('1m')), date('1m'), '2030-01-01T02:01:00+02:00']
    for (const [index, id] of names('z y x 10 9 8 c b a 3 2 1').entries()) await put(q, id, { runAt: notations[index % 4] })
    work(queue())
    return at('2m').then(() => calls())
  }, 'z@1m y x 10 9 8 c b a 3 2 1@1m'),

  row('order: a message that is not due blocks no ordered key', async () => {
    const q = queue(ORDERED)
    work(q)
    await put(q, 'k1', runAt('10m', KEYED))
    await at('1s').then(() => put(q, 'k2', KEYED))
    return at('11m').then(() => calls())
  }, 'k2@1s k1@10m'),

  storeRow('order: a time that has passed does not jump the queue', async () => {
    const q = queue()
    await put(q, 'a')
    await put(q, 'b', { runAt: Date.now() - HOUR })
    return [await states(q, 'b'), await waiting(q)]
  }, ['ready', 'a b']),

  row('order: a tenant who floods one instant does not hold up another', async () => {
    const q = queue({ perKey: {} })
    work(q, takes('1s'))
    await put(q, 'a1-50 b1', runAt('1m', KEYED))
    return at('2m').then(() => calls(/b/))
  }, 'b1@1m..61s'),

  row('shapes: the time of a batch begins with its first member that is due', async () => {
    const q = queue()
    serve([q, batch({ size: 3, withinMs: 5 * SECOND }), handle()])
    for (const [id, time] of Object.entries({ a: '10s', b: '12s', c: '1m' })) await put(q, id, delay(time))
    return [await at('9s').then(() => counts(q)), await at('30s').then(() => counts(q)), await at('2m').then(() => calls())]
  }, ['delayed:3', 'delayed:1', '[a,b]@15s [c]@65s']),

  row('shapes: an urgent queue of a merge gets the next lane once its message is due', async () => {
    const [q, bulk] = [queue(), named('bulk')]
    await put(q, 'a', delay('10s'))
    await put(bulk, 'm1-20')
    serve([merge([q.source(), [bulk.source(), { priority: 1 }]]), handle(takes('3s'))])
    await at('20s')
    return [first(), calls(q)]
  }, ['m1@0', 'a@12s']),

  row('shapes: a group does not get a delayed message from before its creation', async () => {
    const news = topic()
    const g1 = await news.group('g1')
    await put(news, 'a', delay('1m'))
    const g2 = await at('30s').then(() => news.group('g2'))
    for (const group of [g1, g2]) work(group)
    await at('2m')
    return [calls(g1), calls(g2)]
  }, ['a@1m', '']),

  row('interfaces: each face calls a message ready once it is due, although nobody claims', async () => {
    const q = queue()
    await put(q, 'a', delay('1h'))
    const early = await at('59m').then(async () => [await states(q, 'a'), (await q.retries.count()).count])
    await at('61m')
    return [early, await states(q, 'a'), await messages(q), await q.stats()]
  }, [['delayed', 0], 'ready', [{ state: 'ready' }], { ready: 1, delayed: 0, oldestReadyAgeMs: MINUTE }]),

  row('size: delays of up to 200 days end in their order, and none early', async () => {
    const q = queue()
    for (const index of upTo(200)) await put(q, `m${index}`, { delayMs: (200 - index) * DAY })
    const seen: unknown[] = []
    for await (const { payload, ack } of q.source()) if (await ack().then(() => seen.push([payload, elapsed() / DAY])) === 200) break
    return seen
  }, upTo(200).map((day) => [`m${199 - day}`, day + 1])),

  row('time: the clock of the store decides, although that of the producer is ahead', async () => {
    const producer = queue({ backend: skewed(2 * MINUTE) })
    work(queue())
    await put(producer, 'a', delay('1m'))
    await put(producer, 'b', runAt('5m'))
    return at('6m').then(() => calls())
  }, 'a@1m b@5m'),

  row('time: an outage of the store does not move a runAt', async () => {
    work(queue())
    const reply = track(put(queue({ backend: down('0', '8s') }), 'a', runAt('20s')))
    await at('1m')
    return [reply(), calls()]
  }, ['enqueued@8s..10s', 'a@20s..22s']),

  row('deploys: an order of keys also holds for the messages that were delayed before it', async () => {
    const q = queue()
    work8(q, takes('10s'))
    await put(q, 'a1 a2 b1', runAt('1m', KEYED))
    await at('10s').then(() => q.configure(ORDERED))
    return at('2m').then(() => calls())
  }, 'a1@1m b1@1m a2@70s'),
]
