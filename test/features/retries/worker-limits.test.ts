/** A worker sets the limits of each message: `attempts`, `forMs` and `timeoutMs`. They only shorten what the queue allows. */
import {
  batch,
  consume,
  type Failure,
  flatMapPayload,
  InvalidOptionError,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  pipe,
  Queue,
  retryLater,
  run,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { DriverClient } from '../../support/driver-client.ts'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { downUntil, FAILURES, HOUR, MINUTE, now, SECOND } from '../../support/service-outages/kit.ts'
import { untilAborted } from '../../support/stages/calls.ts'

const play = (test) => marbles(test, { maxFrames: 3 * HOUR })
const until = (ms: number) => ({ ...quiet, signal: stopAt(ms) })

function failing(fixedAt = Number.POSITIVE_INFINITY) {
  const handler = (delivery) => {
    handler.calls.push({ id: delivery.id, at: now(), isLast: delivery.isLastAttempt })
    if (now() < fixedAt) throw new Error('jammed')
  }
  handler.calls = [] as { id: string; at: number; isLast: boolean }[]
  return handler
}

/** A queue whose one message has killed so many workers. */
async function crashed(crashes: number, options = {}) {
  const backend = memoryBackend()
  const queue = new Queue<number>('q', { backend, ...options })
  await queue.enqueue(7, { id: 'a' })
  const client = new DriverClient(backend, 'q')
  for (const _ of upTo(crashes))
    await client.claim(1, { leaseMs: SECOND, makesDeadLetters: true }).then(() => wait(2 * SECOND))
  return queue
}

describe('attempts', () => {
  it('gives each message its own number, and isLastAttempt tells the handler', () =>
    play(async (helpers) => {
      const [{ queue }, handler] = [await numbers(helpers, 3), failing()]
      await queue.runWorker(handler, { ...until(MINUTE), retry: { attempts: ({ payload }) => payload + 1 } })
      const lastsOf = (id) => handler.calls.filter((call) => call.id === id).map(({ isLast }) => isLast)
      expect(['0', '1', '2'].map(lastsOf)).toEqual([[true], [false, true], [false, false, true]])
      expect(await queue.get('2')).toMatchObject({ state: 'dead', attempts: 3, reason: 'Error: jammed' })
    }))

  it.each([
    ['below maxDeliveries', 2, {}],
    ['equal to maxDeliveries', 2, { maxDeliveries: 2 }],
    ['that five crashes in a row cut short', 5, {}, 25],
  ])('after a crash in the last of attempts %s, only onFailure is called', (_, crashes, options, attempts = crashes) =>
    play(async () => {
      const [queue, handler, failures] = [await crashed(crashes, options), failing(), [] as Failure[]]
      await queue.runWorker(handler, {
        signal: stopAt(MINUTE),
        retry: { attempts },
        onFailure: (each) => failures.push(each),
      })
      expect(handler.calls).toEqual([])
      expect(failures).toMatchObject([{ next: 'dead-letter', attempt: crashes, payload: 7 }])
      expect(await queue.get('a')).toMatchObject({
        state: 'dead',
        attempts: crashes,
        reason: expect.stringContaining('lease'),
      })
    }),
  )

  it('asks the store to leave the last crash to a worker', () =>
    play(async () => {
      const backend = memoryBackend()
      const queue = new Queue('q', { backend, maxDeliveries: 1, leaseMs: SECOND, onWarning() {} })
      await queue.enqueue(7)
      const nexts: string[] = []
      // A worker that gives a hung call up is as silent as a dead one.
      const options = { retry: { attempts: 1 }, maxLeaseMs: SECOND, concurrency: 2, graceMs: 0, drainMs: 0 }
      await queue.runWorker(() => new Promise(() => {}), {
        ...options,
        signal: stopAt(MINUTE),
        onFailure: ({ next }) => nexts.push(next),
      })
      expect([nexts.at(-1), (await queue.stats()).dead]).toEqual(['dead-letter', 1])
    }))

  it.each([
    ['behind a batch', [batch({ size: 2, withinMs: 10 })]],
    ['behind a split', [flatMapPayload(() => [1, 2])]],
  ])('ends a crashed message %s too', (_, upstream) =>
    play(async () => {
      const [queue, handler] = [await crashed(1), failing()]
      await run(pipe(queue.source(), ...upstream, retryLater({ attempts: 1 }), mergeMap(handler, 1)), until(MINUTE))
      expect([handler.calls, (await queue.stats()).dead]).toEqual([[], 1])
    }),
  )

  it('counts no outage, but a 500 in the only attempt', () =>
    play(async (helpers) => {
      for (const [how, expected] of [
        ['refuses connections', { ackedTotal: 1 }],
        ['answers 500', { dead: 1 }],
      ]) {
        const { queue } = await numbers(helpers, 1)
        await queue.runWorker(downUntil(now() + 10 * SECOND, FAILURES[how]), {
          ...until(MINUTE),
          retry: { attempts: 1 },
        })
        expect(queue.inspect().stats).toMatchObject(expected)
      }
    }))

  it('takes the lowest of several limits', () =>
    play(async (helpers) => {
      const [{ queue }, handler] = [await numbers(helpers, 1), failing()]
      const policies = [retryLater({ attempts: 2 }), retryLater({ attempts: 9, delayMs: 5 })]
      await run(pipe(queue.source(), ...policies, mergeMap(handler, 1)), until(MINUTE))
      expect(handler.calls.map(({ at }) => at)).toEqual([0, 5])
    }))
})

describe('forMs', () => {
  const retry = { forMs: 10 * MINUTE }

  it.each([0, 30 * MINUTE])('retries until shortly before its end, also after a delay of %i ms', (delayMs) =>
    play(async (helpers) => {
      const [{ queue }, handler] = [await numbers(helpers, 0), failing()]
      await queue.enqueue(0, { id: 'a', delayMs })
      await queue.runWorker(handler, { ...until(delayMs + 15 * MINUTE), retry })
      const last = handler.calls.at(-1)
      expect((last.at - delayMs) / MINUTE).toSatisfy((minutes) => minutes > 8 && minutes < 10)
      expect(handler.calls.filter(({ isLast }) => isLast)).toEqual([last])
      expect(await queue.get('a')).toMatchObject({ state: 'dead', reason: 'Error: jammed' })
    }),
  )

  it('also ends a message before its fifth attempt', () =>
    play(async (helpers) => {
      const [{ queue }, handler] = [await numbers(helpers, 1), failing()]
      await queue.runWorker(handler, { ...until(MINUTE), retry: { forMs: () => 2_500, delayMs: SECOND } })
      expect(handler.calls.map(({ at }) => at)).toEqual([0, SECOND, 2 * SECOND])
    }))

  it.each(Object.entries(FAILURES))('counts an outage in which the service %s', (_, how) =>
    play(async (helpers) => {
      const { queue } = await numbers(helpers, 8)
      const options = { ...until(12 * MINUTE), retry, concurrency: 4, timeoutMs: 5 * SECOND }
      await queue.runWorker(downUntil(10 * MINUTE + SECOND, how), options)
      expect(queue.inspect().stats).toMatchObject({ dead: 8, ackedTotal: 0 })
      expect((await queue.get('0')).reason).toMatch(/fetch failed|Request failed|HandlerTimeoutError/)
    }),
  )

  it.each([
    ['a failure', () => failing(MINUTE)],
    ['a 500', () => downUntil(MINUTE, FAILURES['answers 500'])],
  ])('lets no retry run after %s and a long pause, but a requeue gets the time again', (_, handlerOf) =>
    play(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const working = queue.runWorker(handlerOf(), { ...until(20 * MINUTE), retry })
      await wait(5 * SECOND).then(() => queue.pause())
      await wait(15 * MINUTE).then(() => queue.resume())
      await wait(MINUTE)
      expect(await queue.get('0')).toMatchObject({
        state: 'dead',
        reason: expect.stringMatching(/jammed|Request failed/),
      })
      await working
      await queue.deadLetters.requeue('0')
      await queue.runWorker(failing(now() + MINUTE), { ...until(5 * MINUTE), retry })
      expect(queue.inspect().stats.ackedTotal).toBe(1)
    }),
  )

  it('tells onFailure of a crash in the last attempt that the queue allows', () =>
    play(async () => {
      const queue = await crashed(0, { maxDeliveries: 1, leaseMs: SECOND, onWarning() {} })
      const failures: Failure[] = []
      // A worker that gives a hung call up is as silent as a dead one.
      await queue.runWorker(() => new Promise(() => {}), {
        maxLeaseMs: SECOND,
        concurrency: 2,
        graceMs: 0,
        drainMs: 0,
        retry: { forMs: () => MINUTE },
        signal: stopAt(MINUTE),
        onFailure: (each) => failures.push(each),
      })
      expect(failures).toMatchObject([{ next: 'dead-letter', attempt: 1, payload: 7 }])
      expect((await queue.stats()).dead).toBe(1)
    }))

  it.each([0, 1])('lets the attempt after %i crashes run, however late', (crashes) =>
    play(async () => {
      const queue = await crashed(crashes)
      await wait(HOUR)
      await queue.runWorker(() => {}, { ...until(MINUTE), retry })
      expect((await queue.stats()).ackedTotal).toBe(1)
    }),
  )
})

