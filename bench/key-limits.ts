// Two plans across three processes, before and after a swap, and what 100,000 stored limits of keys cost a claim.
// `npm run bench -- key-limits Redis` measures one store.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout } from 'node:timers/promises'
import { type Backend, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { headerOf } from './support/header.js'
import { installServers } from './support/peers.js'
import { formatTable } from './support/report.js'
import { BACKENDS } from './support/shared-limit/backends.js'
import { scaled } from './support/trial.js'
import { etcd, postgres, redis, sqlite } from './support/waking/stores.js'

const STORES = { SQLite: sqlite, Redis: redis, PostgreSQL: postgres, etcd }
const WORKER = new URL('support/key-limits-worker.ts', import.meta.url)
const PAID = { concurrency: 20, rateLimits: { api: 100 } }
const STORED_LIMITS = [0, 10, scaled(100_000)]
const CLAIMS = scaled(200)
const KEYS = 10
/** Each plan is measured from the seventh to the tenth second after its change. */
const [SETTLE_MS, MEASURE_MS] = [scaled(7_000), scaled(3_000)]

interface Call {
  readonly queue: string
  readonly key: string
  readonly at: number
}

async function filled(backend: Backend, name: string, keys: number, each: number): Promise<Queue<number>> {
  const queue = new Queue<number>(name, { backend, perKey: { concurrency: 2 } })
  const entries = Array.from({ length: keys * each }, (_, payload) => ({ payload, key: `${payload % keys}` }))
  while (entries.length > 0) await queue.enqueueAll(entries.splice(0, 50))
  return queue
}

/** A call of `lanes` takes a second, so the most starts in a second are the lanes of its key. */
function lanesOf(starts: readonly number[]): number {
  return Math.max(0, ...starts.map((from) => starts.filter((at) => at >= from && at < from + 990).length))
}

/** Returns the lanes and the calls a second of both plans, before and after the swap. */
async function swapPlans(backend: Backend, args: readonly string[]): Promise<string[]> {
  const queues = [await filled(backend, 'lanes', 2, scaled(400)), await filled(backend, 'calls', 2, scaled(2_000))]
  const [calls, cells]: [Call[], string[]] = [[], []]
  const workers = [1, 2, 3].map(() => fork(WORKER, args).on('message', (call) => calls.push(call as Call)))
  await Promise.all(workers.map((worker) => once(worker, 'message')))
  for (const keys of [
    ['0', '1'],
    ['1', '0'],
  ] as const) {
    for (const queue of queues)
      await Promise.all([queue.setKeyLimits(keys[0], PAID), queue.setKeyLimits(keys[1], null)])
    const from = Date.now() + SETTLE_MS
    await setTimeout(SETTLE_MS + MEASURE_MS + 100)
    const measured = calls.filter(({ at }) => at >= from && at < from + MEASURE_MS)
    const startsIn = (queue: string): number[][] =>
      keys.map((key) => measured.filter((call) => call.queue === queue && call.key === key).map(({ at }) => at))
    const rates = startsIn('calls').map(({ length }) => ((1_000 * length) / MEASURE_MS).toFixed(1))
    cells.push(startsIn('lanes').map(lanesOf).join(' and '), rates.join(' and '))
  }
  await Promise.all(workers.map((worker) => worker.kill() && once(worker, 'exit')))
  return cells
}

/** Returns a function that times the claim and the ack of one message of each key. */
async function claimerAmong(backend: Backend, limits: number): Promise<() => Promise<number>> {
  const { name } = await filled(backend, `${limits} limits`, KEYS, CLAIMS)
  const driver = backend.open(name, { close: (): Promise<void> => driver.close() })
  for (let from = 0; from < limits; from += 500)
    await Promise.all(
      Array.from({ length: Math.min(500, limits - from) }, (_, n) => driver.setKeyLimits?.(`${from + n}`, PAID)),
    )
  let seq = 0
  const next = () => ({ session: name, seq: ++seq, floor: seq })
  return async () => {
    const from = performance.now()
    const { claims } = await driver.claim({
      token: next(),
      max: KEYS,
      leaseMs: 600_000,
      take: false,
      consumer: 'bench',
    })
    await driver.settle(
      claims.map(({ id, token }) => ({ kind: 'ack', id, token })),
      next(),
    )
    return performance.now() - from
  }
}

/** The cases take turns, claim by claim. Returns the median of each. */
async function timeClaims(backend: Backend): Promise<number[]> {
  const cases: { readonly claim: () => Promise<number>; readonly times: number[] }[] = []
  for (const limits of STORED_LIMITS) cases.push({ claim: await claimerAmong(backend, limits), times: [] })
  for (let round = 0; round < CLAIMS; round += 1) for (const { claim, times } of cases) times.push(await claim())
  return cases.map(({ times }) => times.sort((a, b) => a - b)[CLAIMS >> 1] as number)
}

installServers()
console.log(
  headerOf({
    title: 'limits of single keys',
    payload: 'a number',
    durability: 'the default of each backend, on the servers of the tests',
    packages: ['millrace'],
    notes: ['The paid plan has 20 lanes and 100 calls a second. The free plan has 2 and 2.'],
    scenarios: [],
  }),
)
for (const store of Object.keys(STORES) as (keyof typeof STORES)[]) {
  if (process.argv[2] && process.argv[2] !== store) continue
  const started = await STORES[store].start()
  const backend = { ...BACKENDS, etcd: etcdBackend }[store](started.url)
  const plans = [
    ['lanes', 'calls a second', 'lanes after the swap', 'calls a second'],
    await swapPlans(backend, [store, started.url]),
  ]
  console.log(`\n## ${store}\n\n${formatTable(plans)}`)
  const [none = 0, few = 0, many = 0] = await timeClaims(backend)
  const head = [...STORED_LIMITS.map((limits) => `${limits} limits, ms`), 'ratio of the last two']
  console.log(
    `\nThe claim and the ack of ${KEYS} messages:\n\n${formatTable([head, [none, few, many, many / few].map((each) => each.toFixed(2))])}`,
  )
  await backend.close()
  await started.stop()
}
