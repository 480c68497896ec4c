/**
 * Measures the CPU time of 10,000 cron schedules that are due together on Redis, compared with the last release. It also measures the
 * CPU time of setting the schedules, compared with the last release and with BullMQ's job schedulers.
 *
 * Each contender has its own process and its own server, and all run at the same time.
 */
import { ROOT } from '../test/support/releases/live/build-release.ts'
import type { Verbs } from './support/cron/process.ts'
import { headerOf } from './support/header.ts'
import { installPeers, installServers } from './support/peers.ts'
import { STORES } from './support/recommended/stores.ts'
import { buildInTemp, LAST_RELEASE } from './support/release/last.ts'
import { Remote } from './support/remote.ts'
import { formatNumber, formatTable } from './support/report.ts'
import { scaled } from './support/trial.ts'

const COUNT = scaled(10_000)
/** The schedules are due this long after the start, so that the slowest contender has set them all. */
const DUE_IN_MS = 10_000 + 8 * COUNT

/** `root` is the folder of a build of Millrace. Without it, measures BullMQ. Returns the µs for one schedule. */
async function measure(root: string | undefined, dueAt: Date): Promise<{ setUs: number; sendUs?: number }> {
  const cron = `${dueAt.getUTCSeconds()} ${dueAt.getUTCMinutes()} * * * *`
  const store = await STORES.redis()
  const { target } = await store.newPlace('bench')
  const remote = new Remote<Verbs>(new URL('support/cron/process.ts', import.meta.url), root ?? 'BullMQ')

  async function withServer(work: () => Promise<number>): Promise<number> {
    const before = (await store.serverCpuUs?.()) ?? 0
    const ownUs = await work()
    return (ownUs + ((await store.serverCpuUs?.()) ?? 0) - before) / COUNT
  }

  if (!root) return { setUs: await withServer(() => remote.ask('setWithBullmq', target, cron, COUNT)) }
  const setUs = await withServer(() => remote.ask('set', { root, store: 'redis', backendArgs: [target] }, cron, COUNT))
  if (Date.now() >= dueAt.getTime())
    throw new Error('the machine is too busy: the schedules were due before all were set')
  return { setUs, sendUs: await withServer(() => remote.ask('send', COUNT)) }
}

installPeers()
installServers()
const contenders = { today: ROOT, [LAST_RELEASE]: buildInTemp(LAST_RELEASE), BullMQ: undefined }
console.log(
  headerOf({
    title: `Cron schedules: today beside ${LAST_RELEASE} and BullMQ`,
    payload: '200 bytes of JSON',
    durability: 'Redis has no persistence',
    packages: ['millrace', 'bullmq'],
    notes: [
      'A figure is the µs of the process and its server for one schedule. All schedules have one hourly pattern.',
    ],
    scenarios: [],
  }),
)
const dueAt = new Date(Date.now() + DUE_IN_MS)
const rows = await Promise.all(
  Object.entries(contenders).map(async ([name, root]) => {
    const { setUs, sendUs } = await measure(root, dueAt)
    return [name, formatNumber(setUs), sendUs === undefined ? '-' : formatNumber(sendUs)]
  }),
)
console.log(`\n## ${COUNT} schedules\n\n${formatTable([['', 'set', 'send an occurrence'], ...rows])}`)
// This also ends the servers.
process.exit()
