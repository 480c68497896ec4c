/** A `priority`, in a queue with `ageing`. */
import { batch } from 'millrace'
import {
  ABRUPT,
  acked,
  at,
  atLeast,
  atMost,
  before,
  by,
  called,
  calls,
  callsOf,
  counts,
  DAY,
  deploy,
  elapsed,
  fails,
  fatal,
  first,
  HOUR,
  handle,
  hangs,
  inTurn,
  KEEP_OPEN,
  KEYED,
  killedAt,
  later,
  leastGap,
  MINUTE,
  messages,
  ms,
  named,
  names,
  ORDERED,
  order,
  otherStore,
  put,
  queue,
  refused,
  repeated,
  row,
  SECOND,
  serve,
  since,
  skewed,
  storeRow,
  succeeded,
  takes,
  task,
  trickle,
  waiting,
  work,
  work8,
  workflow,
} from './kit/index.ts'

/** A minute of waiting is worth one level. */
const AGEING = { ageing: { stepMs: MINUTE } }
const p = (priority: number, options = {}) => ({ priority, ...options })

/** Starts a worker, and fulfils with the order of all calls. */
async function orderFrom(time: string, q) {
  await at(time).then(() => work(q))
  return q.idle().then(() => order())
}

// biome-ignore format: a table
export const PRIORITIES = [
  row('waiting: the time of a pause counts as waiting', async () => {
    const q = queue(AGEING)
    await q.pause()
    await put(q, 'a', p(5))
    await at('3m').then(() => put(q, 'b'))
    await at('7m').then(() => put(q, 'c'))
    await at('10m').then(() => q.resume())
    return orderFrom('10m', q)
  }, 'b a c'),

  row('waiting: a message ages through a whole night', async () => {
    const q = queue(AGEING)
    await put(q, 'a', p(5))
    await at('1m').then(() => put(q, 'b'))
    await at('7h59m').then(() => put(q, 'c'))
    return orderFrom('8h', q)
  }, 'b a c'),

  row('waiting: under a rate, a stream of urgent messages does not starve an old one', async () => {
    const q = queue({ ...AGEING, rate: { limit: 1, perMs: 10 * SECOND } })
    work(q)
    await put(q, 'u0')
    void at('1s').then(() => put(q, 'a', p(3)))
    await trickle(q, 'u1-30', '10s')
    return [calls(/a/), leastGap()]
  }, ['a@2m..4m30s', atLeast(10 * SECOND)]),

  storeRow('waiting: dropOldest drops the oldest message, and not the most urgent', async () => {
    const q = queue({ ageing: { stepMs: DAY }, limits: { maxLength: 3, whenFull: 'dropOldest' } })
    for (const [id, priority] of Object.entries({ a: 5, b: 0, c: 9, d: 0 })) await put(q, id, p(priority))
    return waiting(q)
  }, 'b d c'),

  row('failing: the wait for a retry gains no levels', async () => {
    const q = queue(AGEING)
    work(q, by({ a: inTurn(fails), x: takes('11m59s') }), { retry: { baseMs: 10 * MINUTE } })
    await put(q, 'a', p(5))
    await at('1s').then(() => put(q, 'x'))
    await at('11m').then(() => put(q, 'b'))
    return at('13m').then(() => order())
  }, 'a x b a#2'),

  row('failing: a retry keeps its priority', async () => {
    const q = queue(AGEING)
    work(q, by({ a: inTurn(fails), x: takes('29.5s') }))
    await put(q, 'a')
    await at('0.5s').then(() => put(q, 'x'))
    await at('0.6s').then(() => put(q, 'b', p(5)))
    return at('1m').then(() => order())
  }, 'a x a#2 b'),

  row('failing: under forMs a retry keeps its position', async () => {
    const q = queue(AGEING)
    await put(q, 'a b c', p(5))
    work(q, by({ a: inTurn(fails), b: takes('10s') }), { retry: { forMs: HOUR } })
    return at('1m').then(() => order())
  }, 'a b a#2 c'),

  row('failing: an urgent message goes first after a RetryAfter', async () => {
    const q = queue(AGEING)
    work(q, inTurn(later('1m')))
    await put(q, 'a', p(5))
    await at('10s').then(() => put(q, 'b'))
    await at('20s').then(() => put(q, 'c', p(5)))
    await at('2m')
    return [first(since(1)), order(/a/)]
  }, ['b@1m..1m6s', 'a a']),

  row('failing: an urgent message passes the backlog of an outage', async () => {
    const q = queue(AGEING)
    await put(q, 'm1-20', p(9))
    work(q, before('2m', takes('1s', refused), takes('1s')))
    await at('2m').then(() => called(succeeded))
    const sentAt = await at(elapsed() + SECOND).then(() => put(q, 'u')).then(elapsed)
    await at('5m')
    return [callsOf(/u/)[0].at - sentAt, await acked(q), order(repeated)]
  }, [atMost(SECOND), 21, '']),

  row('failing: an urgent message that always times out starves nobody', async () => {
    const q = queue(AGEING)
    await put(q, 'h')
    await put(q, 'b1-5', p(5))
    work(q, by({ h: hangs }), { timeoutMs: 10 * SECOND })
    return at('2m').then(() => order(succeeded))
  }, 'b1 b2 b3 b4 b5'),

  row('ending: a message that a stop has released keeps its age', async () => {
    const q = queue(AGEING)
    await put(q, 'a', p(5))
    const worker = await at('10m').then(() => work(q, takes('1m'), ABRUPT))
    await at('10m5s').then(() => put(q, 'b'))
    await worker.stopAt('10m10s')
    return orderFrom('11m', q)
  }, 'a a b'),

  row('ending: the victim of a crash keeps its priority', async () => {
    const q = queue(AGEING)
    await put(q, 'a')
    await put(q, 'b', p(5))
    await killedAt('1s', () => work(queue(), hangs))
    return orderFrom('40s', q)
  }, 'a a#2 b'),

  row('ending: a priority does not shift the end of a ttlMs', async () => {
    const q = queue(AGEING)
    await put(q, 'a', p(5, { ttlMs: 2 * MINUTE }))
    await at('1m').then(() => put(q, 'b', p(5)))
    await at('2m').then(() => put(q, 'c', { ttlMs: 3 * MINUTE }))
    return [await orderFrom('3m', q), await counts(q)]
  }, ['c b', 'empty']),

  ...['a dead', 'a routed'].map((kind) =>
    row(`repeating: ${kind} letter comes back with its priority, and without its age`, async () => {
      const [q, dlq] = [queue(AGEING), named('dlq')]
      await put(q, 'a', p(5))
      await work(q, fatal, kind === 'a routed' ? { deadLetter: { to: dlq, all: true } } : {}).stopAt('1s')
      await at('1h').then(() => (kind === 'a routed' ? q.deadLetters.requeueAll({ from: dlq }) : q.deadLetters.requeue('a')))
      await at('1h1s').then(() => put(q, 'b'))
      await at('1h2s').then(() => put(q, 'c', p(9)))
      return orderFrom('1h10s', q)
    }, 'a b a c')),

  row('repeating: a duplicate changes neither the age nor the priority', async () => {
    const q = queue(AGEING)
    await put(q, 'a', p(5))
    const reply = await at('9m').then(() => put(q, 'a', p(9, KEEP_OPEN)))
    await put(q, 'b')
    return [reply, await orderFrom('10m', q)]
  }, ['duplicate', 'a b']),

  storeRow('order: keys take turns, and the urgent message of a key goes first', async () => {
    const q = queue({ ageing: { stepMs: DAY }, perKey: {} })
    await put(q, 'a1-20', KEYED)
    await put(q, 'b1', p(9, KEYED))
    await put(q, 'b2', KEYED)
    work(q)
    await q.idle()
    return order().split(' ').slice(0, 4).filter((name) => name.startsWith('b'))
  }, ['b2', 'b1']),

  row('order: an urgent message waits while the head of its ordered key backs off, and then goes first', async () => {
    const q = queue({ ...AGEING, ...ORDERED })
    work8(q, inTurn(fails), { retry: { baseMs: 10 * SECOND } })
    await put(q, 'a', p(5, { key: 'k' }))
    await at('1s').then(() => put(q, 'b', { key: 'k' }))
    return at('1m').then(() => calls())
  }, 'a@0 b@10s a#2@10s'),

  row('order: a delay gains no levels', async () => {
    const q = queue(AGEING)
    await put(q, 'a', p(5, { delayMs: HOUR }))
    await at('61m').then(() => put(q, 'b'))
    return orderFrom('62m', q)
  }, 'b a'),

  row('shapes: a batch takes its members by their aged priorities', async () => {
    const q = queue(AGEING)
    await put(q, 'a b', p(5))
    await at('9m').then(() => put(q, 'c d'))
    await put(q, 'e', p(9))
    await at('10m').then(() => serve([q, batch({ size: 3, withinMs: 100 }), handle()]))
    return at('11m').then(() => order())
  }, '[a,b,c] [d,e]'),

  ...['one store', 'two stores'].map((stores) =>
    row(`shapes: a forward keeps the priority, and not the age (${stores})`, async () => {
      const [q, next] = [queue(AGEING), named('next', { ...AGEING, ...(stores === 'two stores' && { backend: otherStore() }) })]
      await put(q, 'a', p(5))
      await at('10m').then(() => work(q, ({ payload, forward }) => forward(next, payload)))
      await put(next, 'b', p(3))
      await put(next, 'c', p(7))
      return at('10m10s').then(() => waiting(next))
    }, 'b a c')),

  row('shapes: the step of an urgent run goes first in its task', async () => {
    const [labels, flow] = [task(AGEING), workflow()]
    deploy(flow, (run, input) => run.step('label', labels, input))
    await flow.start('r1', p(5))
    await at('1s').then(() => flow.start('r2'))
    return orderFrom('10s', labels)
  }, 'r2 r1'),

  row('interfaces: peek shows the order of delivery, and the stats show the oldest message', async () => {
    const q = queue(AGEING)
    await put(q, 'a', p(9))
    await at('4m').then(() => put(q, 'b'))
    await at('5m')
    return [await messages(q), await q.stats()]
  }, [[{ id: 'b', priority: 0 }, { id: 'a', priority: 9 }], { oldestReadyAgeMs: 5 * MINUTE }]),

  storeRow('size: messages of one priority keep their order', async () => {
    const q = queue({ ageing: { stepMs: DAY } })
    await q.enqueueAll(names('m0-49').map((payload, index) => ({ payload, priority: index % 10 })))
    work(q)
    return q.idle().then(() => order())
  }, names('m0-49').sort((one, other) => one.at(-1) - other.at(-1)).join(' ')),

  storeRow('time: a large priority times a long step keeps the order of arrival', async () => {
    const q = queue({ ageing: { stepMs: DAY } })
    for (const [id, priority] of Object.entries({ a: 1_000, b: 999, c: 1_000, d: 0 })) await put(q, id, p(priority))
    work(q)
    return q.idle().then(() => order())
  }, 'd b a c'),

  row('time: a producer whose clock is behind gains no levels', async () => {
    const q = queue(AGEING)
    await put(queue({ backend: skewed(-2 * MINUTE) }), 'a', p(1))
    await at('10s').then(() => put(q, 'b'))
    return orderFrom('20s', q)
  }, 'b a'),

  row('deploys: ageing that is turned on counts the wait so far', async () => {
    const q = queue()
    await put(q, 'a', p(5))
    await at('9m').then(() => put(q, 'b'))
    await at('10m').then(() => q.configure(AGEING))
    await at('10m10s').then(() => put(q, 'c'))
    return orderFrom('11m', q)
  }, 'a b c'),

  row('deploys: a new step also holds for a message that was delayed', async () => {
    const q = queue(AGEING)
    await put(q, 'a', p(5))
    await put(q, 'd', p(5, { delayMs: ms('10m30s') }))
    await at('9m').then(() => put(q, 'b'))
    await at('10m').then(() => q.configure({ ageing: { stepMs: HOUR } }))
    await at('10m10s').then(() => put(q, 'c', p(7)))
    return orderFrom('11m', q)
  }, 'b a d c'),
]
