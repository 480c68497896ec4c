/** The list and the details of an admin's page, on each store. */
import { InvalidOptionError, type PageState, type Queue, UnsupportedError } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it } from 'vitest'
import { memoryQueue, queueOn } from '../support/queues.ts'
import { startStores } from '../support/releases/stores/stores.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const HOUR_MS = 3_600_000
const stores = await startStores({ withPostgres: true })

/** Brings messages into a state, in their order. No other message may be ready. */
async function put(queue: Queue<string>, state: PageState, ids: string[]): Promise<void> {
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id, delayMs: state === 'delayed' ? HOUR_MS : 0 })))
  if (state === 'ready' || state === 'delayed') return
  for (const _ of ids) {
    const delivery = await queue.receive()
    if (state === 'dead') await delivery.deadLetter('no')
    if (state === 'finished') await delivery.ack()
  }
}

const payloadsOf = ({ items }) => items.map(({ payload }) => payload).join('')

describe.each(['memory', 'sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s', (kind) => {
  const hasHistory = kind !== 'etcd'
  /** Two objects of one queue, as two web servers have them. */
  function open(): Queue<string>[] {
    const memory = memoryBackend()
    const store = kind === 'memory' ? { backend: () => memory } : stores.empty(kind)
    return [1, 2].map(() => queueOn(store.backend(), hasHistory ? { history: {} } : {}, 'jöbs'))
  }

  it.for([
    ['ready', ['aß', 'cd', 'ef']],
    ['delayed', ['aß', 'cd', 'ef']],
    ['claimed', ['aß', 'cd', 'ef']],
    ['dead', ['fe', 'dc', 'ßa']],
    ...(hasHistory ? [['finished', ['fe', 'dc', 'ßa']]] : []),
  ])('two servers take turns at the pages of %s messages', async ([state, expected]) => {
    const queues = open()
    expect(await queues[0].peekPage({ state })).toEqual({ items: [], total: 0 })
    await put(queues[0], state, [...'aßcdef'])
    const pages: string[] = []
    let after: string | undefined
    do {
      const page = await queues[pages.length % 2].peekPage({ state, limit: 2, after })
      expect(page.total).toBe(6)
      pages.push(payloadsOf(page))
      after = page.next && encodeURIComponent(page.next)
    } while (after)
    expect(pages).toEqual(expected)
  })

  it('new deaths, and a retry or purge of the letters at its edge, do not shift the next page', async () => {
    const [queue] = open()
    await put(queue, 'dead', [...'abcdef'])
    const { next: after } = await queue.peekPage({ state: 'dead', limit: 2 })
    await queue.retry('e')
    await (await queue.receive()).deadLetter('again')
    await queue.deadLetters.purge('d')
    await put(queue, 'dead', ['g'])
    expect(payloadsOf(await queue.peekPage({ state: 'dead', after }))).toBe('cba')
    expect(payloadsOf(await queue.peekPage({ state: 'dead' }))).toBe('gefcba')
    await queue.deadLetters.purgeAll()
    expect(await queue.peekPage({ state: 'dead', after })).toEqual({ items: [], total: 0 })
  })

  it('get() gives the same times as the lists', async () => {
    const [queue, peer] = open()
    for (const state of [...(hasHistory ? ['finished'] : []), 'dead', 'claimed', 'delayed', 'ready']) {
      await put(queue, state, [state])
      const [{ enqueuedAt, dueAt, claimedAt, deadAt, endedAt = deadAt }] = (await peer.peekPage({ state })).items
      const times = Object.entries(await peer.get(state)).filter(([field]) => field.endsWith('At'))
      expect(Object.fromEntries(times), state).toEqual({ enqueuedAt, dueAt, claimedAt, endedAt })
    }
  })

  it('get() shows a requested cancel until the claim ends', async () => {
    const [queue, peer] = open()
    await queue.enqueue('a', { id: 'a' })
    const delivery = await queue.receive()
    expect(await peer.get('a')).not.toHaveProperty('cancelRequested')
    await peer.cancel('a')
    expect(await peer.get('a')).toMatchObject({ state: 'claimed', cancelRequested: true })
    await delivery.release()
    expect(await peer.get('a')).toMatchObject({ state: 'cancelled', endedAt: expect.any(Number) })
    expect(await peer.get('a')).not.toHaveProperty('cancelRequested')
  })
})

it('Redis shows a requested cancel also among more claims than get() searches', async () => {
  const queue = queueOn(stores.empty('redis').backend())
  await put(queue, 'claimed', [...Array(150).keys()].map(String))
  await queue.cancel('149')
  expect(await queue.get('149')).toMatchObject({ state: 'claimed', cancelRequested: true })
})

it('peekPage refuses a wrong option, and names it', async () => {
  const { queue, backend } = memoryQueue()
  await put(queue, 'dead', [...'ab'])
  const { next } = await queue.peekPage({ state: 'dead', limit: 1, after: null })
  const mistakes = [
    ['state', undefined],
    ['state', { state: 'failed' }],
    ['limit', { state: 'dead', limit: 101 }],
    ['offset', { state: 'dead', offset: 10 }],
    ['after', { state: 'ready', after: next }],
    ...['', 'b', 10, [next], next.slice(0, -2)].map((after) => ['after', { state: 'dead', after }]),
  ]
  for (const [field, options] of mistakes) await expect(queue.peekPage(options)).rejects.toThrow(`peekPage.${field}`)
  await expect(queueOn(backend).peekPage({ state: 'dead', after: next })).rejects.toThrow(InvalidOptionError)
})

it('a list that the driver cannot read is an error, and not an empty page', async () => {
  const { backend } = memoryQueue()
  const open = (name, owner) => Object.assign(memoryBackend().open(name, owner), { newestDeadLetters: undefined })
  await expect(queueOn({ ...backend, open }).peekPage({ state: 'dead' })).rejects.toThrow(UnsupportedError)
  const onEtcd = queueOn(stores.empty('etcd').backend())
  await expect(onEtcd.peekPage({ state: 'finished' })).rejects.toThrow(UnsupportedError)
})
