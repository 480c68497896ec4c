/** A wait for a `RetryAfter` ends, and costs neither needless calls nor the time of a stop. */
import {
  batch,
  broadcast,
  drain,
  filter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  RetryAfter,
  rateLimit,
  retryInPlace,
  run,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { countRemembered } from '../../support/remembered.ts'
import { failsFirst, recorder } from '../../support/stages/calls.ts'
import { rows } from '../../support/stages/limited-api.ts'

describe('a poison message whose retry in place always meets the limit', () => {
  const steps = [
    ['a handler', (call) => [mergeMap(call, 1)]],
    ['a split', (call) => [flatMapPayload(call), mergeMap(worker(1), 1)]],
    ['its first part', (call) => [rows(1), mergeMap(call, 1)]],
  ] as const

  async function play(helpers, operatorsOf, options?) {
    const { queue, seen } = await numbers(helpers, 1, { maxDeliveries: 1 })
    let calls = 0
    const call = () => Promise.reject(++calls % 2 ? new Error('poison') : new RetryAfter(50, options))
    const flow = queue.source().pipe(retryInPlace({ times: 2, baseMs: 1 }), ...operatorsOf(call))
    const { deadLettered } = await run(flow, { signal: stopAt(2_000), ...quiet })
    return [deadLettered, seen.warnings]
  }

  it.each(steps)('in %s becomes a dead letter', (_, operatorsOf) =>
    marbles(async (helpers) => expect(await play(helpers, operatorsOf)).toEqual([1, []])),
  )

  it.each(steps)('in %s is reported if it may not wait in place', (_, operatorsOf) =>
    marbles(async (helpers) =>
      expect(await play(helpers, operatorsOf, { inPlace: false })).toEqual([0, ['MILLRACE_STALLED']]),
    ),
  )
})

it.each([[{}], [{ by: () => 'host' }]])(
  'a stop does not drain the cooldown that another worker has begun in a shared limit: %j',
  (options) =>
    marbles(async (helpers) => {
      const backend = memoryBackend({ scheduler: helpers.scheduler })
      const limited = () => rateLimit({ name: 'api', backend, limit: 100, perMs: 1_000, ...options })
      const [one, other] = [(await numbers(helpers, 1)).queue, (await numbers(helpers, 1)).queue]
      await run(
        pipe(
          one.source(),
          limited(),
          mergeMap(() => Promise.reject(new RetryAfter(60_000)), 1),
        ),
        { signal: stopAt(100) },
      )
      const stopping = run(pipe(other.source(), rows(2), limited(), mergeMap(worker(1), 1)), {
        signal: stopAt(500),
        drainMs: 9_000,
      })
      expect(await Promise.race([stopping, wait(1_000)])).toMatchObject({ acked: 0, released: 1 })
    }),
)

it('a mapPayload without lanes is not called for a copy whose message is being released', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    let checks = 0
    const check = filter(async () => ++checks !== 3 || Promise.reject(new RetryAfter(50)), { otherwise: 'ack' })
    const paid = vi.fn(async () => {})
    await drain(
      pipe(
        queue.source(),
        broadcast([(all) => all, check]),
        mapPayload(paid),
        mergeMap(async () => {}, 1, { prefetch: 2 }),
      ),
    )
    expect(paid).toHaveBeenCalledTimes(8)
  }))

describe('a service that keeps answering Retry-After: 0 gets about one call a second from each lane', () => {
  it.each([
    ['for later parts', [rows()], 1, {}],
    ['for first parts', [rows()], 0, {}],
    ['for whole messages', [], 0, {}],
    ['for the messages of a broker', [], 0, { broker: true }],
    ['for the messages of a broker with keys', [], 0, { broker: { key: () => 'a' } }],
  ])('%s', (_, split, allowed, options) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4, options)
      let calls = 0
      const call = () => wait(5).then(() => ++calls <= allowed || Promise.reject(new RetryAfter('0')))
      await run(queue.source().pipe(...split, mergeMap(call, 4)), { signal: stopAt(60_000) })
      expect(calls).toBeGreaterThan(60)
      expect(calls).toBeLessThan(600)
    }),
  )
})

it('one message that keeps meeting a wait of 0 does not slow a queue whose other messages succeed', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 101)
    const call = ({ payload }) => wait(5).then(() => payload > 0 || Promise.reject(new RetryAfter(0)))
    expect(await run(pipe(queue.source(), mergeMap(call, 2)), { signal: stopAt(510) })).toMatchObject({ acked: 100 })
  }))

