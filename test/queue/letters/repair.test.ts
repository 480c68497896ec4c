/** A schema turns euros into cents. The seeded property of the round trip has the other combinations. */
import { bytes, consume, DecodeError, InvalidOptionError, RetryAfter } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it } from 'vitest'
import { operatorOf } from '../../support/http/routes/operator.ts'
import { quiet } from '../../support/pipelines.ts'
import { failAll } from '../../support/queue/letters/routing.ts'
import { CODECS, SCHEMAS, schemaOf } from '../../support/queue/letters/trips.ts'
import { expectStats, queueOn } from '../../support/queues.ts'

const ORDER = { amount: 25, country: 'Frnace' }
const inFrance = (order) => ({ ...order, country: 'France' })

async function shop(options = {}, ofOther = {}, order: object = ORDER) {
  const [backend, warnings] = [memoryBackend(), [] as string[]]
  const onWarning = ({ code, message }) => code === 'MILLRACE_PAYLOAD_CHANGED' && warnings.push(message)
  const home = queueOn(backend, { schema: SCHEMAS.converts, onWarning, ...options }, 'orders')
  const from = queueOn(backend, { onWarning, ...ofOther }, 'refused')
  await home.enqueue(order, { id: 'a' })
  return { backend, home, from, warnings }
}

async function bury(home) {
  await (await home.tryReceive()).deadLetter('no')
  return (await home.get('a')).payload
}

describe('the option repair', () => {
  it('starts from the stored input, also for a routed letter', async () => {
    const { home, from, warnings } = await shop()
    await bury(home)
    expect(await home.deadLetters.requeue('a', { repair: async (order) => inFrance(order) })).toBe(true)
    await failAll(home, from, { all: true })
    await home.deadLetters.requeue('a', { from, repair: (order) => ({ ...order, amount: order.amount + 1 }) })
    expect([await home.tryTake(), warnings]).toEqual([{ amount: 2_600, country: 'France' }, []])
  })

  it('leaves a letter that has lost its input, and a filter sees that letter as the handler did', async () => {
    const { home, from } = await shop()
    await failAll(home, from)
    const report = await home.deadLetters.requeue('a', { from, repair: inFrance })
    expect(report).toMatchObject({ requeued: 0, left: [{ why: 'payload' }] })
    const amounts: number[] = []
    await home.deadLetters.requeueAll({ from, filter: ({ payload }) => void amounts.push(payload.amount) })
    expect(amounts).toEqual([2_500])
  })

  it('keeps the letter after a mistake', async () => {
    const { backend, home } = await shop()
    await bury(home)
    for (const options of [{ repair: 1 }, { repair() {} }, { repair: inFrance, payload: ORDER }])
      await expect(home.deadLetters.requeue('a', options)).rejects.toThrow(InvalidOptionError)
    await expect(home.deadLetters.requeue('a', { repair: () => Promise.reject(new Error('no')) })).rejects.toThrow('no')
    await expect(home.deadLetters.requeue('a', { repair: () => 'no order' })).rejects.toThrow('has no amount')
    const broken = queueOn(backend, { codec: { ...CODECS.gzip, name: 'json' } }, 'orders')
    await expect(broken.deadLetters.requeue('a', { repair: inFrance })).rejects.toThrow(DecodeError)
    expect(await home.deadLetters.requeue('unknown', { repair: inFrance })).toBe(false)
    await expectStats(home, { ready: 0, dead: 1 })
  })
})

describe('a new payload', () => {
  const prices = schemaOf((order) => ({ ...order, prices: order.prices.map((euros) => 100 * euros) }))
  const basket = { amount: 1, prices: [1, 100, 3] }

  it.each([
    ['keeps a converted value', (shown) => shown, 'payload.prices[1]'],
    [
      'moves a converted value in its list',
      (shown) => ({ ...shown, prices: shown.prices.slice(2) }),
      'payload.prices[0]',
    ],
    ['is the input, with a value that the output has too', () => basket, undefined],
    ['changes each converted value', (shown) => ({ ...shown, prices: [7] }), undefined],
  ])('that %s is refused only if the schema converts twice', async (_, edit, field) => {
    const { home } = await shop({ schema: prices }, {}, basket)
    const answer = await home.deadLetters.requeue('a', { payload: edit(await bury(home)) }).catch((error) => error)
    expect(answer).toEqual(field ? expect.objectContaining({ name: 'PayloadError', field }) : true)
    await expectStats(home, { dead: field ? 1 : 0 })
  })

  it('may be the output of the schema, if repair returns it', async () => {
    const { home } = await shop()
    const shown = await bury(home)
    await home.deadLetters.requeue('a', { repair: () => shown })
    expect(await home.tryTake()).toMatchObject({ amount: 250_000 })
  })

  it('is refused if a worker forwards the output of its own schema', async () => {
    const { home, from } = await shop({}, { schema: SCHEMAS.converts })
    await failAll(home, from, { all: true })
    const letter = await from.tryReceive()
    await expect(letter.forward(home, letter.payload, { id: 'a' })).rejects.toMatchObject({ field: 'payload.amount' })
    await letter.release()
    expect([await home.size(), await from.size()]).toEqual([0, 1])
  })
})

describe('a move', () => {
  it('lets a schema that both queues have convert only once', async () => {
    const { home, from } = await shop({}, { schema: SCHEMAS.converts })
    await failAll(home, from)
    expect((await from.peekPage({ state: 'ready' })).items).toMatchObject([{ payload: { amount: 2_500 } }])
    await home.deadLetters.requeueAll({ from })
    expect(await home.tryTake()).toMatchObject({ amount: 2_500 })
  })

  it.each([
    ['waits out an outage of the schema', new RetryAfter(0), 1],
    ['marks the letter if the schema refuses it by now', new Error('the customer has gone'), 0],
  ])('%s', async (_, error, requeued) => {
    const errors: unknown[] = []
    const schema = schemaOf((order) => {
      if (errors.length > 0) throw errors.pop()
      return order
    })
    const { home, from } = await shop({ schema, maxDeliveries: 1 })
    const handle = ({ payload }) => {
      payload.amount = 0
      errors.push(error)
      throw new Error('no')
    }
    await consume(home.source({ until: 'empty' }), handle, { deadLetter: { to: from }, ...quiet })
    expect(await home.deadLetters.requeueAll({ from })).toMatchObject({ requeued })
    expect([await home.tryTake(), await from.size()]).toEqual(requeued ? [ORDER, 0] : [undefined, 1])
  })
})

it.each([
  ['bytes', bytes(), CODECS.json],
  ['gzip', CODECS.gzip, CODECS.json],
  // This codec keeps the bytes as a value, and a loose home would accept that value.
  ['v8', CODECS.v8, CODECS.loose],
])('broken JSON in a queue of %s never returns as a valid payload', async (_, codec, ofHome) => {
  const backend = memoryBackend()
  const raw = queueOn(backend, { codec: { ...bytes(), name: 'json' } }, 'orders')
  const [home, from] = [
    queueOn(backend, { codec: ofHome, onWarning() {} }, 'orders'),
    queueOn(backend, { codec }, 'refused'),
  ]
  await raw.enqueue(Buffer.from('{"amount":'))
  await failAll(home, from, { all: true })
  const left = [{ why: 'payload', count: 1 }]
  expect(await home.deadLetters.requeueAll({ from })).toMatchObject({ left })
  expect(await operatorOf(backend).ask('/queues/orders/requeue-dead', { from: 'refused', all: true })).toMatchObject({
    left,
  })
})
