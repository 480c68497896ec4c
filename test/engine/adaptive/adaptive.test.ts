/** `adaptive` in short scenes: its options, the steps that take it, when lanes open, and its report. */
import {
  adaptive,
  batch,
  drawReport,
  InvalidOptionError,
  mapBatch,
  mapPayload,
  mergeMap,
  PipelineError,
  pipe,
  run,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { BehaviorSubject, map, of } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { readPipelines } from '../../../src/diagnosis/pipelines.ts'
import { pass } from '../../support/fake-clock.ts'
import { scene, UNAVAILABLE } from './scene.ts'

describe('the options', () => {
  it.each([
    [undefined, 'adaptive.max'],
    [100, 'adaptive({ max })'],
    [{ max: 0 }, 'adaptive.max'],
    [{ max: Number.POSITIVE_INFINITY }, 'adaptive.max'],
    [{ max: adaptive({ max: 1 }) }, 'adaptive.max'],
    [{ max: 8, min: 9 }, 'adaptive.min'],
    [{ max: 1e9, initial: 1e9 }, 'adaptive.initial'],
    [{ max: 1e9, min: 1e9 }, 'adaptive.min'],
    [{ max: 8, initial: 9 }, 'adaptive.initial'],
    [{ max: 8, min: 3, initial: 2 }, 'adaptive.initial'],
    [{ max: 8, start: 2 }, 'start'],
  ])('%j is refused with an error that names %s', (options, field) => {
    expect(() => adaptive(options)).toThrow(InvalidOptionError)
    expect(() => adaptive(options)).toThrow(field)
  })

  it('a worker fails if its adaptive has gone through pipe(), or if max emits a wrong value', () =>
    scene({}, async ({ queue, service }) => {
      const work = (concurrency) => queue.work(service.call, { concurrency })
      await expect(work(adaptive({ max: 8 }).pipe(map(Math.floor)))).rejects.toThrow(PipelineError)
      await expect(work(adaptive({ max: of(-1) }))).rejects.toThrow('adaptive.max')
    }))

  it.each([
    [{ max: 16 }, 4],
    [{ max: 1 }, 1],
    [{ max: 16, min: 6 }, 6],
    [{ max: 16, initial: 12 }, 12],
  ])('%j begins with %i lanes', (options, lanes) =>
    scene({}, async ({ send, work, service }) => {
      await send(20)
      work(service.call, { concurrency: adaptive(options) })
      await pass(500)
      expect(service.inside).toBe(lanes)
    }),
  )

  it('a max of 0 pauses the step, which goes on with the number that it had found', () =>
    scene({}, async ({ queue, send, work, service, rateFor }) => {
      const max = new BehaviorSubject(8)
      await send(200)
      work(service.call, { concurrency: adaptive({ max, min: 2, initial: 7 }) })
      await pass(8_500)
      max.next(0)
      await rateFor(100)
      expect(await queue.stats()).toMatchObject({ claimed: 0 })
      max.next(8)
      service.peak = 0
      await rateFor(4)
      expect(service.peak).toBeGreaterThanOrEqual(7)
    }))
})

it('each step finds its own number, also if they share one adaptive()', () =>
  scene({ capacity: 2 }, async ({ queue, send, service, sink, reports, rateFor }) => {
    const concurrency = adaptive({ max: 12 })
    const saveAll = (rows) => pass(2_500).then(() => rows)
    await send(300)
    const stages = pipe(queue.source(), mapPayload(service.call, { concurrency }), batch({ size: 1, withinMs: 1 }))
    void run(
      pipe(
        stages,
        mapBatch(saveAll, { concurrency }),
        mergeMap(() => {}, concurrency),
      ),
      sink,
    )
    await rateFor(120)
    const [saturated, free] = reports.at(-1).details.flatMap((each) => each.adaptive ?? [])
    expect(free).toEqual({ limit: 12, max: 12, isSaturated: false })
    expect(saturated.limit).toBeLessThan(5)
  }))

it('a stop leaves no claim and no timer', () =>
  scene({}, async ({ queue, send, service }) => {
    await send(10)
    const stop = new AbortController()
    const working = queue.work(service.call, { concurrency: adaptive({ max: 8 }), signal: stop.signal })
    await pass(1_500)
    stop.abort()
    await working
    expect(await queue.stats()).toMatchObject({ claimed: 0 })
    await queue.close()
    await pass(1_000)
    expect(vi.getTimerCount()).toBe(0)
  }))

it('a dip releases no message, which would cost a delivery on a broker', () =>
  scene({}, async ({ queue, send, service, sink, rateFor }) => {
    await send(150)
    const source = queue.source()
    const ends = new Set<string>()
    source.events.subscribe((event) => event.type === 'settled' && ends.add(event.as))
    void run(pipe(source, mergeMap(service.call, adaptive({ max: 8 }), { prefetch: 4 })), sink)
    await rateFor(15)
    expect([...ends]).toEqual(['acked'])
  }))

it('a limit that has overshot to its max falls after one usual round', () =>
  scene({ capacity: 4 }, async ({ send, work, service, limit }) => {
    await send(200)
    work(service.call, { concurrency: adaptive({ max: 8 }), reportEveryMs: 1_000 })
    await pass(13_000)
    expect(limit()).toBe(8)
    await pass(12_000)
    expect(limit()).toBeLessThan(8)
  }))

describe('a lane opens', () => {
  const hang = () => new Promise(() => {})

  it('at the end of a dip, although no call ends', () =>
    scene({}, async ({ queue, send, work, service }) => {
      await send(5)
      work(() => (service.done < 5 ? service.call() : hang()), { concurrency: adaptive({ max: 5, initial: 5 }) })
      // The first dip lasts from 32,768 to 34,816 ms.
      await pass(33_000)
      await send(1)
      await pass(100)
      await send(9)
      await pass(1_700)
      expect(await queue.stats()).toMatchObject({ claimed: 3 })
      await pass(100)
      expect(await queue.stats()).toMatchObject({ claimed: 5 })
    }))

  it('as soon as a call is overdue, if other calls succeed', () =>
    scene({}, async ({ send, work, service }) => {
      await send(1)
      work(({ key }) => (key ? hang() : service.call()), { concurrency: adaptive({ max: 8, min: 2, initial: 2 }) })
      await pass(500)
      await send(1, 'hangs')
      await send(20)
      // A call is overdue after eight usual calls.
      await pass(7_900)
      expect(service.inside).toBe(1)
      await pass(200)
      expect(service.inside).toBe(2)
    }))

  it('soon after a short outage has closed most lanes', () =>
    scene({}, async ({ send, work, service, rateFor }) => {
      let calls = 0
      await send(150)
      const call = () => (++calls > 16 && calls <= 28 ? Promise.reject(UNAVAILABLE) : service.call())
      work(call, { concurrency: adaptive({ max: 8, initial: 8 }) })
      await rateFor(4)
      expect(await rateFor(4)).toBeLessThan(3)
      await rateFor(5)
      expect(await rateFor(4)).toBeGreaterThan(3)
    }))

  it('for a new key, while the calls of a key that has failed hold all others', () =>
    scene({ perKey: {} }, async ({ send, work, service }) => {
      await send(2, 'anna')
      const fail = (payload) => (payload === 0 ? Promise.reject(UNAVAILABLE) : hang())
      work(({ key, payload }) => (key === 'anna' ? fail(payload) : service.call()), {
        concurrency: adaptive({ max: 8, initial: 1 }),
        isolateKeys: true,
      })
      await pass(500)
      await send(1, 'ben')
      await pass(100)
      expect(service.inside).toBe(1)
    }))
})

describe('the report', () => {
  it('advises more lanes only when the step has reached its max', () =>
    scene({}, async ({ send, work, service, reports, rateFor }) => {
      await send(200)
      work(service.call, { concurrency: adaptive({ max: 6 }) })
      await rateFor(21)
      expect(service.peak).toBe(6)
      expect(reports[0].bottleneck).toMatchObject({ sentence: expect.stringContaining('is now 4'), remedy: '' })
      expect(reports.at(-1).bottleneck.remedy).toContain('raise that "max"')
      expect(drawReport(reports.at(-1))).toContain('adaptive has found 6 of at most 6 lanes')
    }))

  it('calls a saturated service a limit, also in the sum of two workers', () => {
    const backend = memoryBackend()
    return scene({ capacity: 4, backend }, async ({ send, work, service, reports, rateFor }) => {
      await send(400)
      for (const _ of [1, 2]) work(service.call, { publishReports: true })
      await rateFor(71)
      const [sum] = await readPipelines(backend, 'jobs')
      expect(sum.details[1].adaptive).toMatchObject({ max: 32, isSaturated: true })
      expect(sum.details[1].adaptive.limit).toBeLessThan(12)
      for (const { bottleneck } of [sum, ...reports.slice(-10)]) {
        expect(bottleneck).toMatchObject({ kind: 'limit', sentence: expect.stringContaining('"ship" is saturated') })
        expect(bottleneck.change).toBeUndefined()
      }
    })
  })
})
