import { getEventListeners } from 'node:events'
import { CancelledError, ClosedError, handle, merge, mergeMap, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { never, untilAborted } from '../../support/stages/calls.ts'

describe('merge', () => {
  it('names the place of a wrong source in its pair', () => {
    expect(() => merge([rx.EMPTY, [7, { weight: 2 }]])).toThrow('merge.sources[1][0] must be an Observable')
  })

  it('opens no source if its signal has aborted', () =>
    marbles(async ({ testQueue }) => {
      const [closed, subscribe] = [testQueue(''), vi.fn()]
      const jobs = merge([new rx.Observable(subscribe), closed.source()], { signal: AbortSignal.abort() })
      await closed.close()
      await expect(run(jobs.pipe(mergeMap(never, 1)))).rejects.toThrow(CancelledError)
      expect(subscribe).not.toHaveBeenCalled()
    }))

  it('stops the sources that it has opened when a later one is closed', () =>
    marbles(async ({ testQueue }) => {
      const [{ signal }, closed] = [new AbortController(), testQueue('')]
      const jobs = merge([testQueue('').source({ signal }), closed.source()])
      await closed.close()
      await expect(rx.lastValueFrom(jobs)).rejects.toThrow(ClosedError)
      await wait(1)
      expect(getEventListeners(signal, 'abort')).toEqual([])
    }))

  it('stops its sources and forgets its signal when a loop is left', () =>
    marbles(async ({ testQueue }) => {
      const [{ signal }, other] = [new AbortController(), new rx.Subject()]
      for await (const delivery of merge([testQueue('a').source(), other], { signal })) {
        await delivery.ack()
        break
      }
      expect([other.observed, getEventListeners(signal, 'abort')]).toEqual([false, []])
    }))

  it('aborts the work of handle at its signal, also through an inner merge with another signal', () =>
    marbles(async (helpers) => {
      const [{ queue }, abortedAt] = [await numbers(helpers, 1), []]
      const work = handle((delivery) => {
        delivery.signal.addEventListener('abort', () => abortedAt.push(helpers.scheduler.now()))
        return untilAborted(delivery)
      })
      const inner = merge([queue.source()], { signal: new AbortController().signal })
      const jobs = merge([inner], { signal: stopAt(5) })
      await expect(rx.lastValueFrom(jobs.pipe(rx.mergeMap(work)))).rejects.toThrow(CancelledError)
      await wait(1)
      expect([abortedAt, await queue.stats()]).toMatchObject([[5], { ready: 1, claimed: 0 }])
    }))
})
