/** An input of `mapSettled` that cannot be stored fails alone. A map that cannot be sent at all rejects. */
import { LimitError } from 'millrace'
import { type End, type Run, StepError } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { inVirtualTime, range, untilStep, wait } from '../../support/workflow/world.ts'
import { deskIn, statesOf } from './desk.ts'

const MIB = 1024 * 1024
const failedWith = (text: string) => ({ state: 'failed', reason: expect.stringContaining(text) })
const done = (result: unknown) => ({ state: 'done', result })
const echo = ({ payload }) => payload
const checkNumber = (value: unknown) => (typeof value === 'number' ? { value } : { issues: [{ message: 'no number' }] })
const schemaOf = (validate: (value: unknown) => unknown) => ({ '~standard': { version: 1, vendor: 'test', validate } })

describe('an input of mapSettled fails alone', () => {
  it.each([
    ['is not JSON', Number.NaN, {}, 'NaN'],
    ['fails the schema', 'x', { schema: schemaOf(checkNumber) }, 'no number'],
    ['fails an async schema', 'x', { schema: schemaOf(async (value) => checkNumber(value)) }, 'no number'],
    ['exceeds 1 MiB', 'x'.repeat(MIB), {}, 'maxPayloadBytes'],
    ["exceeds the queue's maxPayloadBytes", 'x'.repeat(200), { limits: { maxPayloadBytes: 100 } }, 'maxPayloadBytes'],
    ["exceeds the queue's maxBytes", 'x'.repeat(2_000), { limits: { maxBytes: 1_000 } }, 'maxBytes'],
  ])('if it %s', (_, invalid, options, reason) =>
    inVirtualTime(async (world) => {
      const { queue } = deskIn(world, echo, options as never)
      const { result } = await world.play((run) => run.mapSettled('m', queue, [0, invalid as number, 2]))
      expect(result).toEqual([done(0), failedWith(reason), done(2)])
    }),
  )

  it('if it is the input of a child run', () =>
    inVirtualTime(async ({ flow, play }) => {
      const child = flow(async (_, input: number) => input)
      const { result } = await play((run) => run.mapSettled('m', child, [Number.NaN, 1]))
      expect(result).toEqual([failedWith('NaN'), done(1)])
    }))

  it('in a later batch of a bounded map, where it takes no slot', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world)
      const inputs = range(300).map((n) => (n % 7 === 0 ? Number.NaN : n))
      const { result } = await world.play((run) => run.mapSettled('m', desk.queue, inputs, { concurrency: 4 }))
      expect(result).toEqual(inputs.map((n) => (Number.isNaN(n) ? failedWith('NaN') : done(n))))
      expect(desk.mostAtOnce).toBe(4)
    }))

  it.each([1, 3])('if all %i inputs are invalid, so that a crawl still finishes', (length) =>
    inVirtualTime(async ({ play, twice }) => {
      const queue = twice()
      const end = await play((run) => run.mapSettled('m', queue, Array(length).fill(Number.NaN), { concurrency: 2 }))
      expect(end).toEqual(done(Array(length).fill(failedWith('NaN'))))
    }),
  )
})

