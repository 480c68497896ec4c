import {
  batch,
  type Delivery,
  deadLetter,
  drain,
  flatMapPayload,
  mapPayload,
  merge,
  mergeMap,
  type Operator,
  oneAtATime,
  pipe,
  rateLimit,
  route,
  run,
  through,
} from 'millrace'
import { cancelSweep, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

type Row = Delivery<number>
type Rows = AsyncIterable<Row>

const forEver = () => new Promise<never>(() => {})
const stage = () => mapPayload((row: number) => wait(1).then(() => row), { concurrency: 2 })

/** Yields each row after `work`. */
const after = (work: (row: Row) => unknown) =>
  through(async function* (rows: Rows) {
    for await (const row of rows) {
      await work(row)
      yield row
    }
  })
const passOn = through(async function* (rows: Rows) {
  yield* rows
})
const swapPairs = through(async function* (rows: Rows) {
  const pair: Row[] = []
  for await (const row of rows) if (pair.unshift(row) === 2) yield* pair.splice(0)
  yield* pair
})
const firstTwo = through(async function* (rows: Rows) {
  let count = 0
  for await (const row of rows) {
    if (++count > 2) return
    yield row
  }
})

describe('backpressure', () => {
  it.each<[string, Operator<Row, Row | Row[]>, number]>([
    ['four lanes', rx.identity, 4],
    ['an RxJS operator', rx.tap(String), 4],
    ['batches of three', batch({ size: 3, withinMs: 1_000 }), 24],
  ])('claims only what %s request', (_, next, most) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 40)
      const save = worker(10)
      await drain(pipe(queue.source(), passOn, next, mergeMap(save, 4)))
      expect([save.done, save.most, seen.mostClaims, seen.warnings]).toEqual([upTo(40), 4, most, []])
      expect(helpers.scheduler.now()).toBeLessThanOrEqual(100)
    }),
  )

  it('takes batches, and yields batches without their settled members', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 5)
      const save = worker(1)
      const reversed = through(async function* (batches: AsyncIterable<Row[]>) {
        for await (const rows of batches) {
          await rows[0].ack()
          yield rows.reverse()
        }
      })
      const { acked } = await drain(pipe(queue.source(), batch({ size: 4, withinMs: 9 }), reversed, mergeMap(save, 1)))
      expect([acked, save.done]).toEqual([5, [3, 2, 1]])
    }))
})

describe('a generator that keeps deliveries', () => {
  it.each<[string, Operator<Row, Row>]>([
    ['alone', swapPairs],
    ['between stages', rx.pipe(stage(), swapPairs, stage())],
    ['between generators', rx.pipe(passOn, swapPairs, passOn)],
    ['between RxJS operators', rx.pipe(rx.tap(String), swapPairs, rx.tap(String))],
    ['after take', rx.pipe(rx.take(5), swapPairs)],
    [
      'after a split',
      rx.pipe(
        flatMapPayload((row: number) => [row]),
        swapPairs,
      ),
    ],
    ['after rateLimit', rx.pipe(rateLimit({ limit: 1, perMs: 5 }), swapPairs)],
    ['after oneAtATime', rx.pipe(oneAtATime({ by: ({ id }) => id }), swapPairs)],
    ['between merges', (rows) => merge([swapPairs(merge([rows]))])],
    ['in a branch', route(() => 'all', { all: swapPairs })],
  ])('yields the rest when the queue is empty, %s', (_, operator) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 5)
      const save = worker(1)
      await drain(pipe(queue.source(), operator, mergeMap(save, 1)))
      expect([save.done, seen.warnings, helpers.scheduler.now() < 50]).toEqual([[1, 0, 3, 2, 4], [], true])
    }),
  )

  it('yields them when a limit of the queue blocks the next claim', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3, { limits: { maxClaimed: 1 } })
      expect((await run(pipe(queue.source(), swapPairs, mergeMap(worker(1), 1)), { signal: stopAt(9) })).acked).toBe(2)
    }))

  it.each([
    [0, 0, 5],
    [100, 1, 6],
  ])('does not delay a stop with drainMs %i', (drainMs, acks, endsAt) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const { acked } = await run(pipe(queue.source(), swapPairs, mergeMap(worker(1), 1)), {
        signal: stopAt(5),
        drainMs,
      })
      expect([acked, queue.inspect().stats.ready, helpers.scheduler.now()]).toEqual([acks, 1 - acks, endsAt])
    }),
  )

  it('holds 1,000 at most, and fails those that it drops', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1_010, { maxDeliveries: 1 })
      const errors = new Set<string>()
      const skip = through(async function* (rows: Rows) {
        for await (const row of rows) if (row.payload < 0) yield row
      })
      const { deadLettered } = await drain(pipe(queue.source(), skip), {
        onFailure: ({ error }) => errors.add(error.name),
      })
      expect([deadLettered, [...errors]]).toEqual([1_010, ['UnsettledError']])
      expect(seen.mostClaims).toBeLessThan(1_005)
    }))
})

