/** The checks that protect a letter's payload must hold up only a changed letter, and must cost little. */
import { consume, RetryAfter } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it } from 'vitest'
import { quiet } from '../../support/pipelines.ts'
import { CODECS, SCHEMAS, schemaOf } from '../../support/queue/letters/trips.ts'
import { queueOn } from '../../support/queues.ts'

const { gzip, v8 } = CODECS
const ORDER = { amount: 25, country: ' France ' }

/** From the failure of the handler until its worker has ended. */
let isFailing = false

function unlessFailing(work) {
  return (value) => {
    if (isFailing) throw new Error('the database is down')
    return work(value)
  }
}

async function route(order: object, ofHome: object, ofOther: object, all = true) {
  const backend = memoryBackend()
  const home = queueOn(backend, { maxDeliveries: 1, onWarning() {}, ...ofHome }, 'orders')
  const from = queueOn(backend, ofOther, 'refused')
  await home.enqueue(order, { id: 'a' })
  const handle = () => {
    isFailing = true
    throw new Error('no')
  }
  await consume(home.source({ until: 'empty' }), handle, { deadLetter: { to: from, all }, ...quiet })
  isFailing = false
  return { home, from }
}

describe.each([false, true])('with all: %s, a letter returns', (all) => {
  const parsesDate = schemaOf((order) => ({ ...order, at: new Date(order.at) }))

  it.each([
    ['if its schema has failed together with the handler', ORDER, { schema: schemaOf(unlessFailing((x) => x)) }, {}],
    [
      'from a codec whose worker can only encode',
      ORDER,
      {},
      { codec: { ...gzip, decode: unlessFailing(gzip.decode) } },
    ],
    ['without a field that was undefined', { ...ORDER, note: undefined }, { codec: v8 }, { codec: gzip }],
    [
      'if its schema restores a Date',
      { ...ORDER, at: new Date(0) },
      { codec: v8, schema: parsesDate },
      { codec: gzip },
    ],
  ])('%s', async (_, order, ofHome, ofOther) => {
    const { home, from } = await route(order, ofHome, ofOther, all)
    expect(await home.deadLetters.requeueAll({ from })).toEqual({ requeued: 1, left: [] })
    expect(await home.tryTake()).toEqual(order)
  })

  it.each([
    ['a negative zero', '{"amount":-0.0}'],
    ['many levels', `${'['.repeat(3_000)}${']'.repeat(3_000)}`],
  ])('with %s', async (_, text) => {
    const codec = {
      ...CODECS.json,
      encode: (value) => (value === ORDER ? Buffer.from(text) : CODECS.json.encode(value)),
    }
    const { home, from } = await route(ORDER, { codec }, { codec: gzip }, all)
    expect(await home.deadLetters.requeueAll({ from })).toEqual({ requeued: 1, left: [] })
  })

  it('if its toJSON adds a new stamp at each call', async () => {
    let stamps = 0
    class Order {
      readonly amount: number

      constructor(amount: number) {
        this.amount = amount
      }
      toJSON() {
        return { amount: this.amount, stamp: stamps++ }
      }
    }
    const schema = schemaOf(({ amount }) => new Order(amount))
    const { home, from } = await route(ORDER, { codec: gzip, schema }, { codec: gzip }, all)
    expect(await home.deadLetters.requeueAll({ from })).toEqual({ requeued: 1, left: [] })
    expect(await home.tryTake()).toEqual({ amount: 25 })
  })

  it('if its own codec adds a new function at each decode', async () => {
    const codec = { ...gzip, name: 'lazy', decode: (stored) => ({ ...gzip.decode(stored), load() {} }) }
    const { home, from } = await route(ORDER, { codec }, { codec: gzip }, all)
    expect(await home.deadLetters.requeueAll({ from })).toEqual({ requeued: 1, left: [] })
  })
})

describe('a letter stays if its schema would change it again', () => {
  const NOWHERE = { zone: 'none' }
  const zoneOf = (code) => (typeof code === 'string' ? { zone: code } : NOWHERE)
  const TOKEN = Symbol('token')

  class Money {
    readonly #cents: number
    constructor(euros: number) {
      this.#cents = 100 * euros
    }
    toJSON() {
      return this.#cents
    }
  }

  class Receipt extends Money {
    toJSON() {
      return { amount: super.toJSON(), stamp: crypto.randomUUID() }
    }
  }

  it.each([
    [
      'behind an object that occurs twice',
      { from: 'none', to: 'us' },
      (order) => ({ ...order, from: zoneOf(order.from), to: zoneOf(order.to) }),
      gzip,
    ],
    ['in the length of a list', { seats: 3 }, (order) => ({ ...order, seats: Array(Number(order.seats) || 0) }), v8],
    ['under a symbol', { token: 'x' }, ({ token, ...order }) => ({ ...order, [TOKEN]: token }), gzip],
    ['in a private field', {}, (order) => ({ ...order, amount: new Money(order.amount) }), gzip],
    ['in a private field beside a new stamp', {}, (order) => new Receipt(order.amount), gzip],
  ])('%s', async (_, fields, change, codec) => {
    const { home, from } = await route({ ...ORDER, ...fields }, { codec, schema: schemaOf(change) }, { codec }, false)
    expect(await home.deadLetters.requeueAll({ from })).toMatchObject({ requeued: 0, left: [{ why: 'payload' }] })
  })
})

describe('the check of a new payload', () => {
  it('lets the letter return while the codec of its queue is down', async () => {
    let isDown = false
    const decode = (stored) => (isDown ? Promise.reject(new RetryAfter(100)) : gzip.decode(stored))
    const { home, from } = await route(ORDER, { schema: SCHEMAS.fills }, { codec: { ...gzip, decode } })
    isDown = true
    const payload = { ...ORDER, country: ' Spain ' }
    expect(await home.deadLetters.requeue('a', { from, payload })).toEqual({ requeued: 1, left: [] })
  })

  it('calls the schema only once more if the payload keeps its stored values', async () => {
    let calls = 0
    const schema = schemaOf((order) => {
      calls += 1
      return { ...order, country: order.country.trim() }
    })
    const { home, from } = await route(ORDER, { schema }, {})
    const letter = await from.tryReceive()
    calls = 0
    await letter.forward(home, letter.payload, { id: 'a' })
    // The other call is that of each enqueue.
    expect(calls).toBe(2)
  })
})
