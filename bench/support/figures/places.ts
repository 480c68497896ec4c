/** The texts that `figures.ts` writes. Each has a place of its name in the page on performance. */
import { COLUMNS, hasMeasuredMachine, type LoadName, type StoreName, titleOf } from '../fleet/loads.js'
import { versionOf } from '../header.js'
import type { Run } from './plan.js'
import { factor, figure, type Results, table } from './results.js'

const STORES = { redis: 'Redis', postgres: 'PostgreSQL', sqlite: 'SQLite', etcd: 'etcd', memory: 'memory' }
type Store = keyof typeof STORES

export const KEYED = 'runWorker with keys'
const RIVALS = { redis: 'BullMQ', postgres: 'pg-boss with groups' }
const PEERS = ['bullmq', 'groupmq', 'bee-queue', 'pg-boss', 'graphile-worker', 'plainjob']
const WORKERS = 16
/** Marks a figure that the cores of the machine have limited. */
const MARK = '†'

/** The names that the page gives to the contenders of the benches, where those differ. */
const LABELS: Readonly<Record<string, string>> = {
  runWorker: '**Millrace**',
  [KEYED]: '**Millrace** with keys',
  'runWorker with prefetch': '**Millrace** with `prefetch`',
  'plain work': '**Millrace**, plain `work`',
  Millrace: '**Millrace**',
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
  scenarioOf: (store: Store) => string,
  cellsOf: (store: Store, contender: string) => readonly string[],
): string[][] {
  return stores.flatMap((store) =>
    results
      .contenders(scenarioOf(store))
      .map((contender, index) => [index === 0 ? STORES[store] : '', labelOf(contender), ...cellsOf(store, contender)]),
  )
}

export function rateOf({ overview }: Run, store: string, contender: string, lanes = 10): number {
  return overview.median(`${store}: ${lanes} lanes`, contender)
}

/** A rate, divided by that of the store's best-known library. */
export function ratioOf({ overview }: Run, store: keyof typeof RIVALS, contender: string, lanes: number): number {
  return overview.ratio(`${store}: ${lanes} lanes`, contender, RIVALS[store])
}

export function shareOf({ fleet }: Run, store: StoreName, load: LoadName, library = 'Millrace'): string {
  const figureOf = (column: string): number => fleet.median(titleOf(store, load, WORKERS), library, column)
  return figureOf(COLUMNS.share).toFixed(2) + (hasMeasuredMachine(figureOf) ? MARK : '')
}

export function requestMsOf({ request }: Run, store: Store, quantity = 'p50 ms'): string {
  return figure(request.median(`${store}:`, 'Millrace', quantity))
}

function summary(run: Run): string {
  const rows = (['runWorker', KEYED] as const).flatMap((contender) =>
    (['redis', 'postgres'] as const).map((store) => [
      `${STORES[store]}, ${contender === KEYED ? '1,000 keys' : 'no keys'}`,
      RIVALS[store],
      ...[10, 64].map((lanes) => factor(ratioOf(run, store, contender, lanes))),
    ]),
  )
  return table(['the rate of `runWorker` on', 'divided by that of', '10 lanes', '64 lanes'], rows)
}

function setting({ setting: { version, date, host, programs } }: Run): string {
  return [
    `Unless a section names another, the results come from one run of Millrace ${version} on ${date}, on one machine: ${host}.`,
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
    [1, 10, 64].map((lanes) => (lanes === 10 || store in RIVALS ? figure(rateOf(run, store, contender, lanes)) : ''))
  const rows = rowsOf(run.overview, Object.keys(STORES) as Store[], (store) => `${store}: 10 lanes`, cellsOf)
  const head = ['store', 'library', '1 lane', '10 lanes', '64 lanes']
  return withCaption(table(head, rows), 'Messages a second', run.overview)
}

function fleet(run: Run): string {
  const scenarioOf = (store: Store): string => titleOf(store as StoreName, 'plain', WORKERS)
  const rows = rowsOf(run.fleet, ['redis', 'postgres', 'etcd'], scenarioOf, (store, library) => [
    shareOf(run, store as StoreName, 'plain', library),
    library === 'Millrace' ? shareOf(run, store as StoreName, 'keys') : '',
    ...[COLUMNS.requests, COLUMNS.serverMs].map((each) => figure(run.fleet.median(scenarioOf(store), library, each))),
  ])
  const text = table(['store', 'library', 'share', 'share with keys', 'requests', 'ms of the server'], rows)
  const remark = text.includes(MARK) ? ` ${MARK} marks a result that the machine's cores have limited.` : ''
  return withCaption(text, 'The last two columns are for one job without keys', run.fleet) + remark
}

function waking({ waking: results }: Run): string {
  const scenarioOf = (store: Store): string => `latency of millrace/${store}`
  const rows = rowsOf(results, ['redis', 'postgres', 'sqlite', 'etcd'], scenarioOf, (store, contender) =>
    ['p50 ms', 'p99 ms'].map((each) => figure(results.median(scenarioOf(store), contender, each))),
  )
  return withCaption(table(['store', 'library', 'median', 'p99'], rows), 'Milliseconds', results)
}

function request(run: Run): string {
  const rows = (['redis', 'postgres'] as const).map((store) => [
    STORES[store],
    ...['p50 ms', 'p99 ms'].map((each) => requestMsOf(run, store, each)),
  ])
  return withCaption(table(['store', 'median', 'p99'], rows), 'Milliseconds', run.request)
}

function coldStart({ coldStart: results }: Run): string {
  const rows = ['today', 'BullMQ'].map((contender) => [
    labelOf(contender),
    String(results.median('', contender, 'files')),
    figure(results.median('', contender, 'CPU ms')),
  ])
  return table(['library', 'files of code', 'ms of CPU time'], rows)
}

export const PLACES = { summary, setting, rates, fleet, waking, request, coldStart }
