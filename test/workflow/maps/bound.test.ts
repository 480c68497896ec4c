/** A map with a `concurrency` meets each kind of trouble. */
import { deadLetter, mergeMap, pipe, RetryAfter, runWorker } from 'millrace'
import { NonRetryableError, type Run, type StepError } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { DAY, inVirtualTime, range, until, untilStep, viewOf, wait } from '../../support/workflow/world.ts'
import { deskIn, statesOf } from './desk.ts'

const FOUR = { concurrency: 4 }
const declined = () => Promise.reject(new NonRetryableError('declined'))
const sentTo = async (queue) => (await queue.stats()).enqueuedTotal

/** Each needs a batch of its own. */
const LARGE_INPUTS = Array(60).fill('x'.repeat(10_000))

describe('a bounded map', () => {
  it('keeps its places filled, and calls the function once', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world)
      let calls = 0
      const { result } = await world.play(async (run) => {
        calls += 1
        const startedAt = run.now()
        return [await run.map('m', desk.queue, range(40), FOUR), run.now() - startedAt]
      })
      expect(result).toEqual([range(40), 100])
      expect(desk).toMatchObject({ begun: range(40), mostAtOnce: 4 })
      expect(calls).toBe(1)
    }))

  it('fills its places with large inputs in few acks', () =>
    inVirtualTime(async (world) => {
      let acks = 0
      const backend = viewOf(world.backend, (verb, call, [commands]) => {
        if (verb === 'settle' && JSON.stringify(commands).includes(`"queue":"${large.name}"`)) acks += 1
        return call()
      })
      const large = world.task(undefined, { backend })
      const order = world.flow((run) => run.map('m', large, LARGE_INPUTS, { concurrency: 20 }), { backend })
      await order.start(null)
      await wait(1_000)
      expect(await large.size()).toBe(20)
      expect(acks).toBe(2)
    }))

  it('sends all inputs at once if its concurrency is Infinity', () =>
    inVirtualTime(async ({ flow, task }) => {
      const queue = task()
      const order = flow((run) => run.map('m', queue, range(40), { concurrency: Infinity }))
      await order.start(null, { id: 'r' })
      expect(await untilStep(order, 'm', ({ sent }) => sent === 40)).not.toHaveProperty('concurrency')
    }))

  it.each([0, 1.5, '4', Number.NaN, -Infinity])('refuses the concurrency %s', (concurrency) =>
    inVirtualTime(async ({ play, twice }) => {
      const queue = twice()
      const { reason } = await play((run) => run.map('m', queue, [1], { concurrency } as never))
      expect(reason).toContain('step(m).concurrency must be')
    }),
  )

  it('is no option of a single step', () =>
    inVirtualTime(async ({ play, twice }) => {
      const queue = twice()
      expect((await play((run) => run.step('s', queue, 1, FOUR as never))).reason).toContain('there is no option')
    }))

  it('gives each input its own headers', () =>
    inVirtualTime(async (world) => {
      const enqueue = ({ entries }, next) =>
        next(entries.map((entry) => ({ ...entry, headers: entry.payload % 3 ? { n: `${entry.payload}` } : {} })))
      const { queue } = deskIn(world, ({ headers }) => headers.n ?? null, { middleware: [{ enqueue }] })
      const { result } = await world.play((run) => run.map('m', queue, range(12), FOUR))
      expect(result).toEqual(range(12).map((n) => (n % 3 ? `${n}` : null)))
    }))

  it('shares a queue with other maps of its run, each with its own places', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world)
      const { result } = await world.play(async (run) => {
        const startedAt = run.now()
        await Promise.all(range(3).map(() => run.map('m', desk.queue, range(20), FOUR)))
        return run.now() - startedAt
      })
      expect([result, desk.mostAtOnce]).toEqual([50, 12])
    }))
})

