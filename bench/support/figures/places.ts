/** The texts that `figures.ts` writes. Each has a place of its name in the page on performance. */
import { versionOf } from '../header.js'
import { FLEET_PLACES } from './fleet-places.js'
import type { Run } from './plan.js'
import { factor, figure, type Results, type Title, table } from './results.js'

const STORES = { redis: 'Redis', postgres: 'PostgreSQL', sqlite: 'SQLite', etcd: 'etcd', memory: 'memory' }
type Store = keyof typeof STORES

/** The load of the README's figures. */
const TEN_LANES = '1 × 10 lanes, 0 ms'
const LOADS = {
  '1 × 1 lanes, 0 ms': '1 lane, empty',
  [TEN_LANES]: '10 lanes, empty',
  '1 × 64 lanes, 0 ms': '64 lanes, empty',
  '1 × 10 lanes, 10 ms': '10 lanes, 10 ms',
  '1 × 64 lanes, 10 ms': '64 lanes, 10 ms',
  '3 × 64 lanes, 10 ms': 'the same, 3 workers',
}

const PEERS = [
  'bullmq',
  'groupmq',
  'bee-queue',
  'pg-boss',
  'graphile-worker',
  'plainjob',
  '@dbos-inc/dbos-sdk',
  'openworkflow',
]

/** The names that the page gives to the contenders of the benches, where those differ. */
const LABELS: Readonly<Record<string, string>> = {
  recommended: '**Millrace** with keys',
  'recommended with prefetch': '**Millrace** with keys and `prefetch`',
  'plain work': '**Millrace**, plain `work`',
  runWorker: '**Millrace**, `runWorker`',
  Millrace: '**Millrace**',
  'Millrace without reports': '**Millrace**, `publishReports: false`',
  'Millrace with one merge': '**Millrace**, one `merge`',
  'millrace run.do': '**Millrace**, `run.do`',
  'millrace run.step': '**Millrace**, `run.step`',
  'etcd by hand': 'a bare loop',
  today: '**Millrace**',
}

function labelOf(contender: string): string {
  return contender.startsWith('millrace/') ? '**Millrace**' : (LABELS[contender] ?? contender)
}

/** One row for each contender of each store. Only the first row of a store names it. */
function rowsOf(
  results: Results,
  stores: readonly Store[],
  titleOf: (store: Store) => Title,
  cellsOf: (store: Store, contender: string) => readonly string[],
): string[][] {
  return stores.flatMap((store) =>
    results
      .contenders(titleOf(store))
      .map((contender, index) => [index === 0 ? STORES[store] : '', labelOf(contender), ...cellsOf(store, contender)]),
  )
}

export function rateOf({ overview }: Run, store: string, contender: string, load = TEN_LANES): number {
  return overview.median(`${store}: ${load}`, contender)
}

function summary(run: Run): string {
  const { headline, waking, payloads, quiet } = run
  const rate = (store: Store, ours: string, peer: string, load?: string): string =>
    factor(rateOf(run, store, ours, load) / rateOf(run, store, peer, load))
  const ratio = (results: Results, title: Title, ours: string, peer: string, quantity?: string): string =>
    factor(results.median(title, ours, quantity) / results.median(title, peer, quantity))
  const latency = (store: Store, peer: string): string =>
    ratio(waking, `latency of millrace/${store}`, `millrace/${store}`, peer, 'p50 ms')
  const [boss, batches] = ['pg-boss with groups', 'graphile-worker with batches']
  return [
    `- **On Redis,** ten lanes with fair turns for 1,000 keys reach ${rate('redis', 'recommended', 'BullMQ')} times the rate of BullMQ. Without keys they reach ${rate('redis', 'plain work', 'BullMQ')} times.`,
    `- **On PostgreSQL,** ten lanes with keys reach ${rate('postgres', 'recommended', boss)} times the rate of pg-boss. Under the load of graphile-worker's own headline, Millrace reaches ${ratio(headline, '', 'runWorker', batches)} times its rate.`,
    `- **With payloads of 100 kB,** Millrace reaches ${ratio(payloads, 'redis:', 'recommended', 'BullMQ')} times the rate of BullMQ, and ${ratio(payloads, 'postgres:', 'recommended', boss)} times that of pg-boss.`,
    `- **Waking an idle worker** takes ${latency('redis', 'BullMQ')} times as long as with BullMQ, and ${latency('postgres', 'graphile-worker')} times as long as with graphile-worker.`,
    `- **At one job a second,** Millrace causes ${ratio(quiet, 'redis: one', 'Millrace', 'BullMQ', 'commands/s')} times the Redis commands of BullMQ, and ${ratio(quiet, 'postgres: one', 'Millrace', 'pg-boss', 'WAL, MB/day')} times the WAL of pg-boss.`,
  ].join('\n')
}

function setting({ setting: { version, date, host, programs } }: Run): string {
  return [
    `Unless a table names its run, the results come from one run of Millrace ${version} on ${date}, on one machine: ${host}.`,
    `The same machine ran the workers and the servers: ${programs.join(', ')}.`,
    `The other libraries were ${PEERS.map((name) => `${name} ${versionOf(name)}`).join(', ')}.`,
  ].join('\n')
}

/** Puts the unit and the number of rounds below a table. */
function withCaption(text: string, unit: string, { rounds }: Results): string {
  return `${text}\n\n${unit}, ${rounds}.`
}

function rates(run: Run): string {
  const cellsOf = (store: Store, contender: string): string[] =>
    Object.keys(LOADS).map((load) =>
      load === TEN_LANES || !['etcd', 'memory'].includes(store) ? figure(rateOf(run, store, contender, load)) : '',
    )
  const rows = rowsOf(run.overview, Object.keys(STORES) as Store[], (store) => `${store}: ${TEN_LANES}`, cellsOf)
  return withCaption(table(['store', 'library', ...Object.values(LOADS)], rows), 'Messages a second', run.overview)
}

