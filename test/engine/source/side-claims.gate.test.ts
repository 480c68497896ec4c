/** On a pipelined backend, lanes that need no order keep several claims on their way. */
import * as fc from 'fast-check'
import { batch, circuitBreaker, type Delivery, drain, mergeMap, pipe, type QueueSource, run } from 'millrace'
import { cancelSweep, marbles, type TestQueue } from 'millrace/testing'
import { NEVER, type Observable, tap } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames, pipelined, takes } from '../../support/marbles/handlers.ts'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { scaled } from '../../support/scale.ts'

const BACKLOG = '(abcdefghijklmnopqrst)'
/** The first claim fills eight lanes. The next two, for i to l and for m to p, take two frames and six. */
const SECOND_IS_SLOW = ['r', '--r', '------r', 'r']
const FIRST_IS_SLOW = ['r', '------r', '--r', 'r']

function claimsSent({ backend }: TestQueue<string>): number {
  return backend.calls.filter((verb) => verb === 'claim').length
}

it.each([2, 4, 64])('each of %i lanes idles for one round trip between two jobs, whenever its job ends', (lanes) =>
  marbles(async (helpers) => {
    const trip = { request: 10, reply: 10 }
    const { queue, seen } = await numbers(helpers, 30 * lanes, { latencies: { claim: trip, settle: trip } })
    let workedMs = 0
    const work = async ({ payload }: Delivery<number>) => {
      const ms = 20 + ((7 * payload) % 23)
      await wait(ms)
      workedMs += ms
    }

    const { acked } = await run(pipe(pipelined(queue).source(), mergeMap(work, lanes)), { signal: stopAt(1_000) })

    // The last job of each lane is cut off, and its time counts as idle.
    expect((1_000 * lanes - workedMs) / (acked + lanes) / 20).toBeLessThan(1.1)
    expect(seen.mostClaims).toBe(lanes)
  }),
)

