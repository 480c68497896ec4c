/** Each test holds one call to the store, and lets another process act meanwhile. */
import type { Backend } from 'millrace'
import { NonRetryableError, type Run, Task, Workflow } from 'millrace/workflow'
import type { SchedulerLike } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { gate } from '../support/wait.ts'
import { all, inVirtualTime, until, untilStep, viewOf, wait } from '../support/workflow/world.ts'

const LEASE_MS = 1_000

/** The workflow in another process. The store carries out the first call that fits, and all else waits for `resume`. */
function stalling(store: Backend, { name }: { name: string }, fits: (verb: string) => boolean) {
  const [stalled, resumed] = [gate(), gate()]
  let isStalled = false
  const backend = viewOf(store, async (verb, call) => {
    if (isStalled) return resumed.promise.then(call)
    isStalled = fits(verb)
    if (!isStalled) return call()
    const answer = await call()
    stalled.open()
    return resumed.promise.then(() => answer)
  })
  const flow = new Workflow<null, unknown>(name, { backend, leaseMs: LEASE_MS, onWarning() {} })
  return { backend, flow, stalled: stalled.promise, resume: resumed.open }
}

/** A closure that calls `before`, and fails its run. It succeeds after a retry. */
function failingOnce(before?: () => Promise<unknown>): () => Promise<void> {
  let calls = 0
  return async () => {
    if (++calls > 1) return
    await before?.()
    throw new NonRetryableError('down')
  }
}

describe('a value', () => {
  it.each([
    ['post', 'receive'],
    ['send', 'waitFor'],
  ] as const)('of a %s that comes while its run fails is there after a retry', (give, take) =>
    inVirtualTime(async ({ flow, forgetRuns }) => {
      const fail = failingOnce(() => order[give]('r', 'vote', 'yes'))
      const order = flow((run) =>
        Promise.all([run[take]('vote', { timeoutMs: 5_000 }), run.do('fail', fail)]).then(([vote]) => vote),
      )
      await order.start(null, { id: 'r' })
      await order.outcome('r')
      await wait(100)
      await order.retry('r')

      expect(await order.outcome('r')).toEqual({ state: 'done', result: 'yes' })
      await forgetRuns(order)
    }),
  )

  it('for a retried wait is not replaced by a second one', () =>
    inVirtualTime(async ({ flow, forgetRuns }) => {
      const order = flow((run) => run.waitFor('vote', { timeoutMs: 5_000 }))
      await order.start(null, { id: 'r' })
      await order.outcome('r')
      await order.retry('r')
      await untilStep(order, 'vote', ({ isOver }) => !isOver)

      expect(await Promise.all(['yes', 'no'].map((vote) => order.send('r', 'vote', vote)))).toEqual([
        'sent',
        'duplicate',
      ])
      expect(await order.outcome('r')).toEqual({ state: 'done', result: 'yes' })
      await forgetRuns(order)
    }))
})

describe('the end of keepMs', () => {
  it('lets no retry revive a run that is half deleted', () =>
    inVirtualTime(async ({ backend, flow, deploy, forgetRuns }) => {
      const fail = failingOnce()
      const work = (run: Run) => run.receive('vote').then(() => run.do('fail', fail))
      const order = flow<null, unknown>(undefined, { keepMs: 5_000 })
      const stop = deploy(order, work)
      await order.start(null, { id: 'r' })
      await order.post('r', 'vote')
      await order.outcome('r')
      await wait(100)
      await stop()
      let deletes = 0
      const doomed = stalling(backend, order, (verb) => verb === 'cancel' && ++deletes === 3)
      deploy(doomed.flow, work)
      await doomed.stalled
      await order.retry('r')
      deploy(order, work)
      await wait(2 * LEASE_MS)

      expect(await order.outcome('r')).toEqual({ state: 'unknown' })
      await forgetRuns(order)
    }))

  it('deletes the marker of a caller of outcome that has died', () =>
    inVirtualTime(async ({ backend, flow, deploy, statsOf }) => {
      const order = flow<null, unknown>(undefined, { keepMs: 5_000 })
      await order.start(null, { id: 'r' })
      const dying = stalling(backend, order, (verb) => verb === 'enqueue')
      const late = stalling(dying.backend, order, (verb) => verb === 'read')
      late.flow.outcome('r').catch(() => {})
      await late.stalled
      deploy(order, async () => {})
      await wait(100)
      late.resume()
      await dying.stalled
      await wait(20_000)

      expect(await statsOf(order)).toMatchObject({ delayed: 0 })
    }))
})