function headline({ headline: results }: Run): string {
  const quantities = ['operations/s', 'CPU µs per operation', 'server CPU µs per message']
  const rows = results
    .contenders('')
    .map((contender) => [labelOf(contender), ...quantities.map((each) => figure(results.median('', contender, each)))])
  const head = ['library', 'jobs a second', 'µs of the workers', 'µs of the server']
  return withCaption(table(head, rows), 'The times are CPU time per job', results)
}

function waking({ waking: results }: Run): string {
  const titleOf = (store: Store): string => `latency of millrace/${store}`
  const rows = rowsOf(results, ['redis', 'postgres', 'sqlite', 'etcd'], titleOf, (store, contender) =>
    ['p50 ms', 'p99 ms'].map((each) => figure(results.median(titleOf(store), contender, each))),
  )
  return withCaption(table(['store', 'library', 'median', 'p99'], rows), 'Milliseconds', results)
}

function payloads({ payloads: results }: Run): string {
  function cellsOf(title: string, contender: string): string[] {
    const ms = (quantity: string): string => figure(results.median(title, contender, quantity) / 1_000)
    const costOf = (own: string, ofServer: string): string =>
      title === 'sqlite:' ? ms(own) : `${ms(own)} + ${ms(ofServer)}`
    return [
      figure(results.median(title, contender)),
      costOf('CPU µs per operation', 'server CPU µs per message'),
      costOf('CPU µs per enqueue', 'server CPU µs per enqueue'),
    ]
  }
  const rowsOn = (...stores: Store[]): string[][] =>
    rowsOf(
      results,
      stores,
      (store) => `${store}:`,
      (store, contender) => cellsOf(`${store}:`, contender),
    )
  const withLz4 = ['', `${labelOf('recommended')}, and lz4`, ...cellsOf('postgres with lz4:', 'recommended')]
  const rows = [...rowsOn('redis', 'postgres'), withLz4, ...rowsOn('sqlite', 'etcd')]
  const head = ['store', 'library', 'messages a second', 'ms to work', 'ms to enqueue']
  return withCaption(table(head, rows), 'The times are CPU time per message, as process + server', results)
}

function backlog({ redisDepth, postgresDepth, sqliteDepth }: Run): string {
  /** Each of these benches has the short queue first. `long` is the index of the queue with a million messages. */
  function ratioOf(results: Results, long: number, quantity?: string): number {
    const medians = results.contenders('').map((contender) => results.median('', contender, quantity))
    return Number(medians[long]) / Number(medians[0])
  }
  const ratios = [ratioOf(redisDepth, 2), 1 / ratioOf(postgresDepth, 1, 'claim and ack, ms'), ratioOf(sqliteDepth, 1)]
  return table([STORES.redis, STORES.postgres, STORES.sqlite], [ratios.map(factor)])
}

/** The column that only this store has, and its unit. */
const OWN_COSTS = {
  redis: ['commands/s', 'commands/s'],
  postgres: ['WAL, MB/day', 'MB of WAL a day'],
  etcd: ['growth, MB/day', 'MB of growth a day'],
} as const

function quiet({ quiet: results }: Run): string {
  const stores = Object.keys(OWN_COSTS) as (keyof typeof OWN_COSTS)[]
  const rows = rowsOf(
    results,
    stores,
    (store) => `${store}: idle`,
    (store, contender) => {
      const pairOf = (quantity: string): string =>
        ['idle', 'one'].map((load) => figure(results.median(`${store}: ${load}`, contender, quantity))).join(' → ')
      const [ownCost, unit] = OWN_COSTS[store as keyof typeof OWN_COSTS]
      return [...['requests/s', 'connections', 'traffic, MB/day'].map(pairOf), `${pairOf(ownCost)} ${unit}`]
    },
  )
  return table(['store', 'library', 'requests a second', 'connections', 'MB of traffic a day', 'in the server'], rows)
}

function memory({ heap, downloads }: Run): string {
  const growth = heap.median('', heap.contenders('')[0] ?? '', 'growth, MiB')
  const peak = downloads.median('', 'downloads under runWorker', 'peak memory of the process, MB')
  return table(
    ['load', 'memory'],
    [
      ['a million messages through one source', `the heap grows by ${Math.max(0, growth).toFixed(1)} MiB`],
      [
        '2,000 downloads of 1 MB, which a stage shrinks before batches of 500',
        `the process peaks at ${figure(peak)} MB`,
      ],
    ],
  )
}

function coldStart({ coldStart: results }: Run): string {
  const rows = ['today', 'BullMQ'].map((contender) => [
    labelOf(contender),
    String(results.median('', contender, 'files')),
    figure(results.median('', contender, 'CPU ms')),
  ])
  return table(['library', 'files of code', 'ms of CPU time'], rows)
}

const SHAPES = {
  'a short chain': '20 steps in a row',
  '50 chains': '50 such runs at once',
  'a long chain': '1,000 steps in a row',
  '1,000 children': '1,000 steps in parallel',
}

function workflows({ workflows: results }: Run): string {
  const rows = results
    .contenders('a short chain')
    .map((each) => [labelOf(each), ...Object.keys(SHAPES).map((shape) => figure(results.median(shape, each)))])
  return table(['library', ...Object.values(SHAPES)], rows)
}

export const PLACES = {
  summary,
  setting,
  rates,
  headline,
  waking,
  payloads,
  backlog,
  quiet,
  memory,
  coldStart,
  workflows,
  ...FLEET_PLACES,
}
