/** `deadLetter`, with its route and the requeue of a letter. */
import { batch, deadLetter } from 'millrace'
import {
  ABRUPT,
  AN_HOUR_LATER,
  aborts,
  acked,
  answer,
  answers,
  at,
  before,
  by,
  calls,
  callsBy,
  complaints,
  count,
  counts,
  deadLetters,
  deaf,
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
  later,
  letters,
  messages,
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

  ...[[false, 'x', 'y'], [true, 'x y', '']].map(([all, ...expected]) =>
    row(`failing: a NonRetryableError takes the route, and deadLetter() only under all (${all})`, async () => {
      const { q, dlq } = await routing('x y', by({ x: fatal, y: deaf('1s', (job) => job.deadLetter('no')) }), { all }, { maxDeliveries: 3 })
      return at('9s').then(async () => [await waiting(dlq), await letters(q)])
    }, expected)),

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

  row('faces: a routed message is dead for get, outcome and watch', async () => {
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