describe('an invalid input of mapSettled', () => {
  it('counts as a failure in the status, and onFailure gets the first one', () =>
    inVirtualTime(async (world) => {
      const queue = world.twice()
      const order = world.flow((run) => run.mapSettled('m', queue, [0, Number.NaN, Number.NaN]))
      await order.start(null, { id: 'r' })
      expect(await untilStep(order, 'm', ({ isOver }) => isOver)).toMatchObject({ ended: 3, failures: 2 })
      expect(world.failures).toMatchObject([{ error: { name: 'StepError', step: 'm', index: 1 } }])
    }))

  it('is hidden from middleware, which gives the other inputs their own headers', () =>
    inVirtualTime(async (world) => {
      const ids: string[] = []
      const enqueue = async ({ entries }, next) => {
        const stored = await next(entries.map((entry) => ({ ...entry, headers: { n: `${entry.payload}` } })))
        ids.push(...stored.map(({ id }) => id.split('/').at(-1)))
      }
      const { queue } = deskIn(world, ({ headers }) => headers.n, { middleware: [{ enqueue }] })
      const inputs = [Number.NaN, 1, Number.NaN, 3, 4]
      const { result } = await world.play((run) => run.mapSettled('m', queue, inputs, { concurrency: 2 }))
      expect(result).toEqual([failedWith('NaN'), done('1'), failedWith('NaN'), done('3'), done('4')])
      expect(ids).toEqual(['1', '3', '4'])
    }))

  it('is the only input that a retry sends, once a deploy has repaired it', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world)
      const inputs = [0, Number.NaN, 2]
      const order = world.flow(async (run: Run) => {
        if (statesOf(await run.mapSettled('m', desk.queue, inputs)).includes('failed')) throw new Error('incomplete')
      })
      await order.start(null, { id: 'r' })
      await order.outcome('r')
      inputs[1] = 1
      await order.retry('r')
      expect((await order.outcome('r')).state).toBe('done')
      expect(desk.begun).toEqual([0, 2, 1])
    }))

  it('still keeps run.map from sending any input', () =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world)
      const { reason } = await world.play((run) => run.map('m', desk.queue, [0, Number.NaN, 2]))
      expect(reason).toMatch(/"m"\[1\] failed.*NaN/)
      expect((await desk.queue.stats()).enqueuedTotal).toBe(0)
    }))
})

describe('mapSettled rejects, and sends nothing,', () => {
  const refuse = () => {
    throw new Error('no tenant')
  }

  it.each([
    ['its inputs exceed 32 MiB together', Array(40).fill('x'.repeat(MIB - 10)), {}, 'maxMapBytes'],
    ['a middleware refuses its inputs', [1, 2], { middleware: [{ enqueue: refuse }] }, 'no tenant'],
  ])('if %s', (_, inputs, options, reason) =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world, echo, options)
      const { result } = await world.play(async (run) => {
        const error = await run.mapSettled('m', desk.queue, inputs).catch((error) => error)
        return error instanceof StepError && error.reason
      })
      expect(result).toContain(reason)
      expect(desk.begun).toEqual([])
    }),
  )

  it('before it reads an input, if there are too many. A replay lets the next map reuse the name', () =>
    inVirtualTime(async (world) => {
      const [queue, order] = [world.twice(), world.flow<null, End[]>()]
      const unreadable = new Proxy(Array(5_000_000), {
        get: (all, field) => (field === 'length' ? all.length : refuse()),
      })
      const work = async (run: Run) => {
        const error = await run.mapSettled('m', queue, unreadable).catch((error) => error)
        const ends = error instanceof LimitError ? await run.mapSettled('m', queue, [1]) : []
        await run.sleep('nap', 1_000)
        return ends
      }
      const stop = world.deploy(order, work)
      await order.start(null, { id: 'r' })
      await wait(500).then(stop)
      world.deploy(order, work)
      expect(await order.outcome('r')).toEqual(done([done(2)]))
    }))
})

it('a retry does not give a mapSettled of one input the result of another input', () =>
  inVirtualTime(async ({ flow, twice }) => {
    const queue = twice()
    let isDown = true
    const order = flow(async (run: Run) => {
      const load = () => (isDown ? Promise.reject(new Error('down')) : 2)
      const row = await run.do('load', load, { maxDeliveries: 1 }).catch((error) => error)
      const ends = await run.mapSettled('m', queue, [row instanceof Error ? 1 : row])
      if (row instanceof Error) throw row
      return ends
    })
    await order.start(null, { id: 'r' })
    await order.outcome('r')
    isDown = false
    await order.retry('r')
    expect(await order.outcome('r')).toMatchObject(failedWith('has run already, with other inputs'))
  }))
