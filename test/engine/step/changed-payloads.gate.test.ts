/** User code changes a payload in place, and Millrace needs that payload again. */
import {
  batch,
  flatMapPayload,
  mapBatch,
  mapPayload,
  mergeMap,
  Outage,
  outlastOutages,
  pipe,
  RetryAfter,
  retryInPlace,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { fileOf, listed, sorted } from '../../support/splits/kit.ts'

const resumable = true
const pricesOf = (count) => upTo(count).map((price) => ({ price }))
const inCents = (count, bad) => upTo(count).flatMap((price) => (price === bad ? [] : [100 * price]))
const inPlace = [expect.stringContaining('in place')]

/** Converts each row, and saves all or none. */
function saveCents(saved, bad, priceOf = (row) => row) {
  return (members) => {
    const rows = members.map((member) => priceOf(member.payload ?? member))
    for (const row of rows) row.price *= 100
    if (rows.some(({ price }) => /^10+$/.test(price / bad))) throw new Error('bad')
    saved.push(...rows.map(({ price }) => price))
    return rows
  }
}

describe('the search for a bad row', () => {
  it.each([
    ['a handler', (save) => [mergeMap(save, 1)]],
    ['a stage', (save) => [mapBatch(save, { concurrency: 1 }), mergeMap(() => {}, 1)]],
  ])('gives %s the rows of a file as they were, also late in the file', (_, stepsOf) =>
    marbles(async (helpers) => {
      const { badRows, work, warnings } = await fileOf(helpers, 8_000)
      const saved: number[] = []
      const split = flatMapPayload(pricesOf, { setAside: { to: badRows, when: () => true } })
      await work([split, batch({ size: 100, withinMs: 5 }), ...stepsOf(saveCents(saved, 7_777))])
      expect([sorted(saved), warnings]).toEqual([inCents(8_000, 7_777), inPlace])
      expect(await listed(badRows.peek())).toMatchObject([{ payload: { price: 7_777 } }])
    }),
  )

  it('sets a row aside as it was, although it ends the first of very large batches', () =>
    marbles(async (helpers) => {
      const { badRows, work } = await fileOf(helpers, 2_500)
      const split = flatMapPayload(pricesOf, { setAside: { to: badRows, when: () => true } })
      await work([split, batch({ size: 2_500, withinMs: 5 }), mergeMap(saveCents([], 2_499), 1)])
      expect(await listed(badRows.peek())).toMatchObject([{ payload: { price: 2_499 } }])
    }))

  it('copies each level of a whole message, and keeps the change of an earlier step', () =>
    marbles(async ({ testQueue }) => {
      const [queue, saved] = [testQueue('', undefined, { maxDeliveries: 1 }), []]
      await queue.enqueueAll(upTo(20).map((price) => ({ payload: { lines: [{ price: price - 1 }] } })))
      const addFee = mapPayload((order) => Object.assign(order, { fee: ++order.lines[0].price }))
      const save = saveCents(saved, 7, ({ lines }) => lines[0])
      await run(pipe(queue.source(), addFee, batch({ size: 20, withinMs: 5 }), mergeMap(save, 1)), {
        signal: stopAt(99),
        ...quiet,
      })
      expect(sorted(saved)).toEqual(inCents(20, 7))
    }))

  it('runs a stage twice at most if objects inside its results change, and resets no session of a message', () =>
    marbles(async ({ testQueue }) => {
      const [queue, saved] = [testQueue('', undefined, { maxDeliveries: 1 }), []]
      await queue.enqueueAll(upTo(20).map((payload) => ({ payload })))
      const sessions = upTo(20).map(() => ({ calls: 0 }))
      const [loads, calls] = [new Array(20).fill(0), new Array(20).fill(0)]
      const load = mapPayload((price) => ++loads[price] && { id: price, line: { price }, session: sessions[price] })
      const save = saveCents(saved, 7, ({ id, line, session }) => ++calls[id] && ++session.calls && line)
      const flow = pipe(queue.source(), load, batch({ size: 20, withinMs: 5 }), mergeMap(save, 1))
      await run(flow, { signal: stopAt(9_000), ...quiet })
      expect([sorted(saved), (await queue.stats()).dead]).toEqual([inCents(20, 7), 1])
      expect([Math.max(...loads), sessions.map((each) => each.calls)]).toEqual([2, calls])
    }))

  it('copies a date', () =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 0)
      const saved: number[] = []
      function addTerm(members) {
        const dues = members.map(({ payload: { due } }) => due.setTime(due.getTime() + 30))
        if (members.length > 1) throw new Error('too large')
        saved.push(...dues)
      }
      const split = flatMapPayload(() => [{ due: new Date(0) }, { due: new Date(1) }])
      await work([split, batch({ size: 2, withinMs: 5 }), mergeMap(addTerm, 1)])
      expect(saved).toEqual([30, 31])
    }))

  it('leaves a shared object alone also if a part is an array of tuples', () =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 2, { maxDeliveries: 1 })
      const totals = { calls: 0 }
      const split = flatMapPayload(() => upTo(2).map((id) => [[id, totals]]))
      const count = ([{ payload }]) => ++payload[0][1].calls === 1 && Promise.reject('bad')
      await work([split, batch({ size: 2, withinMs: 5 }), mergeMap(count, 1)])
      expect(totals.calls).toBe(3)
    }))

  it('leaves an object inside the rows alone, because they may share it, and warns', () =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 2, { maxDeliveries: 1 })
      const totals = { calls: 0 }
      const count = ([{ payload }]) => ++payload.totals.calls === 1 && Promise.reject('bad')
      await work([flatMapPayload(() => [{ totals }, { totals }]), batch({ size: 2, withinMs: 5 }), mergeMap(count, 1)])
      expect([totals.calls, warnings]).toEqual([3, inPlace])
    }))
})

