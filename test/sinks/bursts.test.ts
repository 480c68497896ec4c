/** The sizes and the instants of the calls with which `toQueue` stores the parts of one message. */
import { catchAbortError } from 'abort-controller-x'
import { flatMapPayload, Queue, toQueue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { intercepted } from '../support/intercepted.ts'
import { numbers, quiet, stopAt, upTo, wait } from '../support/pipelines.ts'

const TEN_BYTES = '12345678'
const FORTY = { maxLength: 40 }
/** Each takes an eighth of the free room of a queue for 40 parts. Together they have 26 parts. */
const BURSTS = [5, 4, 3, 3, 3, 2, 2, 2, 2]

const fill = (count: number) => (rows) => rows.enqueueAll(upTo(count).map(() => ({ payload: TEN_BYTES })))

/** Moves `count` parts. `before` gets the target on a connection of its own, and `read` answers each question about the room. */
async function move(
  count: number,
  limits,
  { callMs = 10, before, read = (send) => send(), stopMs = 50_000, row = TEN_BYTES, ...options } = {},
) {
  const seen = { sizes: [], instants: [], reads: 0, endedAt: 0 }
  await marbles(async (helpers) => {
    const [{ queue }, store] = [await numbers(helpers, 1, { maxDeliveries: 1 }), memoryBackend()]
    const enqueue = (send, { length }) => {
      seen.sizes.push(length)
      seen.instants.push(helpers.scheduler.now())
      return wait(callMs).then(send)
    }
    const stats = (send) => ++seen.reads && read(send)
    const rows = new Queue('rows', { backend: intercepted({ enqueue, stats, usedBytes: stats }, store), limits })
    await before?.(new Queue('rows', { backend: store, limits }))
    const parts = queue.source({ until: 'empty' }).pipe(flatMapPayload(() => Array(count).fill(row)))
    await toQueue(parts, rows, { signal: stopAt(stopMs), ...quiet, ...options }).catch(catchAbortError)
    seen.endedAt = helpers.scheduler.now()
  })
  return seen
}

describe('near the bound', () => {
  /** The queue has a message of another writer, and room for 40 parts. */
  const share = (count: number, scene = {}, limits: object = { maxLength: 41 }) =>
    move(count, limits, { before: fill(1), ...scene })
  const makeRoomAt = (ms: number) => (rows) => {
    void wait(ms).then(() => rows.purge().then(() => fill(1)(rows)))
    return fill(1)(rows)
  }
  const singles = Array(8).fill(1)

  it.each([
    { maxLength: 41 },
    { maxBytes: 410 },
    { maxLength: 41, maxBytes: 4_000 },
    { maxLength: 400, maxBytes: 410 },
    { maxLength: 41, whenFull: 'dropOldest' },
  ])('of %j, parts wait for as long as single calls would have taken, and then go one by one', async (limits) => {
    const { sizes, instants } = await share(34, {}, limits)
    expect([sizes, instants[9]]).toEqual([[...BURSTS, ...singles], 9 * 10 + 27 * 10])
  })

  it('the wait takes ten seconds at most', async () => {
    expect((await share(34, { callMs: 512 })).instants[9]).toBe(9 * 512 + 10_000)
  })

  it('the last parts do not wait if they leave seven places free', async () => {
    expect((await share(33)).instants[9]).toBe(90)
  })

  it('a writer that has the queue to itself takes half the room, and then all that fits', async () => {
    expect((await move(40, FORTY)).sizes).toEqual([5, 17, 9, 9])
  })

  it('new room is noticed within 5 ms', async () => {
    const { sizes, instants } = await share(34, { before: makeRoomAt(152) })
    expect([sizes, instants[9]]).toEqual([[...BURSTS, 5, 3], 155])
  })

  it('a second wait spends only the calls that were saved since the first', async () => {
    const { sizes, instants } = await share(60, { before: makeRoomAt(358) })
    // A burst costs two calls, because it reads the room.
    expect([sizes, instants[18]]).toEqual([[...BURSTS, ...BURSTS, ...singles], 360 + 90 + (26 - 2 * 9) * 10])
  })

  it('the messages of another writer count as saved calls, each as long as a read', async () => {
    const before = (rows) => wait(100).then(() => fill(28)(rows))
    const { instants } = await move(6, FORTY, { before, read: (send) => wait(2).then(send) })
    expect(instants[0]).toBe(100 + 28 * 2 + 2)
  })

  it.each([
    ['a burst', 15, 2, 20],
    ['the wait', 152, 9, 155],
  ])('a stop during %s begins no further call', async (_, stopMs, calls, endedAt) => {
    expect(await share(34, { stopMs })).toMatchObject({ sizes: BURSTS.slice(0, calls), endedAt })
  })
})

it.each([
  ['500 parts at most', 502, {}, {}, [500, 2], 0],
  ['256 KiB at most', 6, {}, { row: 'x'.repeat(64 * 1_024 - 2) }, [4, 2], 0],
  ['a lone part without a look at the room', 1, FORTY, {}, [1], 0],
  ['all parts that fit after one look', 5, FORTY, {}, [5], 1],
  ['one part if the room is unknown', 2, FORTY, { read: () => Promise.reject(new Error('no')) }, [1, 1], 1],
  ['one part if the queue is full, and none follows the refusal', 3, FORTY, { before: fill(40) }, [1], 1],
  [
    'one part while a queue that drops has room',
    2,
    { ...FORTY, whenFull: 'dropOldest' },
    { before: fill(39) },
    [1, 1],
    1,
  ],
  [
    'one part after another writer has taken the room of a burst',
    3,
    FORTY,
    { before: (rows) => void wait(5).then(() => fill(39)(rows)) },
    [3, 1, 1],
    1,
  ],
])('a call takes %s', async (_, count, limits, scene, sizes, reads) => {
  expect(await move(count, limits, scene)).toMatchObject({ sizes, reads })
})

it('messages in flight take room too', async () => {
  const before = (rows) =>
    fill(16)(rows).then(() => void rows.work(() => wait(99), { concurrency: 8, signal: stopAt(50) }))
  expect((await move(5, FORTY, { before: (rows) => before(rows).then(() => wait(1)) })).sizes).toEqual([3, 2])
})

it('with waitForRoom, a call shrinks to a quarter after a refusal, and doubles after a success', async () => {
  const { sizes } = await move(16, { maxLength: 10 }, { waitForRoom: true, stopMs: 75 })
  expect(sizes).toEqual([16, 4, 8, 2, 4, 6, 2, 1])
})

it.each([
  [3, 5_000],
  [6, 5_000],
  [6, 4_000],
])('the bursts of %i workers leave room in %i bytes for the large rows of the others', (workers, maxBytes) =>
  marbles(async (helpers) => {
    const [store, limits] = [memoryBackend(), { maxBytes }]
    const roundTrip = (send) =>
      wait(2)
        .then(send)
        .finally(() => wait(2))
    const backend = intercepted({ enqueue: roundTrip, usedBytes: roundTrip }, store)
    const split = flatMapPayload(() => upTo(100).map((index) => 'x'.repeat(index % 20 === 19 ? 500 : 20)))
    const importFile = async () => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      await toQueue(queue.source({ until: 'empty' }).pipe(split), new Queue('rows', { backend, limits }), quiet)
    }
    const rows = new Queue('rows', { backend: store, limits })
    const saving = rows.work(() => wait(3), { concurrency: workers, signal: stopAt(1_000) })
    await Promise.all(upTo(workers).map(importFile))
    expect((await saving).acked).toBe(100 * workers)
  }),
)
