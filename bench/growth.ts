/**
 * The requests and locks of a job with 2 workers and with 12, for each feature. A job should cost the same with both.
 *
 * Words choose the stores and the loads, as in `growth postgres calm`.
 *
 *   growth/features.ts    the features, which cover each stored setting
 *   growth/rounds.ts      plays a fleet under a busy or a calm load, and counts on the wire
 *   growth/exceptions.ts  the costs that do grow
 */
import { startMeter } from '../test/support/servers/meters.ts'
import { EXCEPTIONS } from './support/growth/exceptions.ts'
import { FEATURES, type Feature, type Load } from './support/growth/features.ts'
import { type Cost, Rounds, type Site } from './support/growth/rounds.ts'
import { headerOf } from './support/header.ts'
import { STORE_NAMES, STORES, type StoreName } from './support/metered-stores.ts'
import { installServers } from './support/peers.ts'
import { formatNumber, formatTable } from './support/report.ts'
import { roundsUpTo } from './support/runner.ts'
import { quantile } from './support/statistics.ts'
import { chosenOf, refuseUnknown } from './support/trial.ts'

const [FEW, MANY] = [2, 12]
const LOADS: readonly Load[] = ['busy', 'calm']

async function costsOf(site: Site, feature: Feature, load: Load, size: number, count: number): Promise<Cost[]> {
  await using rounds = new Rounds(site, feature, load, size)
  await rounds.start()
  const costs: Cost[] = []
  for (const _ of roundsUpTo(count)) costs.push(await rounds.play())
  return costs
}

/** The most requests that a job of the large fleet should need, unless an exception lets them grow. */
function goalOf(store: StoreName, title: string, load: Load, requestsOfFew: number): number | undefined {
  const mayGrow = EXCEPTIONS.some(
    ({ stores, features, loads }) =>
      stores.includes(store) && features.some((each) => each === title) && loads.includes(load),
  )
  // On etcd, the first of the writes that meet succeeds, and each other one needs a second try.
  const factor = store === 'etcd' && load === 'busy' ? 2 : 1.1
  // A large fleet has up to two deputies for the worker that a job wakes.
  const spare = load === 'calm' ? 2 : 1
  return mayGrow ? undefined : factor * requestsOfFew + spare
}

async function rowOf(site: Site, store: StoreName, title: string, feature: Feature, load: Load): Promise<string[]> {
  const ofFew = (await costsOf(site, feature, load, FEW, 3)).map(({ requests }) => requests)
  const costs = await costsOf(site, feature, load, MANY, 7)
  // A cost that grows with the fleet shows in each round. A slow machine makes only some rounds dearer.
  const usual = (cost: keyof Cost) =>
    quantile(
      costs.map((each) => each[cost]),
      0.25,
    )
  const [few, many, locks] = [
    quantile(ofFew, 0.5),
    usual('requests'),
    usual('locksOfWorkers') + usual('locksOfProducer'),
  ]
  const goal = goalOf(store, title, load, few)
  const isMissed = locks > 0 || many > (goal ?? many)
  return [title, ...[few, many, locks].map(formatNumber), goal ? formatNumber(goal) : 'none', isMissed ? 'MISSED' : '']
}

async function report(name: StoreName, loads: readonly Load[]): Promise<void> {
  const { start, parser, backendAt } = STORES[name]
  const server = await start()
  const meters = { producer: await startMeter(server.port, parser), workers: await startMeter(server.port, parser) }
  const workers = Array.from({ length: MANY }, () => backendAt(meters.workers.port))
  const site: Site = { meters, workers, producer: backendAt(meters.producer.port) }
  for (const load of loads) {
    const rows = [['', `requests with ${FEW}`, `with ${MANY}`, 'locks', 'goal', '']]
    for (const [title, feature] of Object.entries<Feature>(FEATURES)) {
      // If one job runs at a time, both loads are alike.
      if ((feature.isSerial && load === 'calm') || (feature.needs && !site.producer.features[feature.needs])) continue
      rows.push(await rowOf(site, name, title, feature, load))
    }
    console.log(`\n## ${name}: ${load} workers\n\n${formatTable(rows)}`)
  }
  await Promise.all([site.producer, ...workers].map((backend) => backend.close()))
  await Promise.all([meters.producer.stop(), meters.workers.stop(), server.stop()])
}

const words = process.argv.slice(2)
refuseUnknown(words, [...STORE_NAMES, ...LOADS])
installServers()
console.log(
  headerOf({
    title: `The cost of a job with ${FEW} and with ${MANY} workers`,
    payload: '100 bytes of JSON',
    durability: 'no commit waits for a disk',
    packages: ['millrace'],
    notes: ['A lock counts if a client holds it across the network. The goal is none.'],
    scenarios: [],
  }),
)
for (const name of chosenOf(words, STORE_NAMES)) await report(name, chosenOf(words, LOADS))