describe('after a RetryAfter', () => {
  const chunks = flatMapPayload(() => [[0], [1, 2, 3]], { resumable })

  it('a part that its handler has emptied has its rows again', () =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 0)
      const [saved, refusals] = [[], [false, true]]
      const save = ({ payload }) => {
        const rows = payload.splice(0)
        if (refusals.shift()) throw new RetryAfter(100)
        saved.push(...rows)
      }
      await work([chunks, mergeMap(save, 1)])
      expect(saved).toEqual(upTo(4))
    }))

  it.each([
    ['without', []],
    ['with', [outlastOutages()]],
  ])('a part keeps the progress that it records %s outlastOutages, and the process warns', (_, policies) =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 0)
      const sent: number[] = []
      const sendOne = ({ payload }) => {
        sent.push(payload.shift())
        if (payload.length > 0) throw new RetryAfter(100)
      }
      await work([...policies, chunks, mergeMap(sendOne, 1)])
      expect([sent, warnings]).toEqual([upTo(4), inPlace])
    }),
  )

  it.each([1, 2])('a batch of %i gets its rows as they were', (size) =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 4)
      const [saved, refusals] = [[], [false, true]]
      const save = (members) => {
        const prices = members.map(({ payload }) => Object.assign(payload, { price: 100 * payload.price }).price)
        if (refusals.shift()) throw new RetryAfter(100)
        saved.push(...prices)
      }
      await work([flatMapPayload(pricesOf), batch({ size, withinMs: 5 }), mergeMap(save, 1)])
      expect(saved).toEqual(inCents(4))
    }),
  )
})

describe('in an outage', () => {
  /** Converts the rows that `rowOf` finds, and fails at the first three of them. */
  function convert(saved, rowOf) {
    let failures = 3
    return mergeMap(({ payload }) => {
      const row = rowOf(payload)
      if (!row) return
      row.price *= 100
      if (failures-- > 0) throw Object.assign(new Error('refused'), { code: 'ECONNREFUSED' })
      saved.push(row.price)
    }, 1)
  }

  it('the only row that a step changes is copied, after thousands of others', () =>
    marbles(async (helpers) => {
      const [{ work }, saved] = [await fileOf(helpers, 2_050), []]
      await work([outlastOutages(), flatMapPayload(pricesOf), convert(saved, (row) => row.price > 2_048 && row)])
      expect(saved).toEqual([204_900])
    }))

  it.each([
    ['a message goes back each time', (read) => mapPayload(read, { concurrency: 1 }), 4],
    ['a part goes back once, and then gets a record', (read) => flatMapPayload((count) => [read(count)]), 2],
  ])('a huge payload has no record, so %s', (_, stepOf, expectedReads) =>
    marbles(async (helpers) => {
      const [{ work }, saved] = [await fileOf(helpers, 25_000), []]
      let reads = 0
      await work([outlastOutages(), stepOf((count) => ++reads && pricesOf(count)), convert(saved, (rows) => rows[5])])
      expect([saved, reads]).toEqual([[500], expectedReads])
    }),
  )
})

it.each([
  ['an outage', outlastOutages(), new Outage('closed'), 4],
  ['a refused batch', batch({ size: 100, withinMs: 5 }), new RetryAfter(100), 300],
])('%s repeats no finished part, although the parts are large', (_, operator, error, count) =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, count)
    let [calls, saved] = [0, 0]
    function save(value) {
      if (++calls === 3) throw error
      saved += [value].flat().length
    }
    await work([flatMapPayload(() => upTo(count).map(() => new Array(2_500).fill(0))), operator, mergeMap(save, 1)])
    expect(saved).toBe(count)
  }),
)

