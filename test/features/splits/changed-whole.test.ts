/** The steps inside `mapParts` fill in the lines of an order in place, a call fails halfway, and the handler saves the whole order. */
import { batch, mapParts, mapPayload, mergeMap, Outage, outlastOutages, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'

const PRICES = [1, 2, 3, 4]
const FINISHED = PRICES.map((price) => ({ price: 100 * price, tax: 7 }))

class Order {
  readonly customer = {}
  readonly lines = PRICES.map((price) => ({ price }))
}

const linesOf = (order) => order.lines
const stage = (work) => mapPayload(work, { concurrency: 1 })

/** The calls with these numbers fail between their two writes. */
function filling(failing = [3], error: Error = new Outage('closed')) {
  let calls = 0
  return async (given) => {
    for (const line of [given].flat()) line.price *= 100
    await wait(1)
    if (failing.includes(++calls)) throw error
    for (const line of [given].flat()) line.tax = 7
    return given
  }
}

/** Returns the order that the pipeline has loaded, and the `whole` that its handler has got. */
async function play(newOrder, operatorsOf) {
  const seen = { loaded: undefined, saved: undefined }
  await marbles(async (helpers) => {
    const { work, badRows } = await fileOf(helpers, 0, { maxDeliveries: 1 })
    const save = mergeMap(({ payload }) => (seen.saved = payload.whole), 1)
    await work([mapPayload(() => (seen.loaded = newOrder())), ...operatorsOf(badRows), save])
  })
  return seen
}

describe.each([
  ['a plain order', () => ({ ...new Order() })],
  ['an instance', () => new Order()],
])('%s has its finished lines', (_, newOrder) => {
  function inBatches(lines) {
    const fill = filling([1], new Error('a conflict'))
    const handler = mergeMap((all) => fill(all.map(({ payload }) => payload)), 1)
    return pipe(lines, batch({ size: 4, withinMs: 5 }), handler)
  }

  it.each([
    ['after an outage', () => [outlastOutages(), mapParts(linesOf, stage(filling()))]],
    ['after two failures of one line', () => [outlastOutages(), mapParts(linesOf, stage(filling([3, 4])))]],
    ['after the search of a batch', () => [mapParts(linesOf, inBatches)]],
    [
      'after setAside has tried a line again',
      (to) => [mapParts(linesOf, stage(filling([3], new Error('a blip'))), { setAside: { to } })],
    ],
    [
      'in nested splits',
      () => [
        outlastOutages(),
        mapParts(
          (order) => [order.lines],
          mapParts((lines) => lines, stage(filling())),
        ),
      ],
    ],
  ])('%s', async (_, operatorsOf) => {
    const { loaded, saved } = await play(newOrder, operatorsOf)
    expect(saved.lines).toEqual(FINISHED)
    expect(saved.constructor).toBe(loaded.constructor)
    expect(saved.customer).toBe(loaded.customer)
    expect(loaded.lines[2]).toEqual({ price: 300 })
  })
})

it('the whole stays the same object if only other code has changed a line', async () => {
  const order = new Order()
  let calls = 0
  function send() {
    if (++calls !== 3) return
    order.lines[2].price = 0
    throw new Outage('closed')
  }
  const { saved } = await play(
    () => order,
    () => [outlastOutages(), mapParts(linesOf, mergeMap(send, 1))],
  )
  expect(saved).toBe(order)
  expect([calls, order.lines[2].price]).toEqual([5, 0])
})
