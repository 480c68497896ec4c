/** The texts that `figures.ts` writes. Each has a place of its name in the page on performance. */
import { versionOf } from '../header.ts'
import type { Run } from './plan.ts'
import { factor, figure, type Results, table } from './results.ts'

const STORES = { redis: 'Redis', postgres: 'PostgreSQL', sqlite: 'SQLite', etcd: 'etcd', memory: 'memory' }
type Store = keyof typeof STORES

export const KEYED = 'runWorker with keys'
/** The library that does the same job as each of ours: it claims only for free lanes, and has keys if it can. */
const RIVALS = {
  redis: { runWorker: 'BullMQ', [KEYED]: 'BullMQ' },
  postgres: { runWorker: 'pg-boss', [KEYED]: 'pg-boss with groups' },
}
type Ours = keyof typeof RIVALS.redis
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
  runWorker: '**Millrace**',
  [KEYED]: '**Millrace** with keys',
  'runWorker with prefetch': '**Millrace** with `prefetch`',
  Millrace: '**Millrace**',
  'run.do': '**Millrace**, `run.do`',
  'run.step': '**Millrace**, `run.step`',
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

export function ratioOf(results: Results, store: keyof typeof RIVALS, ours: Ours, lanes: number): number {
  return results.ratio(`${store}: ${lanes} lanes`, ours, RIVALS[store][ours])
}

function summary({ overview, distant }: Run): string {
  const cellsOf = (ratioAt: (results: Results, lanes: number) => number): string[] =>
    [overview, distant].map((results) => [10, 64].map((lanes) => factor(ratioAt(results, lanes))).join(' and '))
  const rows = (['redis', 'postgres'] as const).flatMap((store) => {
    const scenarioOf = (lanes: number): string => `${store}: ${lanes} lanes`
    const peers = overview.contenders(scenarioOf(10)).filter((name) => !labelOf(name).includes('Millrace'))
    const rateOfPeer = (name: string): number => overview.median(scenarioOf(10), name)
    const best = peers.reduce((one, other) => (rateOfPeer(other) > rateOfPeer(one) ? other : one))
    const rowOf = (ours: Ours, peer: string, remark = ''): string[] => [
      `${STORES[store]}, ${ours === KEYED ? '1,000 keys' : 'no keys'}`,
      peer + remark,
      ...cellsOf((results, lanes) => results.ratio(scenarioOf(lanes), ours, peer)),
    ]
    const { runWorker, [KEYED]: keyed } = RIVALS[store]
    return [rowOf('runWorker', runWorker), rowOf(KEYED, keyed), rowOf('runWorker', best, ', the fastest peer')]
  })
  return table(['the rate of `runWorker` on', 'divided by that of', 'next door', '1 ms away'], rows)
}

function setting({ setting: { version, date, host, programs } }: Run): string {
  return [
    `All results come from one run of Millrace ${version} on ${date}, on one machine: ${host}.`,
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

function waking({ waking: results }: Run): string {
  const scenarioOf = (store: Store): string => `latency of millrace/${store}`
  const rows = rowsOf(results, ['redis', 'postgres', 'sqlite', 'etcd'], scenarioOf, (store, contender) =>
    ['p50 ms', 'p99 ms'].map((each) => figure(results.median(scenarioOf(store), contender, each))),
  )
  return withCaption(table(['store', 'library', 'median', 'p99'], rows), 'Milliseconds', results)
}

/** A cell has our processor time, or that of a peer and its ratio to ours. */
function cpuOf(results: Results, title: string, contender: string, quantity: string): string {
  if (!results.contenders(title).includes(contender)) return ''
  const us = figure(results.median(title, contender, quantity))
  return contender === 'Millrace' ? us : `${us} (${factor(results.ratio(title, contender, 'Millrace', quantity))})`
}

function lone({ lone: results }: Run): string {
  const loads = ['enqueue of 200 B', 'enqueue of 100 kB', 'wake-up']
  const rows = rowsOf(
    results,
    ['redis', 'postgres'],
    (store) => `${store}: ${loads[0]}`,
    (store, contender) => loads.map((load) => cpuOf(results, `${store}: ${load}`, contender, 'CPU µs in all')),
  )
  return withCaption(table(['store', 'library', ...loads], rows), 'Microseconds of CPU time', results)
}

function steps({ steps: results }: Run): string {
  const loads = ['alone', 'busy', 'with deletion']
  const quantity = 'CPU µs per operation'
  const rows = results.contenders('postgres: alone').map((contender) => [
    labelOf(contender),
    ...loads.map((load) => {
      const title = `postgres: ${load}`
      return results.contenders(title).includes(contender)
        ? figure(results.median(title, contender, quantity) / 1_000)
        : ''
    }),
  ])
  return withCaption(table(['library', ...loads], rows), 'Milliseconds of CPU time for one run', results)
}

function coldStart({ coldStart: results }: Run): string {
  const rows = ['today', 'BullMQ'].map((contender) => [
    labelOf(contender),
    String(results.median('', contender, 'files')),
    figure(results.median('', contender, 'CPU ms')),
  ])
  return table(['library', 'files of code', 'ms of CPU time'], rows)
}

export const PLACES = { summary, rates, lone, waking, steps, coldStart, setting }
