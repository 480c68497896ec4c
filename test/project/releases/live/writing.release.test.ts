/** Lets the releases write the stores in `stores/written`. Writes only the missing ones: a written store never changes. */
import { existsSync } from 'node:fs'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { fileOf, writeDump } from '../../../support/releases/stores/dumps.ts'
import { type Kind, type Store, startStores } from '../../../support/releases/stores/stores.ts'
import {
  NEWEST,
  OLDEST,
  SAME_FORMAT,
  WITH_CLOSURES,
  WITH_DEADLINES,
  WITH_DUE_RETRIES,
  WITH_GENERATIONS,
  WITH_KEY_LIMITS,
  WITH_LETTER_FORMATS,
  WITH_MARKS,
  WITH_OUTAGES,
  WITH_OVERRIDES,
  WITH_RATES_IN_SQL,
  WITH_RECEIPTS,
  WITH_RETRIER,
  WITH_RETRY_MARKS,
  WITH_ROUNDS,
  WITH_SPLITS,
  WITH_TURNS,
} from '../../../support/releases/versions.ts'
import { maskFolders } from '../stores/folders.ts'
import { leftoversOn } from '../stores/leftovers/all.ts'
import { sideOf } from '../stores/leftovers/leftover.ts'
import { CENTURY_MS, SOON_MS } from './children/shop.js'
import { importFrom, Process } from './process.ts'
import { buildReleases } from './releases.ts'

const { empty, postgres } = await startStores({ withPostgres: true })

/** Runs tasks in a process of a release, and kills it with all its claims. */
async function write(release: string, store: Store, ...tasks: [string, ...unknown[]][]): Promise<void> {
  const process = new Process(release, store, folder)
  for (const task of tasks) await process.ask(...task)
  await process.kill()
}

async function keep(store: Store, name: string, kind: Kind): Promise<void> {
  const text = maskFolders(await store.dump())
  expect(text).toContain('millrace')
  if (!existsSync(fileOf(name, kind))) writeDump(name, kind, text)
}

/** Runs a stage of `children/fill-bank.js`, and fulfils with whether the stage has killed its process. */
async function crashesIn(release: string, stage: string, store: Store): Promise<boolean> {
  try {
    await write(release, store, ['fillBank', stage])
    return false
  } catch (error) {
    if (!error.message.includes('SIGKILL')) throw error
    return true
  }
}

/** The tasks that fill the queues with all that a release can store on a backend. */
function tasksOf(release: string, kind: Kind): [string][] {
  if (kind === 'etcd') return [['fill']]
  const history = WITH_CLOSURES.includes(release) ? [['fillHistory']] : []
  const bounds = WITH_TURNS.includes(release) ? [['fillCursorsAndBounds']] : []
  const transactions = kind === 'postgres' ? [['fillTransactions']] : []
  return [['fillLimitsAndTopics'], ...history, ...bounds, ...transactions, ['fill']]
}

async function writeRuns(release: string, store: Store): Promise<void> {
  for (const stage of ['suspect', 'suspect', 'accounts']) expect(await crashesIn(release, stage, store)).toBe(true)
  while (await crashesIn(release, 'lethal', store));
  await write(release, store, ['fillBank', 'unseen'])
}

/** Leaves a round in which the key `a` has had its turn. Each id is a key and a priority. */
function writeRound(release: string, store: Store): Promise<void> {
  const entries = ['a4', 'a5', 'b5', 'c5'].map((id) => ({ id, payload: id, key: id[0], priority: Number(id[1]) }))
  return write(
    release,
    store,
    ['call', 'round', 'configure', { perKey: {}, ageing: { stepMs: CENTURY_MS / 1_000 } }],
    ['call', 'round', 'enqueueAll', entries],
    ['hold', 'round'],
    ['settle', 'ack'],
  )
}

/** Uses 101 of the 103 starts of two rates. On PostgreSQL, the last start moves the others to `older_starts`. */
function writeRates(release: string, store: Store): Promise<void> {
  const entries = Array.from({ length: 105 }, (_, payload) => ({ payload, key: 'k' }))
  const tasks = Object.entries({ 'queue-rate': false, 'key-rate': true }).flatMap(([name, perKey]) => [
    ['call', name, 'configure', { rate: { limit: 103, perMs: CENTURY_MS, perKey } }],
    ['call', name, 'enqueueAll', entries],
    ...Array(101).fill(['call', name, 'take']),
  ])
  return write(release, store, ...tasks)
}

