import assert from 'node:assert/strict'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import type { Queue } from '../../src/queue.ts'
import { type Bench, type Concern, having, scenario } from '../kit.ts'
import { nextNow } from '../steps.ts'
import { range } from '../wait.ts'

const HOUR_MS = 3_600_000
/** Another key begins with this one. */
const KEY = 'a"\\é'

async function idsOf(queue: Queue<string>, filter: object = {}): Promise<string[]> {
  const ids: string[] = []
  for await (const { id } of queue.peek({ key: KEY, ...filter })) ids.push(id)
  return ids
}

const VARIANTS: readonly (readonly [string, Partial<QueueOptions<string>>, ReturnType<typeof having>?])[] = [
  ['without perKey', {}],
  ['with perKey', { perKey: {} }, having('claimLimits')],
  ['with perKey and ageing', { perKey: {}, ageing: { stepMs: HOUR_MS, cap: 9 } }, having('keyAgeing')],
]

export const listingAKey: Concern = {
  name: 'listing a key',
  scenarios: VARIANTS.flatMap(([variant, options, needs]) => [
    scenario(`${variant}, peek lists the messages of one key as they move`, (bench) => follows(bench, options), needs),
    scenario(`${variant}, the pages of one key have each message once`, (bench) => pagesThrough(bench, options), needs),
  ]),
}

async function follows(bench: Bench, options: Partial<QueueOptions<string>>): Promise<void> {
  const queue = bench.queue({ leaseMs: HOUR_MS, ...options })
  const add = (id: string, more = {}) => queue.enqueue(id, { id, key: KEY, ...more })
  await add('claimed')
  const delivery = await nextNow(queue)
  await add('later', { delayMs: 3 * HOUR_MS })
  await add('low', { priority: 5 })
  await add('high')
  for (const delayMs of [0, HOUR_MS]) {
    await queue.enqueue('other', { key: `${KEY}b`, delayMs })
    await queue.enqueue('none', { delayMs })
  }
  assert.deepEqual(await idsOf(queue), ['high', 'low', 'later', 'claimed'])
  assert.deepEqual(await idsOf(queue, { limit: 3 }), ['high', 'low', 'later'])

  await add('sooner', { delayMs: 2 * HOUR_MS })
  await add('cancelled', { delayMs: HOUR_MS })
  await queue.cancel('cancelled')
  await delivery.requeue({ delayMs: HOUR_MS })
  assert.deepEqual(await idsOf(queue, { state: 'delayed' }), ['claimed', 'sooner', 'later'])
  await add('sooner', { delayMs: 4 * HOUR_MS, ifExists: 'replace' })
  await add('later', { key: 'other', delayMs: HOUR_MS, ifExists: 'replace' })
  assert.deepEqual(await idsOf(queue, { state: 'delayed' }), ['claimed', 'sooner'])
  assert.deepEqual(await idsOf(queue, { key: 'nobody' }), [])
}

async function pagesThrough(bench: Bench, options: Partial<QueueOptions<string>>): Promise<void> {
  const queue = bench.queue(options)
  for (const [state, delayMs] of [
    ['ready', 0],
    ['delayed', HOUR_MS],
  ] as const) {
    const entries = range(18).map((at) => ({ id: state + at, payload: 'a', key: at % 3 ? 'other' : KEY, delayMs }))
    await queue.enqueueAll(entries)
    const pages: [string[], number][] = []
    let after: string | undefined
    do {
      const { items, total, next } = await queue.peekPage({ state, key: KEY, limit: 3, after })
      pages.push([items.map(({ id }) => id), total])
      after = next
    } while (after)
    const expected = [
      [0, 3, 6],
      [9, 12, 15],
    ].map((page) => [page.map((at) => state + at), 6])
    assert.deepEqual(pages, expected)
  }
}
