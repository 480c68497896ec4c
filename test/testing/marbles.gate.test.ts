import { promisify } from 'node:util'
import { batch, consume, type Delivery, drain, mergeMap, pipe, Queue, retryLater } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { defer, delay, firstValueFrom, interval, merge, NEVER, of, take, throwError, timer } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { takes } from '../support/marbles/handlers.ts'
import { tick } from '../support/wait.ts'

/** Taken before the tests, so it stays real. */
const realSleep = promisify(setTimeout)

describe('a marble test', () => {
  it('begins at the instant startAt, and still counts its frames from 0', () =>
    marbles(
      ({ testQueue, expectObservable, expectSubscriptions }) => {
        const queue = testQueue('-a|')
        const work = ({ enqueuedAt }: Delivery<string>) => of(enqueuedAt).pipe(delay(2))
        expectObservable(pipe(queue.source(), mergeMap(work, 1))).toBe('---(a|)', { a: 5_001 })
        expectSubscriptions(queue.claimsOf('a')).toBe('-^-!')
      },
      { startAt: 5_000 },
    ))

  it('lets Date and Temporal.Now follow its time from startAt, until it has ended', async () => {
    const startAt = Date.UTC(2130, 0)
    const test = async () => {
      await firstValueFrom(of(0).pipe(delay(5_000)))
      const times = [Date.now(), Date.parse(new Date().toJSON()), Temporal.Now.instant().epochMilliseconds]
      expect(times).toEqual(Array(3).fill(startAt + 5_000))
      expect(`${Temporal.Now.plainDateISO('UTC')}`).toBe('2130-01-01')
      throw new Error('the end')
    }
    await expect(marbles(test, { startAt })).rejects.toThrow('the end')
    expect(Math.max(Date.now(), Temporal.Now.instant().epochMilliseconds)).toBeLessThan(startAt)
  })

  it('leaves Date real without a startAt', () => marbles(() => expect(new Date().getFullYear()).toBeGreaterThan(2000)))

  it.each([0.1, 1 / 3, 2.7])('plays timers of %d ms after a startAt', (ms) =>
    marbles(
      async ({ scheduler }) => {
        for (let count = 0; count < 20; count += 1) await firstValueFrom(timer(ms))
        expect(scheduler.frame).toBeCloseTo(20 * ms)
      },
      { startAt: Date.UTC(2030, 0) },
    ),
  )

  it('shows the results, and the life of each claim', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = '-a-b|'
      const results = ' ----a--(b|)'
      const claimOfA = '-^--!'
      const claimOfB = '----^--!'
      const acks = '    ----a--b'

      const queue = testQueue(arrivals)
      const handled = pipe(queue.source(), mergeMap(takes(3), 1))

      expectObservable(handled).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
      expectObservable(queue.acks).toBe(acks)
    }))

  it('takes payloads, entries and settings', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue<number>('(ab)', { a: { payload: 1, priority: 9 }, b: 2 }, { maxDeliveries: 2 })
      const handled = pipe(
        queue.source(),
        retryLater(() => 5),
        mergeMap(({ payload }) => (payload === 1 ? throwError(() => new Error('no')) : of(payload)), 1),
      )

      expectObservable(handled, '^ 20ms !').toBe('x', { x: 2 })
      expectObservable(queue.requeues).toBe('     a')
      expectObservable(queue.dead).toBe('         -----a')
    }))

  it('settles promises within their frame, however long their chain is', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('-a-b|')
      const work = async ({ payload }: Delivery<string>) => {
        for (let step = 0; step < 100; step += 1) await undefined
        await tick()
        await tick()
        return payload
      }

      expectObservable(pipe(queue.source(), mergeMap(work, 1))).toBe('-a-b|')
      expectSubscriptions(queue.claimsOf('a')).toBe('                -(^!)')
    }))

  it('plays actions in the frame in which a promise schedules them', async () => {
    const log: string[] = []
    await marbles(({ scheduler }) => {
      const note = (what: string) => log.push(`${scheduler.frame} ${what}`)
      scheduler.schedule(() => note('next frame'), 3)
      scheduler.schedule(() => {
        void tick().then(() => scheduler.schedule(() => note('planned by a promise')))
      }, 2)
    })
    expect(log).toEqual(['2 planned by a promise', '3 next frame'])
  })

  it('gives virtual time to operators of RxJS, also after an await', async () => {
    await marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('-a-b|')
      const work = async ({ id }: Delivery<string>) => {
        await firstValueFrom(timer(20_000))
        return firstValueFrom(of(id).pipe(delay(10_000)))
      }

      expectObservable(pipe(queue.source(), mergeMap(work, 2))).toBe('30001ms a-(b|)')
      expectSubscriptions(queue.claimsOf('a')).toBe('-^ 29999ms !')
    })
  })
})

