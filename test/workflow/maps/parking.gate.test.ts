/** When the inputs in all slots of a bounded map wait out an outage, they give up their slots to the next inputs. */
import type { Delivery, QueueOptions } from 'millrace'
import type { MapOptions } from 'millrace/workflow'
import { asyncScheduler } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { retryStep } from '../../../src/steering/retry-step.ts'
import { aborted, all, DAY, inVirtualTime, range, until, viewOf, World, wait } from '../../support/workflow/world.ts'
import { statesOf } from './desk.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const now = () => asyncScheduler.now()
const refused = () => Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })

interface Crawl {
  readonly pages?: number
  /** Throws or hangs if the page cannot be fetched now. */
  readonly fetch: (delivery: Delivery<number>) => unknown
  readonly ofMap?: MapOptions
  readonly ofQueue?: Partial<QueueOptions<number>>
  readonly ofWorker?: object
}

const firstFourAreDead = ({ payload }: Delivery<number>) => payload < 4 && Promise.reject(refused())
const downFor = (ms: number) => {
  const upAt = now() + ms
  return () => now() < upAt && Promise.reject(refused())
}

/** Starts the run `r`, which maps its pages with `concurrency: 4`. A healthy page takes a second. */
async function crawl(world: World, { pages = 20, fetch, ofMap, ofQueue, ofWorker }: Crawl) {
  const startedAt = now()
  const seen = { fetched: [] as number[], calls: [] as number[], lastFetchMs: 0, mostAtOnce: 0 }
  let running = 0
  const handler = async (delivery: Delivery<number>) => {
    seen.calls.push(delivery.payload)
    seen.mostAtOnce = Math.max(seen.mostAtOnce, ++running)
    try {
      await fetch(delivery)
      await wait(1_000)
      seen.fetched.push(delivery.payload)
      seen.lastFetchMs = now() - startedAt
    } finally {
      running -= 1
    }
  }
  const queue = world.task<number, void>(undefined, { maxDeliveries: undefined, onWarning() {}, ...ofQueue })
  void queue.runWorker(handler, { ...world.quiet, handleSignals: false, concurrency: 32, ...ofWorker })
  const flow = world.flow((run) => run.mapSettled('pages', queue, range(pages), { concurrency: 4, ...ofMap }), {
    checkMs: MINUTE,
  })
  await flow.start(null, { id: 'r' })
  const end = async () => {
    const outcome = await flow.outcome('r')
    return { states: outcome.state === 'done' ? statesOf(outcome.result) : [], tookMs: now() - startedAt }
  }
  return { seen, queue, flow, end }
}

describe('a crawl in which every 25th page times out', () => {
  const isBad = (page: number) => page % 25 === 0
  const timingOut = { pages: 400, fetch: ({ payload, signal }) => isBad(payload) && aborted(signal) }
  const expectedStates = range(400).map((page) => (isBad(page) ? 'failed' : 'done'))

  it('fetches its healthy pages within an hour, keeps its bound, and gives up on all bad pages after one day', () =>
    inVirtualTime(async (world) => {
      const { seen, end } = await crawl(world, { ...timingOut, ofWorker: { timeoutMs: 30_000 } })
      const { states, tookMs } = await end()
      expect(states).toEqual(expectedStates)
      expect(seen.fetched).toHaveLength(384)
      expect(seen.lastFetchMs).toBeLessThan(HOUR)
      expect(seen.mostAtOnce).toBe(4)
      expect(tookMs).toBeLessThan(DAY + 2 * HOUR)
      // Without a bound, each of the 16 bad pages gets about 70 calls in a day.
      expect(seen.calls.filter(isBad).length).toBeLessThan(16 * 140)
    }))

  it('ends within two hours under a maxMs of ten minutes', () =>
    inVirtualTime(async (world) => {
      const ofWorker = { timeoutMs: 30_000, outlastOutages: { maxMs: 10 * MINUTE } }
      const { states, tookMs } = await (await crawl(world, { ...timingOut, ofWorker })).end()
      expect(states).toEqual(expectedStates)
      expect(tookMs).toBeLessThan(2 * HOUR)
    }))
})

describe('after a real outage', () => {
  it.each([
    ['', {}],
    [', also under perKey', { ofQueue: { perKey: {} }, ofMap: { key: 'tenant' } }],
  ])('each input succeeds once, and the bound holds%s', (_, options) =>
    inVirtualTime(async (world) => {
      const { seen, end } = await crawl(world, { pages: 60, fetch: downFor(20 * MINUTE), ...options })
      expect((await end()).tookMs).toBeLessThan(25 * MINUTE)
      expect(seen.fetched.toSorted((a, b) => a - b)).toEqual(range(60))
      expect(seen.mostAtOnce).toBe(4)
    }),
  )

  it('a map with concurrency 1 has kept its order', () =>
    inVirtualTime(async (world) => {
      const { seen, end } = await crawl(world, { fetch: downFor(10 * MINUTE), ofMap: { concurrency: 1 } })
      await end()
      expect(seen.fetched).toEqual(range(20))
    }))

  it('an input that was parked for longer than maxMs still outlasts the next outage', () =>
    inVirtualTime(async (world) => {
      const isDownAtFirst = downFor(90_000)
      let isDownAtLast: (() => unknown) | undefined
      const fetch = async ({ payload, headers }: Delivery<number>) => {
        if (headers['millrace-parked']) isDownAtLast ??= downFor(3 * MINUTE)
        await (isDownAtFirst() || isDownAtLast?.() || (payload >= 4 && wait(5 * MINUTE)))
      }
      const { end } = await crawl(world, { fetch, ofWorker: { outlastOutages: { maxMs: 10 * MINUTE } } })
      expect((await end()).states).toEqual(Array(20).fill('done'))
    }))
})

