/** `attempts` and `forMs`. `../retries/table-of-ends.gate.test.ts` crosses them with each kind of error. */
import { batch, flatMapPayload, mapPayload, merge, pipe, retryInPlace } from 'millrace'
import { wait } from '../../support/pipelines.ts'
import {
  ABRUPT,
  AGAIN,
  acked,
  answers,
  at,
  atMost,
  before,
  between,
  by,
  calls,
  callsBy,
  count,
  counts,
  deadLetters,
  deaths,
  deploy,
  endBy,
  fails,
  HOUR,
  handle,
  hangs,
  holding,
  inTurn,
  KEYED,
  killedAt,
  last,
  lastAt,
  later,
  letters,
  MINUTE,
  ms,
  named,
  names,
  ORDERED,
  order,
  put,
  queue,
  reasons,
  refused,
  repeated,
  retries,
  row,
  SECOND,
  schedules,
  send,
  serve,
  skewed,
  started,
  states,
  storeRow,
  succeeded,
  takes,
  task,
  throws,
  times,
  undo,
  until,
  warnings,
  work,
  work8,
  workflow,
} from './kit/index.ts'

const attempts = (count: number) => ({ retry: { attempts: count } })
const within = (time: string, retry = {}) => ({ retry: { forMs: ms(time), ...retry } })

/** Queues in which a backlog meets the limits. */
const QUEUES = {
  'no keys': [{}, {}],
  'one key': [{ perKey: {} }, KEYED],
  'an ordered key': [ORDERED, KEYED],
  'a rate': [{ rate: { limit: 2, perMs: SECOND } }, {}],
  maxClaimed: [{ limits: { maxClaimed: 2 } }, {}],
}
/** Each lasts for a minute, in which no call can have had an effect. */
const TROUBLES = { 'a refusal': refused, 'a 503': answers(503), 'a RetryAfter': later('10s') }

