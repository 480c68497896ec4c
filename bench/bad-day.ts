// The bad day of the examples on Redis and PostgreSQL, and the same day with BullMQ and Bottleneck.
import { openBackend } from '../examples/bad-day/backend.ts'
import { type Day, type DayOptions, OUTAGE_MS, playDay } from '../examples/bad-day/day.ts'
import { openFiles } from '../examples/bad-day/pipeline.ts'
import { connectionOf, importLibraries } from './support/bad-day/libraries.ts'
import { headerOf } from './support/header.ts'
import { installPeers, installServers } from './support/peers.ts'
import { formatTable } from './support/report.ts'
import { scaled } from './support/trial.ts'
import { postgres, redis } from './support/waking/stores.ts'

const DEADLINE_MS = 120_000 + OUTAGE_MS
const GOAL = { paid: 1.05, smallMs: 2_000 }

interface Product extends Pick<DayOptions, 'send' | 'worker'> {
  countAcked(): Promise<number>
  close(): Promise<void>
}

async function millrace(store: string): Promise<Product> {
  const backend = openBackend(store)
  const files = openFiles(backend)
  return {
    send: (file) => files.enqueue(file, { key: file.tenant }),
    countAcked: async () => (await files.stats()).ackedTotal,
    close: () => backend.close(),
  }
}

async function bullmq(store: string): Promise<Product> {
  const { Queue } = await importLibraries()
  const files = new Queue('files', { connection: connectionOf(store) })
  return {
    worker: new URL('support/bad-day/worker-process.ts', import.meta.url),
    // The backoff of Millrace, with enough attempts for the outage.
    send: (file) => files.add('file', file, { attempts: 10, backoff: { type: 'exponential', delay: 1_000 } }),
    countAcked: () => files.getCompletedCount(),
    close: () => files.close(),
  }
}

const CONTENDERS = [
  { name: 'Millrace on Redis', store: redis, open: millrace },
  { name: 'Millrace on PostgreSQL', store: postgres, open: millrace },
  { name: 'BullMQ with Bottleneck', store: redis, open: bullmq },
]

function figuresOf({ files, paidPerNeededRow, refusedCalls }: Day, acked: number): Record<string, string> {
  // By rank, because an infinite time cannot be interpolated.
  const msOf = (kind: string, fraction: number): number => {
    const times = files
      .filter(({ tenant, isBeforeOutage }) => (isBeforeOutage ? tenant : 'outage').startsWith(kind))
      .map(({ ms }) => ms)
    return times.sort((a, b) => a - b)[Math.ceil(fraction * times.length) - 1] ?? Number.POSITIVE_INFINITY
  }
  const secondsOf = (kind: string, fraction = 1): string => (msOf(kind, fraction) / 1_000).toFixed(2)
  const ended = Math.min(acked, files.filter(({ ms }) => Number.isFinite(ms)).length)
  const isMet = ended === files.length && paidPerNeededRow <= GOAL.paid && msOf('small', 0.95) < GOAL.smallMs
  return {
    'files ended': `${ended} of ${files.length}`,
    'paid for a needed row': paidPerNeededRow.toFixed(3),
    'small p50 s': secondsOf('small', 0.5),
    'small p95 s': secondsOf('small', 0.95),
    'small in the outage, max s': secondsOf('outage'),
    'large s': secondsOf('large'),
    'limited s': secondsOf('limited'),
    'calls above the limit': `${refusedCalls}`,
    goals: isMet ? 'met' : 'missed',
  }
}

installServers()
installPeers()
console.log(
  headerOf({
    title: 'a bad day',
    payload: 'a file of 5 to 6,000 rows',
    durability: 'the default of each backend, on the servers of the tests',
    packages: ['millrace', 'bullmq', 'bottleneck'],
    notes: [
      `Goal: each file but the hanging one ends within ${DEADLINE_MS} ms, and 95 % of the small ones before the outage within ${GOAL.smallMs} ms.`,
      `Goal: at most ${GOAL.paid} paid rows for each needed row. All payments for the hanging file count as waste.`,
      'The BullMQ worker resumes, batches and bounds each tenant by hand. It also stores the vectors of unsaved rows in its job.',
    ],
    scenarios: [],
  }),
)
const rows: Record<string, string>[] = []
// `npm run bench -- bad-day PostgreSQL` runs one contender.
for (const { name, store, open } of CONTENDERS.filter(({ name }) => name.includes(process.argv[2] ?? ''))) {
  const server = await store.start()
  const product = await open(server.url)
  const day = await playDay({ ...product, store: server.url, scaled, signal: AbortSignal.timeout(DEADLINE_MS) })
  rows.push({ '': name, ...figuresOf(day, await product.countAcked()) })
  await product.close()
  await server.stop()
}
console.log(`\n## three workers\n\n${formatTable([Object.keys(rows[0] ?? {}), ...rows.map(Object.values)])}`)
