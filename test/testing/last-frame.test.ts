import { batch, type Delivery, mergeMap, pipe, Queue, rateLimit, retryLater } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { type MarbleHelpers, type MarbleOptions, marbles, type TestQueue } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import { delay, filter, firstValueFrom, from, interval, lastValueFrom, NEVER, type Observable, of, timer } from 'rxjs'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { failsAfter, failsOnce, takes } from '../support/marbles/handlers.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const QUIET = { onWarning() {} }

let warnings: string[]
beforeEach(() => {
  warnings = []
  vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void warnings.push(String(warning)))
})

/** Resolves to the last frame in which the test has played something. */
async function lastFrameOf(test: (helpers: MarbleHelpers) => unknown, options?: MarbleOptions): Promise<number> {
  let clock = { frame: Number.NaN }
  await marbles(async (helpers) => {
    clock = helpers.scheduler
    await test(helpers)
  }, options)
  return clock.frame
}

/** A message fails at once, and again after an hour. Then it is a dead letter. */
function dieAfterAnHour({ testQueue }: MarbleHelpers): TestQueue<string> {
  const queue = testQueue('a', undefined, { ...QUIET, maxDeliveries: 2 })
  pipe(
    queue.source(),
    retryLater(() => HOUR),
    mergeMap(failsAfter(0), 1),
  ).subscribe()
  return queue
}

describe('without maxFrames, the clock', () => {
  const sendAfterTwoMinutes = (diagram: string) =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a', { a: { payload: 'a', delayMs: 2 * MINUTE } })
      expectObservable(pipe(queue.source(), mergeMap(takes(0), 1)), '^ 10m !').toBe(diagram)
    })

  it('follows the diagrams', async () => {
    await sendAfterTwoMinutes('2m a')
    await expect(sendAfterTwoMinutes('')).rejects.toThrow('actual   [120000:a]')
  })

  it('follows the arrivals in a test that awaits them', () =>
    marbles(async ({ testQueue, scheduler }) => {
      await testQueue('5m a').take()
      expect(scheduler.frame).toBe(5 * MINUTE)
    }))

  it('follows the last marble of the longest diagram', () =>
    marbles(async ({ hot, scheduler }) => {
      const longest = hot('a 10m |')
      hot('2m b')
      await lastValueFrom(longest)
      expect(scheduler.frame).toBe(10 * MINUTE + 1)
    }))

  it('runs on for a retry that no diagram names, and says so', async () => {
    const test = marbles((helpers) => helpers.expectObservable(dieAfterAnHour(helpers).dead).toBe(''))
    await expect(test).rejects.toThrow(/actual {3}\[3600000:a\].*work was still scheduled/s)
  })

  it.each<[string, (queue: TestQueue<string>) => Observable<unknown>]>([
    [
      'a timeout',
      (queue) =>
        pipe(
          queue.source(),
          mergeMap(() => NEVER, { concurrency: 2, timeoutMs: 5 * MINUTE }),
        ),
    ],
    ['a batch', (queue) => pipe(queue.source(), batch({ size: 9, withinMs: 5 * MINUTE }), mergeMap(failsAfter(0), 1))],
    ['a slow handler', (queue) => pipe(queue.source(), mergeMap(failsAfter(5 * MINUTE), 2))],
    [
      'a rate limit',
      (queue) => {
        const work = (delivery: Delivery<string>) => (delivery.id === 'a' ? of(1) : failsAfter(0)(delivery))
        return pipe(queue.source(), rateLimit({ limit: 1, perMs: 5 * MINUTE }), mergeMap(work, 1))
      },
    ],
  ])('runs on for %s', async (_, flowOf) => {
    const test = marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('ab', undefined, { ...QUIET, maxDeliveries: 1 })
      flowOf(queue).subscribe()
      expectObservable(queue.dead).toBe('')
    })
    await expect(test).rejects.toThrow(/actual {3}\[30\d{4}:[ab]/)
  })

  it('runs on for an inner Observable, and for the other one of toEqual', async () => {
    const late = of('a').pipe(delay(HOUR))
    const inner = marbles(({ cold, expectObservable }) => expectObservable(of(late)).toBe('(x|)', { x: cold('') }))
    await expect(inner).rejects.toThrow('3600000')
    await expect(marbles(({ expectObservable }) => expectObservable(NEVER).toEqual(late))).rejects.toThrow('3600000')
  })

  it.each<[string, (queue: TestQueue<string>) => unknown]>([
    [
      'a handler that hangs',
      (queue) =>
        pipe(
          queue.source(),
          mergeMap(() => NEVER, 2),
        ).subscribe(),
    ],
    [
      'a source that waits for its end',
      (queue) =>
        pipe(
          queue.source({ until: 'idle' }),
          mergeMap(() => NEVER, 2),
        ).subscribe(),
    ],
    ['a worker', (queue) => void queue.runWorker(() => new Promise(() => {}), { handleSignals: false })],
  ])('does not run on for the upkeep of %s', async (_, start) => {
    const frame = await lastFrameOf(({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('a', undefined, QUIET)
      start(queue)
      expectSubscriptions(queue.claimsOf('a')).toBe('^')
    })
    expect(frame).toBeLessThanOrEqual(100_000)
    expect(warnings).toEqual([])
  })

  it('does not run on for the polls of a broker', async () => {
    const frame = await lastFrameOf(({ testQueue, expectObservable }) => {
      const queue = testQueue('a', undefined, { broker: {} })
      expectObservable(pipe(queue.source(), mergeMap(takes(1), 1))).toBe('-a')
    })
    expect(frame).toBeLessThanOrEqual(100_000)
  })

  it('does not run on for a run that waits for ever', async () => {
    const frame = await lastFrameOf(async ({ expectObservable }) => {
      const approvals = new Workflow('approvals', { backend: memoryBackend() })
      expectObservable(from(approvals.work((run) => run.waitFor('approval')))).toBe('')
      await approvals.start(null)
    })
    expect(frame).toBeLessThanOrEqual(100_000)
  })

  it('runs on for a retry in a broker', async () => {
    const test = marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a', undefined, { ...QUIET, broker: {} })
      pipe(
        queue.source(),
        retryLater(() => 3 * MINUTE),
        mergeMap(failsOnce(0), 1),
      ).subscribe()
      expectObservable(queue.acks).toBe('')
    })
    await expect(test).rejects.toThrow('actual   [180000:a]')
  })

  it('ends with a test that has waited until the last frame, with a warning', async () => {
    await marbles(async (helpers) => {
      helpers.expectObservable(dieAfterAnHour(helpers).dead).toBe('')
      await firstValueFrom(timer(100_000))
    })
    expect(warnings).toEqual([expect.stringContaining('work is due in frame 3600000')])
  })

  it('does not run on when no expectation can change any more', async () => {
    const frame = await lastFrameOf((helpers) => {
      helpers.expectObservable(dieAfterAnHour(helpers).dead, '^--!').toBe('')
      helpers.expectObservable(of('a')).toBe('(a|)')
    })
    expect(frame).toBeLessThanOrEqual(100_000)
    expect(warnings).toEqual([])
  })

  it('gives up on work that never ends, with a warning', async () => {
    await marbles(({ expectObservable }) => expectObservable(interval(MINUTE).pipe(filter(() => false))).toBe(''))
    expect(warnings).toEqual([expect.stringContaining('ended in frame 60060000, but work is due in frame 60120000')])
  })

  it('ends a flush before a late retry, with a warning', async () => {
    await marbles(async (helpers) => {
      const queue = dieAfterAnHour(helpers)
      await helpers.flush()
      expect(queue.inspect().stats).toMatchObject({ delayed: 1, dead: 0 })
    })
    expect(warnings).toEqual([expect.stringContaining('work is due in frame 3600000')])
  })
})

