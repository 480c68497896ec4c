import { batch, ClosedError, type Delivery, mergeMap, pipe, run, type SourceOptions, type StopBounds } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../support/marbles/handlers.ts'

const released = { released: 1, settledDuringGrace: 0, abandoned: 0 }
const settled = { released: 0, settledDuringGrace: 1, abandoned: 0 }

interface Stop {
  readonly handlerMs: number
  readonly options?: SourceOptions
  /** The bounds of each call of `stop()`, by its frame. */
  readonly stops: Readonly<Record<number, StopBounds>>
}

/** Stops a source with one handler. Returns the frame of each event. */
async function stopped({ handlerMs, options = {}, stops }: Stop) {
  const happened: Record<string, number> = {}
  const results: unknown[] = []
  await marbles(async ({ testQueue, scheduler }) => {
    const note = (what: string) => () => {
      happened[what] = scheduler.frame
    }
    const work = async (delivery: Delivery<string>) => {
      delivery.signal.addEventListener('abort', note('aborted'))
      await frames(handlerMs)
    }
    const queue = testQueue('a')
    queue.acks.subscribe(note('acked'))
    queue.released.subscribe(note('released'))
    const source = queue.source(options)
    pipe(source, mergeMap(work, 1, { afterAbort: 'keep' })).subscribe()
    const stopping = Object.entries(stops).map(async ([frame, bounds]) => {
      await frames(Number(frame))
      results.push(await source.stop(bounds))
      note('stopped')()
    })
    await Promise.all(stopping)
  })
  return { happened, results }
}

describe('source.stop()', () => {
  it('aborts at once, and releases after 10 s, by default', async () => {
    const { happened } = await stopped({ handlerMs: 90_000, stops: { 10: {} } })
    expect(happened).toEqual({ aborted: 10, released: 10_010, stopped: 10_010 })
  })

  it('does not abort a handler that ends within the drain', async () => {
    const { happened, results } = await stopped({ handlerMs: 30, options: { drainMs: 50 }, stops: { 10: {} } })
    expect(happened).toEqual({ acked: 30, stopped: 30 })
    expect(results).toEqual([settled])
  })

  it('lets a handler settle within the grace', async () => {
    const options = { drainMs: 50, graceMs: 50 }
    const { happened, results } = await stopped({ handlerMs: 90, options, stops: { 10: {} } })
    expect(happened).toEqual({ aborted: 60, acked: 90, stopped: 90 })
    expect(results).toEqual([settled])
  })

  it('releases the message of a handler that outlasts drain and grace', async () => {
    const options = { drainMs: 50, graceMs: 50 }
    const { happened, results } = await stopped({ handlerMs: 500, options, stops: { 10: {} } })
    expect(happened).toEqual({ aborted: 60, released: 110, stopped: 110 })
    expect(results).toEqual([released])
  })

  it('prefers its own bounds to those of the source', async () => {
    const options = { drainMs: 50, graceMs: 50 }
    const { happened } = await stopped({ handlerMs: 500, options, stops: { 10: { drainMs: 5, graceMs: 7 } } })
    expect(happened).toEqual({ aborted: 15, released: 22, stopped: 22 })
  })

  it('releases at once without a grace', async () => {
    const { happened } = await stopped({ handlerMs: 500, options: { graceMs: 0 }, stops: { 10: {} } })
    expect(happened).toEqual({ aborted: 10, released: 10, stopped: 10 })
  })

  it('ends sooner when it is called again with smaller bounds', async () => {
    const options = { drainMs: 200, graceMs: 200 }
    const stops = { 10: {}, 20: { drainMs: 0, graceMs: 5 } }
    const { happened, results } = await stopped({ handlerMs: 500, options, stops })
    expect(happened).toEqual({ aborted: 20, released: 25, stopped: 25 })
    expect(results).toEqual([released, released])
  })

  it('never ends later when it is called again with larger bounds', async () => {
    const stops = { 10: {}, 15: { drainMs: 400, graceMs: 400 } }
    const { happened, results } = await stopped({ handlerMs: 500, options: { graceMs: 20 }, stops })
    expect(happened).toEqual({ aborted: 10, released: 30, stopped: 30 })
    expect(results).toEqual([released, released])
  })

  it('completes the stream when all messages are settled or released', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const source = testQueue('a').source({ graceMs: 20 })
      const handled = pipe(
        source,
        mergeMap(() => frames(500), 1),
      )
      expectObservable(handled).toBe('30ms |')
      await frames(10)
      expect(await source.stop()).toEqual(released)
    }))

  it('either acks or releases when a handler ends in the last frame of the grace', async () => {
    const { happened, results } = await stopped({ handlerMs: 30, options: { graceMs: 20 }, stops: { 10: {} } })
    expect([settled, released]).toContainEqual(results[0])
    expect('acked' in happened).toBe(!('released' in happened))
  })
})

describe('the signals of run', () => {
  it.each([
    ['the first stops in steps', { handlerMs: 500, drainMs: 20, graceMs: 30, stopAt: 10, killAt: 5_000 }, 60, released],
    ['the second forces', { handlerMs: 500, drainMs: 200, graceMs: 300, stopAt: 10, killAt: 25 }, 25, released],
    [
      'the second alone forces too',
      { handlerMs: 500, drainMs: 200, graceMs: 300, stopAt: 5_000, killAt: 15 },
      15,
      released,
    ],
    [
      'what is done in time counts',
      { handlerMs: 15, drainMs: 20, graceMs: 10_000, stopAt: 10, killAt: 5_000 },
      16,
      settled,
    ],
  ])('%s', (_title, { handlerMs, stopAt, killAt, ...bounds }, endsAt, summary) =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue('(ab)')
      const [stop, kill] = [new AbortController(), new AbortController()]
      scheduler.schedule(() => stop.abort(), stopAt)
      scheduler.schedule(() => kill.abort(), killAt)
      await frames(1)
      const handled = pipe(
        queue.source(),
        mergeMap(() => frames(handlerMs), 1),
      )
      expect(await run(handled, { ...bounds, signal: stop.signal, killSignal: kill.signal })).toMatchObject(summary)
      expect(scheduler.frame).toBe(endsAt)
    }),
  )
})

describe('queue.close()', () => {
  it('stops every consumer in steps, and fails their streams', () =>
    marbles(async ({ testQueue, scheduler, expectObservable }) => {
      const queue = testQueue('a')
      const handled = pipe(
        queue.source(),
        mergeMap(() => frames(900), 1),
      )
      const closed = new ClosedError(
        'queue "test-1"',
        'if a worker is running, stop the worker first, and wait until it has stopped',
      )
      expectObservable(handled).toBe('       30ms #', undefined, closed)
      expectObservable(queue.released).toBe('30ms a')
      await frames(10)
      expect(await queue.close({ graceMs: 20 })).toEqual(released)
      expect(scheduler.frame).toBe(30)
      expect(await queue.close()).toEqual(released)
    }))

  it('leaves no timer of a batch that is not full', () =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue('a')
      const handled = pipe(
        queue.source(),
        batch({ size: 3, withinMs: 60_000 }),
        mergeMap(() => {}, 1),
      )
      handled.subscribe({ error: () => {} })
      await frames(10)
      expect(await queue.close()).toEqual(released)
      expect(scheduler.actions).toHaveLength(0)
    }))
})
