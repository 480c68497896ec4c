/** `deadLetter`, with its route and the requeue of a letter. */
import { batch, deadLetter, filter, pipe } from 'millrace'
import { wait } from '../../support/pipelines.ts'
import { viewOf } from '../../support/workflow/world.ts'
import {
  ABRUPT,
  AN_HOUR_LATER,
  aborts,
  acked,
  answer,
  answers,
  at,
  atMost,
  before,
  by,
  called,
  calls,
  callsBy,
  complaints,
  count,
  counts,
  deadLetters,
  deaths,
  down,
  end,
  fails,
  fatal,
  faulty,
  file,
  handle,
  hangs,
  headers,
  holding,
  inTurn,
  KEEP_OPEN,
  KEYED,
  killedAt,
  later,
  letters,
  messages,
  ms,
  named,
  names,
  ONCE,
  ORDERED,
  order,
  otherStore,
  put,
  queue,
  reasons,
  refused,
  row,
  SECOND,
  serve,
  since,
  split,
  states,
  storeRow,
  takes,
  times,
  waiting,
  warnings,
  watch,
  work,
  work8,
} from './kit/index.ts'

const rejects = (job) => job.deadLetter('rejected')
const refusing = (bad: string) => ({
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value) => (value === bad ? { issues: [{ message: 'bad' }] } : { value }),
  },
})

/** A queue of single attempts that holds these messages, and a worker with a route. */
async function routing(text: string, handler, rule = {}, options = {}) {
  const [q, dlq] = [await holding(text, { ...ONCE, ...options }), named('dlq')]
  return { q, dlq, worker: work8(q, handler, { deadLetter: { to: dlq, ...rule }, ...ABRUPT }) }
}

