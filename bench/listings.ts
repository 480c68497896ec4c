// The time and the memory of each listing and each verb of the command, at a usual size and at ten times that.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startEtcd } from '../test/support/servers/etcd-server.js'
import { cpuUsOf, infoOf } from '../test/support/servers/redis-info.js'
import { startRedis } from '../test/support/servers/redis-server.js'
import { casesOf, fill, type Size } from './support/listings/cases.js'
import { HEAP_MB, measure, type Usage } from './support/listings/measure.js'
import { formatTable } from './support/report.js'
import { runBench } from './support/runner.js'
import { isTrial, scaled } from './support/trial.js'

const USUAL: Size = { messages: scaled(2_000), queues: scaled(100), groups: scaled(10), large: scaled(10) }

const folder = mkdtempSync(join(tmpdir(), 'millrace-listings-'))
const [redis, etcd] = await Promise.all([startRedis(), startEtcd()])

const STORES = [
  { name: 'sqlite', usual: USUAL, urlOf: (times: number) => `sqlite:${join(folder, `${times}.db`)}` },
  {
    name: 'redis',
    usual: USUAL,
    urlOf: (times: number) => `${redis.url}/${times}`,
    serverMs: async () => cpuUsOf(infoOf(String(await redis.command('INFO', 'cpu')))) / 1_000,
  },
  {
    name: 'etcd',
    usual: { messages: scaled(100), queues: scaled(10), groups: 0, large: scaled(3) },
    urlOf: (times: number) => `etcd://127.0.0.1:${etcd.port}/${times}/`,
  },
]

type Store = (typeof STORES)[number]

async function usagesOf({ usual, urlOf, serverMs = async () => 0 }: Store, times: number) {
  const size = Object.fromEntries(Object.entries(usual).map(([name, count]) => [name, count * times])) as Size
  await fill(urlOf(times), size)
  const usages = new Map<string, Usage>()
  for (const [title, args] of casesOf(size)) {
    const before = await serverMs()
    const { ms, mb } = await measure(args, urlOf(times))
    usages.set(title, { ms: ms + (await serverMs()) - before, mb })
  }
  return usages
}

async function report(store: Store): Promise<void> {
  const [usual, tenfold] = [await usagesOf(store, 1), await usagesOf(store, 10)]
  const rows = [...usual].map(([title, small]) => {
    const large = tenfold.get(title) as Usage
    const cells = (of: keyof Usage) => [small[of].toFixed(0), large[of].toFixed(0), (large[of] / small[of]).toFixed(1)]
    return [title, ...cells('ms'), ...cells('mb')]
  })
  const { messages, queues, groups, large } = store.usual
  const usualSize = `${messages} ready and ${messages} dead messages, ${queues} queues, ${groups} groups, ${large} large messages`
  const head = ['', 'CPU ms', 'tenfold', 'ratio', 'peak MB', 'tenfold', 'ratio']
  console.log(`\n## ${store.name}: ${usualSize}\n\n${formatTable([head, ...rows])}`)
}

await runBench({
  title: 'listings and the verbs of the command',
  payload: '200 bytes of JSON; a large message has 1 MB',
  durability: 'the defaults',
  packages: ['millrace', 'ioredis', 'etcd3'],
  notes: [
    `Each case runs once, in a process of its own with a heap of ${HEAP_MB} MB. A ratio of time up to 10 is linear.`,
    "The time of a verb includes the start of its process. On Redis the time includes the server's.",
    'etcd runs only if you name it: npm run bench -- listings etcd',
  ],
  scenarios: [],
})

try {
  // Each store starts fifty processes with the same cases, so a trial takes one store.
  const usual = isTrial ? ['redis'] : ['sqlite', 'redis']
  const named = process.argv.length > 2 ? process.argv.slice(2) : usual
  for (const store of STORES) if (named.includes(store.name)) await report(store)
} finally {
  await Promise.all([redis.stop(), etcd.stop()])
  rmSync(folder, { recursive: true })
}
