/** The key function of a broker source, and the cooldowns of its keys. A payload such as `a7` has the key `a`. */
import {
  bytes,
  consume,
  type Delivery,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  Queue,
  RetryAfter,
  rateLimit,
  run,
} from 'millrace'
import type { BrokerSourceOptions } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../support/fake-clock.ts'
import { setUp } from './memory-broker.ts'

const inFakeTime = (title: string, body: () => Promise<void>) => it(title, () => onFakeClock(body))
const named = (key: string, length: number) => Array.from({ length }, (_, index) => `${key}${index}`)

function keyed(payloads: string[], options: BrokerSourceOptions<string> = {}, fields = {}) {
  const messages = payloads.map((payload) => ({ bytes: Buffer.from(JSON.stringify(payload)), ...fields }))
  const withDefaults: BrokerSourceOptions<string> = { key: ({ payload }) => payload[0], until: 'empty', ...options }
  const rig = setUp(messages, 21, withDefaults, { deliveryLimit: undefined })
  // No message comes later, and one timer for each wait makes the long cooldowns cheap.
  const { receive } = rig.broker
  rig.broker.receive = (max, terms) => (terms.waitMs > 0 ? pass(terms.waitMs).then(() => []) : receive(max, terms))
  return rig
}

/** A service that refuses the key `a` for `ms`, and notes when each other call came. */
function limitedFor(ms: number) {
  const elapsedMs = stopwatch()
  const doneMs = new Map<string, number>()
  const call = vi.fn(({ payload }: Delivery<string>) => {
    const nowMs = elapsedMs()
    if (payload.startsWith('a') && nowMs < ms) throw new RetryAfter(ms - nowMs)
    doneMs.set(payload, nowMs)
  })
  return { call, doneMs }
}

describe('the key function', () => {
  inFakeTime('gives each key a lane in a step without a concurrency, because a broker has no perKey', async () => {
    const done: string[] = []
    const send = ({ payload }) => pass(payload === 'a' ? 1_000 : 10).then(() => done.push(payload))
    await consume(keyed(['a', 'b']).source, send, { isolateKeys: true })
    expect(done).toEqual(['b', 'a'])
  })

  inFakeTime("gets the payload, the headers and the broker's own key", async () => {
    const key = ({ payload, headers, key, id }) => [payload, headers.from, key, id].join()
    const { source } = keyed(['a'], { key }, { key: 'group', headers: { from: 'shop' } })
    const work = vi.fn(({ key }) => key)
    await consume(source, work)
    expect(work).toHaveReturnedWith('a,shop,group,0')
  })

  it.each([
    ['returns a number', () => 0, '0', undefined],
    ['returns a very long string', () => 'x'.repeat(9_999), expect.stringMatching(/^.{43}$/), undefined],
    ['returns nothing', () => undefined, undefined, undefined],
    ['returns an object', () => ({}), undefined, 'of type object'],
    ['is async', () => Promise.reject(new Error('no')), undefined, 'promise'],
    ['throws', ({ payload }) => payload.tenant.id, undefined, "reading 'id'"],
  ])('loses no message if it %s', (_, key, expected, cause) =>
    onFakeClock(async () => {
      const { source, acked, warnings } = keyed(['a'], { key: key as never }, { key: 'group' })
      const keys: unknown[] = []
      await consume(source, ({ key }) => keys.push(key))
      expect([keys, acked.length]).toEqual([[expected], 1])
      expect(warnings).toEqual(cause ? [expect.stringMatching(`brokerSource.key has failed.*${cause}`)] : [])
    }),
  )

  inFakeTime('never sees a body that does not decode', async () => {
    const key = vi.fn()
    const { source } = keyed(['a'], { key }, { bytes: Buffer.from('{') })
    const to = new Queue('poison', { backend: memoryBackend(), codec: bytes() })
    await consume(source, () => {}, { deadLetter: { to, all: true } })
    expect([key.mock.calls.length, (await to.stats()).ready]).toEqual([0, 1])
  })

  it('must be a function', () => {
    expect(() => keyed([], { key: 'tenant' as never })).toThrow('brokerSource.key must be a function')
  })
})

