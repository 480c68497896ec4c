import {
  bytes,
  consume,
  type Delivery,
  deadLetter,
  drain,
  filter,
  InvalidOptionError,
  mergeMap,
  pipe,
  Queue,
  type QueueOptions,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { tap } from 'rxjs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Encoded } from '../../../src/contract/codecs/codec.ts'

const isText = (value: unknown) => (typeof value === 'string' ? { value } : { issues: [{ message: 'is no text' }] })
const schema = { '~standard': { version: 1, vendor: 'test', validate: isText } } as const
const fails = () => Promise.reject(new Error('no'))
const textOf = (body: unknown) => Buffer.from(body as Uint8Array).toString()

const UNDECODABLE = ['a failed schema', 'bytes that do not decode']

/** The body of a message, what the handler does with it, and a part of the reason. */
const ENDS: Record<string, [body: string, handler: (delivery: Delivery<unknown>) => unknown, reason: string]> = {
  'delivery.deadLetter()': ['"a"', (delivery) => delivery.deadLetter('by hand'), 'by hand'],
  'a requeue of the last attempt': ['"a"', (delivery) => delivery.requeue({ reason: 'later' }), 'later'],
  'a filter': ['"unwanted"', () => {}, 'refused by a filter'],
  'a failed schema': ['{"id":1234567890123456789}', () => {}, 'is no text'],
  'bytes that do not decode': ['plain text', () => {}, 'cannot be decoded'],
}

describe.each(['one backend', 'two backends'])('deadLetter({ to, all: true }) on %s', (where) => {
  async function setUp(body: string, ofTarget: Partial<QueueOptions<unknown>> = { codec: bytes() }) {
    const backend = memoryBackend()
    const other = where === 'one backend' ? backend : memoryBackend()
    onTestFinished(async () => void (await Promise.all([backend.close(), other.close()])))
    const onWarning = vi.fn()
    await new Queue('orders', { backend, maxDeliveries: 1 }).enqueue(new Encoded(Buffer.from(body)), { key: 'anna' })
    const orders = new Queue('orders', { backend, schema, onWarning })
    const wanted = filter(({ payload }) => payload !== 'unwanted', { otherwise: 'dead-letter' })
    return { orders, wanted, onWarning, to: new Queue('dead', { backend: other, ...ofTarget }) }
  }

  describe.each(Object.entries(ENDS))('after %s', (end, [body, handler, reason]) => {
    it('moves the stored bytes, with the reason', async () => {
      const { orders, wanted, to } = await setUp(body)
      const flow = pipe(orders.source(), wanted, deadLetter({ to, all: true }), mergeMap(handler, 1))
      expect(await drain(flow)).toMatchObject({ deadLettered: 1 })
      expect(await orders.stats()).toMatchObject({ ready: 0, claimed: 0, dead: 0 })
      const moved = await to.receive({ timeoutMs: 0 })
      expect([textOf(moved?.payload), moved?.key]).toEqual([body, 'anna'])
      expect(moved?.headers['millrace-reason']).toContain(reason)
      await moved?.ack()
    })

    it('moves the message past the schema and the middleware of a queue of JSON', async () => {
      const enqueue = vi.fn(({ entries }, next) => next(entries))
      const { orders, wanted, to } = await setUp(body, { schema, middleware: [{ enqueue }] })
      await drain(pipe(orders.source(), deadLetter({ to, all: true }), wanted, mergeMap(handler, 1)))
      expect(await to.stats()).toMatchObject({ ready: 1 })
      expect(enqueue).toHaveBeenCalledOnce()
    })

    it('without the option, moves the message only if its payload can be decoded', async () => {
      const { orders, wanted, to } = await setUp(body, {})
      const moved = UNDECODABLE.includes(end) ? 0 : 1
      await drain(pipe(orders.source(), deadLetter({ to }), wanted, mergeMap(handler, 1)))
      expect([await orders.stats(), await to.stats()]).toMatchObject([{ dead: 1 - moved }, { ready: moved }])
    })

    it('leaves the dead letter in its own queue, and warns, if the other queue is full', async () => {
      const { orders, wanted, to, onWarning } = await setUp(body, { limits: { maxLength: 1 } })
      await to.enqueue('first')
      await drain(pipe(orders.source(), deadLetter({ to, all: true }), wanted, mergeMap(handler, 1)))
      expect([await orders.stats(), await to.stats()]).toMatchObject([{ dead: 1, claimed: 0 }, { ready: 1 }])
      expect(onWarning.mock.calls.map(([{ code }]) => code)).toContain('MILLRACE_ERROR')
    })
  })

  it.each([
    ['after its last attempt', {}],
    ['that `when` does not match', { when: () => false }],
    ['that `when` matches', { when: () => true }],
  ])('moves a failure %s, as an option of consume', async (_, rule) => {
    const { orders, to } = await setUp('"a"')
    await consume(orders.source({ until: 'empty' }), fails, { deadLetter: { ...rule, to, all: true } })
    expect(textOf(await to.tryTake())).toBe('"a"')
  })

  it('takes the final failures of a deadLetter({ when }) without a queue', async () => {
    const { orders, to } = await setUp('"a"')
    const final = deadLetter({ when: () => true })
    await drain(pipe(orders.source(), deadLetter({ to, all: true }), final, mergeMap(fails, 1)))
    expect(await to.stats()).toMatchObject({ ready: 1 })
  })

  it('reaches the source through an operator of RxJS', async () => {
    const { orders, to } = await setUp('plain text')
    await drain(pipe(orders.source(), tap({}), deadLetter({ to, all: true }), mergeMap(fails, 1)))
    expect(await to.stats()).toMatchObject({ ready: 1 })
  })

  it('encodes a payload again for a queue with another codec', async () => {
    const codec = { name: 'digits', encode: (n) => Buffer.from(`#${n}`), decode: (stored) => textOf(stored) }
    const { orders, to } = await setUp('7', { codec })
    await drain(pipe(orders.source(), deadLetter({ to, all: true }), mergeMap(fails, 1)))
    expect(await to.tryTake()).toBe('#7')
  })
})

it('deadLetter refuses `all` without `to`', () => {
  for (const make of [() => deadLetter({ all: true }), () => deadLetter({ all: true, when: () => true })]) {
    expect(make).toThrow(InvalidOptionError)
    expect(make).toThrow('deadLetter.to')
  }
})