it.each([1, 4])('an outage at the first row leaves a session that all rows share as it is, with %i lanes', (lanes) =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 5)
    const [session, tokens] = [{ token: 0 }, []]
    async function save({ payload }) {
      const count = tokens.push(payload.session.token++)
      await wait(10)
      if (count === 1) throw new Outage('closed')
    }
    await work([outlastOutages(), flatMapPayload(() => upTo(5).map((id) => ({ id, session }))), mergeMap(save, lanes)])
    expect(tokens).toEqual(upTo(6))
  }),
)

it('an outage makes a step record no messages that wait in their store anyway', () =>
  marbles(async ({ testQueue }) => {
    const [payloads, codes] = [[], []]
    const queue = testQueue('', undefined, { onWarning: ({ code }) => codes.push(code) })
    await queue.enqueue({ price: 5 })
    function convert({ payload }) {
      payload.price *= 100
      if (payloads.push(payload) < 3) throw new Outage('closed')
    }
    await run(pipe(queue.source(), outlastOutages(), mergeMap(convert, 1)), { signal: stopAt(9_000), ...quiet })
    // A record would have shown the change of a failed call.
    expect(codes).not.toContain('MILLRACE_PAYLOAD_CHANGED')
    expect(payloads.map(({ price }) => price)).toEqual([500, 500, 500])
  }))

it('a payload keeps its state across retryInPlace, and the process warns', () =>
  marbles(async (helpers) => {
    const { work, warnings, state } = await fileOf(helpers, 1, { maxDeliveries: 1 })
    const thirdTry = mergeMap(({ payload }) => ++payload.price < 3 && Promise.reject('not yet'), 1)
    await work([retryInPlace({ times: 2 }), flatMapPayload(pricesOf), thirdTry])
    expect([await state(), warnings]).toEqual(['done', inPlace])
  }))

it('a message dies under retryInPlace, although each call empties its huge array', () =>
  marbles(async (helpers) => {
    const { work, state } = await fileOf(helpers, 25_000, { maxDeliveries: 1 })
    const lengths: number[] = []
    const drain = mergeMap(({ payload }) => lengths.push(payload.splice(0).length) < 9 && Promise.reject('bad'), 1)
    await work([retryInPlace({ times: 2 }), mapPayload(pricesOf, { concurrency: 1 }), drain])
    expect([await state(), ...new Set(lengths)]).toEqual(['dead', 25_000])
  }))

describe.each([1, 4])('with %i lanes, a split that fills one object again loses no row', (lanes) => {
  const kinds = {
    'an array':
      (chunk = []) =>
      (rows) =>
        Object.assign(chunk, rows),
    'an object':
      (chunk = {}) =>
      (rows) =>
        Object.assign(chunk, rows),
    'a buffer':
      (chunk = Buffer.alloc(2)) =>
      (rows) =>
        chunk.fill(Buffer.from(rows)).subarray(),
  }

  it.each(Object.entries(kinds))('of %s', (_, fillerOf) =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 10)
      const saved = new Set()
      async function* chunksOf(count) {
        const fill = fillerOf()
        for (let row = 0; row < count; row += 2) yield await wait(1).then(() => fill([row, row + 1]))
      }
      const save = ({ payload }) => wait(5).then(() => saved.add(payload[0]).add(payload[1]))
      await work([flatMapPayload(chunksOf, { resumable }), mergeMap(save, lanes)])
      expect([sorted([...saved]), warnings]).toEqual([upTo(10), [expect.stringContaining('Yield a new object')]])
    }),
  )
})

it('a split that fills one array with rows that look equal is noticed too', () =>
  marbles(async (helpers) => {
    const { work, warnings } = await fileOf(helpers, 0)
    function* chunks(_, __, chunk = [{}]) {
      for (const _ of upTo(2)) yield chunk.fill({})
    }
    await work([flatMapPayload(chunks), mergeMap(() => wait(5), 1)])
    expect(warnings).toEqual([expect.stringContaining('Yield a new object')])
  }))

it('the process warns if setAside stores instances of a class that a step has changed', () =>
  marbles(async (helpers) => {
    const { badRows, work, warnings } = await fileOf(helpers, 0)
    class Row {
      price = 1
    }
    const save = ({ payload: [row], deadLetter }) => row && deadLetter(`${++row.price} is too much`)
    await work([flatMapPayload(() => [[new Row()], []], { setAside: { to: badRows } }), mergeMap(save, 1)])
    expect(warnings).toEqual(inPlace)
  }))

it('a split may yield the same object twice', () =>
  marbles(async (helpers) => {
    const { work, warnings } = await fileOf(helpers, 0)
    const [item, seen] = [{ id: 1 }, []]
    await work([
      flatMapPayload(function* () {
        yield* [item, item]
      }),
      mergeMap(({ payload }) => seen.push(payload === item), 1),
    ])
    expect([seen, warnings]).toEqual([[true, true], []])
  }))
