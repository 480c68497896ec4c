/** `batch` directly before a `rateLimit` with `by`. A partial batch stays open while the previous batch of its key waits for the limit. */
import { batch, flatMapPayload, mergeMap, rateLimit, runWorker } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait } from '../../support/pipelines.ts'

const byKey = ({ key }) => key

/** Sends batches of up to 100 rows, at one call per `perMs` for each key, and records the calls. */
function sender({ scheduler }, { withinMs = 100, perMs = 1_000 } = {}) {
  const calls: { key: string; rows: number[]; at: number; attempts: number[] }[] = []
  const steps = [
    batch({ size: 100, withinMs, by: byKey }),
    rateLimit({ limit: 1, perMs, by: ([first]) => first.key }),
    mergeMap(async (members) => {
      const [rows, attempts] = [members.map(({ payload }) => payload), members.map(({ attempt }) => attempt)]
      calls.push({ key: members[0].key, rows, attempts, at: scheduler.now() })
      await wait(50)
    }, 8),
  ]
  return { steps, calls, rows: () => calls.flatMap(({ rows }) => rows) }
}

async function stream(queue, key: string, count: number, gapMs: number): Promise<void> {
  for (const row of upTo(count)) await queue.enqueue(row, { key }).then(() => wait(gapMs))
}

it.each([
  ['a plain queue', {}, 100],
  ['a queue with perKey', { perKey: {} }, 100],
  ['a queue with perKey, and a withinMs of one period of the limit', { perKey: {} }, 1_000],
  ['an ordered queue', { perKey: { concurrency: 1 } }, 100],
])('the rows of a split fill each batch, on %s', (_, options, withinMs) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, options)
    await queue.enqueue(1_000, { key: 'big' })
    const { steps, calls } = sender(helpers, { withinMs })
    await runWorker(queue.source({ until: 'idle' }).pipe(flatMapPayload(upTo), ...steps))
    expect(calls.map(({ rows }) => rows.length)).toEqual(Array(10).fill(100))
  }),
)

it('a stream of 50 events a second keeps up with one call a second', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    const { steps, rows } = sender(helpers)
    void stream(queue, 'big', 500, 20)
    await runWorker(queue.source().pipe(...steps), { signal: stopAt(13_000) })
    expect(rows()).toEqual(upTo(500))
  }))

it('a small account waits only withinMs, beside an account that waits for its limit', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    const { steps, calls } = sender(helpers)
    void stream(queue, 'big', 200, 20)
    void wait(2_500).then(() => queue.enqueue(1, { key: 'small' }))
    await runWorker(queue.source().pipe(...steps), { signal: stopAt(7_000) })
    expect(calls.filter(({ key }) => key === 'small').map(({ at }) => at)).toEqual([2_600])
  }))

it('an account below its limit waits only withinMs, also while its previous batch is being sent', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    const { steps, calls } = sender(helpers, { perMs: 10 })
    void stream(queue, 'small', 3, 120)
    await runWorker(queue.source().pipe(...steps), { signal: stopAt(1_000) })
    expect(calls.map(({ at }) => at)).toEqual([100, 220, 340])
  }))

it.each([15_000, 4_000])('a wait for the limit costs no attempt under a maxLeaseMs of %d', (maxLeaseMs) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 0, { perKey: {}, leaseMs: 3_000 })
    const { steps, calls, rows } = sender(helpers, { perMs: 10_000 })
    void stream(queue, 'big', 40, 500)
    await runWorker(queue.source({ maxLeaseMs }).pipe(...steps), { signal: stopAt(90_000) })
    expect(rows().toSorted((a, b) => a - b)).toEqual(upTo(40))
    expect(new Set(calls.flatMap(({ attempts }) => attempts))).toEqual(new Set([1]))
    expect(seen.warnings).toEqual([])
  }),
)
