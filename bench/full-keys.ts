// One key's backlog with one and with three workers on SQLite, Redis and PostgreSQL, and what skipped keys cost a claim.
import { setTimeout } from 'node:timers/promises'
import { type Backend, Queue } from 'millrace'
import { headerOf } from './support/header.js'
import { installServers } from './support/peers.js'
import { formatTable } from './support/report.js'
import { BACKENDS, type StoreName } from './support/shared-limit/backends.js'
import { scaled } from './support/trial.js'
import { postgres, redis, sqlite } from './support/waking/stores.js'

const STORES = { SQLite: sqlite, Redis: redis, PostgreSQL: postgres }
const BACKLOG = scaled(600)
const CALL_MS = 200
const LANES = 16
const GOAL = 0.5
const SKIPPED_MESSAGES = scaled(10_000)
const SKIPPED_KEYS = [0, 1, 256]
const CLAIMS = scaled(200)
const CLAIM_SIZE = 4

function fill(queue: Queue<number>, count: number, keyOf: (index: number) => string): Promise<unknown> {
  return queue.enqueueAll(Array.from({ length: count }, (_, payload) => ({ payload, key: keyOf(payload) })))
}

/** Each worker has its own backend. The first has a head start, in which it could hoard the backlog. */
async function timeBacklog(connect: () => Backend, workers: number): Promise<number> {
  const queues = Array.from(
    { length: workers },
    () => new Queue<number>(`${workers} workers`, { backend: connect(), perKey: {} }),
  )
  await fill(queues[0] as Queue<number>, BACKLOG, () => 'large')
  const [stop, from] = [new AbortController(), performance.now()]
  let [left, tookMs] = [BACKLOG, 0]
  const call = async (): Promise<void> => {
    await setTimeout(CALL_MS)
    tookMs = performance.now() - from
    if (--left === 0) stop.abort()
  }
  const work = async (queue: Queue<number>, index: number): Promise<void> => {
    if (index > 0) await setTimeout(CALL_MS)
    await queue.runWorker(call, { concurrency: LANES, signal: stop.signal, handleSignals: false })
    await queue.close()
  }
  await Promise.all(queues.map(work))
  return tookMs
}

/** Returns a function that times one claim of the only key that is not skipped. */
async function claimerBehind(backend: Backend, keys: number): Promise<() => Promise<number>> {
  const queue = new Queue<number>(`${keys} keys`, { backend, perKey: {} })
  const skipKeys = keys > 0 ? Array.from({ length: keys }, (_, index) => `tenant ${index}`) : undefined
  if (skipKeys) await fill(queue, SKIPPED_MESSAGES, (index) => skipKeys[index % keys] as string)
  await fill(queue, CLAIMS * CLAIM_SIZE, () => 'free')
  const driver = backend.open(queue.name, { close: (): Promise<void> => driver.close() })
  let seq = 0
  return async () => {
    const [token, from] = [{ session: 'bench', seq: ++seq, floor: seq }, performance.now()]
    await driver.claim({ token, max: CLAIM_SIZE, leaseMs: 600_000, take: false, consumer: 'bench', skipKeys })
    return performance.now() - from
  }
}

/** The cases take turns, claim by claim. Returns the median of each. */
async function timeClaims(backend: Backend): Promise<number[]> {
  const cases: { readonly claim: () => Promise<number>; readonly times: number[] }[] = []
  for (const keys of SKIPPED_KEYS) cases.push({ claim: await claimerBehind(backend, keys), times: [] })
  for (let round = 0; round < CLAIMS; round += 1) for (const { claim, times } of cases) times.push(await claim())
  await backend.close()
  return cases.map(({ times }) => times.sort((a, b) => a - b)[CLAIMS >> 1] as number)
}

installServers()
console.log(
  headerOf({
    title: 'full keys',
    payload: 'a number',
    durability: 'the default of each backend, on the servers of the tests',
    packages: ['millrace'],
    notes: [`The goal: three workers take at most ${GOAL} of the time of one.`],
    scenarios: [],
  }),
)
const backlogs = [['store', 'one worker, ms', 'three workers', 'ratio', 'goal']]
const claims = [['store', ...SKIPPED_KEYS.map((keys) => `${keys} skipped keys, ms`)]]
for (const store of Object.keys(STORES) as StoreName[]) {
  const started = await STORES[store].start()
  const connect = (): Backend => BACKENDS[store](started.url)
  const [one, three] = [await timeBacklog(connect, 1), await timeBacklog(connect, 3)]
  backlogs.push([
    store,
    one.toFixed(0),
    three.toFixed(0),
    (three / one).toFixed(2),
    three / one <= GOAL ? 'met' : 'missed',
  ])
  claims.push([store, ...(await timeClaims(connect())).map((ms) => ms.toFixed(2))])
  await started.stop()
}
console.log(
  `\n## ${BACKLOG} calls of ${CALL_MS} ms for one key, in ${LANES} lanes a worker\n\n${formatTable(backlogs)}`,
)
console.log(`\n## A claim of ${CLAIM_SIZE} messages behind ${SKIPPED_MESSAGES} skipped ones\n\n${formatTable(claims)}`)