describe('an async marble test', () => {
  it('may wait for the queue, for a sink and for the end', async () => {
    const seen: unknown[] = []
    await marbles(async ({ testQueue, scheduler, flush }) => {
      const queue = testQueue('')
      seen.push(await queue.enqueue('x', { id: 'x' }))
      const { acked } = await drain(pipe(queue.source(), mergeMap(takes(7), 1)))
      seen.push(acked, scheduler.frame)
      scheduler.schedule(() => seen.push(scheduler.frame), 100)
      await flush()
      seen.push('the end')
    })
    expect(seen).toEqual([{ id: 'x', status: 'enqueued' }, 1, 7, 107, 'the end'])
  })

  it('may create marbles after an await', () =>
    marbles(async ({ testQueue, cold, hot, time, expectObservable }) => {
      const queue = testQueue('a')
      await queue.size()
      expect(time('---|')).toBe(3)

      const work = mergeMap(() => cold('--x|'), 1)
      expectObservable(pipe(queue.source(), work), '^------!').toBe('--x')
      expectObservable(hot('-y')).toBe('-y')
    }))

  it('may loop over a source', async () => {
    const seen: string[] = []
    await marbles(async ({ testQueue, scheduler }) => {
      for await (const delivery of testQueue('-a--b').source()) {
        await firstValueFrom(timer(1))
        await delivery.ack()
        seen.push(`${scheduler.frame} ${delivery.id}`)
        if (delivery.id === 'b') break
      }
    })
    expect(seen).toEqual(['2 a', '5 b'])
  })

  it('may cancel a handler that waits on native promises', () =>
    marbles(async ({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('-a')
      const stop = new AbortController()
      const work = ({ signal }: Delivery<string>) =>
        new Promise<void>((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
      const done = consume(queue.source(), work, { signal: stop.signal })
      await firstValueFrom(timer(5))
      stop.abort()

      expect(await done).toMatchObject({ released: 1, acked: 0, requeued: 0 })
      expectSubscriptions(queue.claimsOf('a')).toBe('-^---!')
    }))
})

describe('a marble test that fails', () => {
  it('names the expected and the actual marbles', async () => {
    const test = marbles(({ testQueue, expectObservable }) => {
      expectObservable(pipe(testQueue('a|').source(), mergeMap(takes(0), 1))).toBe('-(a|)')
    })
    await expect(test).rejects.toThrow(/^marbles differ\n {2}expected \[1:a {2}1:\|\]\n {2}actual {3}\[0:a {2}1:\|\]\n/)
  })

  it.each([
    ['a late result', '----a', '------a', 4],
    ['a group', '-(ab)-|', '-a----#', 1],
    ['a long wait', '----a', '----- 49996ms a', 4],
    ['no result', '--a', '-', 2],
    ['a fraction of a frame', 'a', 'a 0.5ms b', 1.5],
  ])('draws %s below the expected diagram, and blames no timer', async (_, expected, actual, frame) => {
    const test = marbles(({ cold, expectObservable }) => expectObservable(cold(actual)).toBe(expected))
    const { message } = (await test.catch((error) => error)) as Error
    expect(message.split('\n\n').slice(1)).toEqual([
      `  expected ${expected}\n  actual   ${actual}`,
      `The timing first differs in frame ${frame}.`,
    ])
  })

  it('draws a value with its letter, and blames no timer if only the values differ', async () => {
    const test = marbles(({ cold, expectObservable }) =>
      expectObservable(cold('-a-b', { a: [1], b: [3] })).toBe('-x-y', { x: [1], y: [2] }),
    )
    await expect(test).rejects.toThrow(/expected -x-y\n {2}actual {3}-x-\?$/)
  })

  it('names a real timer as the likely cause of a missing result', async () => {
    const test = marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('-a')
      const work = ({ signal }: Delivery<string>) => realSleep(3_600_000, undefined, { signal })
      expectSubscriptions(queue.claimsOf('a')).toBe('-^--!')
      expectObservable(pipe(queue.source(), mergeMap(work, 1)), '^-----!').toBe('----a')
    })
    await expect(test).rejects.toThrow(/expected -\^--!\n {2}actual {3}-\^----!\n\n.*likely cause is a real timer/)
  })

  it('shows a claim that was never settled', async () => {
    const leak = ({ testQueue, expectSubscriptions }: Parameters<Parameters<typeof marbles>[0]>[0]) => {
      const queue = testQueue('a')
      pipe(
        queue.source(),
        mergeMap(() => NEVER, 1),
      ).subscribe()
      expectSubscriptions(queue.claimsOf('a')).toBe('^--!')
    }
    await expect(marbles(leak, { maxFrames: 1_000 })).rejects.toThrow('expected [0..3]\n  actual   [0..Infinity]')
  })

  it.each(['expectObservable', 'expectSubscriptions'] as const)('leads to the line of its %s', async (kind) => {
    let lineBefore = Number.NaN
    const test = marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('a')
      expectObservable(queue.dead).toBe('')
      const expectation =
        kind === 'expectObservable' ? expectObservable(queue.acks) : expectSubscriptions(queue.claimsOf('a'))
      lineBefore = lineOf(new Error('here'))
      expectation.toBe(kind === 'expectObservable' ? 'a' : '^!')
      expectObservable(queue.dead).toBe('')
    })
    const error = await test.catch((reason: Error) => reason)
    expect(error).toMatchObject({
      name: 'AssertionError',
      stack: expect.stringContaining('marbles differ\n  expected'),
    })
    expect(lineOf(error as Error)).toBe(lineBefore + 1)
  })

  it('rejects with the error of the test, and with that of a frame', async () => {
    const thrown = marbles(async ({ flush }) => {
      await flush()
      throw new Error('mine')
    })
    await expect(thrown).rejects.toThrow('mine')
    const thrownInFrame = marbles(({ scheduler }) => {
      scheduler.schedule(() => {
        throw new Error('in a frame')
      }, 3)
    })
    await expect(thrownInFrame).rejects.toThrow('in a frame')
  })

  it('gives up when it waits for something that cannot come', async () => {
    const test = marbles(() => new Promise<void>(() => {}))
    await expect(test).rejects.toThrow('for something that never happens in virtual time')
  })
})

