/**
 * A worker crashes before and after each of its calls to the store, or is stopped there. Then another takes over.
 */
import type { Backend, SinkOptions } from 'millrace'
import { Task, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { counted, inVirtualTime, range, viewOf, wait } from './world.js'

type Ending = 'done' | 'failed' | 'cancelled'

/** A chain, a map that needs feeds, child runs, a race, a value, and an undo. */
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

/** `first` starts the first worker, and fulfils when it has ended. */
function play(ending: Ending, first: (store: Backend) => Promise<void>): Promise<void> {
  return inVirtualTime(async ({ backend, quiet, forgetRuns }) => {
    const { twice, idle, child, parent, work } = appOn(backend)
    await parent.start(ending, { id: 'r' })
    await parent.send('r', 'value', 10)
    const cancelling = async () => {
      while ((await idle.size()) < 2) await wait(20)
      await parent.cancel('r')
    }
    if (ending === 'cancelled') void cancelling()
    await first(backend)
    void work(quiet)
    expect(await parent.outcome('r')).toEqual(ENDS[ending])
    await Promise.all([forgetRuns(parent), forgetRuns(child)])
    expect(await twice.stats()).toMatchObject({ enqueuedTotal: 7, forwardedTotal: 7 })
    expect(await idle.stats()).toMatchObject({ enqueuedTotal: 2, cancelledTotal: 2 })
  })
}

/** Long enough for the first worker to end the run. */
const LIFE_MS = 500

/** Call n of the worker is instant 2n, and its answer is instant 2n + 1. */
const WAYS: Record<string, (store: Backend, instant: number) => Promise<void>> = {
  async crash(store, instant) {
    let calls = 0
    const doomed = viewOf(store, (_, call) => {
      const before = 2 * calls++
      if (before + 1 < instant) return call()
      if (before + 1 === instant) void call()
      return new Promise(() => {})
    })
    const killed = new AbortController()
    appOn(doomed)
      .work({ killSignal: killed.signal })
      .catch(() => {})
    await wait(LIFE_MS)
    killed.abort()
  },

  async stop(store, instant) {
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
    await appOn(view).work({ signal: stopped.signal, graceMs: instant % 4 < 2 ? 0 : 100 })
    for (const queue of await store.queues()) {
      const { claimed } = await store.open(queue, { close: async () => {} }).stats()
      expect({ queue, claimed }).toEqual({ queue, claimed: 0 })
    }
  },
}

async function instantsOf(ending: Ending): Promise<number[]> {
  let count = 0
  await play(ending, async (store) => {
    const { backend, calls } = counted(store)
    const stopped = new AbortController()
    const working = appOn(backend).work({ signal: stopped.signal })
    await wait(LIFE_MS)
    count = calls.length
    stopped.abort()
    await working
  })
  expect(count).toBeGreaterThan(50)
  return range(2 * count)
}

describe.each(['done', 'failed', 'cancelled'] as const)('a run that ends as %s stores each step once', (ending) => {
  it.each(Object.entries(WAYS))('after a %s at each instant', async (name, way) => {
    for (const instant of await instantsOf(ending)) {
      await play(ending, (store) => way(store, instant)).catch((cause) => {
        throw new Error(`${name} at instant ${instant}: ${cause.message}`, { cause })
      })
    }
  })
})
