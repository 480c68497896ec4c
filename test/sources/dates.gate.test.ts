/** Each store takes a `runAt` as an instant. The rules of the engine are in `test/queue/run-at.test.ts`. */
import { type Backend, Topic } from 'millrace'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { STORES, type Store } from '../support/differential/stores.ts'
import { queueOn } from '../support/queues.ts'
import { ignorePostgresStalls } from '../support/servers/postgres/stalls.ts'

ignorePostgresStalls()

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
const realNow = Date.now
const listed = (queue, field = 'payload') => Array.fromAsync(queue.peek(), (message) => message[field])

function setDate(now: () => number): void {
  const spy = vi.spyOn(Date, 'now').mockImplementation(now)
  onTestFinished(() => spy.mockRestore())
}

describe.each(Object.keys(STORES))('on %s', (name) => {
  let store: Store
  let backend: Backend
  beforeAll(async () => {
    store = await STORES[name]()
    backend = store.client()
  })
  afterAll(async () => {
    await backend.close()
    await store.stop()
  })
  const open = (options = {}) => queueOn<unknown>(backend, { leaseMs: HOUR_MS, ...options })
  /** Memory has no clock but that of its process. */
  const hasOwnClock = name !== 'memory'

  it('messages for one date keep their order, whatever call stores them', async () => {
    const [queue, runAt] = [open(), realNow() + HOUR_MS]
    for (const n of range(12)) await queue.enqueue(n, { runAt, id: `${99 - n}`, ifExists: n % 3 ? 'keep' : 'again' })
    await queue.cancel('88')
    await queue.enqueueAll([
      { payload: 12, runAt },
      { payload: 'twice', id: '99' },
      { payload: 13, runAt },
    ])
    await Promise.all([14, 15].map((n) => queue.enqueue(n, { runAt })))
    expect(await listed(queue)).toEqual(range(16).toSpliced(11, 1))
    expect(new Set(await listed(queue, 'dueAt')).size).toBe(1)
  })

  it('an ordered key gets them in order, also those that are enqueued while the date passes', async () => {
    const queue = open({ perKey: { concurrency: 1 } })
    await queue.size()
    const runAt = realNow() + 30
    let [count, late] = [0, 0]
    for (; late < 3; late += Number(realNow() > runAt)) await queue.enqueue(count++, { runAt, key: 'k' })
    await expect.poll(async () => (await queue.stats()).delayed).toBe(0)
    expect(await listed(queue)).toEqual(range(count))
  })

  it('a group of a topic gets them in order', async (context) => {
    if (!backend.features.topics) context.skip()
    await using topic = new Topic('news', { backend })
    const [group, runAt] = [await topic.group('mail'), realNow() + HOUR_MS]
    for (const n of range(12)) await topic.publish(n, { runAt })
    expect(await listed(group)).toEqual(range(12))
    expect(new Set(await listed(group, 'dueAt')).size).toBe(1)
  })

  it('a follow-up keeps its date', async () => {
    const [queue, runAt] = [open(), realNow() + HOUR_MS]
    await queue.enqueue('old', { id: 'a' })
    const delivery = await queue.receive()
    await queue.enqueue('first', { runAt })
    await queue.enqueue('new', { id: 'a', runAt, ifExists: 'again' })
    await delivery.ack()
    await queue.enqueue('last', { runAt })
    expect(await listed(queue)).toEqual(['first', 'new', 'last'])
  })

  it('maxDelayMs cuts the wait for a date short', async () => {
    const queue = open()
    await queue.enqueue('a', { id: 'a', runAt: realNow() + 9 * HOUR_MS, maxDelayMs: HOUR_MS })
    expect(((await queue.explain('a')).dueAt - realNow()) / HOUR_MS).toBeCloseTo(1, 1)
  })

  it.runIf(hasOwnClock).each([2, -2])('a clock that is %i minutes off does not move the date', async (minutes) => {
    const [queue, runAt] = [open(), realNow() + HOUR_MS]
    setDate(() => realNow() + minutes * MINUTE_MS)
    await queue.enqueue('a', { runAt })
    expect(await listed(queue, 'dueAt')).toEqual([runAt])
  })

  it('"now" is ready at once, also if the clock of the store is behind', async () => {
    const queue = open()
    setDate(() => realNow() + 2 * MINUTE_MS)
    await queue.enqueue('a', { runAt: Date.now() })
    expect(await queue.tryTake()).toBe('a')
  })

  it.each([2020, 2090])('under a fake date in %i, a message waits as long as the test expects', async (year) => {
    const queue = open()
    setDate(() => Date.UTC(year, 0))
    await queue.enqueue('a', { runAt: new Date(Date.now() + HOUR_MS) })
    const [dueAt] = await listed(queue, 'dueAt')
    expect((dueAt - realNow()) / HOUR_MS).toBeCloseTo(1, 1)
  })

  it.runIf(name === 'redis')(
    'thousands for one date keep their order, and a retry makes the last one arrive now',
    async () => {
      const [queue, runAt] = [open(), realNow() + HOUR_MS]
      for (const from of [0, 2_100])
        await queue.enqueueAll(range(2_100).map((n) => ({ payload: from + n, id: `${9_999 - from - n}`, runAt })))
      await queue.cancel(`${9_999 - 4_095}`)
      await queue.enqueue('last', { id: '0', runAt })
      expect(await listed(queue)).toEqual([...range(4_200).toSpliced(4_095, 1), 'last'])
      await queue.retry('0')
      await queue.enqueue('next')
      expect([await queue.tryTake(), await queue.tryTake()]).toEqual(['last', 'next'])
    },
  )
})
