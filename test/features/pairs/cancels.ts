/** `queue.cancel`. */
import { batch, flatMapPayload, mapPayload, retryInPlace } from 'millrace'
import { wait } from '../../support/pipelines.ts'
import {
  AGAIN,
  AN_HOUR_LATER,
  aborts,
  acked,
  answer,
  at,
  atAbort,
  atMost,
  before,
  by,
  called,
  calls,
  callsOf,
  count,
  counts,
  deaf,
  deaths,
  fails,
  fatal,
  faulty,
  file,
  HOUR,
  handle,
  hangs,
  KEYED,
  killedAt,
  later,
  MINUTE,
  mostAtOnce,
  named,
  names,
  now,
  ONCE,
  ORDERED,
  order,
  otherStore,
  put,
  queue,
  refused,
  repeated,
  row,
  SECOND,
  schedules,
  send,
  serve,
  since,
  states,
  storeRow,
  takes,
  throws,
  track,
  until,
  warnings,
  watch,
  work,
  work8,
} from './kit/index.ts'

const cancelAt = (time: string, q, id = 'a') => at(time).then(() => q.cancel(id))
/** Needs a second to clean up after its abort. */
const cleansUp = atAbort(deaf('1s', fails))

// biome-ignore format: a table
export const CANCELS = [
  row('waiting: a cancel takes effect in a pause', async () => {
    const q = queue()
    await q.pause()
    work(q)
    await put(q, 'a b c')
    const [outcome, reply] = [track(q.outcome('b')), await cancelAt('10s', q, 'b')]
    await at('1m').then(() => q.resume())
    await at('2m')
    return [reply, outcome(), calls()]
  }, ['cancelled', 'cancelled@10s', 'a@1m c@1m']),

  row('waiting: a cancel ends the wait for room', async () => {
    const q = queue({ limits: { maxLength: 1 } })
    await put(q, 'a')
    const reply = await at('1s').then(() => track(put(q, 'b', { waitForRoom: true })))
    await cancelAt('10s', q)
    return at('1m').then(reply)
  }, 'enqueued@10s..12s'),

  row('waiting: a cancelled call frees its place under maxClaimed when it has ended', async () => {
    const q = queue({ limits: { maxClaimed: 1 } })
    work8(q, takes('1m'))
    await put(q, 'a b')
    await cancelAt('5s', q)
    await at('10s')
    return [aborts(), calls(), mostAtOnce()]
  }, ['a@5s..6s', 'a@0 b@5s..8s', 1]),

  row('waiting: a script ends when its last message is cancelled', async () => {
    const q = queue()
    await put(q, 'a', { delayMs: HOUR })
    const [script, idle] = [track(serve([q.source({ until: 'idle' }), handle()]).ended), track(q.idle())]
    await cancelAt('10s', queue())
    await at('1m')
    return [script(), idle()]
  }, ['resolved@10s..15s', 'resolved@10s..15s']),

  storeRow('failing: a cancelled retry is no retry', async () => {
    const q = queue()
    work(q, fails, AN_HOUR_LATER)
    await put(q, 'a')
    await until(async () => (await states(q, 'a')) === 'delayed')
    return [await q.cancel('a'), await q.retries.runAll(), await counts(q), order()]
  }, ['cancelled', 0, 'empty', 'a']),

  storeRow('failing: an error at the abort of the last attempt leaves no letter', async () => {
    const q = queue(ONCE)
    work(q, atAbort(throws(new Error('socket closed'))))
    await put(q, 'a')
    await called().then(() => q.cancel('a'))
    return [await answer(q.outcome('a')), await counts(q), deaths()]
  }, ['cancelled', 'empty', '']),

  row('failing: a cancel ends the wait of retryInPlace', async () => {
    const q = queue()
    serve([q, retryInPlace({ times: 5, baseMs: MINUTE, jitter: 0 }), handle(by({ a: fails }))])
    await put(q, 'a b')
    await cancelAt('10s', q)
    return at('3m').then(() => calls())
  }, 'a@0 b@10s..13s'),

  row('failing: the cancel of a probe does not stop the probing', async () => {
    const q = queue()
    let probe: Promise<{ id: string; calls: number }>
    const cancelsItself = ({ id }) => {
      probe ??= wait(SECOND).then(() => q.cancel(id)).then(() => ({ id, calls: count(({ label }) => label === id) }))
    }
    work(q, before('2m', refused, before('5m', (job, call) => cancelsItself(job) ?? takes('20s', refused)(job, call))))
    await put(q, 'm1-10')
    await at('7m')
    const { id, calls: earlier } = await probe
    return [await acked(q), order(repeated), count(({ label }) => label === id) - earlier]
  }, [9, '', 0]),

  row('failing: the cancel of a message does not end its RetryAfter for the others', async () => {
    const q = queue()
    work(q, by({ a: later('1m') }))
    await put(q, 'a b')
    await cancelAt('10s', q)
    return at('2m').then(() => calls())
  }, 'a@0 b@1m..66s'),

  row('failing: a cancel within the grace of a timeout prevents the retry', async () => {
    const q = queue()
    work(q, by({ a: deaf() }), { timeoutMs: 10 * SECOND })
    await put(q, 'a b')
    const outcome = track(q.outcome('a'))
    await cancelAt('11s', q)
    await at('1m')
    return [outcome(), calls()]
  }, ['cancelled@11s..14s', 'a@0 b@10s..14s']),

  row('ending: a cancel reaches a handler while its worker drains', async () => {
    const q = queue()
    await put(q, 'a')
    const stopped = track(work(q, takes('1m'), { drainMs: 30 * SECOND }).stopAt('5s'))
    await cancelAt('7s', q)
    await at('40s').then(() => work(q))
    await at('1m')
    return [aborts(), stopped(), stopped.value, order()]
  }, ['a@7s..8s', 'resolved@7s..10s', { released: 0 }, 'a']),

  row('ending: the message of a dead worker can be cancelled', async () => {
    const q = queue()
    await put(q, 'a')
    await killedAt('1s', () => work(queue(), hangs))
    const [reply, outcome] = [track(cancelAt('5s', q)), track(q.outcome('a'))]
    await at('6s').then(() => work(q))
    await at('35s')
    return [reply(), outcome(), order(), await counts(q)]
  }, ['cancelling@5s..8s', 'cancelled@5s..35s', 'a', 'empty']),

  storeRow('ending: a cancelled message takes no route', async () => {
    const [q, dlq] = [queue(ONCE), named('dlq')]
    work(q, hangs, { deadLetter: { to: dlq, all: true, when: () => true } })
    await put(q, 'a')
    await called().then(() => q.cancel('a'))
    return [await answer(q.outcome('a')), await counts(q), await counts(dlq)]
  }, ['cancelled', 'empty', 'empty']),

  row('ending: only a handler that ignores its signal, and returns within graceMs, is done', async () => {
    const q = queue()
    work8(q, by({ a: deaf('6s'), b: deaf('20s'), c: atAbort() }))
    await put(q, 'a b c')
    for (const id of names('a b c')) await cancelAt('5s', q, id)
    await at('25s')
    return [await states(q, 'a b c'), order()]
  }, ['done cancelled cancelled', 'a b c']),

  row('repeating: the next message of a cancelled id waits for the old handler', async () => {
    const q = queue()
    work8(q, by({ v1: cleansUp, v2: takes('10s') }))
    await put(q, 'a=v1')
    const reply = await cancelAt('5s', q).then(() => put(q, 'a=v2'))
    await at('1m')
    return [reply, calls(), aborts(/v2/), await states(q, 'a')]
  }, ['enqueued', 'v1@0 v2@6s..8s', '', 'done']),

  row('repeating: the late return of a cancelled handler does not ack the next message of its id', async () => {
    const q = queue()
    work8(q, by({ v1: deaf('10s'), v2: takes('20s') }), { graceMs: 2 * SECOND })
    await put(q, 'a=v1')
    await cancelAt('5s', q).then(() => put(q, 'a=v2'))
    const [outcome, state] = [track(q.outcome('a')), await at('11s').then(() => states(q, 'a'))]
    await at('1m')
    return [calls(), state, outcome()]
  }, ['v1@0 v2@7s..8s', 'claimed', 'done@27s..28s']),

  storeRow('repeating: a cancel ends a message and its follow-up', async () => {
    const q = queue()
    work(q, hangs)
    await put(q, 'a=v1')
    await called().then(() => put(q, 'a=v2', AGAIN))
    await q.cancel('a')
    return [await answer(q.outcome('a')), order(), await counts(q)]
  }, ['cancelled', 'v1', 'empty']),

  storeRow('repeating: a cancel changes nothing of a message that has ended', async () => {
    const q = queue()
    work(q, by({ b: fatal }))
    await put(q, 'a b').then(() => q.idle())
    return [await q.cancel('a'), await q.cancel('b'), await states(q, 'a b'), await put(q, 'a b')]
  }, ['finished', 'finished', 'done dead', 'duplicate duplicate']),

  storeRow('repeating: a cancel does not wait for an unknown id, and a retry does not undo one', async () => {
    const q = queue()
    work(q)
    await q.cancel('a')
    await put(q, 'a')
    await put(q, 'b', { delayMs: HOUR })
    await q.cancel('b').then(() => q.cancel('b')).then(() => q.retry('b'))
    await q.idle()
    return [order(), await states(q, 'b')]
  }, ['a', 'cancelled']),

  storeRow('order: the cancel of a failing head frees its ordered key', async () => {
    const q = queue(ORDERED)
    work(q, by({ k1: fails }), AN_HOUR_LATER)
    await put(q, 'k1 k2', KEYED)
    await until(async () => (await states(q, 'k1')) === 'delayed')
    return [await queue().cancel('k1'), await called(/k2/).then(() => order())]
  }, ['cancelled', 'k1 k2']),

  row('order: the next message of an ordered key waits until the cancelled handler has ended', async () => {
    const q = queue(ORDERED)
    work8(q, by({ k1: cleansUp }))
    await put(q, 'k1 k2', KEYED)
    await cancelAt('5s', q, 'k1')
    return at('1m').then(() => calls())
  }, 'k1@0 k2@6s..8s'),

  row('shapes: a message that is cancelled between two steps is cleaned up, and not handled', async () => {
    const [q, cleaned] = [queue(), []]
    const stage = mapPayload((payload) => wait(SECOND).then(() => payload), { concurrency: 2, cleanUp: (each) => cleaned.push(each) })
    serve([q, stage, handle(takes('10s'))])
    await put(q, 'a b c')
    await cancelAt('5s', q, 'b')
    await at('1m')
    return [calls(), cleaned.sort()]
  }, ['a@1s c@11s', ['a', 'b', 'c']]),

  row('shapes: a cancelled message leaves the batch that fills', async () => {
    const q = queue()
    serve([q, batch({ size: 10, withinMs: 10 * SECOND }), handle()])
    await put(q, 'a b c')
    await cancelAt('2s', q, 'b')
    await at('1m')
    return [calls(), await states(q, 'b')]
  }, ['[a,c]@10s', 'cancelled']),

  row('shapes: the cancel of one member does not abort its batch', async () => {
    const q = queue()
    await put(q, 'a b c')
    serve([q, batch({ size: 3, withinMs: 100 }), handle(takes('10s'))])
    await cancelAt('2s', q, 'b')
    await at('10s')
    return [calls(), aborts(), await states(q, 'a b c')]
  }, ['[a,b,c]@0', '', 'done cancelled done']),

  row('shapes: a cancel closes the generator of a file, and the next file of that id begins anew', async () => {
    const [q, bad] = [queue(), named('bad')]
    const closed: string[] = []
    function* rowsOf(rows) {
      try { yield* names(rows) } finally { closed.push(now()) }
    }
    serve([q, flatMapPayload(rowsOf, { resumable: true, setAside: { to: bad } }), handle(takes('1s'))])
    await file(q, 'f1-100')
    await cancelAt('2.5s', q, 'f')
    await at('10s').then(() => file(q, 'f1-100'))
    await at('10.5s')
    return [calls(since(3_500)), closed, await counts(bad)]
  }, ['f1@10s', ['@2.5s..10s'], 'empty']),

  ...['one store', 'two stores'].map((stores) =>
    row(`shapes: a handler that ignores its cancel forwards nothing after graceMs (${stores})`, async () => {
      const [q, next] = [queue(), named('next', stores === 'two stores' ? { backend: otherStore() } : {})]
      work(q, deaf('10s', ({ payload, forward }) => forward(next, payload)))
      await put(q, 'a')
      await cancelAt('2s', q)
      await at('20s')
      return [await states(q, 'a'), await counts(next)]
    }, ['cancelled', 'empty'])),

  row('shapes: the cancelled message of a schedule is no overlap', async () => {
    const [q, plans] = [queue(), schedules()]
    await at('1s').then(() => plans.set('s', q, 'p', { everyMs: MINUTE, overlap: 'skip' }))
    send(plans)
    work(q, takes('1h'))
    await at('70s').then(() => q.cancel(callsOf()[0].delivery.id))
    return at('150s').then(() => calls())
  }, 'p@1m p@2m'),

  row('interfaces: no face says cancelled of a handler that finishes in time', async () => {
    const q = queue()
    work(q, deaf('6s'))
    await put(q, 'a')
    await at('1s')
    const [seen, outcome] = [watch(q, 'a'), track(q.outcome('a'))]
    await cancelAt('5s', q)
    await at('10s')
    return [seen(), outcome(), await states(q, 'a')]
  }, ['claimed done@6s end', 'done@6s', 'done']),

  row('size: 200 cancels at once abort each call, and start none', async () => {
    const q = queue()
    work(q, takes('1m'), { concurrency: 100 })
    await put(q, 'm1-200')
    await at('5s').then(() => Promise.all(names('m1-200').reverse().map((id) => q.cancel(id))))
    await at('7s')
    return [count(), count(({ abortedAt }) => abortedAt), await q.stats(), warnings()]
  }, [100, 100, { cancelledTotal: 200, ready: 0, claimed: 0 }, '']),

  row('time: a cancel reaches a claim whose reply is on its way', async () => {
    const [q, backend] = [queue(), faulty()]
    await put(q, 'a')
    const claim = backend.inject({ verb: 'claim', kind: 'hold-reply' })
    work(queue({ backend }), takes('1m'))
    const outcome = track(q.outcome('a'))
    await cancelAt('1s', q)
    await at('5s').then(claim.release)
    const running = await at('6s').then(() => count(({ endedAt }) => endedAt === undefined))
    await at('9s')
    return [count(), running, outcome(), await counts(q)]
  }, [atMost(1), 0, 'cancelled@1s..9s', 'empty']),
]
