/**
 * The bill of a quiet service with twenty queues and three workers, idle and at one job a second.
 *
 * It counts, and times nothing. So all contenders run at once, each on its own server, and a busy machine does little
 * harm. Words choose the stores: `quiet postgres`. `--beside COMMIT` adds an earlier build.
 *
 * The counts include the producer. Redis's commands include those inside scripts, and the WAL lacks the page images that follow a
 * checkpoint. Millrace and BullMQ have four lanes for each queue, and pg-boss has one. A merge and graphile-worker have four lanes in all.
 * BullMQ deletes finished jobs. The libraries keep their other defaults, so pg-boss polls.
 */
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.js'
import { headerOf } from './support/header.js'
import { installPeers, installServers } from './support/peers.js'
import { type Bill, HANDLER_MS, LOADS, WINDOW_SECONDS, WORKERS } from './support/quiet/bill.js'
import { METERS, type StoreName } from './support/quiet/meters.js'
import { type Entrant, LANES, millraceEntrants, peerEntrants, QUEUES } from './support/quiet/services.js'
import { buildInTemp } from './support/release/last.js'
import { formatNumber, formatTable } from './support/report.js'
import { record } from './support/results.js'

const { values: options, positionals } = parseArgs({ options: { beside: { type: 'string' } }, allowPositionals: true })
const stores = (positionals.length > 0 ? positionals : Object.keys(METERS)).map(storeNamed)

function storeNamed(name: string): StoreName {
  if (Object.hasOwn(METERS, name)) return name as StoreName
  throw new RangeError(`a store must be one of ${Object.keys(METERS)}, not ${name}`)
}

function entrantsOn(store: StoreName): Entrant[] {
  const { beside } = options
  const earlier = beside ? millraceEntrants(store, buildInTemp(beside), ` of ${beside}`) : []
  return [...millraceEntrants(store, ROOT), ...earlier, ...peerEntrants(store)]
}

/** Fulfils when the service has started. */
async function start(entrant: Entrant): Promise<{ readonly bill: Promise<Bill> }> {
  const child = fork(new URL('support/quiet/service-process.ts', import.meta.url), [JSON.stringify(entrant)])
  child.on('exit', (code) => assert.equal(code, 0, `${entrant.name} on ${entrant.store} has failed`))
  await once(child, 'message')
  return { bill: once(child, 'message').then(([bill]) => bill) }
}

function report(store: StoreName, load: keyof Bill, bills: readonly (readonly [Entrant, Bill])[]): void {
  const title = `${store}: ${load}`
  const rows = bills.filter(([each]) => each.store === store).map(([{ name }, bill]) => [name, bill[load]] as const)
  const body = rows.map(([name, amounts]) => [name, ...Object.values(amounts).map(formatNumber)])
  console.log(`\n## ${title}\n\n${formatTable([['', ...Object.keys(rows[0]?.[1] ?? {})], ...body])}`)
  record(title, new Map(rows.map(([name, amounts]) => [name, [{ amounts }]])))
}

installPeers()
installServers()
console.log(
  headerOf({
    title: `A quiet service: ${QUEUES.length} queues, ${WORKERS} workers and one producer`,
    payload: '200 bytes of JSON',
    durability: 'no commit waits for a disk',
    packages: ['millrace', 'bullmq', 'pg-boss', 'graphile-worker'],
    notes: [
      `Each load lasts ${WINDOW_SECONDS} s. A handler waits for ${HANDLER_MS} ms. The figures include the producer.`,
      `Millrace and BullMQ have ${LANES} lanes for each queue, and pg-boss one. A merge and graphile-worker have ${LANES} in all.`,
      'The commands of Redis include those inside scripts. The WAL lacks the page images that follow a checkpoint.',
      'Goals at one job a second: at most the commands of BullMQ, and 2.4 times the WAL of pg-boss.',
      'Goal for a merge on PostgreSQL: at most 2,000 MB of traffic a day.',
    ],
    scenarios: [],
  }),
)
const started: [Entrant, Promise<Bill>][] = []
for (const entrant of stores.flatMap(entrantsOn)) started.push([entrant, (await start(entrant)).bill])
const bills = await Promise.all(started.map(async ([entrant, bill]) => [entrant, await bill] as const))
for (const store of stores) for (const load of LOADS) report(store, load, bills)
// This also ends the services.
process.exit()