describe('a worker', () => {
  it.each([2, 101])('that hangs while it retries a map of %i inputs leaves the reason in the status', (inputs) =>
    inVirtualTime(async ({ backend, flow, task, deploy }) => {
      const { name } = task<number, void>(({ payload }) => {
        if (payload === 0) throw new NonRetryableError('no stock')
      })
      const mapOn = (store: Backend) => {
        const items = new Task<number, void>(name, { backend: store })
        return (run: Run) => run.map('items', items, [...Array(inputs).keys()])
      }
      const order = flow<null, unknown>()
      const stop = deploy(order, mapOn(backend))
      await order.start(null, { id: 'r' })
      await order.outcome('r')
      await stop()
      await order.retry('r')
      const doomed = stalling(backend, order, (verb) => verb === 'cancel')
      deploy(doomed.flow, mapOn(doomed.backend))
      await doomed.stalled
      const status = await order.status('r')
      doomed.resume()

      expect(status?.end).toBeUndefined()
      expect(status?.steps[0]?.end).toMatchObject({ reason: expect.stringContaining('no stock') })
    }),
  )

  it('that stops while its checkpoint is on its way costs the closure no attempt', () =>
    inVirtualTime(async ({ backend, flow, deploy, forgetRuns }) => {
      const work = (run: Run) => run.do('once', ({ attempt }) => attempt, { maxDeliveries: 1 })
      const order = flow<null, unknown>()
      await order.start(null, { id: 'r' })
      const checkpoint = gate<() => unknown>()
      const slow = viewOf(backend, (verb, call) =>
        verb === 'enqueue' ? new Promise((resolve) => checkpoint.open(() => resolve(call()))) : call(),
      )
      const stop = deploy(new Workflow(order.name, { backend: slow }), work, { graceMs: 0 })
      const arrive = await checkpoint.promise
      await stop()
      const next = stalling(backend, order, (verb) => verb === 'read')
      deploy(next.flow, work)
      await next.stalled.then(arrive).then(next.resume)

      expect(await order.outcome('r')).toEqual({ state: 'done', result: 1 })
      await forgetRuns(order)
    }))

  it('that wakes after a restart leaves its checkpoint to the readers of the stream', () =>
    inVirtualTime(async ({ backend, flow, deploy, forgetRuns }) => {
      const work = async (run: Run, input: unknown) => input ?? run.restart(await run.do('step', () => 'again'))
      const order = flow<null, unknown>()
      await order.start(null, { id: 'r' })
      const frozen = stalling(backend, order, (verb) => verb === 'enqueue')
      deploy(frozen.flow, work)
      await frozen.stalled
      deploy(order, work)
      await order.outcome('r')
      const events = await all(order.watch('r'))
      frozen.resume()
      await wait(100)

      expect(await all(order.watch('r'))).toEqual(events)
      await forgetRuns(order)
    }))

  it('that wakes after its lease deletes no value of the next run with the same id', () =>
    inVirtualTime(async ({ backend, flow, deploy }) => {
      const work = (run: Run) => run.waitFor('vote')
      const order = flow<null, unknown>(undefined, { keepMs: 5_000 })
      const vote = async (value: string) => {
        const stop = deploy(order, work)
        await until(async () => (await order.start(null, { id: 'r' })).status === 'enqueued')
        await order.send('r', 'vote', value)
        await wait(100)
        await stop()
      }
      await vote('first')
      // The timers of a frozen process fire late, and may fire after a reply that has waited too.
      const { scheduler } = backend as Required<Backend>
      const schedule = (work: () => void, ms = 0) => scheduler.schedule(work, ms > 0 ? ms + 5 * LEASE_MS : 0)
      const withLateTimers = {
        ...viewOf(backend, (_, call) => call()),
        scheduler: { now: () => scheduler.now(), schedule } as SchedulerLike,
      }
      await wait(5_000)
      const frozen = stalling(withLateTimers, order, (verb) => verb === 'read')
      deploy(frozen.flow, work)
      await frozen.stalled
      await vote('second')
      frozen.resume()
      await wait(100)

      expect((await order.status('r'))?.steps[0]?.end).toEqual({ state: 'done', result: 'second' })
    }))
})