// biome-ignore format: a table
export const DEAD_LETTERS = [
  row('waiting: a letter stays in its queue if the route is full, with a warning', async () => {
    await put(named('dlq', { limits: { maxLength: 1 } }), 'z')
    const { q, dlq } = await routing('x', fails, { all: true })
    return [await callsBy('1m'), await reasons(q), await waiting(dlq), warnings()]
  }, ['x@0', [/boom/], 'z', /./]),

  storeRow('waiting: letters go back only as far as there is room, and evict nothing', async () => {
    const { q, dlq, worker } = await routing('m1-3', fails)
    await q.idle().then(() => worker.stop()).then(() => q.configure({ limits: { maxLength: 2, whenFull: 'dropOldest' } }))
    await put(q, 'y')
    return [await q.deadLetters.requeueAll({ from: dlq }), await states(q, 'y'), await counts(dlq)]
  }, [{ requeued: 1, left: [{ why: 'full', count: 2 }] }, 'ready', 'ready:2']),

  row('failing: an outage and a RetryAfter take no route', async () => {
    const { q, dlq } = await routing('x', before('2m', refused, inTurn(...times(3, later('1s')))), { all: true })
    return at('160s').then(async () => [await states(q, 'x'), await counts(dlq)])
  }, ['done', 'empty']),

  row('failing: a when that throws is reported, and the message is retried', async () => {
    await routing('x', inTurn(fails), { when: (error) => error.response.status === 400 }, { maxDeliveries: 2 })
    return [await callsBy('9s'), complaints()]
  }, ['x@0 x#2@1s', /Cannot read/]),

  ...[false, true].map((all) =>
    storeRow(`failing: a NonRetryableError and delivery.deadLetter() both move the message (all: ${all})`, async () => {
      const [q, dlq] = [await holding('x y'), named('dlq')]
      work(q, by({ x: fatal, y: rejects }), { deadLetter: { to: dlq, all } })
      return q.idle().then(async () => [await waiting(dlq), await headers(dlq, 'reason'), await letters(q)])
    }, ['x y', [/bad input/, 'rejected'], ''])),

  row('failing: with when, delivery.deadLetter() leaves the dead letter in the source queue', async () => {
    const { q, dlq } = await routing('x', rejects, { when: () => true })
    return at('9s').then(async () => [await counts(dlq), await letters(q)])
  }, ['empty', 'x']),

  row('failing: a when without its own to uses the dead-letter queue of the pipeline', async () => {
    const [q, dlq] = [await holding('x'), named('dlq')]
    serve([q, deadLetter({ to: dlq }), deadLetter({ when: () => true }), handle(fails)])
    return [await callsBy('9s'), await waiting(dlq), await letters(q)]
  }, ['x@0', 'x', '']),

  ...Object.entries({
    'is full': async () => put(named('dlq', { limits: { maxLength: 1 } }), 'z').then(() => named('dlq')),
    'is down': () => named('dlq', { backend: down('0', '50s', otherStore()) }),
    'has another schema': () => named('dlq', { schema: refusing('x') }),
  }).map(([trouble, open]) =>
    row(`failing: a rejected message stays in the source queue if the dead-letter queue ${trouble}`, async () => {
      const q = await holding('x')
      work(q, rejects, { deadLetter: { to: await open() } })
      return [await callsBy('1m'), await reasons(q)]
    }, ['x@0', ['rejected']])),

  ...[[false, '', 'x'], [true, 'x', '']].map(([all, ...expected]) =>
    row(`failing: a payload that fails its schema moves only with all (all: ${all})`, async () => {
      await holding('x')
      const dlq = named('dlq')
      work(queue({ schema: refusing('x') }), undefined, { deadLetter: { to: dlq, all } })
      return at('9s').then(async () => [await waiting(dlq), await letters(queue())])
    }, expected)),

  storeRow('ending: a message that crashes its worker in the last attempt moves without another call', async () => {
    const [q, dlq] = [await holding('x', ONCE), named('dlq')]
    const backend = faulty()
    work(queue({ backend, leaseMs: 2 * SECOND }), hangs, { deadLetter: { to: named('dlq', { backend }) } })
    // To the store, a worker whose requests never arrive has crashed.
    const crash = await called().then(() => backend.inject({ verb: '*', kind: 'hold-request', times: Number.POSITIVE_INFINITY }))
    work(q, undefined, { deadLetter: { to: dlq } })
    await q.outcome('x').finally(() => [crash.remove(), crash.release()])
    return [order(), await waiting(dlq), await letters(q)]
  }, ['x', 'x', '']),

  row('ending: a poison message moves after its fifth crash, without a sixth call', async () => {
    const [q, dlq] = [await holding('x'), named('dlq')]
    for (const minute of [1, 2, 3, 4, 5]) await killedAt(`${minute}m`, () => work(queue(), hangs, { deadLetter: { to: named('dlq') } }))
    work(q, undefined, { deadLetter: { to: dlq } })
    return at('7m').then(async () => [count(), await waiting(dlq), await letters(q), deaths()])
  }, [5, 'x', '', 'x']),

  row('ending: a message that expires in an outage while no worker runs is moved by the next worker', async () => {
    const { q, dlq, worker } = await routing('x', refused, {}, { ttlMs: 60 * SECOND })
    await worker.stopAt('10s').then(() => at('1h'))
    work(q, undefined, { deadLetter: { to: dlq } })
    return at('61m').then(async () => [count(since(ms('10s'))), await waiting(dlq), await letters(q)])
  }, [0, 'x', '']),

  row('shapes: the dead letters of a filter move, and the filter waits for each move', async () => {
    const [q, dlq] = [await holding('m1-150'), named('dlq', { backend: viewOf(otherStore(), (_, call) => wait(SECOND).then(call)) })]
    serve([q, deadLetter({ to: dlq }), filter(() => false, { otherwise: 'dead-letter' }), handle()])
    const { claimed } = await at('5s').then(() => q.stats())
    return [claimed, await q.idle().then(() => counts(dlq)), await letters(q)]
  }, [atMost(2), 'ready:150', '']),

  row('shapes: delivery.deadLetter() in a loop moves the message', async () => {
    const [q, dlq] = [await holding('x'), named('dlq')]
    for await (const job of pipe(q.source({ until: 'empty' }), deadLetter({ to: dlq }))) await rejects(job)
    return [await waiting(dlq), await letters(q)]
  }, ['x', '']),

  row('shapes: delivery.deadLetter() on a part moves the whole message', async () => {
    const [q, dlq] = [queue(), named('dlq')]
    await file(q, 'f1-3')
    serve([q, deadLetter({ to: dlq }), split(), handle(by({ f2: rejects }))])
    return at('9s').then(async () => [await waiting(dlq), await letters(q)])
  }, ['f1-3', '']),

  row('failing: an error that when does not match leaves its letter in the queue', async () => {
    const { q, dlq } = await routing('x y', by({ x: answers(402), y: fails }), { when: (error) => error.cause?.status === 402 }, { maxDeliveries: 2 })
    return at('9s').then(async () => [order(), await waiting(dlq), await letters(q)])
  }, ['x y y#2', 'x', 'y']),

  row('ending: the abort of a stop takes no route', async () => {
    const { q, dlq, worker } = await routing('x', hangs, { all: true, when: () => true })
    return worker.stopAt('1s').then(async () => [await counts(q), await counts(dlq)])
  }, ['ready:1', 'empty']),

  row('ending: an old ttlMs does not end a letter that is sent back', async () => {
    const { q, dlq } = await routing('x', inTurn(fails), {}, { ttlMs: 5 * SECOND })
    await at('1m').then(() => q.deadLetters.requeueAll({ from: dlq }))
    return callsBy('2m')
  }, 'x@0 x@1m'),

  row('ending: a letter that an operator gives up takes no route', async () => {
    const [q, dlq] = [await holding('x'), named('dlq')]
    work(q, fails, { deadLetter: { to: dlq, all: true }, ...AN_HOUR_LATER })
    await at('1s').then(() => q.retries.deadLetterAll())
    return [await deadLetters(q), await counts(dlq)]
  }, [[{ errors: [/boom/] }], 'empty']),

  storeRow('repeating: a letter can take its route again and again', async () => {
    const { q, dlq } = await routing('x', fails)
    for (const _ of [1, 2]) await q.outcome('x').then(() => q.deadLetters.requeueAll({ from: dlq }))
    return q.outcome('x').then(async () => [order(), await waiting(dlq)])
  }, ['x x x', 'x']),

  row('repeating: the worker of a route gets each job of an id', async () => {
    const { q, dlq } = await routing('p=v1', fails)
    work(dlq)
    await at('1s').then(() => put(q, 'p=v2', KEEP_OPEN))
    return at('2s').then(() => calls(dlq))
  }, 'v1@0 v2@1s'),

  row('repeating: a repair that throws leaves the letter as it was', async () => {
    const q = await holding('x')
    work(q, fatal)
    return [await at('1s').then(() => answer(q.deadLetters.requeue('x', { repair: fails }))), await reasons(q), order()]
  }, ['Error', [/bad input/], 'x']),

  row('repeating: a double click on requeue runs the letter once', async () => {
    const q = await holding('x')
    work(q, inTurn(fatal, takes('1s')))
    await at('1s').then(() => Promise.all([q, queue()].map(({ deadLetters }) => deadLetters.requeue('x'))))
    await at('1.5s').then(() => q.deadLetters.requeue('x'))
    return [await callsBy('9s'), aborts()]
  }, ['x@0 x@1s', '']),

  storeRow('order: letters come back in their order, with their key, priority and headers', async () => {
    await put(queue(ORDERED), 'a1-3', { ...KEYED, priority: 3, headers: { t: '1' } })
    const { q, dlq, worker } = await routing('', fails)
    await q.idle().then(() => worker.stop()).then(() => q.deadLetters.requeueAll({ from: dlq }))
    return messages(q)
  }, names('a1-3').map((id) => ({ id, key: 'a', priority: 3, headers: { t: '1' }, attempt: 1 }))),

  row('shapes: when routes only the bad row of a batch', async () => {
    const [q, dlq] = [await holding('m1-8'), named('dlq')]
    serve([q, deadLetter({ to: dlq, when: () => true }), batch({ size: 8, withinMs: 100 }), handle(by({ m5: fails }))])
    return at('9s').then(async () => [await waiting(dlq), await acked(q)])
  }, ['m5', 7]),

  row('shapes: two parts that fail together leave one letter, with the whole file', async () => {
    const [q, dlq] = [queue(ONCE), named('dlq')]
    await file(q, 'f1-4')
    serve([q, deadLetter({ to: dlq }), split(), handle(takes('1s', by({ f2: fails, f3: fails })), 4)])
    return at('9s').then(async () => [await waiting(dlq), deaths()])
  }, ['f1-4', 'f']),

  row('interfaces: a routed message is dead for get, outcome and watch', async () => {
    const { q, dlq } = await routing('x', takes('1s', fails), {}, { maxDeliveries: 2 })
    const seen = watch(q, 'x')
    return at('9s').then(async () => [seen(), await end(q, 'x'), await states(q, 'x'), await headers(dlq, 'attempts')])
  }, [/dead@3s end$/, { state: 'dead', reason: /boom/ }, 'dead', ['2']]),

  ...[false, true].map((isRouted) =>
    storeRow(`size: requeueAll does not chase the letters that die again (routed: ${isRouted})`, async () => {
      const [q, dlq] = [await holding('m1-120', ONCE), named('dlq')]
      work8(q, fails, isRouted ? { deadLetter: { to: dlq } } : {})
      await q.idle().then(() => q.deadLetters.requeueAll(isRouted ? { from: dlq } : undefined))
      return q.idle().then(() => count())
    }, 240)),

  row('time: a letter stays in its queue if the store of its route is down', async () => {
    const [q, dlq] = [await holding('x', ONCE), named('dlq', { backend: down('0', '2m', otherStore()) })]
    work(q, fails, { deadLetter: { to: dlq } })
    return [await at('30s').then(() => reasons(q)), await callsBy('200s'), await counts(dlq)]
  }, [[/boom/], 'x@0', 'empty']),

  row('time: a move whose reply is lost leaves one letter', async () => {
    const backend = faulty()
    const [q, dlq] = [await holding('x', { backend, ...ONCE }), named('dlq', { backend })]
    backend.inject({ verb: 'settle', kind: 'drop-reply' })
    work(q, fails, { deadLetter: { to: dlq } })
    return [await callsBy('1m'), await waiting(dlq)]
  }, ['x@0', 'x']),
]
