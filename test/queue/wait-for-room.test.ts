/** `enqueue` and `enqueueAll` with `waitForRoom`, with a round trip in virtual time. */
import { Queue, QueueFullError, type QueueOptions, Topic } from 'millrace'
import { faultyBackend, type MarbleHelpers, marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { stopAt, upTo, wait, worker } from '../support/pipelines.ts'

const waitForRoom = true

function bounded({ testQueue }: MarbleHelpers, options: Partial<QueueOptions<unknown>>) {
  const backend = faultyBackend(testQueue('', undefined, { latencies: { enqueue: '-s-r' } }).backend)
  const enqueues = () => backend.calls.filter((verb) => verb === 'enqueue').length
  return { queue: new Queue('rows', { backend, ...options }), backend, enqueues }
}

/** The name of the error with which a call rejects within `ms`. */
const errorWithin = (ms: number, call: Promise<unknown>) => Promise.race([call.catch(({ name }) => name), wait(ms)])

it.each([{ maxLength: 3 }, { maxBytes: 3 }])('a small call does not overtake a large one at %o', (limits) =>
  marbles(async (helpers) => {
    const [{ queue }, work] = [bounded(helpers, { limits }), worker(20)]
    const calls = [[0, 1], [2, 3, 4], [5]].map((rows) => rows.map((payload) => ({ payload })))
    const storing = calls.map((entries) => queue.enqueueAll(entries, { waitForRoom }))
    await Promise.all([...storing, queue.work(work, { signal: stopAt(1_000) })])
    expect(work.done).toEqual(upTo(6))
  }),
)

it('a full key blocks no other key, also after the whole queue was full', () =>
  marbles(async (helpers) => {
    const { queue } = bounded(helpers, { perKey: { maxLength: 1 }, limits: { maxLength: 2 } })
    await queue.enqueueAll([{ payload: 0 }, { payload: 0 }])
    const stored: string[] = []
    const calls = [...'ab'].map((key) => queue.enqueue(1, { key, waitForRoom }).then(() => stored.push(key)))
    await wait(100)
    await Promise.all([queue.purge(), queue.enqueue(0, { key: 'a' })])
    await wait(1_000)
    expect(stored).toEqual(['b'])
    await Promise.all([queue.purge(), ...calls])
    expect(stored).toEqual(['b', 'a'])
  }))

it('one call polls a full queue however many keys wait, and a new key comes last', () =>
  marbles(async (helpers) => {
    const [{ queue, enqueues }, work] = [bounded(helpers, { limits: { maxLength: 1 } }), worker(1)]
    const enqueue = (n: number) => queue.enqueue(n, { key: `${n}`, waitForRoom })
    const calls = upTo(10).map(enqueue)
    const before = await wait(1_000).then(enqueues)
    expect((await wait(2_000).then(enqueues)) - before).toBe(4)
    await Promise.all([...calls, queue.work(work, { signal: stopAt(1_000) }), wait(10).then(() => enqueue(10))])
    expect(work.done).toEqual(upTo(11))
  }))

it.each([{ limits: { maxLength: 2 } }, { limits: { maxBytes: 2 } }, { perKey: { maxLength: 2 } }])(
  'a batch that can never fit into %o rejects, and says why',
  (options) =>
    marbles(async (helpers) => {
      const entries = upTo(3).map((payload) => ({ payload, key: 'a' }))
      const storing = bounded(helpers, options).queue.enqueueAll(entries, { waitForRoom })
      await expect(storing).rejects.toThrow('is 2. This call alone needs 3. Split it into smaller calls')
    }),
)

it('a batch waits if only other keys and repeated ids make it larger than the bound of a key', () =>
  marbles(async (helpers) => {
    const { queue } = bounded(helpers, { perKey: { maxLength: 1 } })
    await queue.enqueue(0, { key: 'a' })
    const entries = [...'aab'].map((key) => ({ payload: 1, key, id: key }))
    const [stored] = await Promise.all([queue.enqueueAll(entries, { waitForRoom }), wait(50).then(() => queue.take())])
    expect(stored.map(({ status }) => status)).toEqual(['enqueued', 'duplicate', 'enqueued'])
  }))

it('an abort ends a wait at once and stores nothing, and the next call goes on', () =>
  marbles(async (helpers) => {
    const { queue } = bounded(helpers, { limits: { maxLength: 1 } })
    await queue.enqueue('old')
    const aborted = [900, 800].map((ms) => errorWithin(ms + 1, queue.enqueue(ms, { waitForRoom, signal: stopAt(ms) })))
    const last = queue.enqueue('last', { waitForRoom })
    expect(await Promise.all(aborted)).toEqual(['AbortError', 'AbortError'])
    expect([await queue.take(), await last.then(() => queue.take())]).toEqual(['old', 'last'])
  }))

it('a close ends all waits at once', () =>
  marbles(async (helpers) => {
    const { queue } = bounded(helpers, { limits: { maxLength: 1 } })
    await queue.enqueue('old')
    const calls = [...'aab'].map((key) => errorWithin(801, queue.enqueue(0, { key, waitForRoom })))
    await wait(800).then(() => queue.close())
    expect(await Promise.all(calls)).toEqual(Array(3).fill('ClosedError'))
  }))

it('middleware runs once, and the payload is stored as it was at the call', () =>
  marbles(async (helpers) => {
    let passes = 0
    const enqueue = ({ entries }, next) => wait(++passes).then(() => next(entries))
    const { queue } = bounded(helpers, { limits: { maxLength: 1 }, middleware: [{ enqueue }] })
    await queue.enqueue('old')
    const payload = ['new']
    const storing = queue.enqueue(payload, { waitForRoom })
    payload.pop()
    await Promise.all([storing, wait(100).then(() => queue.take())])
    expect([await queue.take(), passes]).toEqual([['new'], 2])
  }))

it('a QueueFullError of a middleware rejects the call, and blocks no later one', () =>
  marbles(async (helpers) => {
    const refusal = new QueueFullError('audit', 'maxBytes', 1)
    const enqueue = ({ entries }, next) => (entries[0].payload ? next(entries) : Promise.reject(refusal))
    const { queue } = bounded(helpers, { middleware: [{ enqueue }] })
    await expect(queue.enqueue(0, { waitForRoom })).rejects.toBe(refusal)
    expect(await Promise.race([queue.enqueue(1, { waitForRoom }), wait(10)])).toMatchObject({ status: 'enqueued' })
  }))

it('is refused where it would have no effect', () =>
  marbles(async (helpers) => {
    const { queue, backend } = bounded(helpers, {})
    await expect(queue.enqueue(0, { waitForRoom: 500 })).rejects.toThrow('enqueue.waitForRoom')
    await expect(queue.enqueueAll([{ payload: 0, waitForRoom }])).rejects.toThrow('waitForRoom')
    await expect(new Topic('news', { backend }).publish(0, { waitForRoom })).rejects.toThrow('waitForRoom')
  }))
