/** `delivery.forward`. */
import { viewOf } from '../../support/workflow/world.ts'
import {
  AGAIN,
  answer,
  at,
  by,
  called,
  callsBy,
  complaints,
  counts,
  deaf,
  doomed,
  down,
  fails,
  file,
  handle,
  holding,
  inTurn,
  letters,
  named,
  now,
  ONCE,
  order,
  otherStore,
  put,
  queue,
  retries,
  row,
  SECOND,
  serve,
  split,
  started,
  states,
  storeRow,
  takes,
  task,
  waiting,
  work,
} from './kit/index.ts'

const to =
  (next, options?: object) =>
  ({ payload, forward }) =>
    forward(next, payload, options)
const apart = () => named('next', { backend: otherStore() })

/** A queue whose only place is taken by `z`. */
async function full() {
  const next = named('next', { limits: { maxLength: 1 } })
  return put(next, 'z').then(() => next)
}

// biome-ignore format: a table
export const FORWARDS = [
  row('waiting: a forward into a full queue is retried', async () => {
    const [q, next] = [await holding('a'), await full()]
    work(q, to(next))
    await at('2.5s').then(() => next.take())
    return at('10s').then(async () => [await waiting(next), await counts(q)])
  }, ['a', 'empty']),

  row('waiting: a forward refuses to wait for room', async () => {
    work(await holding('a', ONCE), to(await full(), { waitForRoom: true }))
    return at('1s').then(complaints)
  }, /InvalidOptionError.*waitForRoom/),

  storeRow('waiting: a forward into its own full queue takes the room of its message', async () => {
    const q = await holding('0', { limits: { maxLength: 1 } })
    work(q, ({ payload, forward }) => payload < 3 && forward(q, Number(payload) + 1))
    return q.idle().then(() => order())
  }, '0 1 2 3'),

  row('failing: an error after the forward causes no retry', async () => {
    const next = named('next')
    work(await holding('a'), (job) => to(next)(job).then(fails))
    return [await callsBy('1m'), await waiting(next)]
  }, ['a@0', 'a']),

  row('failing: the outage of the other store costs no attempt', async () => {
    const [q, next] = [await holding('a', { maxDeliveries: 2 }), named('next', { backend: down('0', '2m', otherStore()) })]
    work(q, to(next))
    return at('165s').then(async () => [await counts(q), await waiting(next)])
  }, ['empty', 'a']),

  ...[['one store', () => named('next')], ['two stores', apart]].flatMap(([stores, open]) => [
    row(`failing: a call that has timed out forwards nothing (${stores})`, async () => {
      const next = open()
      work(await holding('a'), inTurn(deaf('20s', ({ forward }) => forward(next, 'late')), to(next)), { timeoutMs: SECOND })
      return at('30s').then(() => waiting(next))
    }, 'a'),

    row(`repeating: a message and its follow-up are both forwarded (${stores})`, async () => {
      const [q, next] = [await holding('x=v1'), open()]
      work(q, takes('1s', to(next)))
      await called().then(() => put(q, 'x=v2', AGAIN))
      return at('9s').then(() => waiting(next))
    }, 'v1 v2'),

    row(`interfaces: a forwarded message is done (${stores})`, async () => {
      const q = await holding('a')
      work(q, to(open()))
      return [await answer(q.outcome('a')), await states(q, 'a')]
    }, ['done', 'done']),
  ]),

  row('failing: a job of one attempt is not repeated when the other store gives no answer', async () => {
    const [q, next] = [await holding('a', ONCE), named('next', { backend: down('0', '1m', otherStore(), 'drop-request') })]
    work(q, to(next))
    return at('2m').then(async () => [order(), await letters(q)])
  }, ['a', 'a']),

  row('failing: a handler that enqueues into a store that is down loses no attempt', async () => {
    const [q, next] = [await holding('a', { maxDeliveries: 2 }), named('next', { backend: down('0', '2m', otherStore(), 'drop-request') })]
    work(q, () => put(next, 'b'))
    return at('165s').then(async () => [await counts(q), await waiting(next)])
  }, ['empty', 'b']),

  row('failing: a refused forward that the handler catches leaves no claim', async () => {
    const [q, next] = [await holding('a', ONCE), await full()]
    work(q, (job) => to(next)(job).catch(() => {}))
    return at('1s').then(() => counts(q))
  }, /^(empty|dead:1)$/),

  row('ending: a repeat after a crash stores no second message in the other store', async () => {
    const [q, store] = [await holding('a'), otherStore()]
    const next = named('next', { backend: store })
    const { kill } = doomed(() => work(queue(), to(named('next', { backend: viewOf(store, (verb, call) => call().finally(() => verb === 'enqueue' && kill())) }))))
    await at('1s').then(() => work(q, to(next)))
    return [await callsBy('40s'), await waiting(next)]
  }, ['a@0 a#2@30s..35s', 'a']),

  row('repeating: the same id of two queues gives two messages', async () => {
    const next = apart()
    for (const name of ['p', 'r']) await put(named(name), `1=${name}`).then(() => work(named(name), to(next)))
    return at('1s').then(() => waiting(next))
  }, 'p r'),

  row('repeating: a forward under a known id acks its message', async () => {
    const [q, next] = [await holding('a'), await full()]
    work(q, to(next, { id: 'z' }))
    return at('9s').then(async () => [order(), await counts(q), await waiting(next)])
  }, ['a', 'empty', 'z']),

  row('shapes: a file that runs again forwards each part once', async () => {
    const [q, next] = [queue(), named('next')]
    await file(q, 'f1-4')
    serve([q, retries(), split(), handle(by({ f3: inTurn(fails, to(next)) }, to(next)))])
    return at('9s').then(() => waiting(next))
  }, 'f1 f2 f3 f4'),

  row('shapes: a step whose message is forwarded ends', async () => {
    const [labels, next] = [task(), named('next')]
    work(labels, takes('2s', to(next)))
    const { flow } = await started((run) => run.step('label', labels, 'a'))
    return [await answer(flow.outcome('r')), now(), await waiting(next)]
  }, ['done', '@2s..11s', 'a']),
]
