/** `merge`. */
import { deadLetter, merge, pipe } from 'millrace'
import {
  aborts,
  acked,
  answer,
  at,
  before,
  between,
  calls,
  callsBy,
  callsOf,
  count,
  counts,
  down,
  fails,
  file,
  gaps,
  handle,
  hangs,
  inTurn,
  KEYED,
  later,
  named,
  ONCE,
  order,
  otherStore,
  put,
  refused,
  retries,
  row,
  SECOND,
  START,
  serve,
  split,
  states,
  succeeded,
  takes,
  times,
  track,
  trickle,
  waiting,
} from './kit/index.ts'

/** The queues `a` and `b`, which hold these messages. */
async function pair(inA: string, inB: string, ofA = {}, ofB = {}) {
  const [a, b] = [named('a', ofA), named('b', ofB)]
  await put(a, inA).then(() => put(b, inB))
  return [a, b]
}
const both = (a, b, ofB = {}) => merge([a.source(), [b.source(), ofB]])
const SECOND_RANK = { priority: 1 }

// biome-ignore format: a table
export const MERGES = [
  row('waiting: a paused queue leaves all lanes to the other', async () => {
    const [a, b] = await pair('a1-4', 'b1-4')
    await a.pause().then(() => serve([both(a, b), handle(takes('0.1s'), 2)]))
    return callsBy('1s')
  }, 'b1@0 b2@0 b3@0.1s b4@0.1s'),

  row('waiting: an empty queue saves up no turns', async () => {
    const [a, b] = await pair('', 'b1-150')
    serve([both(a, b), handle(takes('0.1s'))])
    await at('10.05s').then(() => put(a, 'a1-20'))
    return at('12.05s').then(() => count(a))
  }, between(9, 11)),

  row('waiting: an urgent queue at its rate does not hold the lane', async () => {
    const [a, b] = await pair('a1-3', 'b1-30', { rate: { limit: 1, perMs: SECOND } })
    serve([both(a, b, SECOND_RANK), handle(takes('0.1s'))])
    return at('3.3s').then(() => [count(succeeded), gaps(a)])
  }, [33, times(2, between(1_000, 1_200))]),

  row('failing: each queue keeps its own maxDeliveries', async () => {
    serve([both(...(await pair('a1', 'b1', ONCE, { maxDeliveries: 3 }))), retries(), handle(fails, 2)])
    return callsBy('1m')
  }, 'a1@0 b1@0 b1#2@1s b1#3@3s'),

  row('failing: a RetryAfter pauses only its own queue', async () => {
    const [a, b] = await pair('a1-5', 'b1-5')
    serve([both(a, b), handle(takes('0.01s', inTurn(later('10s'))))])
    return at('9s').then(() => [order(a), count(b)])
  }, ['a1', 5]),

  row('failing: the outage of one queue does not delay the other', async () => {
    const [a, b] = await pair('a1-20', '')
    serve([both(a, b), handle((job) => job.queue === 'a' && before('1m', refused)(job), 4)])
    await trickle(b, 'b1-60', '1s')
    return [callsOf(b).filter(({ at, delivery }) => START + at - delivery.enqueuedAt <= SECOND).length, await at('95s').then(() => acked(a))]
  }, [60, 20]),

  row('failing: the successes of one queue do not make poison of the timeouts of the other', async () => {
    const [a, b] = await pair('a1-3', '', { maxDeliveries: 2 })
    serve([both(a, b), handle((job, call) => job.queue === 'a' && before('2m', hangs)(job, call), 8, { timeoutMs: SECOND })])
    await trickle(b, 'b1-120', '1s')
    return at('160s').then(() => states(a, 'a1-3'))
  }, 'done done done'),

  row('failing: a RetryAfter does not pause the same key of the other queue', async () => {
    const [a, b] = await pair('', '', { perKey: {} }, { perKey: {} })
    serve([both(a, b), handle(inTurn(later('1m')), 8)])
    await put(a, 'k1', KEYED).then(() => at('0.1s')).then(() => put(b, 'k2', KEYED))
    return callsBy('9s')
  }, 'k1@0 k2@0.1s'),

  row('ending: a stop after the end of only one source is no success', async () => {
    const sources = (await pair('a1-2', 'b1-50')).map((each) => each.source({ until: 'idle' }))
    return answer(serve([merge(sources), handle(takes('0.1s'))]).stopAt('1.05s'))
  }, 'AbortError'),

  row('ending: the close of one queue ends the whole worker, and leaves no claim', async () => {
    const [a, b] = await pair('a1-5', 'b1-5')
    const ended = track(serve([both(a, b), handle(takes('0.1s'))]).ended)
    await at('0.25s').then(() => a.close())
    return at('2s').then(async () => [await counts(b), ended()])
  }, ['ready:4', 'ClosedError@0.3s']),

  row('ending: a cancel spares the same id of the other queue', async () => {
    const [a, b] = await pair('x=a1', 'x=b1')
    serve([both(a, b), handle(takes('1m'), 2)])
    await at('0.1s').then(() => a.cancel('x'))
    return at('1m').then(async () => [aborts(), await states(b, 'x')])
  }, ['a1@0.1s', 'done']),

  row('ending: two queues share a route, and each takes back its own letter', async () => {
    const [[a, b], dlq] = [await pair('x=a1', 'x=b1', ONCE, ONCE), named('dlq')]
    await serve([both(a, b), deadLetter({ to: dlq }), handle(fails, 2)]).stopAt('1s')
    return a.deadLetters.requeueAll({ from: dlq }).then(async () => [await waiting(a), await waiting(dlq)])
  }, ['a1', 'b1']),

  row('order: the rank of a queue comes before the priority of a message', async () => {
    const [a, b] = await pair('', 'b1')
    await put(a, 'a1', { priority: 9 }).then(() => put(a, 'a2', { priority: 5 }))
    serve([both(a, b, SECOND_RANK), handle()])
    return at('1s').then(() => order())
  }, 'a2 a1 b1'),

  row('order: with ageing, a busy queue does not starve the other', async () => {
    const [a, b] = await pair('', 'b1')
    void trickle(a, 'a1-50', '0.1s')
    await at('0').then(() => serve([merge([a.source(), [b.source(), { priority: 3 }]], { ageing: { stepMs: SECOND } }), handle(takes('0.1s'))]))
    return at('6s').then(() => calls(b))
  }, 'b1@3s..3.3s'),

  row('shapes: an urgent message passes the parts of a file', async () => {
    const [a, b] = await pair('', '')
    await file(b, 'f1-20').then(() => serve([merge([a.source(), [pipe(b.source(), split()), SECOND_RANK]]), handle(takes('0.1s'))]))
    await at('0.55s').then(() => put(a, 'u'))
    return at('3s').then(() => calls(a))
  }, 'u@0.6s..0.7s'),

  row('interfaces: lanes that are reserved stay free', async () => {
    const [a, b] = await pair('', 'b1-10')
    serve([merge([[a.source(), { reserve: 2 }], b.source()]), handle(takes('10s'), 4)])
    await at('6s').then(() => put(a, 'a1'))
    return callsBy('7s')
  }, 'b1@0 b2@0 a1@6s'),

  row('time: an urgent queue whose store hangs does not hold up the other', async () => {
    const [a, b] = await pair('a1-5', 'b1-5', { backend: down('1s', '1m', otherStore(), 'drop-request') })
    await at('2s').then(() => serve([both(a, b, SECOND_RANK), handle()]))
    return [await at('17s').then(() => acked(b)), await at('95s').then(() => order(a))]
  }, [5, 'a1 a2 a3 a4 a5']),
]
