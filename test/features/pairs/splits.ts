/** A split with `flatMapPayload`. */
import { batch, deadLetter, pipe, toQueue } from 'millrace'
import {
  ABRUPT,
  at,
  atMost,
  before,
  between,
  by,
  calls,
  count,
  counts,
  down,
  fails,
  fatal,
  file,
  handle,
  hangs,
  inTurn,
  KEEP_OPEN,
  killedAt,
  last,
  later,
  MINUTE,
  mostAtOnce,
  named,
  names,
  ONCE,
  order,
  queue,
  reasons,
  refused,
  resumable,
  retries,
  row,
  SECOND,
  serve,
  since,
  split,
  states,
  succeeded,
  takes,
  waiting,
  work,
} from './kit/index.ts'

/** A queue with one file, and a function that starts a worker for it. */
async function importing(rows: string, options = {}) {
  const q = queue(options)
  await file(q, rows)
  return [q, (splitter, handler?, lanes = 1) => serve([q, retries(), splitter, handle(handler, lanes)], ABRUPT)]
}
const aside = (options = {}) => ({
  setAside: { to: named('bad'), when: (error) => error.message === 'boom', ...options },
})

// biome-ignore format: a table
export const SPLITS = [
  row('waiting: a file whose parts finish may outlast maxLeaseMs', async () => {
    const q = queue()
    await file(q, 'f1-30')
    serve([q.source({ maxLeaseMs: MINUTE }), split(), handle(takes('10s'))])
    return at('5m').then(async () => [count(), await states(q, 'f')])
  }, [30, 'done']),

  row('waiting: a split waits for room in the queue of its rows', async () => {
    const [[q], rows] = [await importing('f1-10'), named('rows', { limits: { maxLength: 3 } })]
    const ended = toQueue(pipe(q.source({ until: 'idle' }), resumable()), rows, { waitForRoom: true })
    const early = await at('2m').then(async () => [await counts(rows), await states(q, 'f')])
    work(rows)
    return ended.then(() => rows.idle()).then(() => [early, order()])
  }, [['ready:3', 'claimed'], names('f1-10').join(' ')]),

  row('failing: four parts that fail cost one attempt', async () => {
    const [, start] = await importing('f1-4', { maxDeliveries: 2 })
    start(split(), takes('0.01s', before('1s', fails)), 4)
    return at('9s').then(() => order(succeeded))
  }, 'f1#2 f2#2 f3#2 f4#2'),

  row('failing: finished parts do not reset the attempts for ever', async () => {
    const [q, start] = await importing('f1-3', { maxDeliveries: 3 })
    start(resumable(), by({ f2: fails }))
    return at('20s').then(async () => [count(/f1/), count(/f2/), await reasons(q)])
  }, [1, between(3, 5), [/boom/]]),

  row('failing: an outage sets no row aside', async () => {
    const [q, start] = await importing('f1-6', ONCE)
    start(resumable({ setAside: { to: named('bad') } }), takes('0.01s', before('0.015s', undefined, before('2m', refused))), 2)
    return at('155s').then(async () => [count(succeeded), await states(q, 'f'), await counts(named('bad'))])
  }, [6, 'done', 'empty']),

  row('failing: a RetryAfter repeats only its own part', async () => {
    const [, start] = await importing('f1-3')
    start(split(), by({ f2: inTurn(later('5s')) }))
    return at('9s').then(() => [calls(/f[12]/), count(/f3/)])
  }, ['f1@0 f2@0 f2@5s..5.1s', 1]),

  row('ending: after a stop, exactly the unfinished rows run', async () => {
    const [, start] = await importing('f1-8')
    await start(resumable(), by({ f1: hangs }, takes('0.1s')), 2).stopAt('0.35s')
    await at('1s').then(() => start(resumable()))
    return at('9s').then(() => order(since(SECOND)))
  }, 'f1 f5 f6 f7 f8'),

  row('ending: a stop finishes the file that has begun, and begins no other', async () => {
    const [q] = await importing('f1-3')
    await file(q, 'g1-3').then(() => serve([q, split(), handle(takes('1s'))]).stopAt('0.5s'))
    return [order(), await states(q, 'f g')]
  }, ['f1 f2 f3', 'done ready']),

  row('ending: after a crash, at most the rows of the last second run again', async () => {
    const [, start] = await importing('f1-50')
    await killedAt('3.05s', () => serve([queue(), resumable(), handle(takes('0.1s'))])).then(() => start(resumable()))
    return at('40s').then(() => [count(since(4 * SECOND)), last()])
  }, [between(20, 31), 'f50@30s..35s']),

  row('ending: a file that comes back from its route begins anew', async () => {
    const [[q], dlq] = [await importing('f1-3'), named('dlq')]
    serve([q, deadLetter({ to: dlq, all: true }), resumable(), handle(by({ f2: inTurn(fatal) }))])
    await at('1s').then(() => q.deadLetters.requeueAll({ from: dlq }))
    return at('2s').then(() => order(since(SECOND)))
  }, 'f1 f2 f3'),

  row('repeating: a repaired file begins at its first row', async () => {
    const [q, start] = await importing('f1-4')
    start(resumable(), by({ f3: fatal }))
    await at('1s').then(() => q.deadLetters.requeue('f', { repair: () => 'x1-4' }))
    return at('9s').then(() => order(/x/))
  }, 'x1 x2 x3 x4'),

  row('repeating: the next file of an id sets its own bad row aside', async () => {
    const [q, start] = await importing('f1-3')
    start(resumable(aside()), by({ f2: fails, x2: fails }))
    await at('1s').then(() => file(q, 'x1-3', { id: 'f', ...KEEP_OPEN }))
    return at('9s').then(() => waiting(named('bad')))
  }, 'f2 x2'),

  row('repeating: a file that runs again sets its bad row aside once', async () => {
    const [, start] = await importing('f1-6')
    const again = () => start(split(aside()), takes('0.1s', by({ f2: fails })))
    await again().stopAt('0.45s').then(again)
    return at('9s').then(() => waiting(named('bad')))
  }, 'f2'),

  row('order: the file of one tenant leaves lanes to another', async () => {
    const q = queue({ perKey: {} })
    await file(q, 'f1-100', { key: 'anna' }).then(() => serve([q, split(), handle(by({ anna: takes('10s') }), 16)]))
    await at('1s').then(() => file(q, 'g1-3', { key: 'ben' }))
    return at('2s').then(async () => [await states(q, 'g'), mostAtOnce(/f/)])
  }, ['done', atMost(13)]),

  row('shapes: a bad row in a batch kills only its own file', async () => {
    const [q] = await importing('f1-3', ONCE)
    await file(q, 'g1-3').then(() => file(q, '', { id: 'e' }))
    serve([q, split(), batch({ size: 10, withinMs: 100 }), handle(by({ f2: fails }))])
    return at('1s').then(() => states(q, 'f g e'))
  }, 'dead done done'),

  row('size: a file with too many bad rows becomes a dead letter', async () => {
    const [q, start] = await importing('f1-200')
    start(resumable(aside()), ({ part }) => part[0] < 101 && fails(), 4)
    return at('1m').then(async () => [await states(q, 'f'), await named('bad').size()])
  }, ['dead', between(100, 101)]),

  row('time: a short outage of the store repeats no row', async () => {
    const [q, start] = await importing('f1-20', { backend: down('0.5s', '10s') })
    start(resumable(), takes('0.1s'))
    return at('15s').then(async () => [count(), await states(q, 'f')])
  }, [20, 'done']),

  row('deploys: a split with a new name begins anew', async () => {
    const [, start] = await importing('f1-4')
    await start(resumable({ name: 'v1' }), takes('1s')).stopAt('2.5s').then(() => start(resumable({ name: 'v2' })))
    return at('9s').then(() => order(since(2_500)))
  }, 'f1 f2 f3 f4'),
]