/** Leaves a retry that its process has left to another, which waits for it. Both are killed before it is due. */
async function writeRetrier(release: string, store: Store): Promise<void> {
  const states = `${new URL(store.url).searchParams.get('millraceSchema')}.queue_states`
  const count = async (column: string) => (await postgres.query(`SELECT FROM ${states} WHERE ${column} NOTNULL`)).length
  const [failing, waiting] = [new Process(release, store, folder), new Process(release, store, folder)]
  await failing.ask('add', 'q', [['retried']])
  await failing.ask('hold', 'q')
  waiting.ask('call', 'q', 'take').catch(() => {})
  await expect.poll(() => count('waiters')).toBeGreaterThan(0)
  await failing.ask('settle', 'requeue', { delayMs: SOON_MS })
  await Promise.all([failing.kill(), waiting.kill()])
  expect(await count('retrier')).toBeGreaterThan(0)
}

/** Lets 0.17.0 change a queue whose indexes 0.18.0 has built. Their sizes do not show it. */
async function writeUnindexed(store: Store): Promise<void> {
  const later = (id: string) => ['call', 'q', 'enqueue', id, { id, key: 'k', delayMs: CENTURY_MS }]
  await write('ad2718c6', store, ['add', 'q', [['due']], { perKey: {} }], later('first'), ['listKey', 'q', 'k'])
  const fails = [
    ['hold', 'q'],
    ['settle', 'requeue', { delayMs: 0 }],
  ]
  await write('c82831e8', store, ['call', 'q', 'cancel', 'first'], later('second'), ...fails)
}

/** Opens a store with the code of a release, in this process. */
async function openWith(release: string, { url }: Store, kind: Kind) {
  // 0.2.0 has no workflows.
  const entries = ['index', `sources/${kind}/index`, ...(release === '57a0385' ? [] : ['workflow/index'])]
  const library = await importFrom(release, entries, folder)
  const { host, pathname } = new URL(url)
  const target = { sqlite: pathname, etcd: { hosts: host, prefix: pathname.slice(1) } }[kind] ?? url
  return [library, library[`${kind}Backend`](target)] as const
}

async function writeLeftovers(store: Store, kind: Kind): Promise<void> {
  // A stored stack would name folders of this machine, in a form that `maskFolders` does not know.
  const { stackTraceLimit } = Error
  Error.stackTraceLimit = 0
  onTestFinished(() => void Object.assign(Error, { stackTraceLimit }))
  for (const { name, release, leave } of leftoversOn(kind)) {
    const [old, newer] = [await openWith(release, store, kind), await openWith('786cab87', store, kind)]
    await leave(sideOf(...old, name), sideOf(...newer, name))
    for (const [, backend] of [old, newer]) await backend.close()
  }
}

