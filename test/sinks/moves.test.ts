/** A message that moves to another queue stays what it is. */
import { consume, deadLetter, flatMapPayload, mapPayload, mergeMap, pipe, run, toQueue } from 'millrace'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { memoryQueue, queueOn } from '../support/queues.ts'

aroundEach(onFakeClock)

const EMPTY = { until: 'empty' } as const

const MOVES = {
  toQueue: (from, to) => toQueue(from.source(EMPTY), to),
  'toQueue with a list': (from, to) => toQueue(from.source(EMPTY), [to]),
  'toQueue after a split': (from, to) =>
    toQueue(
      pipe(
        from.source(EMPTY),
        flatMapPayload((payload) => [payload]),
      ),
      to,
    ),
  forward: (from, to) => consume(from.source(EMPTY), (delivery) => delivery.forward(to, delivery.payload)),
}

describe.each(Object.entries(MOVES))('%s', (_, move) => {
  it('keeps the order of a key', async () => {
    const { queue: from, backend } = memoryQueue<number>()
    const to = queueOn<number>(backend, { perKey: { concurrency: 1 } })
    for (const payload of [0, 1, 2, 3, 4, 5]) await from.enqueue(payload, { key: 'account' })
    await move(from, to)
    const booked: number[] = []
    await consume(
      to.source({ until: 'idle' }),
      ({ payload }) => pass(60 - payload * 10).then(() => booked.push(payload)),
      { concurrency: 6 },
    )
    expect(booked).toEqual([0, 1, 2, 3, 4, 5])
  })

  it('keeps the priority', async () => {
    const [{ queue: from }, { queue: to }] = [memoryQueue(), memoryQueue()]
    await from.enqueue('scan', { priority: 9 })
    await move(from, to)
    await from.enqueue('upload')
    await move(from, to)
    const first = await to.receive()
    await first.ack()
    expect(first.payload).toBe('upload')
  })
})

it.each([
  ['toQueue with keepKey: false', (from, to) => toQueue(from.source(EMPTY), to, { keepKey: false }), [undefined, 3]],
  ['toQueue with priority: 0', (from, to) => toQueue(from.source(EMPTY), to, { priority: 0 }), ['account', 0]],
  [
    'toQueue with a list and a priority',
    (from, to) => toQueue(from.source(EMPTY), [to], { priority: 7 }),
    ['account', 7],
  ],
  ['forward with other values', forwardWith({ key: 'other', priority: 0 }), ['other', 0]],
  ['forward with key: undefined', forwardWith({ key: undefined }), [undefined, 3]],
])('%s gives the new message what the program asks for', async (_, move, expected) => {
  const [{ queue: from }, { queue: to }] = [memoryQueue(), memoryQueue()]
  await from.enqueue('a', { key: 'account', priority: 3 })
  await move(from, to)
  const { key, priority, ack } = await to.receive()
  await ack()
  expect([key, priority]).toEqual(expected)
})

it('toQueue refuses a bad priority before it moves a message', async () => {
  const [{ queue: from }, { queue: to }] = [memoryQueue(), memoryQueue()]
  await expect(toQueue(from.source(EMPTY), to, { priority: -1 })).rejects.toThrow('toQueue.priority')
})

function forwardWith(options) {
  return (from, to) => consume(from.source(EMPTY), (delivery) => delivery.forward(to, delivery.payload, options))
}

function schemaOf(convert) {
  const validate = (input) => {
    const value = convert(input)
    return value === undefined ? { issues: [{ message: 'does not fit' }] } : { value }
  }
  return { '~standard': { version: 1, vendor: 'test', validate } }
}

const toCents = () => schemaOf(({ amount }) => ({ amount: amount * 100 }))

async function payloadAfter(move, schema) {
  const { queue: from, backend } = memoryQueue({ schema: toCents(), onWarning() {} })
  const to = queueOn(backend, { schema })
  await from.enqueue({ amount: 25 })
  await move(from, to)
  const { payload, ack } = await to.receive()
  await ack()
  return payload
}

describe.each([
  ['toQueue', MOVES.toQueue],
  ['toQueue with a list', (from, to) => toQueue(from.source(EMPTY), [memoryQueue().queue, to])],
  [
    'deadLetter({ to })',
    (from, to) =>
      run(
        pipe(
          from.source(EMPTY),
          deadLetter({ to, when: () => true }),
          mergeMap(() => Promise.reject('no'), 1),
        ),
      ),
  ],
])('after %s, 25 euros are 2,500 cents', (_, move) => {
  it.each([
    ['its own copy of the schema', toCents()],
    ['no schema', undefined],
    ['a schema that only checks cents', schemaOf((payload) => payload)],
    ['a schema that refuses euros', schemaOf(({ amount }) => (amount < 100 ? undefined : { amount, unit: 'cent' }))],
  ])('in a queue with %s', async (_, schema) => {
    expect(await payloadAfter(move, schema)).toMatchObject({ amount: 2_500 })
  })
})

it('toQueue stores the payload that an operator has made', async () => {
  const move = (from, to) =>
    toQueue(
      pipe(
        from.source(EMPTY),
        mapPayload(() => ({ amount: 7 })),
      ),
      to,
    )
  expect(await payloadAfter(move, toCents())).toEqual({ amount: 700 })
})

it('deadLetter({ to }) moves a message that is requeued on its last attempt, and no earlier', async () => {
  const warnings: string[] = []
  const { queue: from, backend } = memoryQueue({ maxDeliveries: 3, onWarning: ({ code }) => warnings.push(code) })
  const to = queueOn(backend)
  await from.enqueue('poll')
  await run(
    pipe(
      from.source({ until: 'idle' }),
      deadLetter({ to }),
      mergeMap(({ requeue }) => requeue({ reason: 'not yet' }), 1),
    ),
  )

  expect(await from.stats()).toMatchObject({ dead: 0 })
  const { headers, ack } = await to.receive()
  await ack()
  expect([headers, warnings]).toMatchObject([{ 'millrace-attempts': '3', 'millrace-reason': 'not yet' }, []])
})