describe('a stop does not drain a wait that would outlast drainMs', () => {
  const refuse = ({ payload }) => wait(50).then(() => payload === '0.0' || Promise.reject(new RetryAfter(20_000)))
  const inPlace = () => wait(100).then(() => Promise.reject(new RetryAfter(20_000, { inPlace: true })))

  describe.each([
    ['before', 150],
    ['after', 75],
  ])('if the wait begins %s the stop', (_, stopMs) => {
    it.each([
      ['of a part in a handler', () => [rows(), mergeMap(refuse, 1)]],
      ['of a part in a filter', () => [rows(), filter(refuse, { otherwise: 'ack' }), mergeMap(worker(1), 1)]],
      ['of a message that has passed a stage', () => [mapPayload((n) => n, { concurrency: 1 }), mergeMap(inPlace, 1)]],
    ])('%s', (_, operatorsOf) =>
      marbles(async (helpers) => {
        const { queue } = await numbers(helpers, 1)
        const working = run(queue.source().pipe(...operatorsOf()), { signal: stopAt(stopMs), drainMs: 10_000 })
        expect(await Promise.race([working, wait(200)])).toMatchObject({ released: 1 })
      }),
    )
  })

  it('if a second stop shortens the drain', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const source = queue.source()
      const working = run(pipe(source, rows(), mergeMap(refuse, 1)))
      void wait(150).then(() => source.stop({ drainMs: 30_000 }))
      void wait(300).then(() => source.stop({ drainMs: 10_000 }))
      expect(await Promise.race([working, wait(299)])).toBe(0)
      expect(await Promise.race([working, wait(10)])).toMatchObject({ released: 1 })
    }))
})

it('resume() ends the cooldown of a message whose first part has met the limit', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const errors = [new RetryAfter(60_000)]
    const save = mergeMap(() => errors.length === 0 || Promise.reject(errors.pop()), 1)
    void wait(100).then(() => queue.resume())
    expect(await run(pipe(queue.source(), rows(3), save), { signal: stopAt(200) })).toMatchObject({ acked: 1 })
  }))

it.each([true, false])('a short wait does not cut a longer one, with inPlace: %s', (inPlace) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const waits = [1_000, 20]
    const call = vi.fn(() => wait(1).then(() => Promise.reject(new RetryAfter(waits.shift() ?? 0, { inPlace }))))
    const slowThird = mapPayload((n) => wait(n === 2 ? 100 : 1), { concurrency: 3 })
    await run(pipe(queue.source(), slowThird, mergeMap(call, 3)), { signal: stopAt(1_000) })
    expect(call).toHaveBeenCalledTimes(2)
  }),
)

it.each([true, false])(
  'the work for the waits of many keys grows with their number, with inPlace: %s',
  async (inPlace) => {
    /** Counts how often the engine looks at the key of a claim. */
    async function countLooks(keys: number) {
      let looks = 0
      await marbles(async (helpers) => {
        const { queue } = await numbers(helpers, 0, { perKey: {} })
        await queue.enqueueAll(upTo(keys).map((payload) => ({ payload, key: `${payload}` })))
        const refused = new Set()
        const call = async ({ held, key, payload }) => {
          if (refused.has(key)) return
          refused.add(key)
          Object.defineProperty(held.claim, 'key', { get: () => ++looks && key })
          await wait(1)
          throw new RetryAfter(100 + payload, { inPlace })
        }
        expect(await drain(pipe(queue.source(), mergeMap(call, keys)))).toMatchObject({ acked: keys })
      })
      return looks
    }
    expect(await countLooks(200)).toBeLessThan(5 * (await countLooks(50)))
  },
)

it.each([
  [[200, 20], 201],
  [[20, 200], 205],
])('two lanes that are told to wait %j ms both wait until frame %i', (waits, end) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const refuse = ({ payload }) =>
      wait(1 + 4 * payload).then(() => Promise.reject(new RetryAfter(waits[payload], { inPlace: true })))
    const call = recorder((each) => call.calls.length > 2 || refuse(each))
    await drain(queue.source().pipe(mergeMap(call, 2)))
    expect(call.calls.slice(2)).toEqual([`0@${end}`, `1@${end}`])
  }),
)

it.each([
  ['in a resumable split', () => [flatMapPayload(() => [0, 1], { resumable: true })]],
  ['in a rateLimit with keys', () => [rows(2), rateLimit({ limit: 9, perMs: 9, burst: 9, by: () => 'a' })]],
  [
    'in a shared rateLimit',
    (backend) => [rows(2), rateLimit({ name: 'api', backend, limit: 900, perMs: 900, burst: 9 })],
  ],
])('a short wait does not cut a longer one %s', (_, stepsOf) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const call = recorder(failsFirst(new RetryAfter(20_000), new RetryAfter(6_000)))
    const working = run(queue.source().pipe(...stepsOf(queue.backend), mergeMap(call, 2)), { signal: stopAt(23_000) })
    await wait(20_000)
    expect([call.calls.length, (await working).acked]).toEqual([2, 1])
  }),
)

