import { batch, consume, mergeMap, pipe, type StandardSchemaV1 } from 'millrace'
import { marbles } from 'millrace/testing'
import { firstValueFrom, timer } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'
import { memoryQueue } from '../../support/queues.ts'

const silentSchema: StandardSchemaV1<unknown, string> = {
  '~standard': { version: 1, vendor: 'test', validate: () => new Promise(() => {}) },
}

describe('a stop in virtual time', () => {
  it('releases an incomplete batch at once, although handlers may go on', async () => {
    let handled = 0
    await marbles(async ({ testQueue, expectSubscriptions }) => {
      const arrivals = ' ab'
      const claimOfA = ' ^----!'
      const claimOfB = ' -^---!'

      const queue = testQueue(arrivals)
      const source = queue.source()
      pipe(
        source,
        batch({ size: 3, withinMs: 9 }),
        mergeMap(() => {
          handled += 1
        }, 1),
      ).subscribe()
      await firstValueFrom(timer(5))
      expect(await source.stop({ drainMs: 50 })).toEqual({ released: 2, settledDuringGrace: 0, abandoned: 0 })

      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
    })
    expect(handled).toBe(0)
  })

  it.each(['schema', 'backend'])('ends within the grace and 5 s while a forward waits for a %s', async (what) => {
    const target = what === 'schema' ? memoryQueue({ schema: silentSchema }) : memoryQueue()
    if (what === 'backend') target.backend.inject({ verb: 'enqueue', kind: 'drop-request', times: 1_000 })
    await marbles(async ({ testQueue, scheduler }) => {
      const source = testQueue('a').source()
      pipe(
        source,
        mergeMap((delivery) => delivery.forward(target.queue, 'moved'), 1),
      ).subscribe()
      await firstValueFrom(timer(10))
      await source.stop({ graceMs: 50 })
      expect(scheduler.frame).toBeLessThanOrEqual(10 + 50 + 5_000)
    })
  })
})

it('has one deadline for a late claim and for the release of its messages', () =>
  onFakeClock(async () => {
    const { queue, backend } = memoryQueue()
    await queue.enqueue('a')
    const claim = backend.inject({ verb: 'claim', kind: 'hold-reply', times: Number.POSITIVE_INFINITY })
    backend.inject({ verb: 'settle', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
    const source = queue.source({ graceMs: 50 })
    const consuming = consume(source, () => {})
    await claim.reached

    const elapsed = stopwatch()
    const stopping = source.stop()
    await pass(5_000)
    claim.release()

    expect(await stopping).toEqual({ released: 0, settledDuringGrace: 0, abandoned: 1 })
    expect(elapsed()).toBe(5_050)
    await consuming
    expect(vi.getTimerCount()).toBe(0)
  }))

it('does not let the time limit of a hung handler keep the process alive, nor the grace behind that limit', () =>
  onFakeClock(async () => {
    const { queue } = memoryQueue()
    await queue.enqueue('a')
    // Not `vi.spyOn`: before the next test, Vitest would restore the fake timer that the spy has replaced.
    const timers = vi.fn(globalThis.setTimeout)
    Object.assign(globalThis, { setTimeout: timers })
    const source = queue.source({ graceMs: 7_777 })
    const consuming = consume(source, () => new Promise(() => {}), { timeoutMs: 66_666 })
    await pass(70_000)
    await source.stop({ graceMs: 0 })
    await consuming

    const { calls, results } = timers.mock
    const keepsAlive = [66_666, 7_777].map((ms) => results[calls.findIndex((call) => call[1] === ms)]?.value.hasRef())
    expect(keepsAlive).toEqual([false, false])
  }))