describe('while a bounded map waits', () => {
  it('`delayMs` and `ttlMs` count from the time at which an input is sent', () =>
    inVirtualTime(async (world) => {
      const { queue } = deskIn(world)
      const { result } = await world.play(async (run) => {
        const startedAt = run.now()
        await run.map('m', queue, range(10), { concurrency: 1, delayMs: 5, ttlMs: 20 })
        return run.now() - startedAt
      })
      expect(result).toBe(150)
    }))

  it('for a day in a paused queue, it sends nothing more, and wakes rarely', () =>
    inVirtualTime(async (world) => {
      const { queue } = deskIn(world)
      await queue.pause()
      const order = world.flow((run) => run.map('m', queue, range(12), FOUR), { checkMs: 60_000 })
      await order.start(null, { id: 'r' })
      await wait(DAY)
      expect(await sentTo(queue)).toBe(4)
      expect((await world.statsOf(order)).ackedTotal).toBeLessThan(40)
      await queue.resume()
      expect(await order.outcome('r', { timeoutMs: 100 })).toMatchObject({ result: range(12) })
    }))

  it('for a paused workflow, its sent inputs end, and the others follow the pause', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world, ({ payload }) => wait(100).then(() => payload))
      const { result } = await world.play(
        (run) => run.map('m', desk.queue, range(12), FOUR),
        async (order) => {
          await until(() => desk.running).then(() => order.pause())
          await wait(DAY)
          expect(desk).toMatchObject({ begun: range(4), running: 0 })
          await order.resume()
        },
      )
      expect([result, desk.mostAtOnce]).toEqual([range(12), 4])
    }))

  it('for room in a queue that is smaller than its concurrency, each input is sent once', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world, undefined, { limits: { maxLength: 3 } }, { concurrency: 1 })
      await world.play((run) => run.map('m', desk.queue, range(20), { concurrency: 10 }))
      expect(desk.begun).toEqual(range(20))
    }))

  it('for room in a queue whose limit was lowered, its large inputs go on', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world, () => wait(10))
      const order = world.flow((run) => run.map('m', desk.queue, LARGE_INPUTS, { concurrency: 20 }))
      await order.start(null, { id: 'r' })
      await wait(5)
      await desk.queue.configure({ limits: { maxLength: 1 } })
      expect((await order.outcome('r')).state).toBe('done')
      expect(desk.begun).toHaveLength(LARGE_INPUTS.length)
    }))

  it('for a new worker with another concurrency, it keeps its own', () =>
    inVirtualTime(async (world) => {
      const [desk, order] = [deskIn(world), world.flow()]
      const stop = world.deploy(order, (run) => run.map('m', desk.queue, range(20), FOUR))
      await order.start(null, { id: 'r' })
      await until(() => desk.running).then(stop)
      await wait(DAY)
      world.deploy(order, (run) => run.map('m', desk.queue, range(20), { concurrency: 8 }))
      await order.outcome('r')
      expect(desk).toMatchObject({ begun: range(20), mostAtOnce: 4 })
    }))
})

describe('an input of a bounded map', () => {
  it.each([
    ['an error', () => new Error('flaky')],
    ['a RetryAfter', () => new RetryAfter(1_000)],
  ])('keeps its place while it waits after %s', (_, error) =>
    inVirtualTime(async (world) => {
      const failed = new Set()
      const flaky = ({ payload }) => (failed.size < failed.add(payload).size ? Promise.reject(error()) : payload)
      const desk = deskIn(world, flaky)
      await world.play((run) => run.map('m', desk.queue, range(3), { concurrency: 1 }))
      expect(desk.begun).toEqual([0, 0, 1, 1, 2, 2])
    }),
  )

  it('frees its place when it fails a `mapSettled`, also by a route for dead letters', () =>
    inVirtualTime(async ({ task, play, quiet }) => {
      const [pay, letters] = [task<number, number>(), task()]
      void runWorker(pipe(pay.source(), deadLetter({ to: letters }), mergeMap(declined, 8)), quiet)
      const { result } = await play((run) => run.mapSettled('m', pay, range(10), FOUR))
      expect(statesOf(result)).toEqual(Array(10).fill('failed'))
    }))

  it('frees its place when it expires', () =>
    inVirtualTime(async ({ task, play }) => {
      const idle = task<number, number>()
      const { result } = await play((run) => run.mapSettled('m', idle, range(10), { ...FOUR, ttlMs: 20 }))
      expect(statesOf(result)).toEqual(Array(10).fill('failed'))
    }))

  it('that fails a `map` lets no further input go, and those end as cancelled', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world, ({ payload }) => (payload === 2 ? declined() : payload))
      const { result } = await world.play((run) =>
        run.map('m', desk.queue, range(5), { concurrency: 1 }).catch(({ ends }: StepError) => ends),
      )
      expect(statesOf(result as never)).toEqual(['done', 'done', 'failed', 'cancelled', 'cancelled'])
      expect(await sentTo(desk.queue)).toBe(3)
    }))

  it('that is done is not sent again by a retry of the run, and takes no place', () =>
    inVirtualTime(async (world) => {
      let isBroken = true
      const desk = deskIn(world, ({ payload }) => (isBroken && payload % 5 === 0 ? declined() : wait(100)))
      const order = world.flow(async (run: Run) => {
        const ends = await run.mapSettled('m', desk.queue, range(20), { concurrency: 2 })
        if (statesOf(ends).includes('failed')) throw new Error('some have failed')
      })
      await order.start(null, { id: 'r' })
      await order.outcome('r')
      isBroken = false
      await order.retry('r')
      expect(await untilStep(order, 'm', ({ isOver }) => !isOver)).toMatchObject({ sent: 18, ended: 16 })
      expect((await order.outcome('r')).state).toBe('done')
      expect(desk.begun.slice(20)).toEqual([0, 5, 10, 15])
    }))
})
