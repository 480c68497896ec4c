/** When `through` ends one call of its generator, and what that call can still do afterwards. */
import { getEventListeners } from 'node:events'
import { drain, mergeMap, run, through } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { claimedAt, never, recorder, untilAborted } from '../../support/stages/calls.ts'

const save = mergeMap(() => wait(15), 2)

/** Runs `work` on each row, and yields the row if the result is true. */
const passIf = (work) =>
  through(async function* (rows) {
    for await (const row of rows) if (await work(row)) yield row
  })

it('the cancel of an earlier delivery does not excuse an error', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a--------b')
    void wait(5).then(() => queue.cancel('a'))
    const failing = passIf((row) => row.id === 'b' && row.ack().then(() => Promise.reject('down')))
    await expect(run(queue.source().pipe(failing, save), { signal: stopAt(50) })).rejects.toBe('down')
  }))

it('the flow goes on if the generator releases a cancelled delivery, and throws its abort', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    void wait(5).then(() => queue.cancel('0'))
    await drain(
      queue.source().pipe(
        passIf((row) => row.id === '1' || untilAborted(row).finally(() => row.release())),
        save,
      ),
    )
    expect(seen.acks).toEqual(['1'])
  }))

it('a delivery that is cancelled during its work is released when the generator pulls the next', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const claimed = claimedAt(queue, 8, 10)
    void wait(5).then(() => queue.cancel('0'))
    await run(
      queue.source().pipe(
        passIf(() => wait(9).then(() => false)),
        save,
      ),
      { signal: stopAt(20) },
    )
    expect(await claimed).toEqual([1, 0])
  }))

it('an early return releases the held deliveries before the handlers have ended', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const claimed = claimedAt(queue, 1)
    const onlyFirst = through(async function* (rows) {
      for await (const row of rows) {
        if (row.id === '1') return
        yield row
      }
    })
    expect(await run(queue.source().pipe(onlyFirst, save))).toMatchObject({ acked: 1, released: 1 })
    expect(await claimed).toEqual([1])
  }))

it('the input ends at exactly 1,000 held deliveries', () =>
  marbles(async (helpers) => {
    const [{ queue }, sizes] = [await numbers(helpers, 1_001), []]
    const gather = through(async function* (rows) {
      const kept: unknown[] = []
      for await (const row of rows) kept.push(row)
      yield kept
    })
    await drain(
      queue.source().pipe(
        gather,
        mergeMap(({ length }) => sizes.push(length), 1),
      ),
    )
    expect(sizes).toEqual([1_000, 1])
  }))

it.each([
  ['yielded', (row) => [row]],
  ['acked', (row) => row.ack() && []],
])('an empty queue does not end a generator that has %s all its deliveries', (_, outputOf) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { latencies: { settle: { request: 10 } } })
    await queue.enqueue(1, { delayMs: 5 })
    const generate = vi.fn(async function* (rows) {
      for await (const row of rows) yield* outputOf(row)
    })
    const { acked } = await drain(queue.source().pipe(through(generate), save))
    expect([acked, generate.mock.calls.length]).toEqual([2, 1])
  }),
)

it.each(['returns', 'yields', 'pulls'])(
  'a generator that %s after its grace leaves all messages to its successor',
  (act) =>
    marbles(async ({ testQueue }) => {
      const [queue, call, resumed] = [testQueue('a 39ms b 19ms c'), recorder(), []]
      void wait(5).then(() => queue.cancel('a'))
      const slow = through(async function* (rows) {
        for await (const row of rows) {
          const late = row.id === 'a' && (await wait(30).then(() => act))
          if (late === 'returns') return
          if (late === 'pulls') continue
          yield row
          resumed.push(row.id)
        }
      })
      await run(queue.source({ graceMs: 10 }).pipe(slow, mergeMap(call, 1)), { signal: stopAt(99) })
      expect([call.calls, resumed]).toEqual([
        ['b@40', 'c@60'],
        ['b', 'c'],
      ])
    }),
)

it('a generator that hangs at its end gets only the rest of the grace, and leaves no listener', () =>
  marbles(async (helpers) => {
    const [{ queue }, killSignal] = [await numbers(helpers, 1), new AbortController().signal]
    const hanging = through(async function* (rows) {
      for await (const row of rows) yield wait(15).then(() => row)
      await never()
    })
    await run(queue.source().pipe(hanging, save), { signal: stopAt(5), graceMs: 20, killSignal })
    expect([helpers.scheduler.now(), getEventListeners(killSignal, 'abort')]).toEqual([25, []])
  }))

it('the flow goes on if the generator throws the abort of a delivery that it has kept', () =>
  marbles(async (helpers) => {
    const [{ queue, seen }, rows] = [await numbers(helpers, 3), []]
    void wait(5).then(() => queue.cancel('0'))
    const keepsFirst = passIf(async (row) => {
      rows.push(row)
      if (row.id === '1') await row.ack().then(() => untilAborted(rows[0]))
      return row.id === '2'
    })
    await drain(queue.source().pipe(keepsFirst, save))
    expect(seen.acks).toEqual(['1', '2'])
  }))
