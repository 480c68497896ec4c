/** `cancelSweep` on the programs of docs/manual/coroutines.md, which read the queue in their own ways. */
import { abortable, all, catchAbortError, forever, race, spawn } from 'abort-controller-x'
import { mergeMap, outlastOutages, pipe, run } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { wait } from '../support/pipelines.ts'

const sweep = (program, options = {}) =>
  cancelSweep({ arrivals: 'ab-c', frames: 8, scenario: (_, helpers) => program(helpers.queue, helpers), ...options })

const ship = (order) => abortable(order.signal, wait(2))

async function settle(order) {
  try {
    await ship(order)
    order.signal.throwIfAborted()
    return await order.ack()
  } catch (error) {
    return await order.fail(error)
  }
}

async function shipEach(orders, signal?: AbortSignal): Promise<void> {
  for await (const order of orders.source({ signal })) await settle(order)
}

async function shipNext(orders, signal: AbortSignal) {
  for await (const order of orders.source({ signal })) return await settle(order)
}

async function bookFirst(
  orders,
  { signal, testQueue },
  onError = (first, error) => (signal.aborted ? first.release() : first.fail(error)),
) {
  const refunds = testQueue('--r')
  const first = await race(signal, (signal) => [orders.receive({ signal }), refunds.receive({ signal })])
  try {
    await abortable(signal, wait(2))
    await first.ack()
  } catch (error) {
    await onError(first, error)
  }
}

const PROGRAMS = {
  'a loop': (orders, { signal }) => shipEach(orders, signal).catch(catchAbortError),
  'all of three loops': (orders, { signal }) => all(signal, (signal) => [1, 2, 3].map(() => shipEach(orders, signal))),
  'a race that the order wins': (orders, { signal }) =>
    race(signal, (signal) => [shipNext(orders, signal), forever(signal)]),
  'a race that the order loses': (orders, { signal }) =>
    race(signal, (signal) => [shipNext(orders, signal), abortable(signal, wait(1))]),
  'a race of two calls of receive': bookFirst,
  'spawn and fork': (orders, { signal, testQueue }) =>
    spawn(signal, async (signal, { fork }) => {
      fork((signal) => shipEach(orders, signal))
      fork((signal) => testQueue('r').runWorker(ship, { signal, handleSignals: false, drainMs: 0 }))
      await abortable(signal, wait(5))
    }),
  async 'the loop for production'(orders, { signal }) {
    // `gracefulShutdown()` returns two such signals.
    const source = orders.source({ signal, killSignal: new AbortController().signal })
    for await (const order of pipe(source, outlastOutages())) await settle(order).catch(() => {})
  },
  'a loop that begins late': (orders, { signal }) => abortable(signal, wait(2)).then(() => shipEach(orders, signal)),
  'queue.work': (orders, { signal }) => orders.work(ship, { signal, concurrency: 2 }),
  'queue.runWorker': (orders, { signal }) => orders.runWorker(ship, { signal, handleSignals: false }),
}

it.each(Object.keys(PROGRAMS))('cancelSweep passes %s', async (name) => {
  expect((await sweep(PROGRAMS[name])).runs).toBeGreaterThan(36)
})

describe('cancelSweep fails', () => {
  it.each(['ab-c', 'ab-c|'])('a loop that forgets its signal, on the arrivals %s', (arrivals) =>
    expect(sweep((orders, { signal: _ }) => shipEach(orders), { arrivals })).rejects.toThrow("Pass the sweep's signal"),
  )

  it('a queue.work that never reads the signal', () =>
    expect(sweep((orders) => orders.work(ship))).rejects.toThrow("Pass the sweep's signal"))

  it('a loop that acks after its signal has aborted', async () => {
    async function ackAlways(orders, { signal }) {
      for await (const order of orders.source({ signal }))
        await ship(order)
          .catch(() => {})
          .then(() => order.ack())
    }
    await expect(sweep(ackAlways)).rejects.toThrow('no message is acked before its work is done')
  })

  it('a receive whose message stays claimed at a cancel', () =>
    expect(sweep((orders, helpers) => bookFirst(orders, helpers, () => {}))).rejects.toThrow(
      'no message is still claimed',
    ))

  it('a receive that takes a cancel for a failure', () =>
    expect(
      sweep((orders, helpers) => bookFirst(orders, helpers, (first) => first.fail('no')), {
        options: { onWarning() {} },
      }),
    ).rejects.toThrow('with no attempt used'))

  it('a loop over its own source that skips a delivery', async () => {
    async function skip(orders, { signal }) {
      for await (const order of orders.source({ signal })) if (order.id !== 'b') await settle(order)
    }
    await expect(sweep(skip, { options: { onWarning() {} } })).rejects.toThrow('message b stays claimed')
  })

  it('a pipeline on its own source that drops a delivery', async () => {
    const drop = (orders, { signal }) =>
      run(
        pipe(
          orders.source(),
          rx.filter(({ id }) => id !== 'b'),
          mergeMap(ship, 2),
        ),
        { signal },
      )
    await expect(sweep(drop, { options: { onWarning() {} } })).rejects.toThrow('message b stays claimed')
  })
})
