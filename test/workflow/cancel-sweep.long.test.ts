/**
 * A worker crashes before and after each of its calls to the store, or is stopped there. Then another takes over.
 */
import type { Backend, SinkOptions } from 'millrace'
import { type DoContext, NonRetryableError, Task, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { aborted, all, counted, inVirtualTime, range, viewOf, wait } from '../support/workflow/world.ts'

type Ending = 'done' | 'failed' | 'cancelled'
/** Runs the workers of a program on a view of the store. */
type Work = (backend: Backend, stopping: SinkOptions) => Promise<unknown>
/** Starts the first worker, and fulfils when it has ended. */
type First = (store: Backend, work: Work) => Promise<void>

/** A chain, a map that needs an outbox, child runs, a race, a value, and an undo. */
function appOn(backend: Backend) {
  const options = { backend, leaseMs: 1_000 }
  const settings = { ...options, maxDeliveries: 1_000, retention: { maxOutcomes: 0 } }
  const twice = new Task<number, number>('twice', { ...settings, limits: { maxLength: 4 } })
  const idle = new Task<number, number>('idle', settings)
  const child = new Workflow<number, number>('child', options)
  const parent = new Workflow<Ending, number>('parent', options)
  const work = (stopping: SinkOptions) => {
    const quiet = { ...stopping, onFailure: () => {} }
    return Promise.all([
      twice.work(({ payload }) => wait(1).then(() => 2 * payload), { ...quiet, concurrency: 2 }),
      child.work((run, n) => run.step('a', twice, n), quiet),
      parent.work(async (run, ending) => {
        const first = await run.step('first', twice, await run.waitFor<number>('value'))
        run.undo('undo', twice, -1)
        const results = await Promise.all([run.map('many', twice, range(3)), run.map('children', child, [1, 2])])
        await Promise.race([run.map('idle', idle, [1, 2]), run.sleep('limit', ending === 'cancelled' ? 1e9 : 5)])
        if (ending === 'failed') throw new Error('undo it')
        return run.step(
          'sum',
          twice,
          results.flat().reduce((sum, each) => sum + each, first),
        )
      }, quiet),
    ])
  }
  return { twice, idle, child, parent, work }
}

const ENDS = {
  done: { state: 'done', result: 2 * (20 + 6 + 6) },
  failed: { state: 'failed', reason: 'Error: undo it' },
  cancelled: { state: 'cancelled', reason: 'the run was cancelled' },
}

function playMessages(ending: Ending, first: First): Promise<void> {
  return inVirtualTime(async ({ backend, quiet, forgetRuns }) => {
    const { twice, idle, child, parent, work } = appOn(backend)
    await parent.start(ending, { id: 'r' })
    await parent.send('r', 'value', 10)
    const cancelling = async () => {
      while ((await idle.size()) < 2) await wait(20)
      await parent.cancel('r')
    }
    if (ending === 'cancelled') void cancelling()
    await first(backend, (view, stopping) => appOn(view).work(stopping))
    void work(quiet)
    expect(await parent.outcome('r')).toEqual(ENDS[ending])
    await Promise.all([forgetRuns(parent), forgetRuns(child)])
    expect(await twice.stats()).toMatchObject({ enqueuedTotal: 7, forwardedTotal: 7 })
    expect(await idle.stats()).toMatchObject({ enqueuedTotal: 2, cancelledTotal: 2 })
  })
}

/** Quick, slow, parallel and failing closures. Each attempt has its own result, and notes all that the function has got. */
function playClosures(first: First): Promise<void> {
  return inVirtualTime(async ({ backend, quiet, forgetRuns }) => {
    const seen: unknown[][] = []
    let isMended = false
    const work: Work = (view, stopping) =>
      flowOn(view).work(
        async (run, got) => {
          const keep = (result: unknown) => got.push(result, run.now(), run.uuid())
          const step = (name: string, deed?: (context: DoContext) => unknown) => {
            const known = [...got]
            const closure = async (context: DoContext) => {
              const result = seen.push(known)
              await deed?.(context)
              context.emit(result)
              return result
            }
            return run.do(name, closure, { retry: { baseMs: 5, jitter: 0 } }).then(keep)
          }
          if (got.length === 0) return run.restart([await run.receive('value')])
          keep(await run.receive('value'))
          await step('quick')
          await Promise.all([step('slow', () => wait(80)), step('quick')])
          if (run.changed('pause')) await run.sleepUntil('pause', run.now() + 5)
          await step('flaky', ({ attempt }) => attempt > 1 || Promise.reject(new Error('not yet')))
          await step('fragile', () => isMended || Promise.reject(new NonRetryableError('not mended')))
          return got
        },
        { ...stopping, onFailure: () => {} },
      )
    const flow = flowOn(backend)
    await flow.start([], { id: 'r' })
    for (const value of ['a', 'b']) await flow.post('r', 'value', value)
    const untilFailure = all(flow.watch('r')).finally(() => {
      isMended = true
      return flow.retry('r')
    })
    await first(backend, work)
    void work(backend, quiet)
    const early = await untilFailure
    const { result } = (await flow.outcome('r')) as { result: unknown[] }
    const late = await all(flow.watch('r'))

    expect(result.slice(0, 2)).toEqual(['a', 'b'])
    expect(seen).toEqual(seen.map(({ length }) => result.slice(0, length)))
    expect(late.slice(0, early.length)).toEqual(early)
    expect(
      late.flatMap((event) => (event.type === 'step-ended' && event.state === 'done' ? event.step : [])).sort(),
    ).toEqual(['flaky', 'fragile', 'pause', 'quick', 'quick#2', 'slow', 'value', 'value'])
    // The history before the restart stays for a minute.
    await wait(60_000)
    await forgetRuns(flow)
  })
}

/** The time of the run ends during a closure. If the booking before it is stored, a closure undoes it. */
function playTimeout(first: First): Promise<void> {
  return inVirtualTime(async ({ backend, quiet, forgetRuns }) => {
    const undone = new Set<number>()
    let bookings = 0
    const work: Work = (view, stopping) =>
      flowOn(view).work(async (run) => {
        const booking = await run.do('book', () => ++bookings)
        run.undo('undo', () => undone.add(booking))
        return run.do('hang', ({ signal }) => aborted(signal))
      }, stopping)
    const flow = flowOn(backend)
    await flow.start([], { id: 'r', timeoutMs: 100 })
    await first(backend, work)
    void work(backend, quiet)

    expect(await flow.outcome('r')).toEqual({ state: 'cancelled', reason: 'the run has timed out after 100 ms' })
    const booked = (await flow.status('r'))?.steps[0]?.end
    expect([...undone]).toEqual(booked?.state === 'done' ? [booked.result] : [])
    await forgetRuns(flow)
  })
}

function flowOn(backend: Backend): Workflow<unknown[], unknown> {
  return new Workflow('flow', { backend, leaseMs: 1_000, onWarning() {} })
}

/** Long enough for the first worker to end the run. */
const LIFE_MS = 500

/** Call n of the worker is instant 2n, and its answer is instant 2n + 1. */
const WAYS: Record<string, (store: Backend, work: Work, instant: number) => Promise<void>> = {
  async crash(store, work, instant) {
    let calls = 0
    const doomed = viewOf(store, (_, call) => {
      const before = 2 * calls++
      if (before + 1 < instant) return call()
      if (before + 1 === instant) void call()
      return new Promise(() => {})
    })
    const killed = new AbortController()
    work(doomed, { killSignal: killed.signal }).catch(() => {})
    await wait(LIFE_MS)
    killed.abort()
  },

  async stop(store, work, instant) {
    let calls = 0
    const stopped = new AbortController()
    const view = viewOf(store, async (_, call) => {
      const before = 2 * calls++
      if (before === instant) stopped.abort()
      const answer = await call()
      if (before + 1 === instant) stopped.abort()
      return answer
    })
    void wait(LIFE_MS).then(() => stopped.abort())
    await work(view, { signal: stopped.signal, graceMs: instant % 4 < 2 ? 0 : 100 })
    for (const queue of await store.queues()) {
      const { claimed } = await store.open(queue, { close: async () => {} }).stats()
      expect({ queue, claimed }).toEqual({ queue, claimed: 0 })
    }
  },
}

async function instantsOf(play: (first: First) => Promise<void>): Promise<number[]> {
  let count = 0
  await play(async (store, work) => {
    const { backend, calls } = counted(store)
    const stopped = new AbortController()
    const working = work(backend, { signal: stopped.signal })
    await wait(LIFE_MS)
    count = calls.length
    stopped.abort()
    await working
  })
  expect(count).toBeGreaterThan(15)
  return range(2 * count)
}

describe.each<[string, (first: First) => Promise<void>]>([
  ['of messages that ends as done', (first) => playMessages('done', first)],
  ['of messages that ends as failed', (first) => playMessages('failed', first)],
  ['of messages that ends as cancelled', (first) => playMessages('cancelled', first)],
  ['of closures that restarts, fails and is retried', playClosures],
  ['of closures that times out', playTimeout],
])('a run %s stores each step once', (_, play) => {
  it.each(Object.entries(WAYS))('after a %s at each instant', async (name, way) => {
    for (const instant of await instantsOf(play)) {
      await play((store, work) => way(store, work, instant)).catch((cause) => {
        throw new Error(`${name} at instant ${instant}: ${cause.message}`, { cause })
      })
    }
  })
})
