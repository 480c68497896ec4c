/** The texts about the bench `fleet`. They can be written without the other figures, so the table names its own run. */
import {
  COLUMNS,
  FLEETS,
  hasMeasuredMachine,
  type LoadName,
  type StoreName,
  titleOf,
  USUAL_LOADS,
  USUAL_SLOW,
} from '../fleet/loads.js'
import { versionOf } from '../header.js'
import type { Run } from './plan.js'
import { figure, type Results, table } from './results.js'

const STORES: Readonly<Record<StoreName, string>> = { redis: 'Redis', postgres: 'PostgreSQL', etcd: 'etcd' }
const LOADS: Partial<Record<LoadName, string>> = {
  retries: ' with retries',
  keys: ' with keys',
  rate: ' with a `rate`',
  'key-rate': ' with a `rate` for each key',
  prefetch: ' with `prefetch: 10`',
}
const LARGEST = Math.max(...FLEETS)
const MARK = '†'

/** Marks a figure whose row has measured the machine. */
function cellOf(results: Results, title: string, library: string, column: string): string {
  const figureOf = (each: string): number => results.median(title, library, each)
  const text = column === COLUMNS.share ? figureOf(column).toFixed(2) : figure(figureOf(column))
  return hasMeasuredMachine(figureOf) ? text + MARK : text
}

function rowsOf(results: Results, store: StoreName, load: LoadName): string[][] {
  const largest = titleOf(store, load, LARGEST)
  return results
    .contenders(largest)
    .map((library) => [
      (library === 'Millrace' ? '**Millrace**' : library) + (LOADS[load] ?? ''),
      ...FLEETS.map((workers) => cellOf(results, titleOf(store, load, workers), library, COLUMNS.share)),
      ...[COLUMNS.requests, COLUMNS.serverMs, COLUMNS.enqueueMs].map((each) => cellOf(results, largest, library, each)),
    ])
}

function fleet({ fleet: results, setting: { version, date, host, programs } }: Run): string {
  const rows = (Object.keys(STORES) as StoreName[]).flatMap((store) =>
    USUAL_LOADS[store]
      .flatMap((load) => rowsOf(results, store, load))
      .map((row, index) => [index === 0 ? STORES[store] : '', ...row]),
  )
  const shares = FLEETS.map((workers) => (workers === 1 ? 'share, 1 worker' : `${workers} workers`))
  const text = table(['store', 'library', ...shares, 'requests', 'ms of the server', 'ms to enqueue'], rows)
  const peers = ['bullmq', 'pg-boss', 'graphile-worker'].map((name) => `${name} ${versionOf(name)}`)
  return [
    `${text}\n`,
    `The last three columns are for one job of ${LARGEST} workers.${text.includes(MARK) ? ` ${MARK} marks a result that the machine's cores have limited.` : ''}`,
    `To spare the cores, the load ran ${USUAL_SLOW.redis} times as slowly on Redis, ${USUAL_SLOW.postgres} on PostgreSQL and ${USUAL_SLOW.etcd} on etcd. Enqueues are scaled back, so the server seems quicker.`,
    `One round of Millrace ${version} on ${date}: ${host}, ${[...programs, ...peers].join(', ')}.`,
    '`npm run bench -- figures --only fleet` writes this table.',
  ].join('\n')
}

function fleetSummary({ fleet: results }: Run): string {
  const share = (store: StoreName, load: LoadName): string =>
    cellOf(results, titleOf(store, load, LARGEST), 'Millrace', COLUMNS.share)
  return `- **${LARGEST} workers** reach ${share('redis', 'plain')} of [their ideal rate](#many-workers) on Redis, ${share('postgres', 'plain')} on PostgreSQL, and ${share('etcd', 'plain')} on etcd (${share('etcd', 'prefetch')} with \`prefetch\`).`
}

export const FLEET_PLACES = { fleetSummary, fleet }