describe('maxFrames', () => {
  const noDeadLetter = (subscription: string | null) => (helpers: MarbleHelpers) =>
    helpers.expectObservable(dieAfterAnHour(helpers).dead, subscription).toBe('')

  it('ends the clock before later work, and warns only if a diagram goes beyond that work', async () => {
    await marbles(noDeadLetter(null), { maxFrames: MINUTE })
    expect(warnings).toEqual([])

    await marbles(noDeadLetter('^ 61m !'), { maxFrames: MINUTE })
    expect(warnings).toEqual([expect.stringContaining('A marble diagram extends to frame 3660001')])
  })

  it('is named when an expected marble lies beyond it', async () => {
    const test = marbles(({ cold, expectObservable }) => expectObservable(cold('1m a')).toBe('1m a'), { maxFrames: 9 })
    await expect(test).rejects.toThrow('The clock has ended at maxFrames (9)')
  })

  it('may be Infinity, and the clock then ends when only upkeep is left', async () => {
    const test = async (helpers: MarbleHelpers) => {
      pipe(
        helpers.testQueue('a', undefined, QUIET).source(),
        mergeMap(() => NEVER, 1),
      ).subscribe()
      await firstValueFrom(timer(5 * MINUTE))
      timer(5 * MINUTE).subscribe()
      await helpers.flush()
    }
    expect(await lastFrameOf(test, { maxFrames: Number.POSITIVE_INFINITY })).toBe(10 * MINUTE)
    expect(await lastFrameOf(() => {}, { maxFrames: Number.POSITIVE_INFINITY })).toBe(0)
  })

  it.each([Number.NaN, -1, '10m'])('refuses %s', (maxFrames) => {
    expect(() => marbles(() => {}, { maxFrames: maxFrames as number })).toThrow('marbles.maxFrames must be a number')
  })
})

it('a test that waits for a real date fails with the advice to pass startAt', async () => {
  const test = marbles(async () => {
    await using queue = new Queue('q', { backend: memoryBackend() })
    await queue.enqueue('a', { runAt: new Date(Date.now() + MINUTE) })
    await queue.take()
  })
  await expect(test).rejects.toThrow('Pass the startAt option')
})
