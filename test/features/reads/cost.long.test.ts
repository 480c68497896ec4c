/** A read fetches no more from a large store than from a small one, and leaves nothing there that grows. */
import { Queue } from 'millrace'
import { dashboard } from 'millrace/http'
import { Schedules, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { REST_FACTOR } from '../../../src/diagnosis/dead/census.ts'
import { millrace } from '../../support/cli/in-process.ts'
import { elapse, timed } from '../../support/real-time.ts'
import { filledStore, PAYLOAD } from './store.ts'

const SIZES = [2_000, 20_000]
/** The monitor polls at most so often. */
const POLL_MS = 2_100

/** These count or group whole lists, which have this share of the size. They must still fetch no payloads. */
const COUNTS = {
  // A diagnosis reads up to 1,000 retries.
  ...Object.fromEntries(
    ['GET metrics', 'GET queues', 'GET queues/jobs/history', 'diagnose'].map((name) => [name, 0.05]),
  ),
  'GET queues/jobs/retries': 0.1,
  'GET queues/jobs/retry-groups': 0.1,
  'GET queues/jobs/dead-groups': 0.1,
  'GET queues/jobs/count-key?key=k1&state=delayed': 0.2,
  'GET queues/refused/dead-groups': 1,
  'GET queues/refused/dead-groups?origin=jobs': 1,
  'millrace status': 1,
  'millrace why jobs none': 1,
  'millrace dead jobs': 1.1,
  'millrace retries jobs': 0.1,
}
/** It searches the payloads. */
const SEARCH = 'GET queues/jobs/search?text=none'
/** Redis builds an index for it, which goes when it is unused or in the way. */
const INDEXES = { redis: 'peekPage of a key delayed' }

function readsOf({ backend, url, letters }): Record<string, () => Promise<unknown>> {
  const [jobs, refused] = [new Queue('jobs', { backend }), new Queue('refused', { backend })]
  const [orders, schedules] = [new Workflow('orders', { backend }), new Schedules('shop', { backend })]
  const open = () => dashboard({ backend, authorize: () => true })
  const watching = open()
  onTestFinished(() => watching.close())
  async function ask(ops: typeof watching, path: string): Promise<string> {
    const response = await ops.fetch(new Request(`http://localhost/${path}`))
    expect(response.status, path).toBe(200)
    return response.text()
  }
  /** A new dashboard has kept no answer. */
  function get(path: string): Promise<string> {
    const ops = open()
    return ask(ops, path).finally(() => ops.close())
  }
  let lastPollMs = 0
  /** The first poll counts all letters, which goes on after its answer. */
  async function poll(path: string): Promise<void> {
    // Each poll during the rest after a count would add its bytes, and a slow machine rests longer.
    await elapse(POLL_MS + REST_FACTOR * lastPollMs)
    lastPollMs = await timed(async () => {
      await ask(watching, path)
      while (!(await ask(watching, 'queues')).includes(`"count":${letters()},"isCut":false`)) await elapse(100)
    })
  }
  async function command(line: string): Promise<void> {
    const [verb, ...words] = line.split(' ')
    expect((await millrace(verb, url, ...words)).err).not.toMatch(/error|millrace:/)
  }
  const states = ['ready', 'delayed', 'claimed', 'dead', 'finished'] as const
  const all = (prefix: string, names: readonly string[], read: (name: never) => Promise<unknown>) =>
    Object.fromEntries(names.map((name) => [`${prefix} ${name}`, () => read(name as never)]))
  return {
    ...all('GET', ['metrics', 'queues', 'queues/jobs/history'], poll),
    'stats, size': () => Promise.all([jobs.stats(), jobs.size()]),
    ...all('get, explain', ['ready-199', 'delayed-1', 'dead-1'], (id) => Promise.all([jobs.get(id), jobs.explain(id)])),
    outcome: () => jobs.outcome('finished-1'),
    peek: () => Array.fromAsync(jobs.peek({ limit: 10 })),
    ...all('peekPage', states, (state) => jobs.peekPage({ state, limit: 10 })),
    ...all('peekPage of a key', ['ready', 'delayed'], (state) => jobs.peekPage({ state, key: 'k1', limit: 10 })),
    'retries.count': () => jobs.retries.count(),
    'keyLimits, listKeyLimits': () => Promise.all([jobs.keyLimits('k1'), Array.fromAsync(jobs.listKeyLimits())]),
    diagnose: () => Promise.all([jobs.diagnose(), refused.diagnose()]),
    'queues, space': () => Promise.all([backend.queues(), backend.space()]),
    'workflow.status': () => orders.status('run-1'),
    'workflow.list': () => Array.fromAsync(orders.list({ limit: 10 })),
    'schedules.list, get': () => Promise.all([schedules.list(), schedules.get('report')]),
    ...all(
      'GET',
      [
        ...states.map((state) => `queues/jobs/messages?state=${state}&limit=10`),
        ...['message?id=ready-199', 'key-limits', 'retries', 'retry-groups', 'dead-groups'].map(
          (path) => `queues/jobs/${path}`,
        ),
        ...['messages?state=finished&key=k1&limit=10', 'count-key?key=k1&state=delayed', 'search?text=none'].map(
          (path) => `queues/jobs/${path}`,
        ),
        ...['dead-groups', 'dead-groups?origin=jobs'].map((path) => `queues/refused/${path}`),
        ...['runs?limit=10', 'run?id=run-1', 'failed-groups'].map((path) => `workflows/orders/${path}`),
        'schedules',
      ],
      get,
    ),
    ...all(
      'millrace',
      [
        'peek jobs',
        'why jobs ready-199',
        'why jobs none',
        'configure jobs',
        'key-limits jobs',
        'runs',
        'failed orders',
        'timeline orders run-1',
        'schedules',
        'status',
        'dead jobs',
        'retries jobs',
      ],
      command,
    ),
  }
}

/** The bytes that the second call of each read fetches, and that both leave behind. */
async function measure(kind, size: number) {
  const store = await filledStore(kind, size)
  const costs = new Map<string, { fetched: number; left: number }>()
  for (const [name, read] of Object.entries(readsOf(store))) {
    const cost = { fetched: 0, left: 0 }
    for (const _ of ['first', 'second']) {
      await store.change()
      const [stored, fetched] = [await store.storedBytes(), store.traffic.fetchedBytes]
      await read()
      cost.fetched = store.traffic.fetchedBytes - fetched
      cost.left += (await store.storedBytes()) - stored
    }
    costs.set(name, cost)
  }
  return costs
}

it.each(['redis', 'postgres'])('on %s', async (kind) => {
  const [small, large] = [await measure(kind, SIZES[0]), await measure(kind, SIZES[1])]
  for (const [name, { fetched, left }] of large) {
    const mayGrowBy = (COUNTS[name] ?? 0) * (SIZES[1] - SIZES[0]) * 0.7 * PAYLOAD.length
    if (name !== SEARCH)
      expect.soft(fetched, `${name} fetches`).toBeLessThan(1.5 * small.get(name).fetched + 5_000 + mayGrowBy)
    if (name !== INDEXES[kind]) expect.soft(left, `${name} leaves`).toBeLessThan(2_000)
  }
})

it.each(['redis', 'postgres'])(
  'on %s, a scrape after one more of 20,000 routed letters fetches under 100 kB',
  async (kind) => {
    const store = await filledStore(kind, 20_000, 'only letters')
    const scrape = readsOf(store)['GET metrics']
    await store.change()
    await scrape()
    for (const _ of range(3)) {
      await store.change()
      const before = store.traffic.fetchedBytes
      await scrape()
      expect(store.traffic.fetchedBytes - before).toBeLessThan(100_000)
    }
  },
)