describe('eight lanes with a backlog', () => {
  it('work on one half of their messages while the other half is on its way', () =>
    marbles(async ({ testQueue }) => {
      const queue = pipelined(testQueue(BACKLOG, undefined, { latencies: { claim: SECOND_IS_SLOW } }))
      const results: string[] = []
      await frames(1)
      pipe(queue.source(), mergeMap(takes(1), 8)).subscribe((id) => results.push(id))

      await frames(6)
      expect(results.join('')).toBe('abcdefghijklqrst')
      await frames(6)
      expect(results.slice(16).join('')).toBe('mnop')
    }))

  it.each<[string, number, (source: QueueSource<string>) => Observable<unknown>]>([
    ['nothing else', 2, (source) => pipe(source, mergeMap(takes(1), 8))],
    ['an operator of RxJS', 1, (source) => pipe(source.pipe(tap(() => {})), mergeMap(takes(1), 8))],
    ['a lane less', 1, (source) => pipe(source, mergeMap(takes(1), 7))],
    ['ordered results', 1, (source) => pipe(source, mergeMap(takes(1), 8, { ordered: true }))],
    [
      'batches',
      1,
      (source) =>
        pipe(
          source,
          batch({ size: 1, withinMs: 1 }),
          mergeMap(() => frames(1), 8),
        ),
    ],
    [
      'a circuit breaker',
      1,
      (source) => pipe(source, circuitBreaker({ failures: 2, windowMs: 9, halfOpenAfterMs: 3 }), mergeMap(takes(1), 8)),
    ],
  ])('and %s have %i claims on their way', (_, claims, flowOf) =>
    marbles(async ({ testQueue }) => {
      const queue = pipelined(testQueue(BACKLOG, undefined, { latencies: { claim: ['r', '9ms r'] } }))
      await frames(1)
      flowOf(queue.source({ credit: 8 })).subscribe()

      await frames(8)
      expect(claimsSent(queue)).toBe(1 + claims)
    }),
  )

  it('abort the handler of a message that was cancelled on its way, although later claims were sent', () =>
    marbles(async ({ testQueue }) => {
      const queue = pipelined(testQueue(BACKLOG, undefined, { latencies: { claim: SECOND_IS_SLOW } }))
      const handle = (delivery: Delivery<string>) => (delivery.id === 'm' ? NEVER : takes(1)(delivery))
      await frames(1)
      pipe(queue.source(), mergeMap(handle, 8)).subscribe()

      await frames(2)
      await queue.cancel('m')
      await frames(10)
      expect(queue.inspect().stats).toMatchObject({ claimed: 0, cancelledTotal: 1 })
    }))

  it('give a late message to a lane for which the second claim has found none', () =>
    marbles(async ({ testQueue }) => {
      const queue = pipelined(testQueue('(abcdefghijkl)-z', undefined, { latencies: { claim: SECOND_IS_SLOW } }))
      const handle = (delivery: Delivery<string>) => takes('ijkl'.includes(delivery.id) ? 50 : 1)(delivery)
      const results: string[] = []
      await frames(1)
      pipe(queue.source(), mergeMap(handle, 8)).subscribe((id) => results.push(id))

      await frames(20)
      expect(results.join('')).toBe('abcdefghz')
    }))

  it('never hold more than eight claims, at whatever step of a tick their handlers end', () =>
    fc.assert(
      fc.property(fc.array(fc.nat(5), { minLength: 20, maxLength: 20 }), (steps) =>
        marbles(async ({ testQueue }) => {
          const queue = pipelined(testQueue(BACKLOG, undefined, { latencies: { claim: '-sr', settle: '-sr' } }))
          const held: number[] = []
          queue.onStep(() => held.push(queue.inspect().stats.claimed))
          const handle = async (_: unknown, index: number) => {
            for (let left = steps[index] ?? 0; left > 0; left -= 1) await undefined
          }

          await frames(1)
          await drain(pipe(queue.source(), mergeMap(handle, 8)))

          expect(Math.max(...held)).toBe(8)
        }),
      ),
      { seed: 1, numRuns: scaled(30) },
    ))

  it('stop in time while a schema hangs and the second claim grants nothing', () =>
    marbles(async ({ testQueue }) => {
      let hangs = false
      const validate = (value: unknown) => (hangs ? new Promise<never>(() => {}) : { value: String(value) })
      const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const
      const queue = pipelined(testQueue('(abcdefghi)', undefined, { schema, latencies: { claim: SECOND_IS_SLOW } }))
      await frames(1)
      const source = queue.source()
      pipe(source, mergeMap(takes(1), 8)).subscribe()

      await frames(2)
      hangs = true
      await frames(2)
      expect(await Promise.race([source.stop(), frames(10)])).toMatchObject({ released: 1, abandoned: 0 })
    }))
})

describe.each([
  ['the first claim is slow', FIRST_IS_SLOW],
  ['the second claim is slow', SECOND_IS_SLOW],
  ['the first answer is lost', ['r', 's-#', '--r', 'r']],
  ['the second claim is lost', ['r', '--r', '-#', 'r']],
])('when %s', (_, claim) => {
  it.each([8, 9, 12, 13, 16, 17, 20])('drain handles all of %i messages, and ends', (count) =>
    marbles(async ({ testQueue }) => {
      const queue = pipelined(testQueue(`${BACKLOG.slice(0, count + 1)})`, undefined, { latencies: { claim } }))
      await frames(1)

      const draining = drain(pipe(queue.source(), mergeMap(takes(1), 8)))

      expect(await Promise.race([draining, frames(100)])).toMatchObject({ acked: count, released: 0 })
    }),
  )

  it('a cancel at any instant leaves no claim behind', async () => {
    await cancelSweep({
      arrivals: BACKLOG,
      options: { latencies: { claim } },
      scenario: (source, { queue }) => {
        pipelined(queue)
        return pipe(source, mergeMap(takes(1), 8))
      },
      ways: ['signal'],
      frames: 8,
    })
  })
})
