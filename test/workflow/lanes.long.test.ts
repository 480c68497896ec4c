/** The order in which runs get the lanes of a worker, and what a stop leaves of its offers. */
import type { Backend } from 'millrace'
import type { ClaimReply } from 'millrace/driver'
import { type Run, Workflow, type WorkflowOptions } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { all, inVirtualTime, range, until, untilStep, viewOf, type World, wait } from '../support/workflow/world.ts'

const LANES = 2
const ANNAS = range(24).map((n) => `anna ${n}`)

/** Anna's runs wait for an answer. Fulfils when they have it, and a few have worked. */
async function withAnnaAtWork({ flow, deploy, log }: World, options: Partial<WorkflowOptions>, workMs = 1_000) {
  const order = flow<'asks' | null, unknown>(undefined, options)
  const work = async (run: Run, input: 'asks' | null) => {
    if (input) await run.waitFor('answer')
    await run.do('work', () => log.push(run.id) && wait(workMs))
  }
  deploy(order, work, { concurrency: LANES })
  for (const id of ANNAS) await order.start('asks', { id, key: 'anna', priority: 1 })
  await order.start('asks', { id: 'ben asks', key: 'ben', priority: 1 })
  await until(async () => (await all(order.list({ queued: true }))).length === 0)
  await wait(10)
  await Promise.all(ANNAS.map((id) => order.send(id, 'answer')))
  await until(() => log.length > LANES)
  return order
}

describe.each(['keep', 'free'] as const)(
  "with whenWaiting: '%s', while the resumed runs of one key work",
  (whenWaiting) => {
    it.each([1_000, 20])('a new run and a resumed run of another key each get a turn, with closures of %i ms', (ms) =>
      inVirtualTime(async (world) => {
        const order = await withAnnaAtWork(world, { whenWaiting }, ms)
        for (const n of range(5)) await order.start(null, { id: `anna later ${n}`, key: 'anna', priority: 1 })
        const passed = async (id: string, call: Promise<unknown>): Promise<number> => {
          const before = world.log.length
          await call.then(() => order.outcome(id))
          return world.log.indexOf(id) - before
        }
        const ofNew = await passed('ben', order.start(null, { id: 'ben', key: 'ben', priority: 1 }))
        const ofResumed = await passed('ben asks', order.send('ben asks', 'answer'))
        expect(Math.max(ofNew, ofResumed)).toBeLessThanOrEqual(2 * LANES)
        await order.outcome('anna later 4')
        expect(world.log.slice(-5).every((id) => id.includes('later'))).toBe(true)
      }),
    )

    it('runs of a better priority go first, and a run of a worse one goes last', () =>
      inVirtualTime(async (world) => {
        const order = await withAnnaAtWork(world, { whenWaiting })
        const before = world.log.length
        await order.start(null, { id: 'idle', key: 'carl', priority: 2 })
        for (const n of range(4)) await order.start(null, { id: `urgent ${n}`, key: 'ben' })
        await order.outcome('idle')
        expect(world.log.indexOf('urgent 3') - before).toBeLessThanOrEqual(4 + LANES)
        expect(world.log.at(-1)).toBe('idle')
      }))
  },
)

it('under maxRunning, resumed runs take turns with the new runs of another key', () =>
  inVirtualTime(async (world) => {
    const order = await withAnnaAtWork(world, { whenWaiting: 'free', limits: { maxRunning: 1 } })
    const before = world.log.length
    await order.start(null, { id: 'ben', key: 'ben', priority: 1 })
    await order.outcome('ben')
    expect(world.log.indexOf('ben') - before).toBeLessThanOrEqual(2)
  }))

describe.each([
  ['a place', { whenWaiting: 'free', limits: { maxRunning: 1 } }],
  ['a place and a lane', { whenWaiting: 'free' }],
  ['a lane', { whenWaiting: 'keep' }],
] as const)('an approved run that needs %s, beside a backlog of 30 runs', (_, settings) => {
  /** Fulfils with the number of runs that have worked before the approved one. */
  async function runsBefore({ deploy, log, backend }: World, options: Partial<WorkflowOptions>, priority: number) {
    const order = new Workflow<null, unknown>('order', { backend, ...settings, ...options })
    const work = async (run: Run) => {
      if (run.id === 'r') await run.waitFor('approval')
      await run.do('work', () => log.push(run.id) && wait(1_000))
    }
    deploy(order, work, { concurrency: 1 })
    await order.start(null, { id: 'r', key: 'anna', priority })
    await untilStep(order, 'approval')
    for (const n of range(30)) await order.start(null, { id: `new ${n}`, key: 'anna' })
    await wait(100)
    await order.send('r', 'approval')
    await order.outcome('r')
    return log.indexOf('r')
  }

  /** A driver that was written for version 0.5.0 knows neither `maxDelayMs` nor `headStartMs`. */
  function withoutHeadStarts(store: Backend): Backend {
    const strip = (value: unknown): void => {
      if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return
      Reflect.deleteProperty(value, 'headStartMs')
      Object.values(value).forEach(strip)
    }
    const view = viewOf(store, (verb, call, args) => {
      if (verb === 'enqueue' || verb === 'settle') strip(args)
      return call()
    })
    const { maxDelays: _, ...features } = store.features
    return { ...view, features }
  }

  it('goes last if its priority is worse', () =>
    inVirtualTime(async (world) => expect(await runsBefore(world, {}, 1)).toBe(30)))

  it("goes next with afterWaiting: 'first'", () =>
    inVirtualTime(async (world) => expect(await runsBefore(world, { afterWaiting: 'first' }, 1)).toBeLessThan(3)))

  it.each(settings.whenWaiting === 'free' ? [0, 1] : [0])(
    'goes next on a driver without head starts, with the priority %i',
    (priority) =>
      inVirtualTime(async (world) => {
        const backend = withoutHeadStarts(world.backend)
        expect(await runsBefore(world, { backend }, priority)).toBeLessThan(3)
      }),
  )
})