// biome-ignore format: a table
export const RETRY_LIMITS = [
  row('waiting: a retry does not run after a night without workers', async () => {
    const q = await holding('x')
    await work(q, fails, within('10s')).stopAt('0.5s')
    await at('8h').then(() => work(q, undefined, within('10s')))
    return [await callsBy('8h1s'), await reasons(q), deaths()]
  }, ['x@0', [/boom/], 'x']),

  ...Object.entries({ 'a plain queue': {}, 'a queue with maxLength': { limits: { maxLength: 10 } } }).map(([name, options]) =>
    storeRow(`failing: attempts: 50 makes exactly 50 calls in ${name}`, async () => {
      const q = await holding('x', options)
      work(q, fails, { retry: { attempts: 50, baseMs: 0 } })
      return q.idle().then(async () => [count(), count(({ delivery }) => delivery.attempt === 50), await deadLetters(q), deaths()])
    }, [50, 1, [{ attempts: 50 }], 'x'])),

  ...Object.entries({ 'a number': 10, 'a function': () => 10 }).map(([kind, limit]) =>
    row(`waiting: a script with until: 'idle' makes all attempts of ${kind}`, async () => {
      const q = await holding('x')
      await serve([q.source({ until: 'idle' }), retries({ attempts: limit }), handle(fails)]).ended
      return [last(), await letters(q), warnings()]
    }, ['x#10@511s', 'x', ''])),

  row("failing: the queue's explicit maxDeliveries limits a higher attempts", async () => {
    const q = await holding('x', { maxDeliveries: 3 })
    work(q, fails, attempts(10))
    return [await callsBy('1h'), await letters(q)]
  }, ['x@0 x#2@1s x#3@3s', 'x']),

  row('failing: a backoff without a delay stays at zero after a thousand attempts', async () => {
    const q = await holding('x')
    work(q, fails, { retry: { attempts: 1_030, baseMs: 0 } })
    return q.idle().then(() => last())
  }, 'x#1030@0'),

  row('ending: a ttlMs ends the retries before attempts: 50 does', async () => {
    const q = await holding('x', { ttlMs: 10 * MINUTE, limits: { maxLength: 10 } })
    work(q, fails, attempts(50))
    return at('1h').then(async () => [lastAt(), await letters(q)])
  }, ['@8m..10m', 'x']),

  row('ending: a crash in attempt 30 of 50 is followed by attempt 31', async () => {
    const [q, options] = [await holding('x'), { retry: { attempts: 50, baseMs: 0 } }]
    await killedAt('1s', () => work(queue(), inTurn(...times(29, fails), hangs), options))
    work(q, undefined, options)
    return at('1m').then(async () => [last(), await states(q, 'x')])
  }, ['x#31@30s..34s', 'done']),

  row("shapes: a workflow's step gets the attempts of its task's worker", async () => {
    const rows = task()
    work(rows, fails, attempts(7))
    const run = await started((run) => run.step('save', rows, 'x'))
    return [await endBy('1h', run), last()]
  }, [{ state: 'failed' }, 'x#7@63s']),

  ...Object.entries({ 'a number': 10, 'a function': () => 10 }).map(([kind, limit]) =>
    row(`shapes: the next occurrence of a schedule does not end the attempts of ${kind}`, async () => {
      const [q, plans] = [queue(), schedules()]
      await at('1s').then(() => plans.set('s', q, 'x', { everyMs: MINUTE, overlap: 'skip' }))
      send(plans)
      work(q, fails, attempts(limit))
      return at('9m40s').then(() => last())
    }, 'x#10@9m31s')),

  ...[
    ['a bug waits for its fix', 3, new TypeError('bad deploy'), ['done', 0]],
    ['a bug uses the only attempt', 1, new TypeError('bad deploy'), ['failed', 1]],
    ['a 500 uses an attempt', 3, Object.assign(new Error('http'), { status: 500 }), ['failed', 1]],
  ].map(([rule, limit, error, expected]) =>
    row(`deploys: in a step behind an undo, ${rule} under attempts: ${limit}`, async () => {
      const shipments = task()
      work(shipments, before('10m', throws(error)), attempts(limit))
      const run = await started((run) => [undo(run, 'refund'), run.step('ship', shipments, 'x')][1])
      return [(await endBy('1h', run)).state, count(/refund/)]
    }, expected)),

  row('deploys: ten minutes of a bug refund none of 20 orders under attempts: 3', async () => {
    const [shipments, flow] = [task(), workflow()]
    work8(shipments, before('10m', throws(new TypeError('bad deploy'))), attempts(3))
    deploy(flow, (run) => [undo(run, 'refund'), run.step('ship', shipments, 'x')][1])
    for (const id of names('r1-20')) await flow.start(null, { id }).then(() => wait(20 * SECOND))
    return at('1h').then(() => [count(/refund/), count(succeeded)])
  }, [0, 20]),

  row('interfaces: get counts the attempts above the default', async () => {
    const q = await holding('x', { limits: { maxLength: 10 } })
    work(q, fails, { retry: { attempts: 50, baseMs: HOUR } })
    return at('1s').then(() => q.get('x'))
  }, { retries: { rule: 'attempts', attemptsLeft: 49 } }),

  row('interfaces: isLastAttempt is true only in the last of 30 attempts', async () => {
    const [q, lastAttempts] = [await holding('x'), []]
    work(q, (job) => fails(job.isLastAttempt && lastAttempts.push(job.attempt)), { retry: { attempts: 30, baseMs: 0 } })
    return q.idle().then(() => lastAttempts)
  }, [30]),

  row('deploys: a worker without attempts ends a retry that is past the default', async () => {
    const q = await holding('x')
    await work(q, fails, { retry: { attempts: 50, baseMs: SECOND, factor: 1 } }).stopAt('29.5s')
    work(q, fails)
    return at('1d').then(async () => [last(), await letters(q)])
  }, ['x#31@30s', 'x']),

  row('waiting: a retry keeps its place before a backlog', async () => {
    work(await holding('x m1-20'), by({ x: inTurn(fails) }, takes('0.7s')), within('5s'))
    return at('2s').then(() => calls(/x/))
  }, 'x@0 x#2@1.4s'),

  ...Object.entries(QUEUES).flatMap(([name, options]) => Object.entries(TROUBLES).map(([trouble, call]) =>
    row(`failing: ${trouble} for a minute costs a backlog none of its two attempts (${name})`, async () => {
      const q = await holding('m1-12', ...options)
      work8(q, before('1m', call), attempts(2))
      return at('3m').then(async () => [await acked(q), order(repeated)])
    }, [12, '']))),

  row('failing: a call of retryInPlace is no attempt', async () => {
    serve([await holding('x'), retryInPlace({ times: 2, baseMs: 10 }), retries({ attempts: 2 }), handle(fails)])
    return at('9s').then(() => order())
  }, 'x x x x#2 x#2 x#2'),

  ...Object.entries(QUEUES).flatMap(([name, options]) => Object.entries({ 'a 500': answers(500), 'a timeout': hangs }).flatMap(([trouble, call]) => [
    row(`failing: ${trouble} for a minute costs a backlog few messages of three attempts (${name})`, async () => {
      const q = await holding('m1-40', ...options)
      work8(q, before('1m', call), { ...attempts(3), timeoutMs: SECOND })
      return at('4m').then(async () => [(await acked(q)) + (await q.stats()).dead, (await q.stats()).dead])
    }, [40, atMost(10)]),

    row(`failing: ${trouble} that lasts makes three calls for each message (${name})`, async () => {
      const q = await holding('m1-6', ...options)
      work8(q, call, { ...attempts(3), timeoutMs: SECOND })
      return q.idle().then(async () => [count(), await counts(q)])
    }, [18, 'dead:6']),
  ])),

  row('ending: a last attempt that began in time runs again after a stop', async () => {
    const [q, limits] = [await holding('x'), within('5s', { attempts: 2 })]
    await work(q, inTurn(fails, hangs), { ...limits, ...ABRUPT }).stopAt('2s')
    await at('1m').then(() => work(q, undefined, limits))
    return callsBy('61s')
  }, 'x@0 x#2@1s x#2@1m'),

  row('ending: a crash in the last attempt makes a letter, of which onFailure hears', async () => {
    const q = await holding('x')
    await killedAt('1.5s', () => work(queue(), inTurn(fails, hangs), attempts(2))).then(() => work(q, undefined, attempts(2)))
    return [await callsBy('34s'), await letters(q), deaths()]
  }, ['x@0 x#2@1s', 'x', 'x']),

  row('ending: the attempt after a crash runs late, and is the last', async () => {
    const q = await holding('x')
    await killedAt('1.5s', () => work(queue(), inTurn(fails, hangs), within('5s'))).then(() => work(q, fails, within('5s')))
    return [await callsBy('34s'), await letters(q)]
  }, ['x@0 x#2@1s x#3@31s..34s', 'x']),

  row('repeating: both limits begin anew for a requeued letter', async () => {
    const q = await holding('x')
    work(q, fails, within('5s', { attempts: 2 }))
    await at('1m').then(() => q.deadLetters.requeue('x'))
    return callsBy('2m')
  }, 'x@0 x#2@1s x@1m x#2@61s'),

  row('repeating: a new version inherits no count and no clock', async () => {
    const q = await holding('p=v1')
    work(q, fails, within('5s', { attempts: 3 }))
    await at('2s').then(() => put(q, 'p=v2', { delayMs: 10 * SECOND, ...AGAIN }))
    return at('1m').then(() => calls(/v2/))
  }, 'v2@12s v2#2@13s v2#3@15s'),

  row('repeating: a retry that an operator runs now uses up an attempt', async () => {
    const q = await holding('x')
    work(q, fails, { retry: { attempts: 3, baseMs: HOUR } })
    await at('1s').then(() => q.retries.runAll()).then(() => at('2s')).then(() => q.retry('x'))
    return [await callsBy('3s'), await letters(q)]
  }, ['x@0 x#2@1s x#3@2s', 'x']),

  row('order: the clock of a message does not run while its key is blocked', async () => {
    const q = await holding('a1 a2', ORDERED, KEYED)
    work8(q, by({ a1: refused, a2: inTurn(fails) }), within('5s'))
    return at('42s').then(() => states(q, 'a1 a2'))
  }, 'dead done'),

  row('shapes: a function reads the stored payload, and not the result of a stage', async () => {
    const q = queue()
    await q.enqueue({ sku: 's', attempts: 2 })
    serve([q, retries({ attempts: ({ payload }) => payload.attempts }), mapPayload(({ sku }) => sku, { concurrency: 1 }), handle(fails)])
    return callsBy('1m')
  }, 's@0 s#2@1s'),

  row('shapes: the search of a batch uses up no attempt', async () => {
    const q = await holding('m1-8')
    serve([q, retries({ attempts: 1 }), batch({ size: 8, withinMs: 100 }), handle(by({ m5: fails }))])
    return at('9s').then(async () => [await acked(q), deaths()])
  }, [7, 'm5']),

  row('shapes: the limit of one source of a merge wins over the shared one', async () => {
    const [q, other] = [await holding('x'), named('other')]
    await put(other, 'y')
    serve([merge([pipe(q.source(), retries({ attempts: 2 })), other.source()]), retries({ attempts: 4 }), handle(fails)])
    return at('1m').then(() => [count(q), count(other)])
  }, [2, 4]),

  ...Object.entries({ batch: () => batch({ size: 4, withinMs: 100 }), split: () => flatMapPayload((each) => [each, each]) }).flatMap(([shape, make]) =>
    Object.entries({ attempts: { attempts: 2 }, forMs: { forMs: 2 * MINUTE } }).map(([limit, options]) =>
      row(`shapes: under ${limit}, a short outage of one key ends no message behind a ${shape}`, async () => {
        const q = await holding('a1-8 b1-8', { perKey: {} }, KEYED)
        serve([q, retries(options), make(), handle(by({ a: before('40s', refused) }), 4)])
        return at('3m').then(() => acked(q))
      }, 16))),

  storeRow('interfaces: another process sees how many attempts are left', async () => {
    const q = await holding('x')
    work(q, fails, { retry: { attempts: 3, baseMs: HOUR } })
    await until(async () => (await states(q, 'x')) === 'delayed')
    return queue().get('x')
  }, { retries: { attemptsLeft: 2 } }),

  ...Object.entries(QUEUES).map(([name, options]) =>
    row(`size: a short outage ends no message of a backlog that is longer than forMs (${name})`, async () => {
      const q = await holding('m1-60', ...options)
      work(q, before('10s', refused, takes('3s')), { concurrency: 2, ...within('1m') })
      return at('5m').then(() => counts(q))
    }, 'empty')),

  row('size: after a short bug, the retries that a backlog keeps beyond forMs become dead letters', async () => {
    const q = await holding('m1-100')
    work(q, before('10s', fails, takes('2s')), { concurrency: 2, ...within('1m') })
    return at('5m').then(async () => [lastAt(), await counts(q), deaths().split(' ').length])
  }, ['@0..1m', 'dead:54', 54]),

  ...[2, -2].map((minutes) =>
    row(`time: forMs holds on a clock that is ${minutes} minutes ahead`, async () => {
      const q = await holding('x', { backend: skewed(minutes * MINUTE) })
      work(q, fails, within('1m'))
      return at('63.1s').then(async () => [count(), lastAt(), await letters(q)])
    }, [between(6, 8), '@31s..1m', 'x'])),

  ...[[5, 'x#5@15s'], [2, 'x#2@1s']].map(([most, expected]) =>
    row(`deploys: a waiting retry gets the ${most} attempts of the new worker`, async () => {
      const q = await holding('x')
      await work(q, fails, attempts(3)).stopAt('2s').then(() => work(q, fails, attempts(most)))
      return at('1m').then(async () => [last(), await letters(q)])
    }, [expected, 'x'])),

  row('deploys: a payload without its limit gets that of the queue', async () => {
    work(await holding('x', { maxDeliveries: 4 }), fails, attempts(({ payload }) => payload.attempts))
    return at('1m').then(() => last())
  }, 'x#4@7s'),
]
