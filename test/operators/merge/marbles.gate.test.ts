import { getEventListeners } from 'node:events'
import {
  CancelledError,
  ClosedError,
  circuitBreaker,
  type Delivery,
  drain,
  type Flow,
  filter,
  merge,
  mergeMap,
  pipe,
  run,
} from 'millrace'
import { cancelSweep, marbles, type TestQueue } from 'millrace/testing'
import { combineLatest, map, noop, tap } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { failsAfter, frames, takes } from '../../support/marbles/handlers.ts'

/** Returns the most claims that the stores of these queues have held together. */
function mostHeld(...queues: readonly TestQueue<string>[]): () => number {
  let most = 0
  combineLatest(queues.map(({ held }) => held)).subscribe((counts) => {
    most = Math.max(
      most,
      counts.reduce((sum, count) => sum + count),
    )
  })
  return () => most
}

async function ackAll(flow: Flow<Delivery<string>>): Promise<void> {
  for await (const delivery of flow) await delivery.ack()
}

describe('merge', () => {
  it.each([
    ['equal turns', 1, '-a1b2c3d4ef(g|)'],
    ['turns by weight', 3, '-ab1cde2fg3(4|)'],
  ])('gives two full queues %s', (_name, weight, results) =>
    marbles(({ testQueue, expectObservable }) => {
      const [letters, digits] = [testQueue('(abcdefg)|'), testQueue('(1234)|')]
      const merged = merge([[letters.source(), { weight }], [digits.source()]])
      expectObservable(pipe(merged, mergeMap(takes(1), 1))).toBe(results)
    }),
  )

  it('shares lanes that get free at the same time', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [letters, digits] = [testQueue('(abcdefgh)|'), testQueue('(1234)|')]
      const merged = merge([[letters.source(), { weight: 3 }], [digits.source()]])
      expectObservable(pipe(merged, mergeMap(takes(9), 4))).toBe('9ms (abc1) 3ms (def2) 3ms (gh34|)')
    }))

  it('never claims more messages than there are lanes', async () => {
    let most = () => 0
    await marbles(({ testQueue, expectObservable }) => {
      const [letters, digits] = [testQueue('(abcde)-f|'), testQueue('--(12345)|')]
      most = mostHeld(letters, digits)
      const merged = merge([[letters.source()], [digits.source()]])
      expectObservable(pipe(merged, mergeMap(takes(9), 3))).toBe('9ms (abc) 4ms (12d) 4ms (ef3) 4ms (45|)')
    })
    expect(most()).toBe(3)
  })

  it('leaves all lanes to a queue while the others are empty', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [letters, digits] = [testQueue('(abcd)|'), testQueue('-------1|')]
      const merged = merge([[letters.source()], [digits.source(), { weight: 9 }]])
      expectObservable(pipe(merged, mergeMap(takes(5), 2))).toBe('-----(ab)-(cd)-(1|)')
    }))

  it('claims another message for one that a filter has settled', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [letters, digits] = [testQueue('(abcd)|'), testQueue('1|')]
      const odd = filter<string>(({ id }) => id === 'b' || id === 'd', { otherwise: 'ack' })
      const merged = merge([[pipe(letters.source(), odd)], [digits.source()]])
      expectObservable(pipe(merged, mergeMap(takes(4), 1))).toBe('----1---b---(d|)')
    }))

  it('keeps reserved lanes free for their queue', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [urgent, bulk] = [testQueue('----1|'), testQueue('(abcd)|')]
      const merged = merge([[urgent.source(), { reserve: 1 }], [bulk.source()]])
      expectObservable(pipe(merged, mergeMap(takes(9), 3))).toBe('9ms (ab)1 4ms (cd|)')
    }))

  it('serves all queues although every lane is reserved', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [urgent, bulk] = [testQueue('(1234)|'), testQueue('(ab)|')]
      const merged = merge([[urgent.source(), { reserve: 2 }], [bulk.source()]])
      expectObservable(pipe(merged, mergeMap(takes(9), 2))).toBe('9ms (1a) 5ms (2b) 5ms (34|)')
    }))

  it('serves the other queues while a backend is down, and releases what it grants too late', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const answerIsLost = 's-#'
      const down = testQueue('1', undefined, { latencies: { claim: [answerIsLost, 'r'] } })
      const up = testQueue('-(abc)')
      const source = down.source()
      source.events.subscribe()

      const merged = merge([[source], [up.source()]])

      expectObservable(pipe(merged, mergeMap(takes(30), 1)), '^ 199ms !').toBe('32ms a 29ms b 29ms 1 29ms c')
      // The second try comes after 37 frames, when the lane works on `b`.
      expectObservable(down.released).toBe('40ms 1')
      expectSubscriptions(up.claimsOf('b')).toBe('32ms ^ 29ms !')
    }))

  it('leaves a message to another consumer of its queue while all lanes are busy', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [letters, digits] = [testQueue('--b'), testQueue('1')]
      const merged = merge([[letters.source()], [digits.source()]])
      expectObservable(pipe(merged, mergeMap(takes(30), 1)), '^ 60ms !').toBe('30ms 1')
      expectObservable(pipe(letters.source(), mergeMap(takes(1), 1)), '-^ 60ms !').toBe('---b')
    }))

  it('claims nothing for a queue whose own circuit is open, and leaves its turns to the others', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const [broken, sound] = [testQueue('(12)'), testQueue('(abc)')]
      const breaker = circuitBreaker({ failures: 1, windowMs: 10, halfOpenAfterMs: 50 })
      const merged = merge([[pipe(broken.source(), breaker)], [sound.source()]])
      const work = (delivery: Delivery<string>) => (delivery.id < 'a' ? failsAfter : takes)(1)(delivery)
      expectObservable(pipe(merged, mergeMap(work, 1)), '^ 40ms !').toBe('--abc')
      expectSubscriptions(broken.claimsOf('2')).toBe([])
    }))

  it('can be merged again', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [letters, digits, marks] = [testQueue('(abcd)|'), testQueue('(1234)|'), testQueue('(xy)|')]
      const inner = merge([[letters.source()], [digits.source()]])
      const merged = merge([[inner, { weight: 2 }], [marks.source()]])
      expectObservable(pipe(merged, mergeMap(takes(1), 1))).toBe('-xa1yb2c3d(4|)')
    }))

  it('delivers one message after the other to a loop', () =>
    marbles(async ({ testQueue }) => {
      const [letters, digits] = [testQueue('(ab)|'), testQueue('(12)|')]
      const most = mostHeld(letters, digits)
      const order: string[] = []
      for await (const delivery of merge([[letters.source()], [digits.source()]])) {
        await frames(3)
        order.push(delivery.id)
        await delivery.ack()
      }
      expect([order.join(''), most()]).toEqual(['a1b2', 1])
    }))

  it('takes sources without options as they are', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [letters, digits] = [testQueue('(abc)|'), testQueue('(12)|')]
      expectObservable(pipe(merge([letters.source(), digits.source()]), mergeMap(takes(1), 1))).toBe('-a1b2(c|)')
    }))

  describe.each<[string, (flow: Flow<Delivery<string>>) => Promise<unknown>]>([
    ['a loop', ackAll],
    ['a subscriber', (flow) => flow.forEach((delivery) => void delivery.ack())],
    ['lanes', (flow) => pipe(flow, mergeMap(takes(1), 2)).forEach(noop)],
    ['lanes behind an operator of RxJS', (flow) => pipe(flow, tap(noop), mergeMap(takes(1), 2)).forEach(noop)],
  ])('with a signal, before %s', (_name, read) => {
    it.each([0, 1, 2, 3, 9])('fails with an AbortError at an abort in frame %i, and leaves no claim', (frame) =>
      marbles(async ({ testQueue }) => {
        const queues = ['ab', '-1'].map((arrivals) => testQueue(arrivals, undefined, { latencies: { claim: '-r' } }))
        const stop = new AbortController()
        const sources = queues.map((queue) => queue.source())
        const reading = read(merge(sources, { signal: stop.signal }))
        await frames(frame)
        stop.abort('deploy')
        await expect(reading).rejects.toMatchObject({ name: 'AbortError', cause: 'deploy' })
        await frames(5)
        for (const queue of queues) expect(queue.inspect().stats).toMatchObject({ claimed: 0, delayed: 0 })
      }),
    )

    it('claims nothing if the signal has aborted', () =>
      marbles(async ({ testQueue }) => {
        const queue = testQueue('a')
        await expect(read(merge([queue.source()], { signal: AbortSignal.abort() }))).rejects.toThrow(CancelledError)
        expect(queue.claimsOf('a')).toEqual([])
      }))

    it('forgets the signal when its sources have completed', () =>
      marbles(async ({ testQueue }) => {
        const { signal } = new AbortController()
        await read(merge([testQueue('a|').source(), testQueue('1|').source()], { signal }))
        expect(getEventListeners(signal, 'abort')).toEqual([])
      }))
  })

  it('gives an operator of RxJS what the credit of each source allows', () =>
    marbles(({ testQueue, expectObservable }) => {
      const [letters, digits] = [testQueue('(abc)'), testQueue('(12)')]
      const merged = merge([[letters.source({ credit: 2 })], [digits.source()]])
      expectObservable(merged.pipe(map(({ id }) => id)), '^ 9ms !').toBe('(ab1)')
    }))

  it('ends a drain when all queues are empty', async () => {
    let summary: unknown
    await marbles(async ({ testQueue }) => {
      const [letters, digits] = [testQueue('(abc)'), testQueue('(12)')]
      await frames(1)
      summary = await drain(pipe(merge([[letters.source()], [digits.source()]]), mergeMap(takes(1), 2)))
    })
    expect(summary).toMatchObject({ acked: 5, released: 0 })
  })

  it('stops all sources when one fails', () =>
    marbles(async ({ testQueue }) => {
      const [letters, digits] = [testQueue('(abc)'), testQueue('1')]
      const running = run(pipe(merge([[letters.source()], [digits.source()]]), mergeMap(takes(9), 2)), { graceMs: 0 })
      await frames(3)
      await digits.close({ graceMs: 0 })
      await expect(running).rejects.toThrow(ClosedError)
      expect(letters.inspect().stats).toMatchObject({ ready: 3, claimed: 0 })
    }))

  it('loses nothing of any queue when it is cancelled at any instant', async () => {
    const others: TestQueue<string>[] = []
    await cancelSweep({
      arrivals: 'ab-c',
      frames: 9,
      // `source.stop()` does not end the other source.
      ways: ['signal', 'unsubscribe', 'return'],
      scenario: (source, { testQueue, signal }) => {
        const other = testQueue('1-23')
        others.push(other)
        return pipe(merge([[source], [other.source({ signal, graceMs: 50 })]]), mergeMap(takes(2), 2))
      },
    })
    for (const { stats, messages } of others.map((other) => other.inspect())) {
      expect(stats).toMatchObject({ claimed: 0, dead: 0, ackedTotal: 3 - stats.ready })
      expect(messages.filter(({ attempt }) => attempt > 1)).toEqual([])
    }
  })

  describe('bounds how many other messages the first of a queue waits for', () => {
    const others = [1, 3, 5]
    const cases = [1, 2, 7].flatMap((own) => [[own, 'all at once'] as const, [own, 'one by one'] as const])

    it.each(cases)('when it has weight %i and its messages arrive %s', async (own, arrival) => {
      const waits: number[] = []
      /** How many others have begun: now, and when the next message was the first of its queue. */
      let [begun, begunBefore] = [0, 0]
      await marbles(async ({ testQueue }) => {
        const full = others.map((weight) => {
          const queue = testQueue('')
          void queue.enqueueAll(Array.from({ length: 400 }, () => ({ payload: 'other' })))
          return [queue.source(), { weight }] as const
        })
        const queue = testQueue('')
        await queue.enqueueAll(Array.from({ length: arrival === 'one by one' ? 1 : 30 }, () => ({ payload: 'own' })))
        const enough = new AbortController()
        const arriveLater = async () => {
          await frames(7)
          begunBefore = begun
          await queue.enqueue('own')
        }
        const onOwn = () => {
          waits.push(begun - begunBefore)
          begunBefore = begun
          if (arrival === 'one by one') void arriveLater()
          if (waits.length === 30) enough.abort()
        }
        const work = async ({ payload }: Delivery<string>) => {
          if (payload === 'own') onOwn()
          else begun += 1
          await frames(1)
        }
        const merged = merge([...full, [queue.source(), { weight: own }]])
        await run(pipe(merged, mergeMap(work, 1)), { signal: enough.signal })
      })
      const bound = others.reduce((sum, weight) => sum + Math.ceil(weight / own), 0)
      expect(Math.max(...waits)).toBeLessThanOrEqual(bound)
      expect(waits).toHaveLength(30)
    })
  })
})
