/** `ttlMs`. */
import { mapPayload } from 'millrace'
import { wait } from '../../support/pipelines.ts'
import {
  ABRUPT,
  AGAIN,
  aborts,
  at,
  between,
  by,
  calls,
  callsOf,
  count,
  counts,
  deadLetters,
  deaths,
  end,
  fails,
  file,
  gaps,
  HOUR,
  handle,
  hangs,
  headers,
  inTurn,
  KEEP_OPEN,
  KEYED,
  killedAt,
  last,
  lastAt,
  later,
  letters,
  MINUTE,
  ms,
  named,
  ORDERED,
  order,
  put,
  queue,
  reasons,
  refused,
  resumable,
  row,
  SECOND,
  serve,
  since,
  skewed,
  started,
  states,
  storeRow,
  takes,
  task,
  times,
  topic,
  track,
  waiting,
  watch,
  work,
  work8,
} from './kit/index.ts'

const ttl = (time: string, options = {}) => ({ ttlMs: ms(time), ...options })
const KEEPS_EXPIRED = { whenExpired: 'dead-letter' }
const EXPIRED = /^it expired/

// biome-ignore format: a table
export const TIMES_TO_LIVE = [
  row('waiting: the time of a pause counts', async () => {
    const q = queue()
    await q.pause()
    work(q)
    await put(q, 'a', ttl('1m'))
    await put(q, 'b', ttl('10m'))
    await put(q, 'c')
    await at('2m').then(() => q.resume())
    await at('3m')
    return [calls(), await counts(q)]
  }, ['b@2m c@2m', 'empty']),

  row('waiting: the producer decides that an untried message leaves a letter', async () => {
    await put(queue(KEEPS_EXPIRED), 'a', ttl('1m'))
    const q = queue()
    await at('8h').then(() => work(q))
    await at('8h1s')
    return [calls(), await deadLetters(q)]
  }, ['', [{ payload: 'a', reason: 'its time to live ran out' }]]),

  storeRow('waiting: expired messages make room, although no worker runs', async () => {
    const q = queue({ limits: { maxLength: 2 } })
    await put(q, 'a b', ttl('0.02s'))
    await wait(50)
    return [await put(q, 'c'), await counts(q)]
  }, ['enqueued', 'ready:1']),

  row('waiting: an expiry ends the wait for room', async () => {
    const q = queue({ limits: { maxLength: 1 } })
    await put(q, 'a', ttl('10s'))
    const reply = await at('1s').then(() => track(put(q, 'b', { waitForRoom: true })))
    return at('1m').then(reply)
  }, 'enqueued@10s..15s'),

  row('waiting: expired messages use none of the rate', async () => {
    const q = queue({ rate: { limit: 1, perMs: MINUTE } })
    work(q)
    await put(q, 'a')
    await put(q, 'b1-5', ttl('30s'))
    await put(q, 'c')
    return at('3m').then(() => calls())
  }, 'a@0 c@1m..61s'),

  row('failing: a short time to live leaves a message its five attempts', async () => {
    const q = queue()
    work(q, fails)
    await put(q, 'a', ttl('2s'))
    await at('1m')
    return [calls(), await reasons(q)]
  }, ['a@0 a#2 a#3 a#4 a#5@0..15s', [/boom/]]),

  row('failing: the retries end with the time to live', async () => {
    const q = queue()
    work(q, fails)
    await put(q, 'a', ttl('1m'))
    await at('61s')
    return [gaps().slice(0, 4), count(), lastAt(), await counts(q), deaths()]
  }, [[1_000, 2_000, 4_000, 8_000], between(6, 8), '@0..1m', 'dead:1', 'a']),

  row('failing: a maxDeliveries takes the deadline away', async () => {
    const q = queue({ maxDeliveries: 8 })
    work(q, fails)
    await put(q, 'a', ttl('20s'))
    await at('3m')
    return [last(), await counts(q)]
  }, ['a#8@127s', 'dead:1']),

  row('failing: in the pause of a RetryAfter, only the message that was tried leaves a letter', async () => {
    const q = queue()
    work(q, inTurn(later('10m')))
    await put(q, 'a', ttl('1m'))
    await at('1s').then(() => put(q, 'b', ttl('1m')))
    await put(q, 'c')
    await at('11m')
    return [calls(), await deadLetters(q)]
  }, ['a@0 c@10m..11m', [{ id: 'a', reason: EXPIRED }]]),

  row('failing: a time to live cuts no call short, and a message that hangs leaves a letter', async () => {
    const q = queue()
    work(q, hangs, { timeoutMs: 10 * SECOND })
    await put(q, 'a', ttl('25s'))
    await at('5m')
    return [[...new Set(callsOf().map((call) => call.abortedAt - call.at))], await letters(q)]
  }, [[10 * SECOND], 'a']),

  row('failing: an early retry runs late behind a backlog', async () => {
    const q = queue()
    work(q, by({ a: inTurn(fails), x: takes('59.5s') }))
    await put(q, 'a', ttl('10s'))
    await at('0.5s').then(() => put(q, 'x'))
    await at('2m')
    return [calls(/a/), await states(q, 'a')]
  }, ['a@0 a#2@1m', 'done']),

  row('ending: a call that began in time runs again after a stop', async () => {
    const q = queue()
    await put(q, 'a', ttl('10s'))
    await work(q, takes('1m'), ABRUPT).stopAt('30s')
    await at('32s').then(() => work(q))
    await at('1m')
    return [aborts(), calls()]
  }, ['a@30s', 'a@0 a@32s']),

  row('ending: a call that began in time runs again after a crash', async () => {
    const q = queue()
    await put(q, 'a', ttl('10s'))
    await killedAt('1s', () => work(queue(), hangs))
    work(q)
    await at('1m')
    return [calls(), await states(q, 'a')]
  }, ['a@0 a#2@30s..35s', 'done']),

  row('ending: a message that expires in an outage takes the route, and does not expire there', async () => {
    const [q, dlq] = [queue(), named('dlq')]
    await put(q, 'a', ttl('1m'))
    await work(q, refused, { deadLetter: { to: dlq, all: true } }).stopAt('2m')
    return [await headers(dlq, 'reason'), await counts(q), await at('1h').then(() => waiting(dlq))]
  }, [[EXPIRED], 'empty', 'a']),

  row('ending: an untried message takes no route', async () => {
    const [q, dlq] = [queue(KEEPS_EXPIRED), named('dlq')]
    await put(q, 'a', ttl('10s'))
    await at('1m').then(() => work(q, undefined, { deadLetter: { to: dlq, all: true } }))
    await at('2m')
    return [await counts(q), await counts(dlq)]
  }, ['dead:1', 'empty']),

  row('repeating: the requeued letter of an expired message runs', async () => {
    const q = queue(KEEPS_EXPIRED)
    await put(q, 'a', ttl('10s'))
    await at('1h').then(() => q.deadLetters.requeueAll())
    await at('1h5s').then(() => work(q))
    return at('1h6s').then(() => calls())
  }, 'a@1h5s'),

  storeRow('repeating: an expired message is not open, although no call has noticed its end', async () => {
    const q = queue()
    await put(q, 'a=v1', ttl('0.02s'))
    await wait(50)
    return [await put(q, 'a=v2', KEEP_OPEN), await waiting(q)]
  }, ['enqueued', 'v2']),

  row('repeating: a new version inherits no expiry', async () => {
    const q = queue()
    await put(q, 'a=v1 b=w1', ttl('10s'))
    await at('8s').then(() => put(q, 'a=v2', ttl('10s', AGAIN)))
    await put(q, 'b=w2', AGAIN)
    await at('15s').then(() => work(q))
    return at('16s').then(() => calls())
  }, 'v2@15s w2@15s'),

  ...[['1h', 'a@1h'], ['62m', '']].map(([start, expected]) =>
    row(`order: the time to live begins when the delay ends (a worker at ${start})`, async () => {
      const q = queue()
      await put(q, 'a', ttl('1m', { delayMs: HOUR }))
      await at(start).then(() => work(q))
      await at('63m')
      return [calls(), await counts(q)]
    }, [expected, 'empty'])),

  row('order: an expired message does not block its ordered key', async () => {
    const q = queue(ORDERED)
    work8(q, by({ k1: takes('1m') }))
    await put(q, 'k1', KEYED)
    await put(q, 'k2', ttl('10s', KEYED))
    await put(q, 'k3', KEYED)
    await at('2m')
    return [calls(), await counts(q)]
  }, ['k1@0 k3@1m', 'empty']),

  row('shapes: the time in a stage does not count', async () => {
    const q = queue()
    serve([q, mapPayload((payload) => wait(30 * SECOND).then(() => payload), { concurrency: 1 }), handle(takes('1s'))])
    await put(q, 'a', ttl('10s'))
    await at('1m')
    return [calls(), aborts(), await states(q, 'a')]
  }, ['a@30s', '', 'done']),

  row('shapes: a prefetch is no try', async () => {
    const q = queue()
    await put(q, 'x')
    await put(q, 'a', ttl('10s'))
    await work(q, takes('1m'), { prefetch: 5, ...ABRUPT }).stopAt('5s')
    await at('1m').then(() => work(q))
    await at('2m')
    return [order(), await counts(q)]
  }, ['x x', 'empty']),

  row('shapes: a file that has begun does not expire', async () => {
    const q = queue()
    const importing = () => serve([q, resumable(), handle(takes('1s'))], ABRUPT)
    await file(q, 'f1-5', ttl('10s'))
    await importing().stopAt('2.5s')
    await at('1h').then(importing)
    await at('1h1m')
    return [order(since(HOUR)), await states(q, 'f')]
  }, ['f3 f4 f5', 'done']),

  row('shapes: a forwarded message does not inherit the time to live', async () => {
    const [q, next] = [queue(), named('next')]
    work(q, ({ payload, forward }) => forward(next, payload))
    await put(q, 'a', ttl('10s'))
    await at('1m').then(() => work(next))
    return at('2m').then(() => calls(next))
  }, 'a@1m'),

  row('shapes: a message expires in each group by itself', async () => {
    const news = topic()
    const [g1, g2] = [await news.group('g1'), await news.group('g2')]
    work(g1)
    await put(news, 'a', ttl('10s'))
    await at('1m').then(() => work(g2))
    await at('2m')
    return [calls(g1), calls(g2), await counts(g2)]
  }, ['a@0', '', 'empty']),

  row('shapes: a map ends when its inputs expire', async () => {
    const labels = task()
    const { flow } = await started((run) => run.mapSettled('labels', labels, ['a', 'b'], ttl('10s')))
    return at('75s').then(() => end(flow))
  }, { state: 'done', result: times(2, { state: /failed|cancelled/, reason: /./ }) }),

  row('interfaces: watch, outcome and idle hear of an expiry, although no worker runs', async () => {
    const q = queue()
    await put(q, 'a', ttl('10s'))
    const [seen, outcome, idle] = [watch(q, 'a'), track(q.outcome('a')), track(q.idle())]
    await at('15s')
    return [seen(), outcome(), idle(), await states(q, 'a'), await counts(q)]
  }, ['ready@0 expired@10s..15s end', 'expired@10s..15s', 'resolved@10s..15s', 'expired', 'empty']),

  storeRow('size: a script finds the one live message behind many expired ones', async () => {
    const q = queue()
    await put(q, 'm1-199', ttl('0.02s'))
    await put(q, 'z')
    await wait(50)
    return [await serve([q.source({ until: 'empty' }), handle()]).ended, order(), await counts(q)]
  }, [{ acked: 1 }, 'z', 'empty']),

  row('time: clocks that are off do not end a message early', async () => {
    await put(queue({ backend: skewed(-2 * MINUTE) }), 'a', ttl('1m'))
    await at('10s').then(() => work(queue({ backend: skewed(2 * MINUTE) })))
    return at('11s').then(() => calls())
  }, 'a@10s'),

  row('deploys: each message keeps the whenExpired of its producer', async () => {
    const q = queue()
    await put(q, 'a', ttl('10s'))
    await at('5s').then(() => put(queue(KEEPS_EXPIRED), 'b', ttl('10s')))
    await at('1m').then(() => work(q))
    await at('2m')
    return [calls(), await letters(q)]
  }, ['', 'b']),
]