describe('a limit that the queue cannot reach', () => {
  it.each([
    [{ forMs: 72 * HOUR }, {}, 'retry.attempts'],
    [{ forMs: HOUR, delayMs: SECOND }, {}, 'retry.attempts'],
    [{ forMs: HOUR }, { maxDeliveries: 3 }, 'maxDeliveries'],
  ])('%o fails the worker of a queue with %o before its first claim, and names %s', (retry, options, remedy) =>
    play(async (helpers) => {
      const { queue } = await numbers(helpers, 1, options)
      const error = await queue.runWorker(failing(), { ...until(MINUTE), retry }).catch((error) => error)
      expect(error).toBeInstanceOf(InvalidOptionError)
      expect(error.message).toContain(remedy)
      expect(queue.inspect().messages).toMatchObject([{ state: 'ready', attempt: 1 }])
    }),
  )

  it.each([
    ['is no number', () => 'three', 'retry.attempts'],
    ['is missing, because the function throws', () => JSON.parse('{'), 'JSON'],
  ])("a function's result that %s warns, and leaves the queue's attempts", (_, attempts, words) =>
    play(async () => {
      const [warnings, handler] = [[] as string[], failing()]
      const queue = await crashed(0, { maxDeliveries: 3, onWarning: ({ message }) => warnings.push(message) })
      await queue.runWorker(handler, { ...until(MINUTE), retry: { attempts } })
      expect(handler.calls).toHaveLength(3)
      expect(warnings).toContainEqual(expect.stringContaining(words))
    }),
  )
})

