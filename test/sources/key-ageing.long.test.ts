/** `ageing` beside `perKey`, as a worker and an operator meet it on each store. */
import { InvalidOptionError, merge, mergeMap, pipe, Queue, runWorker, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { afterAll, describe, expect, it } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { STORES, type StoreName } from '../support/differential/stores.ts'

const ageing = { stepMs: 3_600_000 }
const MAX_SORTED: Partial<Record<StoreName, number>> = { etcd: 500, redis: 20_000 }

describe.each(Object.keys(STORES) as StoreName[])('on %s', async (name) => {
  const store = await STORES[name]()
  const backend = store.client()
  afterAll(() => backend.close().then(store.stop))

  it.each([true, false])('a bulk message starts within one round of a flood (isolateKeys: %s)', async (isolateKeys) => {
    await using queue = new Queue<string>(`flood-${isolateKeys}`, { backend, perKey: {}, ageing })
    await queue.enqueueAll(range(30).map(() => ({ payload: 'urgent', key: 'anna' })))
    const [started, stop] = [[] as string[], new AbortController()]
    await queue.runWorker(
      async ({ payload }) => {
        started.push(payload)
        await queue.enqueue('urgent', { key: 'anna' })
        if (started.length === 5) await queue.enqueue('bulk', { key: 'ben', priority: 9 })
        if (started.length === 10) stop.abort()
      },
      { concurrency: 1, isolateKeys, signal: stop.signal },
    )
    expect(started.slice(5, 7)).toEqual(['urgent', 'bulk'])
  })

  it('a worker starts a code during a newsletter, after one more newsletter', async () => {
    await using queue = new Queue<string>('newsletter', { backend, perKey: {}, ageing })
    await queue.enqueueAll(range(100).map((n) => ({ payload: 'news', key: `customer ${n}`, priority: 5 })))
    const [started, stop] = [[] as string[], new AbortController()]
    await queue.runWorker(
      async ({ payload }) => {
        if (started.push(payload) === 5) await queue.enqueue('code', { key: 'customer 0' })
        if (started.length === 7) stop.abort()
      },
      { concurrency: 1, signal: stop.signal },
    )
    expect(started[6]).toBe('code')
  })

  it.runIf(backend.features.topics)('a code that is published to a topic joins the round of a group', async () => {
    await using topic = new Topic<string>('announcements', { backend })
    const group = await topic.group('mail', { perKey: {}, ageing })
    for (const key of 'abcd') await topic.publish('news', { key, priority: 5 })
    await group.take()
    await topic.publish('code', { key: 'e' })
    expect([await group.take(), await group.take()]).toContain('code')
  })

  const max = MAX_SORTED[name]
  if (!max) return
  it.each([1, max])(`sorts ${max} messages of %i keys, and names the way out for more`, async (keys) => {
    await using queue = new Queue<string>(`deep-${keys}`, { backend, perKey: {} })
    const entries = range(max).map((n) => ({ payload: 'x'.repeat(700), key: `key ${n % keys}`, priority: n % 3 }))
    for (let from = 0; from < max; from += 250) await queue.enqueueAll(entries.slice(from, from + 250))
    const { id } = await queue.enqueue('one too many')
    await expect(queue.configure({ ageing })).rejects.toMatchObject({
      name: 'UnsupportedError',
      message: expect.stringContaining('drain the queue, and then call configure({ ageing }). Or use a new queue'),
    })
    await queue.cancel(id)
    await queue.configure({ ageing })
    await queue.take()
    expect(await queue.stats()).toMatchObject({ ready: max - 1, limited: 0 })
  })

  it.each([
    ['ageing', ageing],
    ['perKey', {}],
    ['rate', { limit: 1_000, perMs: 1, perKey: true }],
  ])('a deploy that adds %s to a long queue gets out as its error says', async (option, value) => {
    const name = `deploy-${option}`
    await using old = new Queue<number>(name, { backend })
    for (const _ of range(max / 250 + 1)) await old.enqueueAll(range(250).map((payload) => ({ payload })))

    await using deployed = new Queue<number>(name, { backend, [option]: value })
    const way = `If new Queue() has the option ${option}, remove it. Let the workers drain the queue, and then call configure({ ${option} })`
    await expect(deployed.enqueue(0)).rejects.toThrow(way)
    await expect(deployed.runWorker(() => {})).rejects.toThrow(way)

    await using repaired = new Queue<number>(name, { backend })
    const [stop, drained] = [new AbortController(), new Set<string>()]
    const drain = ({ id }: { id: string }) => {
      if (drained.add(id).size === 250) stop.abort()
    }
    await repaired.runWorker(drain, { concurrency: 1, signal: stop.signal })
    await repaired.configure({ [option]: value })
    await using again = new Queue<number>(name, { backend, [option]: value })
    await again.enqueue(0)
    expect((await again.stats()).ready).toBe(max + 250 - drained.size + 1)
  })
})

it('a code in a queue of its own goes first, although its key has had its turn', async () => {
  const backend = memoryBackend()
  await using codes = new Queue<string>('codes', { backend, perKey: {} })
  await using newsletters = new Queue<string>('newsletters', { backend, perKey: {} })
  await newsletters.enqueueAll(range(600).map((n) => ({ payload: 'news', key: `customer ${n % 300}` })))
  const [started, stop, lanes] = [[] as string[], new AbortController(), 16]
  async function send({ payload }: { payload: string }) {
    if (started.push(payload) === 50) await codes.enqueue('code', { key: 'customer 0' })
    if (started.length === 600) stop.abort()
  }
  const jobs = merge([codes.source(), [newsletters.source(), { priority: 1 }]])
  await runWorker(pipe(jobs, mergeMap(send, { concurrency: lanes, timeoutMs: 60_000 })), { signal: stop.signal })
  expect(started.slice(50, 50 + 2 * lanes)).toContain('code')
})

it('a backend without the flag keyAgeing refuses the two options together', () => {
  const backend = memoryBackend()
  Object.assign(backend, { features: { ...backend.features, keyAgeing: undefined } })
  expect(() => new Queue('q', { backend, perKey: {}, ageing })).toThrow(InvalidOptionError)
})
