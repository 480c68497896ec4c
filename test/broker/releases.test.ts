/** Which releases reach the broker, where each costs a delivery. */
import { circuitBreaker, type Delivery, flatMapPayload, mapPayload, mergeMap, pipe, retryInPlace, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { BehaviorSubject, Subject } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { failsAfter, frames } from '../support/marbles/handlers.ts'
import { expectNoLostDelivery, INTERRUPTIONS } from './interruptions.ts'

const broker = { onWarning() {} }
const quietly = { onFailure() {} }
const MINUTE = 60_000

describe('a release by the engine', () => {
  it.each(INTERRUPTIONS)('costs no delivery at $name', (interruption) =>
    marbles(({ testQueue }) => expectNoLostDelivery(testQueue('(abcd)', undefined, { broker }).source(), interruption)),
  )

  it('costs no delivery if a circuit opens during a retry in place', () =>
    marbles(async ({ testQueue }) => {
      const source = testQueue('a|', undefined, { broker }).source()
      const circuit = circuitBreaker({ failures: 1, windowMs: 1, halfOpenAfterMs: 20 })
      const work = vi.fn(({ attempt }: Delivery<string>): unknown => attempt).mockImplementationOnce(failsAfter(1))
      await run(pipe(source, retryInPlace({ times: 1 }), circuit, mergeMap(work, 1)), quietly)
      expect(work).toHaveLastReturnedWith(1)
    }))

  it('makes no busy loop of a consumer that the open circuit cannot hold back', () =>
    marbles(async ({ testQueue }) => {
      const source = testQueue('(ab)', undefined, { broker }).source({ credit: 1 })
      const passed = new Subject<Delivery<string>>()
      const circuit = circuitBreaker({ failures: 1, windowMs: 1, halfOpenAfterMs: MINUTE })
      const working = run(pipe(passed, circuit, mergeMap(failsAfter(1), 1)), quietly)
      let claims = 0
      passed.subscribe(() => ++claims === 1_000 && source.stop())
      source.subscribe(passed)
      await frames(500)
      await Promise.all([source.stop(), working])
      expect(claims).toSatisfy((count: number) => count > 10 && count < 20)
    }))

  it('reaches the broker in a long pause, but only until half of the deliveries are used', () =>
    marbles(
      async ({ testQueue }) => {
        const deliveryLimit = { deliveries: 4, keepsMessage: true }
        const source = testQueue('a|', undefined, {
          broker: { ...broker, leaseMs: 10 * MINUTE },
          deliveryLimit,
        }).source()
        const lanes = new BehaviorSubject(1)
        const attempts: number[] = []
        function stage(_: string, { attempt }: Delivery<string>): void {
          if (attempts.push(attempt) > 5) return
          lanes.next(0)
          void frames(15 * MINUTE).then(() => lanes.next(1))
        }
        const summary = await run(
          pipe(
            source,
            mapPayload(stage, { concurrency: 1 }),
            mergeMap(() => {}, lanes),
          ),
        )
        expect([summary.acked, attempts]).toEqual([1, [1, 2, 2, 2, 2, 2]])
      },
      { maxFrames: 100 * MINUTE },
    ))
})

it('a release of one part by user code reaches the broker, although the engine releases the other parts', () =>
  marbles(async ({ testQueue }) => {
    const source = testQueue('a|', undefined, { broker }).source()
    const work = vi.fn(({ attempt }: Delivery<number>): unknown => attempt)
    work.mockImplementationOnce(({ release }) => frames(1).then(release))
    await run(
      pipe(
        source,
        flatMapPayload(() => [1, 2, 3]),
        mergeMap(work, 1),
      ),
    )
    expect(work).toHaveLastReturnedWith(2)
  }))
