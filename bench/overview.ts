// The dashboard with 1,000 queues and a million messages: the time of an overview, the load of open tabs, the heap over hours.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Backend } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { faultyBackend } from 'millrace/testing'
import { asyncScheduler } from 'rxjs'
import { startEtcd } from '../test/support/servers/etcd-server.js'
import { infoOf } from '../test/support/servers/redis-info.js'
import { startRedis } from '../test/support/servers/redis-server.js'
import { fill } from './support/overview/fill.js'
import { type Server, startCommand, startInProcess } from './support/overview/servers.js'
import { formatTable } from './support/report.js'
import { runBench } from './support/runner.js'
import { spreadOf } from './support/statistics.js'
import { scaled } from './support/trial.js'

const QUEUES = scaled(1_000)
const STARTS = scaled(3)
/** A tab polls so often. */
const POLL_MS = 2_000
/** The server reads the details of a queue with claims once in this time. */
const LOAD_MS = 12_000
const IDLE_MS = scaled(2_100)
const MINUTE_MS = 60_000
const HOUR_MS = 3_600_000

const folder = mkdtempSync(join(tmpdir(), 'millrace-overview-'))
const [redis, etcd] = await Promise.all([startRedis(), startEtcd()])

const STORES = [
  {
    name: 'sqlite',
    url: `sqlite:${join(folder, 'queues.db')}`,
    connect: (url: string) => sqliteBackend(url, { durability: 'normal' }),
    size: { queues: QUEUES, messagesEach: 1_000 },
  },
  {
    name: 'redis',
    url: redis.url,
    connect: (url: string) => redisBackend(url),
    size: { queues: QUEUES, messagesEach: 1_000 },
    // The commands within scripts count too.
    commands: async () => Number(infoOf(String(await redis.command('INFO', 'stats'))).get('total_commands_processed')),
  },
  {
    name: 'etcd',
    url: `etcd://127.0.0.1:${etcd.port}/`,
    connect: (url: string) => etcdBackend(url),
    size: { queues: scaled(100), messagesEach: 100 },
  },
]

type Store = (typeof STORES)[number]

/** A clock that runs with real time, and can jump ahead. */
function jumpingClock() {
  const clock = {
    aheadMs: 0,
    now: () => Date.now() + clock.aheadMs,
    schedule: asyncScheduler.schedule.bind(asyncScheduler),
  }
  return clock
}

async function reportTimes({ url }: Store): Promise<void> {
  const [first, later, shared]: [number[], number[], number[]] = [[], [], []]
  const scrapes: number[] = []
  for (let start = 1; start <= STARTS; start += 1) {
    await using server = await startCommand(url)
    first.push(await server.get('queues'))
    await sleep(scaled(POLL_MS))
    later.push(await server.get('queues'))
    shared.push(await server.get('queues'))
    if (start === STARTS) scrapes.push(await server.get('metrics'))
  }
  const rows = Object.entries({
    'the first overview after a start': first,
    'a later one, with new samples': later,
    'one that shares the samples': shared,
    '/metrics, which waits for all findings': scrapes,
  }).map(([title, times]) => {
    const { median, min, max } = spreadOf(times)
    return [title, median.toFixed(0), `${min.toFixed(0)} - ${max.toFixed(0)}`]
  })
  console.log(`\n${formatTable([['', 'ms', 'min - max'], ...rows])}`)
}

async function reportLoad({ url, connect, commands }: Store): Promise<void> {
  const store = connect(url)
  const scheduler = jumpingClock()
  const backend = { ...faultyBackend(store), scheduler }
  const rows: string[][] = []
  await using server = await startInProcess(backend)
  for (const tabs of [1, 10, 0]) {
    if (tabs > 0) {
      // The same start for both: a scrape makes the server read all details.
      scheduler.aheadMs += MINUTE_MS
      await server.get('metrics')
    }
    const [calls, before, beganAt] = [backend.calls.length, (await commands?.()) ?? 0, scheduler.now()]
    // Without a tab real time passes, in which a timer could fire.
    await (tabs === 0 ? sleep(IDLE_MS) : poll(server, tabs, scheduler))
    const perSecond = (count: number) => ((1_000 * count) / (scheduler.now() - beganAt)).toFixed(0)
    const own = commands ? perSecond((await commands()) - before - 1) : '-'
    rows.push([`${tabs}`, perSecond(backend.calls.length - calls), own])
  }
  await store.close()
  console.log(`\n${formatTable([['tabs', 'driver calls a second', 'server commands a second'], ...rows])}`)
}

/** The tabs poll out of phase. The clock jumps over the time between two polls. */
async function poll(server: Server, tabs: number, clock: ReturnType<typeof jumpingClock>): Promise<void> {
  const beganAt = clock.now()
  for (let ms = POLL_MS / tabs; ms <= LOAD_MS; ms += POLL_MS / tabs) {
    clock.aheadMs += Math.max(0, beganAt + ms - clock.now())
    await server.get('queues')
  }
}

async function reportHeap(): Promise<void> {
  const scheduler = jumpingClock()
  const backend: Backend = memoryBackend({ scheduler })
  await fill(backend, { queues: QUEUES, messagesEach: 12 })
  const usedMb = () => {
    globalThis.gc?.()
    const { heapUsed, arrayBuffers } = process.memoryUsage()
    return (heapUsed + arrayBuffers) / 1e6
  }
  const before = usedMb()
  const rows: string[][] = []
  await using server = await startInProcess(backend)
  for (let hour = 1; hour <= 3; hour += 1) {
    for (; scheduler.aheadMs < hour * HOUR_MS; scheduler.aheadMs += MINUTE_MS) await server.get('queues')
    for (const path of ['metrics', 'queues/queue-0/history']) await server.get(path)
    rows.push([`${hour}`, (usedMb() - before).toFixed(1)])
  }
  console.log(`\n## heap: ${QUEUES} queues in memory, a request each minute\n`)
  console.log(formatTable([['simulated hours', 'MB of heap and buffers, above those of the store'], ...rows]))
  await backend.close()
}

await runBench({
  title: 'the overview of the dashboard',
  payload: '200 bytes of JSON',
  durability: 'SQLite is filled with durability normal, and served with the default',
  packages: ['millrace', 'ioredis', 'etcd3'],
  notes: [
    'No queue has a worker. Half of them also have old claims, dead letters and retries.',
    `Times are of millrace serve over HTTP, to the last byte. The load is that of ${LOAD_MS / 1_000} simulated seconds.`,
    'The parts are sqlite, redis, heap and etcd. etcd runs only if you name it: npm run bench -- overview etcd',
  ],
  scenarios: [],
})

try {
  const isChosen = (name: string) => (process.argv.length > 2 ? process.argv.includes(name) : name !== 'etcd')
  // First, because memory that the other parts free later would count against the baseline.
  if (isChosen('heap')) await reportHeap()
  for (const store of STORES.filter(({ name }) => isChosen(name))) {
    const { name, url, connect, size } = store
    const backend = connect(url)
    await fill(backend, size)
    await backend.close()
    console.log(`\n## ${name}: ${size.queues} queues, ${size.queues * size.messagesEach} messages`)
    await reportTimes(store)
    await reportLoad(store)
  }
} finally {
  await Promise.all([redis.stop(), etcd.stop()])
  rmSync(folder, { recursive: true })
}