it.each([{ attempts: 0 }, { attempts: 1.5 }, { forMs: -1 }, { forMs: async () => 1 }, { delayMs: 1, baseMs: 1 }])(
  'retryLater refuses %o',
  (options) => {
    expect(() => retryLater(options)).toThrow(InvalidOptionError)
  },
)

describe('timeoutMs as a function', () => {
  const timeoutMs = ({ payload }) => [SECOND, 5 * SECOND][payload]

  it('gives each message its own time, and none for undefined', () =>
    play(async (helpers) => {
      const [{ queue }, failedAt] = [await numbers(helpers, 3, { maxDeliveries: 1 }), []]
      const onFailure = () => failedAt.push(now())
      await consume(queue.source(), untilAborted, { concurrency: 3, timeoutMs, onFailure, signal: stopAt(MINUTE) })
      expect(failedAt).toEqual([SECOND, 5 * SECOND])
    }))

  it.each([mapPayload, mapBatch, flatMapPayload, mapParts])('is refused by the stage %o, with the cure', (stage) => {
    const given = stage === mapParts ? [() => [], mapPayload(String)] : [() => []]
    const make = () => stage(...given, { concurrency: 1, timeoutMs })
    expect(make).toThrow(InvalidOptionError)
    expect(make).toThrow(/timeoutMs must be .*AbortSignal\.timeout/)
  })

  it('gives a batch the longest time of its members', () =>
    play(async (helpers) => {
      const [{ queue }, failedAt] = [await numbers(helpers, 2, { maxDeliveries: 1 }), []]
      const hang = mergeMap(([first]) => untilAborted(first).finally(() => failedAt.push(now())), { timeoutMs })
      await run(pipe(queue.source(), batch({ size: 2, withinMs: 10 }), hang), until(MINUTE))
      expect(failedAt[0]).toBe(5 * SECOND)
    }))
})
