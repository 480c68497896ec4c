/** The payloads, the calls and the answers that the targets of `toQueue` see. */
import { collect, flatMapPayload, mergeMap, pipe, Queue, toQueue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { of } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { intercepted } from '../support/intercepted.js'
import { numbers, quiet, stopAt, upTo, wait } from '../support/pipelines.js'
import { listed } from '../support/splits/kit.js'

const EMPTY = { until: 'empty' } as const
const rowsOf = (queue, count: number) =>
  pipe(
    queue.source(EMPTY),
    flatMapPayload(() => upTo(count)),
  )
const payloadsIn = (queue) =>
  collect(
    pipe(
      queue.source(EMPTY),
      mergeMap(({ payload }) => payload, 1),
    ),
  )

/** A queue that notes the size of each call. `answer` takes the place of the call. */
function target(answer = (send, _size) => send(), options = {}) {
  const [sizes, store] = [[] as number[], memoryBackend()]
  const enqueue = (send, { length }) => sizes.push(length) && answer(send, length)
  return { sizes, store, to: new Queue('rows', { backend: intercepted({ enqueue }, store), ...options }) }
}

it('each queue of a list encodes the payload itself if one of them stores no JSON', () =>
  marbles(async (helpers) => {
    const codec = { name: 'tagged', encode: (n) => Buffer.from(`#${n}`), decode: (bytes) => `${Buffer.from(bytes)}` }
    const [{ queue }, queues] = [await numbers(helpers, 1), [target().to, target(undefined, { codec }).to]]
    await toQueue(queue.source(EMPTY), queues)
    expect(await Promise.all(queues.map(payloadsIn))).toEqual([[0], ['#0']])
  }))

describe.each([
  ['messages', (queue) => queue.source(EMPTY)],
  ['messages that are acked already', (queue) => queue.source({ ...EMPTY, autoAck: true })],
  ['parts', (queue) => rowsOf(queue, 1)],
])('the key of %s', (_, flowOf) => {
  it.each([
    ['is dropped by default', {}, (to) => to, undefined],
    ['stays with keepKey', { keepKey: true }, (to) => to, 'anna'],
    ['stays in a list of queues', { keepKey: true }, (to) => [target().to, to], 'anna'],
    ['stays with waitForRoom', { keepKey: true, waitForRoom: true }, (to) => to, 'anna'],
  ])('%s', (_, options, targetsOf, key) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('')
      for (const to of [target().to, new Queue('near', { backend: queue.backend })]) {
        await queue.enqueueAll([{ payload: 0, key: 'anna' }, { payload: 1 }])
        await toQueue(flowOf(queue), targetsOf(to), options)
        expect((await listed(to.peek())).map((message) => message.key)).toEqual([key, undefined])
      }
    }),
  )
})

it.each([
  ['messages', 40, (queue) => queue.source(EMPTY), 150, 8],
  ['parts', 1, (queue) => rowsOf(queue, 40), 90, 8],
  ['parts, with an Observable of lanes,', 1, (queue) => rowsOf(queue, 40), 90, of(8)],
])('moves each of 40 %s once, in eight lanes', (_, count, flowOf, boundMs, concurrency) =>
  marbles(async (helpers) => {
    const [{ queue }, { to }] = [await numbers(helpers, count), target((send) => wait(20).then(send))]
    await toQueue(flowOf(queue), to, ({ payload }) => wait(10).then(() => payload), { concurrency })
    expect(helpers.scheduler.now()).toBeLessThanOrEqual(boundMs)
    expect((await payloadsIn(to)).sort((one, other) => one - other)).toEqual(upTo(40))
  }),
)

it.each([{ concurrency: 0 }, { keepKey: 'yes' }])('refuses the option %o', async (options) => {
  const { to } = target()
  await expect(toQueue(to.source(), to, options)).rejects.toThrow(`toQueue.${Object.keys(options)[0]} must be`)
})

