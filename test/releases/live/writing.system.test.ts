/** Lets the releases write the stores in `stores/written`. Writes only the missing ones: a written store never changes. */
import { existsSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { fileOf, KINDS, type Kind, type Store, startStores } from '../stores/stores.js'
import { Process } from './process.js'
import { OLDEST, SAME_FORMAT, TODAY } from './releases.js'

const { empty } = await startStores({ withPostgres: true })

/** Runs tasks in a process of a release, and kills it with all its claims. */
async function write(release: string, store: Store, ...tasks: [string, ...unknown[]][]): Promise<void> {
  const process = new Process(release, store)
  for (const task of tasks) await process.ask(...task)
  await process.kill()
}

async function keep(store: Store, name: string, kind: Kind): Promise<void> {
  const text = await store.dump()
  expect(text).toContain('millrace')
  if (!existsSync(fileOf(name, kind))) writeFileSync(fileOf(name, kind), text)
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
    SAME_FORMAT.map((release) => [
      release,
      (store, kind) => write(release, store, ...(kind === 'etcd' ? [] : [['fillLimitsAndTopics']]), ['fill']),
    ]),
  ),
  '3bc13bf-runs': (store) => write('3bc13bf', store, ['fillShop']),
  async 'both-formats'(store, kind) {
    const sameIds = (...entries: string[][]) => (kind === 'redis' ? entries : [])
    const old = new Process(OLDEST, store)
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

/** 57a0385 refused an old SQLite file, and etcd has no workflows. */
const IMPOSSIBLE = { sqlite: 'both-formats', etcd: '3bc13bf-runs' }

describe.each(KINDS)('on %s', (kind) => {
  const names = Object.keys(WRITERS).filter((name) => name !== IMPOSSIBLE[kind])
  it.each(names)('the releases can write the store %s', async (name) => {
    const store = empty(kind)
    await WRITERS[name](store, kind)
    await keep(store, name, kind)
  })
})

it('this release can write the store format-1 on postgres', async () => {
  const store = empty('postgres')
  await write(TODAY, store, ['fillLimitsAndTopics'], ['fillTransactions'], ['fill'])
  await keep(store, 'format-1', 'postgres')
})
