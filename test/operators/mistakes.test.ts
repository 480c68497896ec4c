/** A call that looks right and is not gets an error that names the mistake, and loses no message. */
import {
  BatchError,
  batch,
  circuitBreaker,
  concatMap,
  consume,
  type Delivery,
  deadLetter,
  drain,
  type Failure,
  filter,
  flatMapPayload,
  handle,
  InvalidOptionError,
  mapBatch,
  mapParts,
  mapPayload,
  merge,
  mergeMap,
  mergeMapSettled,
  type Operator,
  oneAtATime,
  pipe,
  Queue,
  RetryAfter,
  rateLimit,
  retryInPlace,
  route,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles, testDelivery } from 'millrace/testing'
import { of } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'

const work = () => {}
const fail = () => Promise.reject(new Error('no'))
const acks = mergeMap(work, 1)
const inTime = (body: () => Promise<void>) => marbles(body, { maxFrames: 10_000 })

async function queueOf(name: string, options = {}): Promise<Queue<string>> {
  const queue = new Queue<string>(name, { backend: memoryBackend(), ...options })
  await queue.enqueue('a', { id: 'a' })
  return queue
}

describe('arguments in the wrong place', () => {
  it.each([
    ['mergeMap(handler, n', mergeMap, [8, work]],
    ['mergeMap(handler, n', mergeMap, [work, { concurrency: 8 }, { timeoutMs: 1 }]],
    ['mergeMap(handler, n', mergeMap, [work]],
    ['mergeMapSettled(handler, n', mergeMapSettled, [8, work]],
    ['concatMap(handler, options', concatMap, [{ timeoutMs: 1 }, work]],
    ['concatMap(handler, options', concatMap, [work, 8]],
    ['handle(work, ', handle, [{}, work]],
    ['filter(predicate, { otherwise })', filter, [{ otherwise: 'ack' }, work]],
    ['mapPayload(map, { concurrency })', mapPayload, [{ concurrency: 8 }, work]],
    ['mapPayload(map, { concurrency })', mapPayload, [work, 8]],
    ['flatMapPayload(split, { concurrency })', flatMapPayload, [work, 8]],
    ['mapBatch(map, { concurrency })', mapBatch, [8, work]],
    ['mapParts(split, through, { concurrency })', mapParts, [work, { concurrency: 8 }, acks]],
    ['batch({ size, withinMs })', batch, [100, 50]],
    ['rateLimit({ limit, perMs })', rateLimit, [10, 1_000]],
    ['oneAtATime({ by })', oneAtATime, [work]],
    ['retryInPlace({ times })', retryInPlace, [3]],
    ['circuitBreaker({ failures', circuitBreaker, [5, 1_000]],
    ['route(by, { name: operator })', route, [{ a: acks }, work]],
    ['route(by, { name: operator })', route, [work, acks]],
  ])('get an error that shows the call %s', (call, operator, given) => {
    const build = () => (operator as (...given: unknown[]) => unknown)(...given)
    expect(build).toThrow(InvalidOptionError)
    expect(build).toThrow(`The call is ${call}`)
  })

  it('get that error from consume too', async () => {
    await expect(consume(of(), { concurrency: 8 } as never, work as never)).rejects.toThrow(
      'The call is consume(source, work',
    )
  })
})

describe('a function that must answer at once', () => {
  const OPERATORS: Record<string, (fn: () => never) => Operator<Delivery<string>, unknown>> = {
    'route.by': (by) => route(by, { a: acks }),
    'oneAtATime.by': (by) => oneAtATime({ by }),
    'rateLimit.cost': (cost) => rateLimit({ limit: 1, perMs: 1, cost }),
    'batch.bytesOf': (bytesOf) => batch({ size: 1, withinMs: 0, bytes: 1, bytesOf }),
  }

  it.each(Object.entries(OPERATORS))('%s is refused at once if it is async', (field, build) => {
    expect(() => build((async () => 'a') as never)).toThrow(`${field} must answer at once`)
  })

  it.each(Object.entries(OPERATORS))(
    '%s fails the attempt with a promise, whose rejection is handled',
    (field, build) =>
      inTime(async () => {
        const failures: Failure[] = []
        const source = (await queueOf('q')).source({ until: 'empty' })
        const flow = build(fail as never)(source)
        await drain(field === 'route.by' ? flow : acks(flow), { onFailure: (failure) => failures.push(failure) })
        expect(failures).toMatchObject([
          { error: { message: expect.stringMatching(`^${field} must answer at once.*mapPayload`) } },
        ])
      }),
  )
})