it('marble tests that are started together run one after the other', async () => {
  const log: string[] = []
  const test = (name: string) =>
    marbles(async () => {
      log.push(`${name} begins`)
      await firstValueFrom(timer(5))
      log.push(`${name} ends`)
    })
  await Promise.all([test('first'), test('second')])
  expect(log).toEqual(['first begins', 'first ends', 'second begins', 'second ends'])
})

/** Returns the line of this file in which an error was created. */
function lineOf({ stack = '' }: Error): number {
  return Number(/marbles\.test\.ts:(\d+)/.exec(stack)?.[1])
}

describe('a pipeline of the user', () => {
  it('runs in virtual time on a plain memory backend', async () => {
    await marbles(async ({ expectObservable }) => {
      const queue = new Queue<string>('own', { backend: memoryBackend() })
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b', delayMs: 60_000 }])
      const handled = pipe(
        queue.source({ until: 'idle' }),
        mergeMap(({ payload }) => payload, 1),
      )
      expectObservable(handled).toBe('a 59999ms (b|)')
    })
    expect(memoryBackend().scheduler).toBeUndefined()
  })

  it('runs in virtual time behind a plain Observable', () =>
    marbles(({ testQueue, expectObservable }) => {
      const deliveries = defer(() => testQueue('a').source())
      const batched = pipe(
        deliveries,
        batch({ size: 2, withinMs: 5 }),
        mergeMap(({ length }) => String(length), 1),
      )
      expectObservable(batched, '^ 9ms !').toBe('-----1')
    }))

  it('gets the messages that arrive in the frame of the end', () =>
    marbles(({ testQueue, expectObservable }) => {
      expectObservable(
        pipe(
          testQueue('(ab|)').source(),
          mergeMap(({ id }) => id, 1),
        ),
      ).toBe('(ab|)')
    }))
})

it('a timer may end another timer that is due in the same frame', () =>
  marbles(({ expectObservable }) => {
    expectObservable(merge(interval(2), timer(4)).pipe(take(2))).toBe('--a-(b|)', { a: 0, b: 1 })
  }))
