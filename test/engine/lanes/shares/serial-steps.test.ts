/** When a step without a `concurrency` gives each key a lane. */
import {
  filter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  oneAtATime,
  pipe,
  Queue,
  runWorker,
  Topic,
  toQueue,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../../support/fake-clock.ts'
import { upTo } from '../../../support/pipelines.ts'

aroundEach(onFakeClock)

const [IDLE, WORKER] = [{ until: 'idle' }, { handleSignals: false }] as const
const INVOICES = upTo(40).map((payload) => ({ payload, key: `customer ${payload % 10}` }))

function setUp() {
  const backend = memoryBackend()
  const calls = { running: 0, most: 0, order: [] as unknown[] }
  const call = async (value) => {
    calls.most = Math.max(calls.most, ++calls.running)
    await pass(10)
    calls.running -= 1
    calls.order.push(value.payload ?? value)
    return [value]
  }
  const open = (name: string, options = {}) => new Queue<number>(name, { backend, onWarning() {}, ...options })
  async function forwardedTo(target: Queue<number>): Promise<Queue<number>> {
    const orders = open('orders')
    await orders.enqueueAll(INVOICES)
    await toQueue(orders.source(IDLE), target)
    return target
  }
  return { backend, calls, call, open, forwardedTo }
}

const done = mergeMap(() => {}, {})
const STEPS = {
  'a handler': (call) => [mergeMap(call, {})],
  'a stage': (call) => [mapPayload(call, { timeoutMs: 1_000 }), done],
  'a split': (call) => [flatMapPayload(call), done],
  'an async mapPayload': (call) => [mapPayload(call), done],
  'an async filter': (call) => [filter(call, { otherwise: 'ack' }), done],
}

describe.each(Object.entries(STEPS))('%s', (_, stepsOf) => {
  it('runs forwarded messages one at a time and in their order, although they have keys', async () => {
    const { calls, call, open, forwardedTo } = setUp()
    const invoices = await forwardedTo(open('invoices'))
    await runWorker(pipe(invoices.source(IDLE), ...stepsOf(call)), WORKER)
    expect(calls.most).toBe(1)
    expect(calls.order).toEqual(upTo(40))
  })

  it.each([{ perKey: {} }, { rate: { limit: 100, perMs: 1_000, perKey: true } }])(
    'runs eight keys at once on a queue that a deploy has given %o',
    async (settings) => {
      const { calls, call, open, forwardedTo } = setUp()
      await open('invoices').configure(settings)
      const invoices = await forwardedTo(open('invoices'))
      await runWorker(pipe(invoices.source(IDLE), ...stepsOf(call)), WORKER)
      expect(calls.most).toBe(8)
    },
  )
})

it('a queue that gets perKey while its worker is idle lets no key block another', async () => {
  const { open } = setUp()
  const stop = new AbortController()
  const send = ({ key }) => (key === 'anna' ? pass(60_000) : stop.abort())
  const working = open('hooks').runWorker(send, { ...WORKER, signal: stop.signal })
  await pass(1_000)
  const producer = open('hooks', { perKey: {} })
  await producer.stats()
  await pass(5_000)
  for (const key of ['anna', 'ben']) await producer.enqueue(0, { key })
  await pass(100)
  expect(stop.signal.aborted).toBe(true)
  await working
})

it('oneAtATime gets the keys that toQueue has moved, and runs them side by side', async () => {
  const { calls, call, open, forwardedTo } = setUp()
  const invoices = await forwardedTo(open('invoices'))
  await runWorker(pipe(invoices.source(IDLE), oneAtATime({ by: ({ key }) => key }), mergeMap(call, 4)), WORKER)
  expect(calls.most).toBeGreaterThan(1)
  expect(calls.order.filter((payload) => payload % 10 === 3)).toEqual([3, 13, 23, 33])
})

it.each([
  [{}, 1],
  [{ perKey: { concurrency: 1 } }, 8],
])('the group of a topic with %o gets the keys, and runs %i at once', async (settings, lanes) => {
  const { backend, calls, call } = setUp()
  const news = new Topic<number>('news', { backend, onWarning() {}, ...settings })
  const group = await news.group('mails')
  for (const { payload, key } of INVOICES) await news.publish(payload, { key })
  const keys = new Set()
  await runWorker(
    pipe(
      group.source(IDLE),
      mergeMap((mail) => keys.add(mail.key) && call(mail), {}),
    ),
    WORKER,
  )
  expect(keys.size).toBe(10)
  expect(calls.most).toBe(lanes)
})