it('a batch waits for the last of the cooldowns of its keys', () =>
  marbles(async (helpers) => {
    const values = {
      a: { payload: 'a', key: 'a' },
      b: { payload: 'b', key: 'b' },
      x: { payload: 'x', key: 'a' },
      y: { payload: 'y', key: 'b' },
    }
    const source = helpers.testQueue('a--b--(xy)|', values, { perKey: {} }).source()
    const call = recorder(failsFirst(...[50, 100].map((ms) => new RetryAfter(ms, { inPlace: true }))))
    await run(source.pipe(batch({ size: 2, withinMs: 1 }), mergeMap(call, 3)))
    expect(call.calls).toEqual(['a@1', 'b@4', 'a@52', 'b@105', 'x,y@105'])
  }))

it('a step forgets the cooldowns that have ended', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueueAll(upTo(9).map((payload) => ({ payload, key: `tenant ${payload}` })))
    const errors = upTo(4).flatMap(() => [new RetryAfter(20, { inPlace: true }), undefined])
    expect(await countRemembered('"tenant', () => drain(queue.source().pipe(mergeMap(failsFirst(...errors), 1))))).toBe(
      0,
    )
  }))

it.each([
  [499, 0],
  [500, 1],
])('two waits in place of %i ms cause %i releases under a maxLeaseMs of a second', (ms, released) =>
  marbles(async (helpers) => {
    const [{ queue }, error] = [await numbers(helpers, 1), new RetryAfter(ms, { inPlace: true })]
    const source = queue.source({ until: 'idle', leaseMs: 1_000, maxLeaseMs: 1_000 })
    expect(await run(source.pipe(mergeMap(failsFirst(error, error), 1)))).toMatchObject({ acked: 1, released })
  }),
)

it('a wait in place lasts 10 ms at least', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const call = recorder(failsFirst(new RetryAfter(1, { inPlace: true })))
    await run(queue.source({ until: 'idle' }).pipe(mergeMap(call, 1)))
    expect(call.calls).toEqual(['0@0', '0@11'])
  }))

it('waits in place after a RetryAfter of 0 grow by half from 10 ms', () =>
  marbles(async (helpers) => {
    const [{ queue }, error] = [await numbers(helpers, 1), new RetryAfter(0, { inPlace: true })]
    const call = recorder(failsFirst(error, error, error))
    await run(queue.source({ until: 'idle' }).pipe(mergeMap(call, 1)))
    expect(call.calls).toEqual(['0@0', `0@${1 + 10}`, `0@${12 + 15}`, `0@${28 + 23}`])
  }))

it('a cooldown that ends while an empty claim is on its way leaves no message waiting', () =>
  marbles(async (helpers) => {
    const latencies = { claim: { request: 1, reply: 20 }, settle: { request: 1, reply: 1 } }
    const { queue, seen } = await numbers(helpers, 2, { latencies })
    // The ack of the first message frees a lane, whose claim finds nothing.
    const call = async ({ payload, deliveryCount }) => {
      await wait(1 + 5 * payload)
      if (payload === 1 && deliveryCount === 1) throw new RetryAfter(3)
    }
    await run(pipe(queue.source(), mergeMap(call, 2)), { signal: stopAt(1_000) })
    expect(seen.acks).toEqual(['0', '1'])
  }))

it('on a broker, a message comes again within 1 ms after each of ten waits of 0, and then ever later', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { broker: true })
    const instants: number[] = []
    const call = () => instants.push(helpers.scheduler.now()) > 12 || Promise.reject(new RetryAfter(0))
    await run(pipe(queue.source(), mergeMap(call, 1)), { signal: stopAt(1_000) })
    expect(instants.slice(10)).toEqual([10, 10 + 10, 20 + 15])
  }))

it('a message that leaves a stage just as a cooldown ends is not released', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const stage = mapPayload((n: number) => wait(n === 0 ? 10 : 60), { concurrency: 2 })
    const call = ({ id, deliveryCount }) => id === '0' && deliveryCount === 1 && Promise.reject(new RetryAfter(50))
    const summary = await run(pipe(queue.source(), stage, mergeMap(call, 2)), { signal: stopAt(500) })
    expect(summary).toMatchObject({ acked: 2, released: 1 })
  }))

it('a filter that is refused after it has acked its message makes no other message wait in place', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    const check = ({ payload, ack }) => {
      if (payload > 0) return true
      void ack()
      throw new RetryAfter(5_000, { inPlace: true })
    }
    await run(pipe(queue.source(), filter(check, { otherwise: 'ack' }), mergeMap(worker(1), 1)), {
      signal: stopAt(100),
      ...quiet,
    })
    expect(seen.acks).toEqual(['0', '1'])
  }))