it.each(['signal', 'close'])('a stop by %s at any call leaves no ticket with a lease', async (how) => {
  for (const stopAt of range(24))
    await inVirtualTime(async ({ backend: store, flow, deploy }) => {
      const order = flow<null, unknown>(undefined, { limits: { maxRunning: 2 } })
      for (const id of ['a', 'b', 'c']) await order.start(null, { id })
      const backend = viewOf(store, (_, call) => wait(1).then(call))
      const worker = new Workflow<null, unknown>(order.name, { backend })
      const stop = new AbortController()
      const working = worker.work(async () => null, { signal: stop.signal }).catch((error) => error.name)
      await wait(stopAt)
      await (how === 'close' ? worker.close() : stop.abort())
      await working
      const tickets = store.open(`@turns/${order.name}`, { close: async () => {} })
      const { items } = await tickets.list('claimed', { limit: 10 })
      expect(items.filter(({ leaseExpiresAt = 0 }) => leaseExpiresAt < 86_400_000)).toEqual([])
      deploy(order, async () => null)
      for (const id of ['a', 'b', 'c']) expect((await order.outcome(id, { timeoutMs: 10 })).state).toBe('done')
    })
})

it.each(['keep', 'free'] as const)("on a slow store no key loses its turn, with whenWaiting: '%s'", (whenWaiting) =>
  inVirtualTime(async ({ backend: store, deploy, log }) => {
    const order = new Workflow('slow', { backend: viewOf(store, (_, call) => wait(12).then(call)), whenWaiting })
    const work = async (run: Run) => {
      await run.sleep('nap', 2_000)
      for (const name of ['first', 'second']) await run.do(name, () => log.push(run.id) && wait(900))
    }
    for (const id of ANNAS.slice(0, 10)) await order.start(null, { id, key: 'anna' })
    await order.start(null, { id: 'ben', key: 'ben', delayMs: 2_000 })
    deploy(order, work, { concurrency: 1 })
    await order.outcome('ben')
    expect(log.lastIndexOf('ben')).toBeLessThanOrEqual(10)
  }),
)

it('a run keeps its turn when a busy worker gets the activation that was meant for a free lane', () =>
  inVirtualTime(async ({ backend: store, deploy, log }) => {
    const work = async (run: Run, [napMs, workMs]: number[]) => {
      await run.sleep('nap', napMs)
      await run.do('work', () => log.push(run.id) && wait(workMs))
    }
    // The busy worker is the quicker one. But after its long run, it claims only until it has had one activation of Ben's run.
    let mayClaim: Promise<unknown> | undefined
    let hasMetBen = false
    const ofBusy = viewOf(store, async (verb, call) => {
      if (verb === 'claim') await (hasMetBen ? new Promise(() => {}) : mayClaim)
      const reply = (await call()) as Partial<ClaimReply> | undefined
      hasMetBen ||= reply?.claims?.some(({ key }) => key === 'ben') ?? false
      return reply
    })
    const order = new Workflow<number[]>('shared', { backend: viewOf(store, (_, call) => wait(1).then(call)) })
    await order.start([1, 20_000], { id: 'long', key: 'anna' })
    deploy(new Workflow<number[]>('shared', { backend: ofBusy }), work, { concurrency: 1 })
    await until(() => log.length > 0)
    mayClaim = wait(1_300)
    await order.start([100, 1_300], { id: 'first', key: 'anna' })
    await order.start([200, 1], { id: 'ben', key: 'ben' })
    for (const id of ANNAS.slice(0, 3)) await order.start([300, 1_000], { id, key: 'anna' })
    deploy(order, work, { concurrency: 1 })
    await order.outcome('ben')
    expect(hasMetBen).toBe(true)
    expect(log.slice(0, 3)).toEqual(['long', 'first', 'ben'])
  }))