describe('a handler that returns its RetryAfter or BatchError, and does not throw it', () => {
  async function warningsOf(handler, options = {}): Promise<string[]> {
    const messages: string[] = []
    const queue = await queueOf('q', { ...options, onWarning: ({ message }) => messages.push(message) })
    expect(await consume(queue.source({ until: 'idle' }), handler)).toMatchObject({ acked: 1 })
    return messages
  }

  it.each([
    ['RetryAfter', () => new RetryAfter(100), {}],
    ['BatchError', async () => new BatchError('down'), { middleware: [{ work: (_, next) => next() }] }],
  ])('gets a warning that names the %s', (name, handler, options) =>
    inTime(async () => {
      expect(await warningsOf(handler, options)).toEqual([expect.stringContaining(`has returned a ${name}`)])
    }),
  )

  it('gets none if it has settled its message, or for a plain error', () =>
    inTime(async () => {
      expect(await warningsOf(({ ack }: Delivery<string>) => ack().then(() => new RetryAfter(100)))).toEqual([])
      expect(await warningsOf(() => new Error('a result'))).toEqual([])
    }))
})

describe('BatchError', () => {
  const [error, failed] = [new Error('no'), [testDelivery('sesame')]]

  it.each([
    ['the deliveries without their name', [error, failed]],
    ['one delivery', [error, failed[0]]],
    ['a set of deliveries', [error, new Set(failed)]],
    ['another name for failed', [error, { failures: failed }]],
    ['the deliveries first', [failed, error]],
    ['the options first', [{ failed }]],
  ])('refuses %s, which would fail the whole batch', (_, given) => {
    expect(() => new BatchError(...(given as [unknown]))).toThrow('The call is new BatchError(error, { failed })')
  })

  it('accepts options without a list of failed deliveries', () => {
    for (const options of [{ cause: error }, { failed: undefined }, {}])
      expect(new BatchError('down', options as never).failed).toBeUndefined()
  })

  it('fails only the bad row if the handler calls it wrongly', () =>
    inTime(async () => {
      const queue = await queueOf('q', { maxDeliveries: 1, onWarning() {} })
      await queue.enqueueAll([{ payload: 'b' }, { payload: 'c' }])
      const save = (rows: Delivery<string>[]) => {
        const bad = rows.filter(({ payload }) => payload === 'b')
        return bad.length > 0 && Promise.reject(new BatchError(error, bad as never))
      }
      const flow = pipe(queue.source(), batch({ size: 3, withinMs: 1 }), mergeMap(save, 1))
      expect(await drain(flow)).toMatchObject({ acked: 2, deadLettered: 1 })
    }))
})

describe("deadLetter with the message's own queue", () => {
  it.each([{}, { when: () => true }, { all: true }])('and %o makes a dead letter there, and warns', (rule) =>
    inTime(async () => {
      const onWarning = vi.fn()
      const backend = memoryBackend()
      const queue = await queueOf('q', { backend, maxDeliveries: 1, onWarning })
      const stop = new AbortController()
      const handler = vi.fn(fail).mockImplementation(() => {
        if (handler.mock.calls.length > 3) stop.abort()
        return fail()
      })
      const deadLetter = { to: new Queue('q', { backend }), ...rule } as never
      await consume(queue.source({ until: 'idle' }), handler, { deadLetter, onFailure() {}, signal: stop.signal })
      expect(handler).toHaveBeenCalledOnce()
      expect(await queue.explain('a')).toMatchObject({ state: 'dead', reason: 'Error: no' })
      expect(onWarning.mock.calls).toMatchObject([
        [{ code: 'MILLRACE_ERROR', event: { error: { field: 'deadLetter.to' } } }],
      ])
    }),
  )

  it('still moves the messages of the other sources of a merge', () =>
    inTime(async () => {
      const options = { backend: memoryBackend(), maxDeliveries: 1, onWarning() {} }
      const [orders, again] = [await queueOf('orders', options), new Queue<string>('again', options)]
      const queues: string[] = []
      const handler = mergeMap(({ queue }: Delivery<string>) => (queues.push(queue) < 5 ? fail() : undefined), 1)
      for (const _ of [1, 2])
        await drain(pipe(merge([orders.source(), again.source()]), deadLetter({ to: again }), handler))
      expect([queues, (await again.stats()).dead]).toEqual([['orders', 'again'], 1])
    }))
})
