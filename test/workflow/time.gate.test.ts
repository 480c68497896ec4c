import { ClosedError } from 'millrace'
import { type Run, Task, Workflow } from 'millrace/workflow'
import { filter } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { scaled } from '../support/scale.ts'
import { counted, DAY, inVirtualTime, range, until, viewOf, wait } from '../support/workflow/world.ts'

describe('the timers of a run', () => {
  it('sleep for a week in two activations', () =>
    inVirtualTime(async ({ flow, statsOf }) => {
      const sleeper = flow<null, void>((run) => run.sleep('week', 7 * DAY))
      await sleeper.start(null, { id: 'r' })
      await sleeper.outcome('r')
      expect(await sleeper.status('r')).toMatchObject({ startedAt: 0, endedAt: 7 * DAY })
      expect((await statsOf(sleeper)).forwardedTotal).toBe(2)
    }))

  it('keep the order of ends through a time without workers', () =>
    inVirtualTime(async ({ task, flow, deploy }) => {
      const [manual, racer] = [task<string, string>(), flow<null, string[]>()]
      const work = (run: Run) =>
        Promise.all(
          ['early', 'late'].map((name) =>
            Promise.race([run.step(name, manual, name), run.sleep(`limit of ${name}`, 1_000).then(() => 'timeout')]),
          ),
        )
      const stop = deploy(racer, work)
      await racer.start(null, { id: 'r' })
      const [early, late] = [await manual.receive(), await manual.receive()]
      await stop()
      await wait(500).then(() => early?.ack('early'))
      await wait(1_000).then(() => late?.ack('late'))
      deploy(racer, work)
      expect(await racer.outcome('r')).toEqual({ state: 'done', result: ['early', 'timeout'] })
    }))

  it('check after checkMs, then after twice as long each time, and after an hour at most', () =>
    inVirtualTime(async ({ backend: store, quiet }) => {
      const minutes: number[] = []
      const backend = viewOf(store, (verb, call) => {
        if (verb === 'outcome') minutes.push(Number(store.scheduler?.now()) / 60_000)
        return call()
      })
      const [flow, idle] = [new Workflow('a', { backend }), new Workflow('idle', { backend })]
      void flow.work((run) => run.step('a', idle, null), quiet)
      await flow.start(null)
      await wait(200 * 60_000)
      expect(minutes).toEqual([1, 3, 7, 15, 31, 63, 123, 183])
    }))
})

describe('outcome', () => {
  it('wakes at the end of the run, and hardly reads until then', () =>
    inVirtualTime(async ({ backend: store, flow, deploy }) => {
      const sleeper = flow<null, void>()
      const { backend, calls } = counted(store)
      await sleeper.start(null, { id: 'r' })
      const waiting = new Workflow(sleeper.name, { backend }).outcome('r')
      await wait(1)
      deploy(sleeper, (run) => run.sleep('long', 600_000))
      await waiting
      expect(store.scheduler?.now()).toBe(600_001)
      expect(calls.length).toBeLessThan(25)
    }))

  it('finds the end although the hint is lost', () =>
    inVirtualTime(async ({ backend: store, flow }) => {
      const sleeper = flow<null, void>((run) => run.sleep('short', 100))
      const view = viewOf(store, (_, call) => call())
      const open: typeof view.open = (...args) => {
        const driver = view.open(...args)
        return Object.create(driver, { arrivals: { value: () => driver.arrivals().pipe(filter(() => false)) } })
      }
      await sleeper.start(null, { id: 'r' })
      const { state } = await new Workflow(sleeper.name, { backend: { ...view, open } }).outcome('r')
      expect([state, store.scheduler?.now()]).toEqual(['done', 5_000])
    }))

  it('ends at its timeout, at an abort and at a close', () =>
    inVirtualTime(async ({ flow }) => {
      const idle = flow()
      const controller = new AbortController()
      await idle.start(null, { id: 'r' })
      const waits = [{ timeoutMs: 0 }, { timeoutMs: 50 }, { signal: controller.signal }, {}]
      const ends = waits.map((options) => idle.outcome('r', options).catch((error) => error))
      expect(await idle.outcome('other')).toEqual({ state: 'unknown' })
      await wait(100)
      controller.abort()
      await idle.close()
      const pending = { state: 'pending' }
      expect(await Promise.all(ends)).toMatchObject([pending, pending, { name: 'AbortError' }, expect.any(ClosedError)])
    }))
})

describe('the calls to the store', () => {
  /** Counts the calls of the workflow's worker, until the run has ended. */
  async function callsOf(work: (run: Run, twice: Task<number, number>) => Promise<unknown>): Promise<number> {
    let count = 0
    await inVirtualTime(async (world) => {
      const { backend, calls } = counted(world.backend)
      const twice = new Task<number, number>('twice', { backend })
      const worker = new Task<number, number>('twice', { backend: world.backend })
      void worker.work(({ payload }) => 2 * payload, { ...world.quiet, concurrency: 100 })
      const flow = world.flow((run) => work(run, twice), { backend })
      await flow.start(null, { id: 'r' })
      // Only the ack of the open marker carries no message.
      await until(async () => (await world.statsOf(flow)).ackedTotal)
      count = calls.length
      await world.forgetRuns(flow)
    })
    return count
  }

  it('do not grow faster than a map', async () => {
    const perChild = async (n: number) => (await callsOf((run, twice) => run.map('m', twice, range(n)))) / n
    const [few, many] = [await perChild(scaled(200)), await perChild(scaled(2_000))]
    expect(many).toBeLessThanOrEqual(few)
    expect(many).toBeLessThan(0.2)
  })

  it('are a claim, an ack and the next claim for a step of a chain', async () => {
    const chain = (length: number) =>
      callsOf(async (run, twice) => {
        for (const n of range(length)) await run.step(`s${n}`, twice, n)
      })
    expect(((await chain(30)) - (await chain(10))) / 20).toBeLessThanOrEqual(3)
  })

  it('are one for a quick closure', async () => {
    const chain = (length: number) =>
      callsOf(async (run) => {
        for (const n of range(length)) await run.do('next', () => n)
      })
    expect((await chain(300)) - (await chain(100))).toBe(200)
  })
})

it.each([
  [undefined, 3],
  [250_000, 4],
  [0, 6],
])(
  'with a maxCachedBytes of %s, three waiting runs of 100 kB cost %i calls of their function',
  (maxCachedBytes, expected) =>
    inVirtualTime(async ({ flow, deploy }) => {
      const order = flow()
      let calls = 0
      // Idle workers leave their room to the others.
      for (const _ of range(300)) flow(async () => {})
      deploy(order, (run) => run.waitFor('go', { timeoutMs: DAY + calls++ }), { maxCachedBytes })
      for (const id of 'abc') await order.start('x'.repeat(100_000), { id }).then(() => wait(10))
      for (const id of 'cba') await order.send(id, 'go').then(() => order.outcome(id))
      expect(calls).toBe(expected)
    }),
)
