/** The recipes of the documents that ack or drop messages, and the names that each needs to run. */
import { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { ReadableStream, WritableStream } from 'node:stream/web'
import { abortable, all, race, spawn } from 'abort-controller-x'
import { bytes, type Delivery, runWorker } from 'millrace'
import type { MarbleHelpers } from 'millrace/testing'
import { type Excerpt, programOf } from '../../../support/examples/recipes/excerpt.ts'
import { upTo, wait } from '../../../support/pipelines.ts'
import type { Week } from './bad-week.ts'

export interface Recipe extends Excerpt {
  /** The code's name for its queue. */
  readonly queue: string
  /** The other names that the code uses. They last through all restarts. */
  readonly names?: (week: Week, helpers: MarbleHelpers) => object
  readonly options?: object
  /** Default: `NUMBERS`. */
  readonly payloads?: readonly unknown[]
  /** What must reach the service. Default: the payloads. */
  readonly effects?: readonly unknown[]
  /** How many messages rightly end as dead letters. */
  readonly dead?: number
  /** How many messages rightly stay in the queue. */
  readonly left?: number
  /** The name of the queue to which the code moves its dead letters. */
  readonly deadIn?: string
}

export const NUMBERS = upTo(40)
const WORDS = NUMBERS.map((number) => `w${number}`)
const FILES = upTo(4).map((file) => NUMBERS.slice(10 * file, 10 * file + 10))
const RUN = 'await run($, { signal })'
const runWith = (operators: string) => `$ await run(pipe(queue.source(), ${operators}), { signal })`

class BadRow extends Error {}

/** A queue on another backend, which is down during the outage. */
function targetOf({ call }: Week, { testQueue }: MarbleHelpers) {
  const enqueue = ({ entries }, next) => call(...entries.map(({ payload }) => payload)).then(() => next(entries))
  return testQueue('', undefined, { middleware: [{ enqueue }] })
}

const saveAndAck = (week: Week) => (row: Delivery<unknown>) => week.handler(row).then(() => row.ack())

export const forEver = (signal: AbortSignal) => abortable(signal, new Promise(() => {}))

const SHIP_EACH = { page: 'manual/coroutines', from: 'async function shipEach', until: 'await shipEach' }
const shipEach = programOf({ ...SHIP_EACH, within: '$ await shipEach(signal)' })

/** The names that the page on coroutines uses. */
export const coroutines = ({ queue, handler, call }: Week, { testQueue }: MarbleHelpers) => ({
  all,
  race,
  spawn,
  refunds: testQueue(''),
  ship: handler,
  refund: handler,
  book: (order, signal) => abortable(signal, call(order)),
  shipEach: (signal) => shipEach({ orders: queue, ship: handler, signal }),
  watchConnection: forEver,
  warehouse: { closingTime: forEver, disconnect() {} },
})
const COROUTINE = { page: 'manual/coroutines', queue: 'orders', names: coroutines, payloads: upTo(10) }

export const RECIPES: Record<string, Recipe> = {
  'a filter that acks the views of bots': {
    page: 'guide/4-streams',
    from: 'const flow = pipe(',
    until: 'console.log',
    queue: 'views',
    names: ({ handler }) => ({ locate: async (visitor) => visitor, insert: handler }),
    payloads: WORDS.flatMap((word) => [word, 'bot']),
    effects: WORDS,
  },
  'a loop that acks': {
    page: 'guide/4-streams',
    from: 'for await (const delivery of views',
    queue: 'views',
  },
  'a loop that does not await its acks': {
    page: 'manual/tuning',
    from: 'for await (const order',
    queue: 'orders',
    names: ({ call }) => ({ ship: call, report() {} }),
  },
  'a filter that makes dead letters': {
    page: 'manual/own-operators',
    from: 'const parseNumbers',
    until: 'await runWorker',
    within: runWith('parseNumbers, mergeMap(handler, 2)'),
    queue: 'texts',
    payloads: ['two', ...NUMBERS.map(String)],
    effects: NUMBERS,
    dead: 1,
  },
  'a generator that groups words, and acks empty ones': {
    page: 'manual/own-operators',
    from: 'const sentences',
    until: 'await using',
    within: runWith('sentences, mergeMap(handler, 1)'),
    queue: 'words',
    payloads: WORDS.flatMap((word) => [word, '', `${word}.`]),
    effects: WORDS.flatMap((word) => [word, `${word}.`]),
  },
  'a pipeline that drops duplicates': {
    page: 'manual/own-operators',
    from: 'const sent = new Set()',
    queue: 'mails',
    names: ({ call }) => ({ send: ({ to }) => call(to) }),
    payloads: NUMBERS.flatMap((to) => (to % 3 === 0 ? [{ to }, { to }] : [{ to }])),
    effects: NUMBERS,
  },
  'a filter that skips a header': {
    page: 'manual/own-operators',
    from: 'flatMapPayload(linesOf',
    within: 'await run(pipe(files.source(), $ mergeMap(handler, 2)), { signal })',
    queue: 'files',
    names: () => ({ linesOf: (rows) => ['header', ...rows] }),
    payloads: FILES,
    effects: NUMBERS,
  },
  'a generator that acks one letter': {
    page: 'manual/own-operators',
    from: 'const skipB',
    until: 'await cancelSweep',
    within: runWith('skipB, mergeMap(handler, 2)'),
    queue: 'letters',
    payloads: WORDS.flatMap((word) => [word, 'b']),
    effects: WORDS,
  },
  'a generator of pairs': {
    page: '../src/operators/through.ts',
    from: 'async function* pairs',
    until: 'pipe(players',
    within: `$ await drain(pipe(queue.source(), through(pairs), mergeMap(handler, 1)), { signal })`,
    queue: 'players',
  },
  'a filter that leaves messages to another worker': {
    page: '../src/operators/filter.ts',
    from: 'pipe(orders.source(), filter(',
    within: RUN,
    queue: 'orders',
    names: ({ call }) => ({ ship: ({ payload }) => call(payload.number) }),
    payloads: NUMBERS.map((number) => ({ number, country: number % 4 ? 'CH' : 'LI' })),
    effects: NUMBERS.filter((number) => number % 4),
    left: 10,
  },
  'a handler that acks before its hook': {
    page: 'manual/from-bullmq',
    from: 'const result = await perform(delivery)',
    within: 'await run(pipe(queue.source(), mergeMap(async (delivery) => { $ }, 2)), { signal })',
    queue: 'jobs',
    names: ({ handler }) => ({
      perform: (delivery) => handler(delivery).then(() => 'done'),
      onCompleted: async () => {},
    }),
  },
  'a Writable that acks': {
    page: 'manual/node-streams',
    from: 'const writer = new Writable({',
    until: 'const { ackedTotal',
    queue: 'rows',
    names: (week) => ({ Writable, pipeline, save: saveAndAck(week) }),
  },
  'the forEach of a Readable': {
    page: 'manual/node-streams',
    from: 'await toReadable(source).forEach',
    within: 'const source = rows.source()\n$',
    queue: 'rows',
    names: (week) => ({ save: saveAndAck(week) }),
  },
  'a WritableStream that acks': {
    page: 'manual/node-streams',
    from: 'const writer = new WritableStream',
    queue: 'words',
    names: () => ({ ReadableStream, WritableStream }),
  },
  'a loop as a coroutine': { ...COROUTINE, ...SHIP_EACH, within: '$ await shipEach(signal)' },
  'three loops at once': { ...COROUTINE, from: 'await all(' },
  'a race of an order and a watch': { ...COROUTINE, from: 'async function shipNext' },
  'a race of two queues': { ...COROUTINE, from: 'const first = await race(' },
  'a spawn with two forks': { ...COROUTINE, from: 'await spawn(' },
  'a loop for production': { ...COROUTINE, from: 'for await (const order of pipe(' },
  'a batch handler that fails some rows, and returns': {
    page: 'manual/batches',
    from: 'mergeMap(async (deliveries) => {\n  const errors',
    within: 'await run(pipe(rows.source(), batch({ size: 5, withinMs: 10 }), $), { signal })',
    queue: 'rows',
    names: ({ call }) => ({ insertEach: (rows) => Promise.all(rows.map((row) => call(row).catch((error) => error))) }),
  },
  'a batch handler that acks each row after its effect': {
    page: 'manual/batches',
    from: 'mergeMap(async (deliveries) => {\n  for (const delivery',
    within: 'await run(pipe(rows.source(), batch({ size: 5, withinMs: 10 }), $), { signal })',
    queue: 'rows',
    names: ({ call }) => ({ sendMail: call }),
  },
  'a save after a stage': {
    page: 'manual/rxjs',
    from: 'pipe(source, mapPayload(enrich',
    within: `const source = rows.source()\n${RUN}`,
    queue: 'rows',
    names: ({ call, handler }) => ({ enrich: (row) => call().then(() => row), save: handler }),
  },
  'a swap of tables after the last row': {
    page: 'manual/production',
    from: "await runWorker(pipe(rows.source({ until: 'idle' }), mergeMap(save",
    within: '{ const runWorker = runUntilSignal; $ }',
    queue: 'rows',
    names: ({ handler, effects }) => ({
      save: handler,
      swapTables: () => effects.add(`swapped ${NUMBERS.filter((row) => effects.has(row)).length}`),
    }),
    effects: [...NUMBERS, 'swapped 40'],
  },
  'a handler inside an RxJS operator': {
    page: 'manual/rxjs',
    from: 'await runWorker(orders.source().pipe(rx.mergeMap(handle',
    queue: 'orders',
    names: ({ handler }) => ({ ship: handler }),
  },
  'a middleware that catches errors': {
    page: 'manual/middleware',
    from: 'const logFailures',
    within: `$ const options = { backend: queue.backend, middleware: [logFailures], onWarning() {} }
      await using logged = new Queue(queue.name, options)
      await logged.work(handler, { signal })`,
    queue: 'orders',
  },
  'a queue for dead letters': {
    page: 'manual/failures',
    from: 'await runWorker(pipe(\n  cards',
    queue: 'cards',
    names: ({ call }, { testQueue }) => ({
      CardExpired: RangeError,
      charge: ({ payload: card }) =>
        call(card).catch((error) => Promise.reject(card % 2 ? new RangeError('refused') : error)),
      refused: testQueue(''),
    }),
    deadIn: 'refused',
  },
  'a queue for the poison of a broker': {
    page: 'manual/brokers',
    from: 'await runWorker(pipe(orders, deadLetter(',
    within: 'const orders = queue.source()\n$',
    queue: 'broker',
    options: { broker: { maxDeliveries: 2 } },
    names: ({ handler }, { testQueue }) => ({ ship: handler, poison: testQueue('', undefined, { codec: bytes() }) }),
    deadIn: 'poison',
  },
  'a forward': {
    page: 'manual/queue',
    from: 'await orders.runWorker(({ payload, forward })',
    queue: 'orders',
    names: (week, helpers) => ({ parcels: targetOf(week, helpers), pack: (order) => order }),
  },
  'a handler that advances its cursor': {
    page: 'manual/splits',
    from: 'imports.runWorker(async ({ payload, cursor',
    within: 'await $',
    queue: 'imports',
    names: ({ call }) => ({
      pages: (rows, from) => rows.map((row, at) => ({ rows: [row], next: at + 1 })).slice(from),
      insert: (rows) => call(...rows),
    }),
    payloads: FILES,
    effects: NUMBERS,
  },
  'an import that sets rows aside': {
    page: 'manual/splits',
    from: 'const importing = pipe(\n  files.source({',
    until: 'await runWorker',
    within: '$ await run(importing, { signal })',
    queue: 'files',
    names: ({ write }, helpers) => ({
      BadRow,
      badRows: helpers.testQueue(''),
      lookUp: (sku) => wait(1).then(() => (sku === '?' ? Promise.reject(new BadRow()) : Number(sku))),
      table: { push: write },
    }),
    payloads: FILES.map((rows) => rows.toSpliced(3, 0, '?').join('\n')),
    effects: NUMBERS,
  },
  'an import that tells its result': {
    page: 'manual/splits',
    from: 'const importing = pipe(\n  files.source(),\n  mapParts(',
    within: '$ await run(importing, { signal })',
    queue: 'files',
    names: ({ call }, { testQueue }) => ({
      badRows: testQueue(''),
      save: (row) => (row.payload.includes('?') ? row.deadLetter('bad') : call(Number(row.payload))),
    }),
    payloads: FILES.map((rows, file) => [`?${file}`, ...rows].join('\n')),
    effects: [...NUMBERS, '10 saved, 1 rejected', '?0', '?1', '?2', '?3'],
  },
  'a split with checkpoints': {
    page: 'manual/splits',
    from: 'flatMapPayload(async function* (account',
    within: 'await run(pipe(accounts.source(), $, mergeMap(handler, 2)), { signal })',
    queue: 'accounts',
    names: () => ({
      pagesOf: (rows, from = 0) =>
        upTo(5)
          .map((at) => ({ rows: rows.slice(2 * at, 2 * at + 2), next: at + 1 }))
          .slice(from),
    }),
    payloads: FILES,
    effects: NUMBERS,
  },
  'a sync that stores its cursor': {
    page: 'manual/sync',
    from: 'async function* listMails(account: string',
    until: 'console.log',
    within: '{ const runWorker = runUntilSignal; $ }',
    queue: 'accounts',
    names: ({ queue, call, effects }, { testQueue }) => ({
      BadMail: BadRow,
      backend: queue.backend,
      badMails: testQueue(''),
      listIds: (_, cursor) => ({ ids: upTo(11).slice(cursor, cursor + 4), next: cursor + 4, hasMore: cursor + 4 < 11 }),
      // The last mail of each account is empty.
      getTexts: (account, ids) => ids.map((id) => FILES[account][id]),
      table: { set: (_, text) => call(text) },
      cursors: {
        get() {},
        set: (account, cursor) =>
          effects.add(
            `${FILES[account].filter((mail) => effects.has(mail)).length} mails of ${account} before ${cursor}`,
          ),
      },
    }),
    payloads: upTo(4),
    effects: [...NUMBERS, ...upTo(4).map((account) => `10 mails of ${account} before 12`)],
  },
  'a split into a queue': {
    page: 'manual/splits',
    from: 'const split = pipe(files',
    queue: 'files',
    names: (week, helpers) => ({ rows: targetOf(week, helpers), rowsOf: (file) => file }),
    payloads: FILES,
    effects: NUMBERS,
  },
}

/** The names by which the recipes know the signal that stops them. */
export function namesOf(signal: AbortSignal): object {
  const gracefulShutdown = () => ({ signal, killSignal: new AbortController().signal, drainMs: 1 })
  // The signal stands for SIGTERM.
  const runUntilSignal = (flow) => runWorker(flow, { signal, handleSignals: false })
  return { signal, shutdown: { signal }, gracefulShutdown, runUntilSignal }
}