describe('a generator that throws', () => {
  it('fails its delivery by the policies downstream, and starts again', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 4)
      const picky = after(({ id }) => expect(id).not.toBe('1'))
      await drain(pipe(queue.source(), picky, deadLetter({ when: () => true }), mergeMap(worker(5), 2)), quiet)
      expect([seen.acks, queue.inspect().stats.dead]).toEqual([['0', '2', '3'], 1])
    }))

  it.each<[string, (rows: Rows) => unknown]>([
    [
      'no connection',
      async function* () {
        yield Promise.reject(new Error('no connection'))
      },
    ],
    [
      'must yield deliveries',
      async function* (rows) {
        for await (const row of rows) yield row.payload
      },
    ],
    [
      'twice',
      async function* (rows) {
        for await (const row of rows) yield [row, row]
      },
    ],
    ['takes an async function*', async () => {}],
  ])('fails the flow with "%s", and leaves no claim', (message, generate) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4)
      await expect(run(pipe(queue.source(), through(generate as never), mergeMap(worker(5), 2)))).rejects.toThrow(
        message,
      )
      expect([queue.inspect().stats.ready, helpers.scheduler.now()]).toEqual([4, 0])
    }),
  )
})

it('a return completes the flow, lets handlers finish, and releases the other deliveries', () =>
  marbles(async (helpers) => {
    const [{ queue }, other] = [await numbers(helpers, 9), await numbers(helpers, 1)]
    const save = ({ signal }: Row) => wait(10).then(() => signal.throwIfAborted())
    const { acked } = await drain(pipe(merge([firstTwo(queue.source()), other.queue.source()]), mergeMap(save, 4)))
    expect([acked, queue.inspect().stats.ready]).toEqual([3, 7])
  }))

describe('a generator that hangs', () => {
  it.each<[string, (rows: Rows) => Rows]>([
    [
      'before its loop',
      async function* () {
        yield forEver()
      },
    ],
    [
      'at a delivery',
      async function* (rows) {
        for await (const _ of rows) yield forEver()
      },
    ],
    [
      'after a yield',
      async function* (rows) {
        for await (const row of rows) yield* [row, forEver()]
      },
    ],
    [
      'after its loop',
      async function* (rows) {
        yield* rows
        await forEver()
      },
    ],
  ])('%s delays a stop by the grace, and a kill not at all', async (_, generate) => {
    for (const way of ['signal', 'killSignal', 'stop'])
      await marbles(async (helpers) => {
        const { queue } = await numbers(helpers, 3)
        const source = queue.source({ graceMs: 20 })
        if (way === 'stop') void wait(5).then(() => source.stop())
        await run(pipe(source, through(generate), mergeMap(worker(1), 2)), way === 'stop' ? {} : { [way]: stopAt(5) })
        expect([queue.inspect().stats.claimed, helpers.scheduler.now()], way).toEqual([
          0,
          way === 'killSignal' ? 5 : 25,
        ])
      })
  })

  it('is replaced when its delivery has outlasted maxLeaseMs', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 3, { maxDeliveries: 1 })
      const source = queue.source({ leaseMs: 1_000, maxLeaseMs: 1_000, graceMs: 500 })
      await drain(
        pipe(
          source,
          after(({ id }) => id === '1' && forEver()),
          mergeMap(worker(1), 1),
        ),
      )
      expect(seen.acks).toEqual(['0', '2'])
    }))
})

it('a sink waits for the finally of the generator', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const closing = through(async function* (rows: Rows) {
      try {
        yield* rows
      } finally {
        await wait(7)
      }
    })
    await run(pipe(queue.source(), closing, mergeMap(worker(10), 1)), { signal: stopAt(5), drainMs: 50 })
    expect(helpers.scheduler.now()).toBe(17)
  }))

it.each<[string, Operator<Row, Row>]>([
  ['keeps deliveries', swapPairs],
  ['throws at an abort', after(({ signal }) => wait(2).then(() => signal.throwIfAborted()))],
  ['returns early', firstTwo],
])('a generator that %s loses nothing at any instant of a stop', (_, operator) =>
  cancelSweep<number>({
    arrivals: 'ab-c',
    frames: 6,
    scenario: (source) => pipe(source, operator, mergeMap(worker(2), 2)),
  }),
)