const WRITERS: Record<string, (store: Store, kind: Kind) => Promise<void>> = {
  [OLDEST]: (store) =>
    write(
      OLDEST,
      store,
      ['add', '@topic/worked/off', [['gone']]],
      ['call', '@topic/worked/off', 'tryTake'],
      ['add', 'bare', [['@request/worked-off']]],
      ['call', 'bare', 'tryTake'],
      ['fill'],
    ),
  'reserved-id': (store) => write(OLDEST, store, ['add', 'a', [['fine']]], ['add', 'b', [['fine'], ['@request/1']]]),
  'reserved-queue': (store) => write(OLDEST, store, ['add', 'a', [['fine']]], ['add', '@topic/b', [['fine']]]),
  ...Object.fromEntries(
    SAME_FORMAT.map((release) => [release, (store, kind) => write(release, store, ...tasksOf(release, kind))]),
  ),
  ...Object.fromEntries(WITH_CLOSURES.map((release) => [`${release}-runs`, (store) => writeRuns(release, store)])),
  ...Object.fromEntries(
    WITH_TURNS.map((release) => [`${release}-turns`, (store) => write(release, store, ['fillTurns'])]),
  ),
  ...Object.fromEntries(
    WITH_GENERATIONS.map((release) => [`${release}-again`, (store) => write(release, store, ['fillAgain'])]),
  ),
  ...Object.fromEntries(
    WITH_SPLITS.map((release) => [`${release}-imports`, (store) => write(release, store, ['fillImports'])]),
  ),
  ...Object.fromEntries(
    WITH_OUTAGES.map((release) => [`${release}-outages`, (store) => write(release, store, ['fillOutages'])]),
  ),
  ...Object.fromEntries(
    WITH_MARKS.map((release) => [`${release}-marks`, (store) => write(release, store, ['fillMarks'])]),
  ),
  ...Object.fromEntries(
    WITH_KEY_LIMITS.map((release) => [`${release}-plans`, (store) => write(release, store, ['fillPlans'])]),
  ),
  ...Object.fromEntries(
    WITH_RECEIPTS.map((release) => [`${release}-letters`, (store) => write(release, store, ['fillLetters'])]),
  ),
  ...Object.fromEntries(WITH_ROUNDS.map((release) => [`${release}-round`, (store) => writeRound(release, store)])),
  ...Object.fromEntries(
    WITH_LETTER_FORMATS.map((release) => [`${release}-codecs`, (store) => write(release, store, ['fillCodecs'])]),
  ),
  ...Object.fromEntries(
    WITH_RATES_IN_SQL.map((release) => [`${release}-rates`, (store) => writeRates(release, store)]),
  ),
  ...Object.fromEntries(WITH_RETRIER.map((release) => [`${release}-retrier`, (store) => writeRetrier(release, store)])),
  ...Object.fromEntries(
    WITH_OVERRIDES.map((release) => [`${release}-overrides`, (store) => write(release, store, ['fillOverrides'])]),
  ),
  ...Object.fromEntries(
    WITH_DEADLINES.map((release) => [`${release}-deadlines`, (store) => write(release, store, ['fillDeadlines'])]),
  ),
  ...Object.fromEntries(
    WITH_DUE_RETRIES.map((release) => [`${release}-due-retries`, (store) => write(release, store, ['fillDueRetries'])]),
  ),
  ...Object.fromEntries(
    WITH_RETRY_MARKS.map((release) => [`${release}-retry-marks`, (store) => write(release, store, ['fillRetryMarks'])]),
  ),
  'c82831e8-unindexed': writeUnindexed,
  leftovers: writeLeftovers,
  '3bc13bf-runs': (store) => write('3bc13bf', store, ['fillShop']),
  async 'both-formats'(store, kind) {
    const sameIds = (...entries: string[][]) => (kind === 'redis' ? entries : [])
    const old = new Process(OLDEST, store, folder)
    await old.ask('add', 'both', [['old-1'], ['old-2'], ...sameIds(['same'], ['differs', 'older'])], {
      maxDeliveries: 7,
    })
    const entries = [['new-1'], ['new-2'], ...sameIds(['same'], ['differs', 'newer'])]
    await write('57a0385', store, ['add', 'both', entries])
    // On etcd the old process now deletes the two rows that it cannot read.
    await old.ask('hold', 'both').catch(() => {})
    await old.kill()
  },
}

const NAMES = Object.keys(WRITERS).filter((name) => !/-(retrier|unindexed)$/.test(name))
/** 57a0385 refused an old SQLite file, etcd has no workflows and got cursors with 9bc5c828, and PostgreSQL came with 55cebfad. */
const POSSIBLE: Record<Kind, string[]> = {
  sqlite: NAMES.filter((name) => name !== 'both-formats'),
  redis: [...NAMES, 'c82831e8-unindexed'],
  etcd: [
    ...NAMES.filter((name) => !/-(runs|turns|again|imports|outages|rates)$/.test(name)),
    ...WITH_KEY_LIMITS.map((release) => `${release}-imports`),
  ],
  postgres: [...NAMES, ...WITH_RETRIER.map((release) => `${release}-retrier`)].filter((name) =>
    [...WITH_CLOSURES, 'leftovers'].some((each) => name.startsWith(each)),
  ),
}

/**
 * A writer runs no code of today, so a second run shows only that the writer still works. The next release needs the writers of the
 * newest one, and those run again on one backend.
 */
const DUE = Object.entries(POSSIBLE).flatMap(([kind, names]) =>
  names
    .filter((name) => !existsSync(fileOf(name, kind)) || (kind === 'sqlite' && name.startsWith(NEWEST)))
    .map((name) => [kind, name]),
)

const isDue = (release: string) => DUE.some(([, name]) => name.startsWith(release) || !/^[\da-f]{7}/.test(name))
const { folder, remove } = await buildReleases([OLDEST, ...SAME_FORMAT].filter(isDue))
afterAll(remove)

it.each(DUE)('on %s, the releases can write the store %s', async (kind, name) => {
  const store = empty(kind)
  await WRITERS[name](store, kind)
  await keep(store, name, kind)
})
