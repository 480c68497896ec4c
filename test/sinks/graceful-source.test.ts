/** A source that has the options of `gracefulShutdown()`, without a sink. */
import { abortable } from 'abort-controller-x'
import { type Delivery, handle, merge, mergeMap, Outage, pipe, Queue, run, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { programOf } from '../support/examples/recipes/excerpt.ts'
import { wait } from '../support/pipelines.ts'

function abortAt(frame: number | undefined): AbortSignal {
  const controller = new AbortController()
  if (frame !== undefined) void wait(frame).then(() => controller.abort())
  return controller.signal
}

const shutdownAt = (first?: number, second?: number, drainMs = 1_000) => ({
  signal: abortAt(first),
  killSignal: abortAt(second),
  drainMs,
})

const ship = ({ signal }: Delivery<unknown>) => abortable(signal, wait(100))

async function loop(flow: AsyncIterable<Delivery<unknown>>): Promise<void> {
  for await (const order of flow) await ship(order).then(() => order.ack(), order.fail)
}

const subscribe = (flow: rx.Observable<unknown>) => flow.forEach(() => {})

describe.each([
  ['a loop', loop],
  ['a loop over a merge', (source) => loop(merge([source]))],
  ['a subscriber', (source) => subscribe(pipe(source, mergeMap(ship, 1)))],
  ['a subscriber with handle', (source) => subscribe(source.pipe(rx.concatMap(handle(ship))))],
  ['a sink', (source) => run(pipe(source, mergeMap(ship, 1)))],
])('%s', (_, consume) => {
  it.each([
    { does: 'finishes its message at the first signal', at: [10], endsAt: 100, left: ['b'] },
    { does: 'releases its message after the drain', at: [10, undefined, 20], endsAt: 30, left: ['a', 'b'] },
    { does: 'releases its message at the second signal', at: [10, 20], endsAt: 20, left: ['a', 'b'] },
    { does: 'obeys a killSignal that comes alone', at: [undefined, 20], endsAt: 20, left: ['a', 'b'] },
    { does: 'ends at once while it is idle', at: [500], endsAt: 500, left: [] },
  ])('$does, and ends without an error', ({ at, endsAt, left }) =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue('(ab)')
      await consume(queue.source(shutdownAt(...at)))
      expect(scheduler.frame).toBe(endsAt)
      expect(queue.inspect().messages).toMatchObject(left.map((id) => ({ id, state: 'ready', attempt: 1 })))
    }),
  )
})

it('the second signal does not wait for a handler that ignores its abort', () =>
  marbles(({ testQueue, expectObservable }) => {
    const queue = testQueue('a')
    const hang = () => new Promise(() => {})
    expectObservable(pipe(queue.source(shutdownAt(2, 4)), mergeMap(hang, 1))).toBe('----|')
    expectObservable(queue.released).toBe('----a')
  }))

it('the sources of a broker and of a topic take the same options', () =>
  marbles(async ({ testQueue }) => {
    const broker = testQueue('a', undefined, { broker: {} })
    const topic = new Topic('news', { backend: memoryBackend() })
    await Promise.all([broker.source(shutdownAt(10)), topic.source({ group: 'all', ...shutdownAt(10) })].map(loop))
    expect(broker.inspect().stats).toMatchObject({ ackedTotal: 1, claimed: 0 })
  }))

it.each([[10], [undefined, 10]])('a source refuses to begin again after its shutdown (%s, %s)', (...at) =>
  marbles(async ({ testQueue }) => {
    const repeated = pipe(testQueue('').source(shutdownAt(...at)), mergeMap(ship, 1), rx.repeat())
    await expect(subscribe(repeated)).rejects.toMatchObject({ name: 'AbortError' })
  }),
)

it.each(['its API', 'its store'])("the manual's loop for production outlasts ten minutes without %s", (down) =>
  marbles(
    async ({ scheduler }) => {
      const backend = faultyBackend(memoryBackend())
      const orders = new Queue('orders', { backend, maxDeliveries: 2, onWarning() {} })
      await orders.enqueue('tea')
      const looping = programOf({ page: 'manual/coroutines', from: 'for await (const order of pipe(' })({
        orders,
        console: { error() {} },
        gracefulShutdown: () => shutdownAt(1_000_000),
        async ship(order) {
          await ship(order)
          if (down === 'its API' && scheduler.frame < 600_000) throw new Outage('down')
        },
      })
      await wait(50)
      const fault = down === 'its store' ? backend.inject({ verb: '*', kind: 'drop-request', times: 1e9 }) : undefined
      await wait(600_000)
      fault?.remove()
      await looping
      expect(await orders.stats()).toMatchObject({ ackedTotal: 1, dead: 0 })
    },
    { maxFrames: 1_000_000 },
  ),
)