it('a call is full with the first part of its tenth message', () =>
  marbles(async (helpers) => {
    const [{ queue }, { to, sizes }] = [await numbers(helpers, 25), target((send) => wait(10).then(send))]
    await toQueue(rowsOf(queue, 2), to)
    expect([Math.max(...sizes), await to.size()]).toEqual([2 * 9 + 1, 50])
  }))

it('map gets the next part only when each queue of a list has taken the last', () =>
  marbles(async (helpers) => {
    const slow = { middleware: [{ enqueue: ({ entries }, next) => wait(5).then(() => next(entries)) }] }
    const [{ queue }, queues] = [await numbers(helpers, 1), [target().to, target(undefined, slow).to]]
    await toQueue(rowsOf(queue, 3), queues, () => helpers.scheduler.now())
    expect(await payloadsIn(queues[0])).toEqual([0, 5, 10])
  }))

it('middleware learns which parts of one call an earlier attempt has stored', () =>
  marbles(async (helpers) => {
    const statuses: string[] = []
    const enqueue = ({ entries }, next) => next(entries).then(([{ status }]) => void statuses.push(status))
    const [{ queue }, { to, sizes }] = [await numbers(helpers, 1), target(undefined, { middleware: [{ enqueue }] })]
    const map = ({ payload, attempt }) => (payload === 1 && attempt === 1 ? Promise.reject('down') : payload)
    await toQueue(
      pipe(
        queue.source({ until: 'idle' }),
        flatMapPayload(() => [0, 1]),
      ),
      to,
      map,
      quiet,
    )
    expect([sizes, statuses]).toEqual([
      [1, 2],
      ['enqueued', 'duplicate', 'enqueued'],
    ])
  }))

it('the calls follow a bound that another process has set meanwhile', () =>
  marbles(async (helpers) => {
    const [{ queue }, { to, sizes, store }] = [await numbers(helpers, 1), target()]
    await to.size()
    await new Queue('rows', { backend: store }).configure({ limits: { maxLength: 40 } })
    await wait(5_000)
    await toQueue(rowsOf(queue, 9), to)
    expect(sizes).toEqual([5, 4])
  }))

describe('with waitForRoom', () => {
  const waitForRoom = true

  it('parts go one by one after a refusal that is not about room', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const { to, sizes } = target((send, size) => (size > 1 ? Promise.reject(new Error('no')) : send()))
      await toQueue(rowsOf(queue, 5), to, { waitForRoom })
      expect([sizes, await payloadsIn(to)]).toEqual([[5, 1, 1, 1, 1, 1], upTo(5)])
    }))

  it('a move within one backend is a single settlement', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const [to, before] = [new Queue('next', { backend: queue.backend }), queue.backend.calls.length]
      await toQueue(queue.source(EMPTY), to, { waitForRoom })
      const writes = queue.backend.calls.slice(before).filter((verb) => ['enqueue', 'settle'].includes(verb))
      expect([writes, await payloadsIn(to)]).toEqual([['settle'], [0]])
    }))

  it.each([
    ['its own', (queue) => queue.backend],
    ['another', () => memoryBackend()],
  ])(
    'a message that is cancelled while it waits for a queue on %s backend is not moved, and does not fail',
    (_, backendOf) =>
      marbles(async (helpers) => {
        const [{ queue }, onFailure] = [await numbers(helpers, 1), vi.fn()]
        const to = new Queue('next', { backend: backendOf(queue), limits: { maxLength: 1 } })
        await to.enqueue(9)
        void wait(20).then(() => queue.cancel('0'))
        void wait(20_000).then(() => to.purge())
        await toQueue(queue.source(), to, { waitForRoom, onFailure, signal: stopAt(21_000) })
        expect([(await queue.explain('0')).state, await to.size(), onFailure.mock.calls]).toEqual(['cancelled', 0, []])
      }),
  )
})