describe('while inputs are parked', () => {
  it('the run is listed as waiting for its service', () =>
    inVirtualTime(async (world) => {
      const { flow } = await crawl(world, { pages: 100, fetch: downFor(HOUR) })
      await wait(5.9 * MINUTE)
      expect(await all(flow.list({ outage: true }))).toMatchObject([{ id: 'r' }])
    }))

  it("an operator's retry of the step leaves them parked", () =>
    inVirtualTime(async (world) => {
      const { flow, seen, end } = await crawl(world, { fetch: downFor(2.5 * MINUTE) })
      await wait(2.5 * MINUTE)
      await retryStep(world.backend, flow.name, 'r', { step: 'pages' })
      await end()
      expect(seen.mostAtOnce).toBe(4)
    }))

  it('a cancel of the run removes them from their queue', () =>
    inVirtualTime(async (world) => {
      const { flow, queue } = await crawl(world, { fetch: downFor(HOUR) })
      await wait(2.5 * MINUTE)
      expect((await queue.stats()).delayed).toBeGreaterThan(4)
      await flow.cancel('r')
      expect((await flow.outcome('r', { timeoutMs: 1_000 })).state).toBe('cancelled')
      expect(await queue.stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 0 })
    }))

  it('a purge fails them, and the map still ends', () =>
    inVirtualTime(async (world) => {
      const { seen, queue, end } = await crawl(world, { fetch: firstFourAreDead })
      await until(() => wait(1_000).then(() => seen.fetched.length > 0))
      await queue.purge({ state: 'delayed' })
      const { states, tookMs } = await end()
      expect(states).toEqual([...Array(4).fill('failed'), ...Array(16).fill('done')])
      expect(tookMs).toBeLessThan(5 * MINUTE)
    }))

  it('they leave half of a bounded queue to other producers', () =>
    inVirtualTime(async (world) => {
      const ofQueue = { limits: { maxLength: 20 } }
      const { queue, end } = await crawl(world, { pages: 60, fetch: downFor(HOUR), ofQueue })
      await wait(50 * MINUTE)
      expect((await queue.stats()).delayed).toBeLessThanOrEqual(10 + 4)
      expect((await end()).states).toEqual(Array(60).fill('done'))
    }))

  it('a map whose parked inputs fill their queue still ends', () =>
    inVirtualTime(async (world) => {
      const ofQueue = { limits: { maxBytes: 250 } }
      const { end } = await crawl(world, { fetch: downFor(10 * MINUTE), ofQueue })
      const { states, tookMs } = await end()
      expect(states).toEqual(Array(20).fill('done'))
      expect(tookMs).toBeLessThan(15 * MINUTE)
    }))
})

describe('a parked input', () => {
  it('returns with its id, key, priority, headers and cursor', () =>
    inVirtualTime(async (world) => {
      const firstIds = new Map<number, string>()
      const returned: unknown[] = []
      const fetch = async ({ id, payload, key, priority, headers, cursor, advance }: Delivery<number>) => {
        if (headers['millrace-parked'])
          return returned.push([id === firstIds.get(payload), key, priority, headers.a, cursor])
        if (payload >= 4) return undefined
        if (!firstIds.has(payload)) await advance('row 7')
        firstIds.set(payload, id)
        throw refused()
      }
      await (await crawl(world, { fetch, ofMap: { key: 'k', priority: 3, headers: { a: 'b' } } })).end()
      expect(returned).toEqual(Array(4).fill([true, 'k', 3, 'b', 'row 7']))
    }))
})

it.each([
  ['is claimed', 500],
  ['ends', 5_000],
])('an input that %s just before its copy is stored runs only once', (_, lateMs) =>
  inVirtualTime(async ({ backend: store }) => {
    let isDown = true
    const backend = viewOf(store, async (verb, call, [batch]) => {
      if (verb !== 'enqueue' || !isDown || !batch[0].headers?.['millrace-parked']) return call()
      isDown = false
      await queue.retry(batch[0].id)
      return wait(lateMs).then(call)
    })
    const world = new World(backend)
    const { seen, queue, end } = await crawl(world, { fetch: () => isDown && Promise.reject(refused()) })
    expect((await end()).states).toEqual(Array(20).fill('done'))
    await wait(8 * DAY).finally(() => world.stop())
    expect(seen.fetched.toSorted((a, b) => a - b)).toEqual(range(20))
  }),
)

describe('an input keeps its slot', () => {
  const afterOneError = (delivery: Delivery<number>) =>
    delivery.attempt === 1 ? Promise.reject(new Error('flaky')) : firstFourAreDead(delivery)

  it.each<[string, Partial<Crawl>]>([
    ['if it has a ttlMs', { ofMap: { ttlMs: HOUR } }],
    ['if its worker has a forMs', { ofWorker: { retry: { forMs: HOUR } } }],
    ["if it has used one of its worker's attempts", { fetch: afterOneError, ofWorker: { retry: { attempts: 3 } } }],
    ["if it has used one of its queue's maxDeliveries", { fetch: afterOneError, ofQueue: { maxDeliveries: 3 } }],
    ['if its queue drops the oldest messages', { ofQueue: { limits: { maxLength: 100, whenFull: 'dropOldest' } } }],
    ['while another slot is at work', { fetch: (each) => (each.payload === 3 ? wait(HOUR) : firstFourAreDead(each)) }],
  ])('%s', (_, options) =>
    inVirtualTime(async (world) => {
      const { seen } = await crawl(world, { fetch: firstFourAreDead, ...options })
      await wait(10 * MINUTE)
      expect(new Set(seen.calls)).toEqual(new Set(range(4)))
    }),
  )
})