describe('a RetryAfter on a source with a key function', () => {
  inFakeTime('keeps the backlog of its key from the stages, and costs no delivery in six minutes', async () => {
    const { source, stored, broker } = keyed([...named('a', 200), 'b'])
    const { call, doneMs } = limitedFor(360_000)
    const stage = vi.fn((payload: string) => payload)
    await run(pipe(source, mapPayload(stage, { concurrency: 2, ordered: true }), mergeMap(call, 1)))
    expect([...doneMs.keys()]).toEqual(['b', ...named('a', 200)])
    expect(doneMs.get('b')).toBeLessThan(100)
    expect(doneMs.get('a199')).toBeLessThan(360_100)
    expect(call).toHaveBeenCalledTimes(202)
    expect(stage.mock.calls.length).toBeLessThan(210)
    expect(broker.extend.mock.calls.length).toBeLessThanOrEqual(400)
    expect(stored.filter(({ count }) => count !== 1)).toEqual([])
  })

  inFakeTime('spends no permits of a rateLimit on the backlog of its key', async () => {
    const { source } = keyed([...named('a', 200), 'b'])
    const { call, doneMs } = limitedFor(60_000)
    await run(pipe(source, rateLimit({ limit: 10, perMs: 1_000 }), mergeMap(call, 4)))
    expect(doneMs.get('b')).toBeLessThan(1_000)
  })

  inFakeTime('lets the parts of other keys go on', async () => {
    const { source, acked } = keyed([...named('a', 5), 'b'])
    const { call, doneMs } = limitedFor(60_000)
    await run(
      pipe(
        source,
        flatMapPayload((file) => named(file, 10)),
        mergeMap(call, 4),
      ),
    )
    expect(doneMs.get('b9')).toBeLessThan(100)
    expect([doneMs.size, acked.length]).toEqual([60, 6])
  })

  for (const waitMs of [0, 70, 10_000])
    inFakeTime(`of ${waitMs} ms keeps the order of its key, although the broker and the codec are slow`, async () => {
      const codec = { name: 'slow', encode: Buffer.from, decode: (body) => pass(7).then(() => JSON.parse(`${body}`)) }
      const { source, broker } = keyed(named('a', 30), { codec })
      const { receive } = broker
      broker.receive = (...call) => pass(20).then(() => receive(...call))
      const done: string[] = []
      let calls = 0
      await consume(source, ({ payload }) =>
        ++calls < 15 ? Promise.reject(new RetryAfter(waitMs)) : done.push(payload),
      )
      expect(done).toEqual(named('a', 30))
    })

  inFakeTime('does not cut a longer cooldown', async () => {
    const { source, stopAfter } = keyed(named('a', 2))
    const work = vi.fn(({ id }) =>
      pass(1 + 10 * id).then(() => Promise.reject(new RetryAfter(id === '0' ? 9_000 : 10))),
    )
    await stopAfter(5_000, consume(source, work, { concurrency: 2 }))
    expect(work).toHaveBeenCalledTimes(2)
  })

  inFakeTime('cools all keys and warns, if its message has no key', async () => {
    const { source, warnings } = keyed(['a', 'b'], { key: ({ payload }) => (payload === 'b' ? 'b' : undefined) })
    const { call, doneMs } = limitedFor(5_000)
    await consume(source, call)
    expect(doneMs.get('b')).toBeGreaterThanOrEqual(5_000)
    expect(warnings[0]).toMatch(/MILLRACE_BLOCKED.*no key/)
  })

  inFakeTime('leaves no claim at a stop', async () => {
    const { source, stored, stopAfter } = keyed(named('a', 20))
    await stopAfter(15_000, consume(source, limitedFor(60_000).call))
    expect(stored.filter(({ at, count }) => at > Date.now() || count !== 1)).toEqual([])
  })
})

inFakeTime("a RetryAfter does not cool the broker's own key without a key function", async () => {
  const { source, stopAfter } = keyed(['a', 'b'], { key: undefined }, { key: 'group' })
  const { call, doneMs } = limitedFor(60_000)
  await stopAfter(100, consume(source, call))
  expect([...doneMs.keys()]).toEqual(['b'])
})
