/** What the search of a failed batch promises, beside the numbers of `goals.ts`. */
import { batch, drain, mapBatch, mapPayload, mergeMap, retryInPlace, retryLater, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { GroupSize } from '../../../src/engine/recovery/batches/group-size.ts'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { recorder } from '../../support/stages/calls.ts'
import { has, playCrashes, type Rows, refusing } from './plays.ts'

it('an ack after each effect makes that effect happen once', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 100)
    const sent: number[] = []
    const send = async (rows: Rows) => {
      for (const row of rows) {
        if (row.payload % 30 === 29) throw new Error('a bad address')
        sent.push(row.payload)
        await row.ack()
      }
    }
    await drain(queue.source().pipe(batch({ size: 100, withinMs: 1 }), mergeMap(send, 1)), quiet)
    expect(sent).toEqual(upTo(100).filter((row) => row % 30 !== 29))
  }))

it('the groups shrink in a burst of bad rows, and grow again after it', () => {
  const size = new GroupSize(1_000)
  for (const _ of upTo(50)) size.onBadMember()
  expect(size.after(1_000)).toBe(1)
  size.onGoodMembers(400)
  expect(size.after(1_000)).toBeGreaterThan(100)
})

describe('a retry', () => {
  /** The row 0 fails, and returns between the new rows 2 and 3. */
  async function play(helpers, step) {
    const { queue } = await numbers(helpers, 2)
    const flow = queue.source().pipe(retryLater({ baseMs: 30 }), batch({ size: 3, withinMs: 20 }), step)
    void wait(45).then(() => queue.enqueue(2))
    void wait(58).then(() => queue.enqueue(3))
    await run(flow, { signal: stopAt(70), ...quiet })
  }
  const failsOnce = (rows: Rows) => {
    if (rows.some(({ payload, attempt }) => payload === 0 && attempt === 1)) throw new Error('a bad row')
  }

  it('gets a call apart from new rows, once a row has failed alone', () =>
    marbles(async (helpers) => {
      const save = recorder(failsOnce)
      await play(helpers, mergeMap(save, 1))
      expect(save.calls.slice(3)).toEqual(['0@58', '2,3@58'])
    }))

  it('stays with new rows if the handler fails its rows by hand', () =>
    marbles(async (helpers) => {
      const save = recorder(([first]) => first.payload === 0 && first.fail(new Error('a bad row')))
      await play(helpers, mergeMap(save, 1))
      expect(save.calls.slice(1)).toEqual(['2,0,3@58'])
    }))

  it('keeps its place among the results of mapBatch', () =>
    marbles(async (helpers) => {
      const save = recorder(() => {})
      const lookUp = mapBatch((payloads, rows: Rows) => failsOnce(rows) ?? payloads, { concurrency: 1 })
      await play(helpers, rx.pipe(lookUp, mergeMap(save, 1)))
      expect(save.calls.slice(1)).toEqual(['2@58', '0@58', '3@58'])
    }))
})

describe('the timeoutMs of a call that has ended gives no warning', () => {
  const limited = { concurrency: 1, timeoutMs: 100 }

  it('during a long search', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 16)
      const insert = refusing(() => true, 50)
      const flow = queue.source({ graceMs: 100 }).pipe(batch({ size: 16, withinMs: 1 }), mergeMap(insert, limited))
      await drain(flow, quiet)
      expect(seen.warnings).toEqual([])
    }))

  it.each([
    ['a handler', (call) => mergeMap(call, limited)],
    ['a stage', (call) => rx.pipe(mapPayload(call, limited), mergeMap(rx.noop, 1))],
  ])('during a long wait of retryInPlace in %s', (_, step) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const failing = step(() => Promise.reject(new Error('busy')))
      await drain(queue.source({ graceMs: 100 }).pipe(retryInPlace({ times: 1, baseMs: 1_000 }), failing), quiet)
      expect(seen.warnings).toEqual([])
    }),
  )

  it('during a slow ack', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1, { latencies: { settle: 's 500ms r' } })
      await drain(queue.source({ graceMs: 100 }).pipe(mergeMap(rx.noop, limited)))
      expect(seen.warnings).toEqual([])
    }))
})

describe('after two crashes', () => {
  it('301 rows take ten more calls', async () => {
    const { calls } = await playCrashes({}, (_, soFar) => soFar < 2, { rows: 301 })
    expect(calls).toBe(2 + 10)
  })

  it.each([3, 4])('no good row of a queue with %i attempts dies beside the row that crashes', async (maxDeliveries) => {
    const { dead } = await playCrashes({}, has(50), { rows: 100, maxDeliveries })
    expect(dead).toEqual([50])
  })

  it.each(['behind a stage', 'inside route'] as const)('suspects run in groups %s too', async (shape) => {
    const { calls } = await playCrashes({ shape }, (_, soFar) => soFar < 2, { rows: 96 })
    expect(calls).toBe(2 + 3)
  })
})
