/** The fate of the deliveries in a generator when a message, the generator or its source ends. */
import { batch, drain, mapPayload, mergeMap, RetryAfter, run, through } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { claimedAt, failsFirst, failuresOf, never, recorder, untilAborted } from '../../support/stages/calls.ts'
import { expectUnfinished } from '../../support/unfinished.ts'

const save = mergeMap(() => {}, 1)

/** Yields each row after `work`. */
const after = (work) =>
  through(async function* (rows) {
    for await (const row of rows) {
      await work(row)
      yield row
    }
  })

/** Keeps all rows until its input ends, and then yields the result of `finish`. */
const atTheEnd = (finish) =>
  through(async function* (rows) {
    const kept: unknown[] = []
    for await (const row of rows) kept.push(row)
    yield await finish(kept)
  })

it.each([
  ['yields them late', (kept) => wait(9).then(() => kept), 0, 14],
  ['throws the abort', ([{ signal }]) => signal.throwIfAborted(), 0, 5],
  ['drops them during the drain', () => [], 50, 5],
])(
  'a stop releases the kept deliveries at once, without a failure, if the generator %s',
  (_, finish, drainMs, endsAt) =>
    marbles(async (helpers) => {
      const [{ queue }, onFailure] = [await numbers(helpers, 2), vi.fn()]
      const claimed = claimedAt(queue, 4, 6)
      const { released } = await run(queue.source().pipe(atTheEnd(finish), save), {
        signal: stopAt(5),
        drainMs,
        onFailure,
      })
      expect([released, helpers.scheduler.now(), await claimed, onFailure.mock.calls]).toEqual([2, endsAt, [2, 0], []])
    }),
)

it.each([
  ['the generator', [after(() => wait(10)), save]],
  ['the handler after it', [atTheEnd(rx.identity), mergeMap(() => wait(10), 1)]],
])('a stop leaves a delivery claimed while %s works on it', (_, steps) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const claimed = claimedAt(queue, 9, 11)
    await expectUnfinished(drain(queue.source().pipe(...steps), { signal: stopAt(5) }))
    expect(await claimed).toEqual([1, 0])
  }),
)

it.each([
  ['throws its abort', after((row) => row.id === '0' && untilAborted(row)), '1@5'],
  ['yields it later', after(({ id }) => id === '0' && wait(9)), '1@9'],
  ['yields it after the grace', after(({ id }) => id === '0' && wait(30)), '1@25'],
  ['throws after the grace', after(({ id }) => id === '0' && wait(30).then(failsFirst('late'))), '1@25'],
  ['has kept it for a batch', atTheEnd((kept) => wait(40).then(() => kept)), '1@40'],
])('the flow goes on without a cancelled message if the generator %s', (_, operator, next) =>
  marbles(async (helpers) => {
    const [{ queue }, call] = [await numbers(helpers, 2), recorder(20)]
    void wait(5).then(() => queue.cancel('0'))
    const { acked } = await drain(queue.source({ graceMs: 20 }).pipe(operator, mergeMap(call, 1)))
    expect([acked, call.calls]).toEqual([1, [next]])
  }),
)

it('an error fails each kept delivery that is not settled', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 3, { maxDeliveries: 1 })
    const failing = atTheEnd((kept) => kept[1].ack() && Promise.reject('down'))
    const failures = await failuresOf(queue.source().pipe(failing, save))
    expect([failures.map(({ error }) => error), seen.acks]).toEqual([['down', 'down'], ['1']])
  }))

it.each([
  ['of the generator after an ack', [after((row) => row.ack() && Promise.reject(new Error('down')))], 'down'],
  [
    'upstream',
    [rx.mergeWith(rx.timer(5).pipe(rx.mergeMap(failsFirst(new Error('down'))))), atTheEnd(() => [])],
    'down',
  ],
  ['for a value that is no delivery', [rx.map(({ payload }) => payload), after(() => {})], 'through'],
])('an error %s ends the flow, and leaves no claim', (_, steps, message) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    await expect(run(queue.source({ graceMs: 20 }).pipe(...steps, save), quiet)).rejects.toThrow(message)
    expect(queue.inspect().stats.claimed).toBe(0)
  }),
)

it.each([
  ['alone', rx.identity],
  ['in a batch', batch({ size: 1, withinMs: 1 })],
])('the generator does not get a delivery that has failed upstream, %s', (_, between) =>
  marbles(async (helpers) => {
    const [{ queue }, look] = [await numbers(helpers, 2, { maxDeliveries: 1 }), recorder()]
    const parse = mapPayload((n) => JSON.parse(['{', '1'][n]))
    const failures = await failuresOf(queue.source().pipe(parse, between, after(look), save))
    expect([failures.map(({ error }) => error.name), look.calls]).toEqual([['SyntaxError'], ['1@0']])
  }),
)

it('a delivery that is yielded during a cooldown gets no call before its end', () =>
  marbles(async (helpers) => {
    const [{ queue }, call] = [await numbers(helpers, 2), recorder(failsFirst(new RetryAfter(100)))]
    const claimed = claimedAt(queue, 11)
    await run(
      queue.source().pipe(
        after(() => wait(5)),
        mergeMap(call, 2),
      ),
      { signal: stopAt(99) },
    )
    expect([call.calls, await claimed]).toEqual([['0@5'], [0]])
  }))

it.each([
  [0, 0, 0],
  [3, 1, 35],
])(
  'a drain of %i messages starts %i generators, and gives one that hangs at its end the grace',
  (count, starts, endsAt) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, count)
      const generate = vi.fn(async function* (rows) {
        yield* rows
        await never()
      })
      await drain(
        queue.source({ graceMs: 20 }).pipe(
          through(generate),
          mergeMap(() => wait(5), 1),
        ),
      )
      expect([generate.mock.calls.length, helpers.scheduler.now()]).toEqual([starts, endsAt])
    }),
)

it('a batch downstream does not wait for more members when the queue is drained', () =>
  marbles(async (helpers) => {
    const [{ queue }, call] = [await numbers(helpers, 3), recorder()]
    await drain(
      queue.source().pipe(
        after(() => wait(5)),
        batch({ size: 9, withinMs: 500 }),
        mergeMap(call, 1),
      ),
    )
    expect(call.calls).toEqual(['0,1,2@15'])
  }))

it('a delivery that is yielded while the handler is paused is released', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const [claimed, lanes] = [claimedAt(queue, 4, 6), helpers.cold('a-b', { a: 1, b: 0 })]
    await run(
      queue.source().pipe(
        after(() => wait(5)),
        mergeMap(never, lanes),
      ),
      { signal: stopAt(9) },
    )
    expect(await claimed).toEqual([1, 0])
  }))

it('refuses an argument that is no function', () => {
  expect(() => through(undefined)).toThrow('through')
})
