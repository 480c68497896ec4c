import { ClosedError, mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { NEVER } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { Consumption } from '../support/marbles/cancelling.ts'
import { frames, takes } from '../support/marbles/handlers.ts'

const never = mergeMap(() => NEVER, 1)

describe("a source with until: 'empty'", () => {
  it('completes at once on an empty queue', () =>
    marbles(({ testQueue, expectObservable }) => {
      expectObservable(pipe(testQueue('').source({ until: 'empty' }), mergeMap(takes(1), 1))).toBe('|')
    }))

  it('completes when its last message is settled', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = ' (ab)'
      const subscribe = '-^'
      const results = '  -------(ab|)'

      const queue = testQueue(arrivals)

      expectObservable(pipe(queue.source({ until: 'empty' }), mergeMap(takes(6), 2)), subscribe).toBe(results)
    }))

  it('delivers messages that arrive while it is busy', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = ' a--b'
      const subscribe = '-^'
      const results = '  ------a----(b|)'

      const queue = testQueue(arrivals)

      expectObservable(pipe(queue.source({ until: 'empty' }), mergeMap(takes(5), 1)), subscribe).toBe(results)
    }))

  it('does not wait for delayed messages', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = ' (ab)'
      const subscribe = '-^'
      const results = '  --(a|)'

      const queue = testQueue(arrivals, { b: { payload: 'b', delayMs: 50 } })

      expectObservable(pipe(queue.source({ until: 'empty' }), mergeMap(takes(1), 1)), subscribe).toBe(results)
    }))

  it('does not wait for the messages of other consumers', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = ' a'
      const others = '   ^--------!'
      const subscribe = '--^'
      const results = '  --|'

      const queue = testQueue(arrivals)

      expectObservable(pipe(queue.source(), never), others).toBe('')
      expectObservable(pipe(queue.source({ until: 'empty' }), mergeMap(takes(1), 1)), subscribe).toBe(results)
    }))

  it('does not take a paused queue for an empty one', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const queue = testQueue('a')
      const handled = pipe(queue.source({ until: 'empty' }), mergeMap(takes(1), 1))
      expectObservable(handled, '--^').toBe('451ms (a|)')
      await frames(1)
      await queue.pause()
      await frames(449)
      await queue.resume()
    }))
})

describe("a source with until: 'idle'", () => {
  it('waits for delayed messages', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(ab)', { b: { payload: 'b', delayMs: 50 } })
      expectObservable(pipe(queue.source({ until: 'idle' }), mergeMap(takes(1), 1)), '-^').toBe('--a 48ms (b|)')
    }))

  it('waits for the messages of other consumers, and delivers those that come back', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = ' a'
      const others = '   ^----!'
      const subscribe = '--^'
      const results = '  -------(a|)'

      const queue = testQueue(arrivals)

      expectObservable(pipe(queue.source(), never), others).toBe('')
      expectObservable(pipe(queue.source({ until: 'idle' }), mergeMap(takes(2), 1)), subscribe).toBe(results)
    }))

  it('completes soon after others have settled the last message', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a')
      expectObservable(pipe(queue.source(), mergeMap(takes(50), 1)), '^ 99ms !').toBe('50ms a')
      expectObservable(pipe(queue.source({ until: 'idle' }), mergeMap(takes(2), 1)), '--^').toBe('152ms |')
    }))
})

describe('a cancelled source', () => {
  it.each([
    ['signal', ['3 error AbortError']],
    ['stop', ['3 complete']],
    ['return', ['3 complete']],
    ['unsubscribe', []],
  ] as const)('ends its stream: by %s %j', (way, log) =>
    marbles(async (helpers) => {
      const consumption = new Consumption(helpers, helpers.testQueue(''), way)
      await consumption.cancelAt(3)
      await helpers.flush()
      expect(consumption.log).toEqual(log)
    }),
  )

  it('stays stopped: a later subscription fails with a typed error', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const source = testQueue('').source()
      expectObservable(source).toBe('       ---|')
      expectObservable(source, '-----^').toBe('-----#', undefined, new ClosedError('the source'))
      await frames(3)
      await source.stop()
    }))

  it('fails without a call of the backend if its signal had aborted before', () =>
    marbles(async ({ testQueue, flush }) => {
      const queue = testQueue('')
      const errors: unknown[] = []
      queue.source({ signal: AbortSignal.abort() }).subscribe({ error: (error) => errors.push(error) })
      await flush()
      expect(errors).toMatchObject([{ name: 'AbortError' }])
      expect(queue.backend.calls).toEqual([])
    }))
})

it('a closed queue refuses all later calls', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('')
    await queue.close()
    await expect(queue.enqueue('x')).rejects.toThrow(ClosedError)
  }))
