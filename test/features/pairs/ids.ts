/** An id, with each `ifExists`. */
import { batch } from 'millrace'
import {
  ABRUPT,
  AGAIN,
  AN_HOUR_LATER,
  answer,
  at,
  before,
  by,
  called,
  calls,
  counts,
  DAY,
  deaf,
  echo,
  fails,
  fatal,
  faulty,
  file,
  HOUR,
  handle,
  hangs,
  headers,
  KEEP_OPEN,
  killedAt,
  later,
  MINUTE,
  ms,
  named,
  names,
  ONCE,
  ORDERED,
  order,
  otherStore,
  put,
  queue,
  refused,
  resumable,
  row,
  SECOND,
  serve,
  started,
  states,
  step,
  storeRow,
  succeeded,
  takes,
  topic,
  track,
  waiting,
  warnings,
  watch,
  work,
  work8,
} from './kit/index.ts'

// biome-ignore format: a table
export const IDS = [
  row('waiting: an id is taken for as long as its message waits', async () => {
    const q = queue()
    await q.pause()
    await put(q, 'a=v1')
    await at('2h')
    const replies = [await put(q, 'a=v2'), await put(q, 'a=v3', KEEP_OPEN)]
    await at('3h').then(() => q.resume())
    work(q)
    await at('3h1s')
    return [replies, calls()]
  }, [['duplicate', 'duplicate'], 'v1@3h']),

  storeRow('waiting: a full queue still answers a known id, and takes its new version', async () => {
    const q = queue({ limits: { maxLength: 2 } })
    await put(q, 'a=v1 b')
    const replies = [await put(q, 'a=v2'), await put(q, 'a=v3', KEEP_OPEN)]
    await put(q, 'a=v4', AGAIN)
    return [replies, await counts(q), (await waiting(q)).split(' ').sort()]
  }, [['duplicate', 'duplicate'], 'ready:2', ['b', 'v4']]),

  row('waiting: of two enqueues of one id that wait for room, one is stored', async () => {
    const q = queue({ limits: { maxLength: 1 } })
    await put(q, 'x')
    const one = await at('1s').then(() => track(put(q, 'a=v1', { waitForRoom: true })))
    const other = await at('2s').then(() => track(put(q, 'a=v2', { waitForRoom: true })))
    await at('10s').then(() => work(q, takes('5s')))
    await at('30s')
    return [one(), other(), order()]
  }, ['enqueued@10s..20s', 'duplicate@10s..20s', 'x v1']),

  storeRow('waiting: an enqueue that a full queue has refused does not take the id', async () => {
    const q = queue({ limits: { maxLength: 1 } })
    await put(q, 'x')
    return [await answer(put(q, 'a')), await q.cancel('x'), await put(q, 'a')]
  }, ['QueueFullError', 'cancelled', 'enqueued']),

  row('failing: a new version replaces a retry, and runs at once', async () => {
    const q = queue()
    work(q, by({ v1: fails }), AN_HOUR_LATER)
    await put(q, 'a=v1')
    await at('10s').then(() => put(q, 'a=v2', AGAIN))
    const { count } = await at('11s').then(() => q.retries.count())
    await at('2h')
    return [calls(), count]
  }, ['v1@0 v2@10s', 0]),

  row('failing: a follow-up does not wait for the retry of the old version', async () => {
    const q = queue()
    work(q, by({ v1: takes('10s', fails) }), AN_HOUR_LATER)
    await put(q, 'a=v1')
    await at('5s').then(() => put(q, 'a=v2', AGAIN))
    const outcome = await at('6s').then(() => track(q.outcome('a')))
    await at('2h')
    return [calls(), outcome()]
  }, ['v1@0 v2@10s', 'done@10s']),

  row('failing: a new version waits for the end of a RetryAfter', async () => {
    const q = queue()
    work(q, by({ v1: later('1m') }))
    await put(q, 'a=v1')
    await at('10s').then(() => put(q, 'a=v2', AGAIN))
    return at('3m').then(() => calls())
  }, 'v1@0 v2@1m..1m6s'),

  row('failing: in an outage an id stays open, and its new version takes over', async () => {
    const q = queue()
    work(q, before('10m', refused))
    await put(q, 'a=v1')
    const reply = await at('1m').then(() => put(q, 'a=v2', KEEP_OPEN))
    await at('5m').then(() => put(q, 'a=v3', AGAIN))
    await at('12m')
    return [reply, calls((call) => call.at > 5 * MINUTE && call.label !== 'v3'), calls(succeeded)]
  }, ['duplicate', '', 'v3@10m..11m']),

  row('failing: a follow-up runs when the old version has timed out', async () => {
    const q = queue()
    work(q, by({ v1: deaf() }), { concurrency: 2, timeoutMs: 10 * SECOND, outlastOutages: false })
    await put(q, 'a=v1')
    await at('5s').then(() => put(q, 'a=v2', AGAIN))
    await at('1m')
    return [calls(), await counts(q)]
  }, ['v1@0 v2@10s..12s', 'empty']),

  row('ending: after a stop, only the follow-up is left', async () => {
    const q = queue()
    const worker = work(q, takes('1m'), ABRUPT)
    await put(q, 'a=v1')
    await at('5s').then(() => put(q, 'a=v2', AGAIN))
    await worker.stopAt('6s')
    const left = await counts(q)
    await at('10s').then(() => work(q))
    await at('1m')
    return [left, calls()]
  }, ['ready:1', 'v1@0 v2@10s']),

  row('ending: a follow-up outlives a crash in the last attempt of the old version', async () => {
    const q = queue(ONCE)
    await put(q, 'a=v1')
    void at('2s').then(() => put(q, 'a=v2', AGAIN))
    await killedAt('5s', () => work(queue(), hangs))
    work(q)
    await at('1m')
    return [calls(), await states(q, 'a')]
  }, ['v1@0 v2@30s..35s', 'done']),

  row('ending: a requeue of all letters does not run an old version after the new one', async () => {
    const q = queue()
    work(q, by({ v1: takes('10s', fatal) }))
    await put(q, 'a=v1')
    await at('5s').then(() => put(q, 'a=v2', AGAIN))
    await at('20s').then(() => q.deadLetters.requeueAll())
    return at('1m').then(() => calls())
  }, 'v1@0 v2@10s'),

  storeRow('ending: each version of an id leaves its own routed letter', async () => {
    const [q, dlq] = [queue(ONCE), named('dlq')]
    work(q, fails, { deadLetter: { to: dlq, all: true } })
    for (const version of ['a=v1', 'a=v2']) await put(q, version, AGAIN).then(() => q.outcome('a'))
    return [await waiting(dlq), await headers(dlq, 'id')]
  }, ['v1 v2', ['a', 'a']]),

  row('repeating: a dead letter keeps its id, until keepOpen replaces it', async () => {
    const q = queue()
    const worker = work(q, by({ v1: fatal }))
    await put(q, 'a=v1')
    await worker.stopAt('1s')
    const replies = [await at('2h').then(() => put(q, 'a=v2')), await at('3h').then(() => put(q, 'a=v3', KEEP_OPEN))]
    const outcome = answer(q.outcome('a'))
    work(q)
    return [replies, await outcome, calls(), await counts(q)]
  }, [['duplicate', 'enqueued'], 'done', 'v1@0 v3@3h', 'empty']),

  row('repeating: the hour of an id counts from its last job', async () => {
    const q = queue()
    work(q)
    await put(q, 'a=v1')
    await at('50m').then(() => put(q, 'a=v2', KEEP_OPEN))
    return [await at('70m').then(() => put(q, 'a=v3')), await at('2h').then(() => put(q, 'a=v4'))]
  }, ['duplicate', 'enqueued']),

  ...[['keep', 'a@0'], ['keepOpen', 'a@0'], ['again', 'a@0 a@10s a@20s a@30s']].map(([ifExists, expected]) =>
    row(`repeating: a handler that enqueues its own id polls only under again (${ifExists})`, async () => {
      const q = queue()
      work(q, () => put(q, 'a', { ifExists, delayMs: 10 * SECOND }))
      await put(q, 'a')
      return at('35s').then(() => calls())
    }, expected)),

  storeRow('repeating: a routed letter does not replace the new version of its id', async () => {
    const [q, dlq] = [queue(ONCE), named('dlq')]
    work(q, fails, { deadLetter: { to: dlq } })
    await put(q, 'a=v1').then(() => q.outcome('a'))
    await put(q, 'a=v2', { ...AGAIN, delayMs: HOUR })
    return [await q.deadLetters.requeueAll({ from: dlq }), await waiting(dlq), await waiting(q)]
  }, [{ requeued: 0, left: [{}] }, 'v1', 'v2']),

  ...[
    ['a later message of its key does not overtake a follow-up', 'a=index2 b=delete', 'index1 index2 delete'],
    ['a second follow-up goes behind the messages that were enqueued before it', 'a=index2 b=delete a=index3', 'index1 delete index3'],
  ].map(([rule, later, expected]) =>
    storeRow(`order: ${rule}`, async () => {
      const [q, finish] = [queue(ORDERED), Promise.withResolvers()]
      work8(q, by({ index1: () => finish.promise }))
      await put(q, 'a=index1', { key: 'page' })
      await called().then(() => put(q, later, { ...AGAIN, key: 'page' }))
      finish.resolve()
      return q.idle().then(() => order())
    }, expected)),

  storeRow('order: a later message of its key does not overtake the enqueue that follows a cancel', async () => {
    const [q, finish] = [queue(ORDERED), Promise.withResolvers()]
    work8(q, by({ index1: () => finish.promise }))
    await put(q, 'a=index1', { key: 'page' })
    await called().then(() => q.cancel('a')).then(() => put(q, 'a=index2 b=delete', { key: 'page' }))
    finish.resolve()
    return q.idle().then(() => order())
  }, 'index1 index2 delete'),

  ...[['5s', 'index1@0 delete@10s index2@20s last@30s'], ['1m', 'index1@0 delete@10s last@20s index2@61s']].map(([delay, expected]) =>
    row(`order: a follow-up with a delay of ${delay} takes its position when that delay ends`, async () => {
      const q = queue(ORDERED)
      work8(q, takes('10s'))
      await put(q, 'a=index1', { key: 'page' })
      await at('1s').then(() => put(q, 'a=index2', { ...AGAIN, key: 'page', delayMs: ms(delay) }))
      await at('2s').then(() => put(q, 'b=delete', { key: 'page' }))
      await at('8s').then(() => put(q, 'c=last', { key: 'page' }))
      return at('2m').then(() => calls())
    }, expected)),

  row('ending: the ttlMs of a follow-up starts when the old version has finished', async () => {
    const q = queue(ORDERED)
    work8(q, takes('1m'))
    await put(q, 'a=v1', { key: 'page' })
    await at('1s').then(() => put(q, 'a=v2', { ...AGAIN, key: 'page', ttlMs: 5 * SECOND }))
    return at('3m').then(() => calls())
  }, 'v1@0 v2@1m'),

  row('order: a follow-up with another key waits for the old version, and frees its key', async () => {
    const q = queue(ORDERED)
    work8(q, takes('10s'))
    await put(q, 'a=v1', { key: 'A' })
    await at('2s').then(() => put(q, 'a=v2', { ...AGAIN, key: 'B' }))
    await at('3s').then(() => put(q, 'c', { key: 'A' }))
    await at('1m')
    return [calls(/v/), calls(/c/)]
  }, ['v1@0 v2@10s', 'c@10s']),

  ...[['again', 'v2 b'], ['keepOpen', 'b v1']].map(([ifExists, expected]) =>
    storeRow(`order: only a version that is stored changes the priority (${ifExists})`, async () => {
      const q = queue()
      await put(q, 'a=v1', { priority: 9 })
      await put(q, 'b', { priority: 5 })
      await put(q, 'a=v2', { ifExists })
      work(q)
      return q.idle().then(() => order())
    }, expected)),

  row('shapes: no batch has two versions of an id', async () => {
    const q = queue()
    serve([q, batch({ size: 10, withinMs: 5 * SECOND }), handle(takes('1s'), 2)])
    await put(q, 'a=v1')
    await at('1s').then(() => put(q, 'a=v2', AGAIN))
    return at('1m').then(() => calls())
  }, '[v1] [v2]@6s..12s'),

  row('shapes: the new version of a file begins at its first row', async () => {
    const q = queue()
    const importing = () => serve([q, resumable(), handle(takes('1s'))], ABRUPT)
    await file(q, 'f1-5')
    await importing().stopAt('2.5s')
    await at('4s').then(() => file(q, 'x1-5', { id: 'f', ...AGAIN }))
    importing()
    await at('1m')
    return [order(/x/), warnings()]
  }, ['x1 x2 x3 x4 x5', '']),

  row('shapes: a forward to another store delivers each version of an id', async () => {
    const [q, next] = [queue(), named('next', { backend: otherStore() })]
    work(q, ({ payload, forward }) => forward(next, payload))
    await put(q, 'a=v1')
    await at('10s').then(() => put(q, 'a=v2', AGAIN))
    return at('11s').then(() => waiting(next))
  }, 'v1 v2'),

  row('shapes: each group of a topic knows an id by itself', async () => {
    const news = topic()
    const [g1, g2] = [await news.group('g1'), await news.group('g2')]
    work(g1)
    await put(news, 'a=v1')
    const g3 = await at('10s').then(() => news.group('g3'))
    await put(news, 'a=v2')
    await at('11s')
    return [order(), await waiting(g2), await waiting(g3)]
  }, ['v1', 'v1', 'v2']),

  row('shapes: an id that is built from the id of a step stores one message for each run', async () => {
    const q = queue()
    const notify = async ({ id, attempt }) => q.enqueue('mail', { id: `notify-${id}` }).then(() => attempt === 1 && fails())
    const { flow } = await started((run) => step(run, 'notify', notify))
    await flow.start(null, { id: 'r2' })
    return at('10s').then(() => waiting(q))
  }, 'mail mail'),

  row('interfaces: after keepOpen, no watcher sees the result of the old job', async () => {
    const q = queue()
    work(q, takes('5s', echo), { storeResult: true })
    await put(q, 'a=v1')
    await at('10s').then(() => put(q, 'a=v2', KEEP_OPEN))
    const [seen, outcome] = [watch(q, 'a'), track(q.outcome('a'))]
    await at('20s')
    return [outcome(), outcome.value.result, seen.statuses.flatMap(({ result }) => result ?? [])]
  }, ['done@15s', 'v2', ['v2']]),

  ...[['again', 'm40-49'], ['keep', 'm0-9']].map(([ifExists, expected]) =>
    storeRow(`size: one enqueueAll of five versions for each id stores one of each (${ifExists})`, async () => {
      const q = queue()
      const entries = names('m0-49').map((payload, index) => ({ payload, id: `k${index % 10}`, ifExists }))
      return q.enqueueAll(entries).then(() => waiting(q))
    }, names(expected).join(' '))),

  ...['keep', 'keepOpen', 'again'].map((ifExists) =>
    row(`time: an enqueue whose reply is lost runs once, although its job is done before the repeat (${ifExists})`, async () => {
      const backend = faulty()
      backend.inject({ verb: 'enqueue', kind: 'drop-reply' })
      work(queue())
      const reply = track(put(queue({ backend }), 'a', { ifExists }))
      await at('1m')
      return [reply(), order()]
    }, ['enqueued@0..1m', 'a'])),

  row('deploys: a longer retention also keeps the ids that are done already', async () => {
    const q = queue()
    const worker = work(q)
    await put(q, 'a')
    await worker.stopAt('1s')
    await at('10m').then(() => q.configure({ retention: { outcomesMs: DAY } }))
    return at('2h').then(() => put(q, 'a'))
  }, 'duplicate'),
]
