/** `npm run simulate -- --hosts` plays days in virtual time. Here the stores, the processes and the time are real, and no option is set. */
import { setTimeout as sleep } from 'node:timers/promises'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { upTo } from '../../support/pipelines.ts'
import type { WayName } from '../../support/service-outages/ways.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { OutageRig, type Server } from '../../support/store-outages/store.ts'
import { STORES } from '../../support/store-outages/stores.ts'

ignoreStalls()

const JOBS = 120
const program = await bundled(new URL('children/host.ts', import.meta.url))
const servers = new Map<string, Server>()

beforeAll(async () => {
  for (const [name, store] of STORES) servers.set(name, await store.start())
  return () => Promise.all([...servers.values()].map((server) => server.stop()))
})

type Start = (way: WayName, health: 'healthy' | 'broken' | 'buggy') => Child<number>

/** Plays a trouble on all stores at once, because it mostly waits. Returns how the jobs of each store have ended. */
async function onEachStore(trouble: (start: Start) => Promise<unknown>) {
  const plays = STORES.map(async ([name, store]) => {
    const server = servers.get(name) as Server
    const videos = new OutageRig(store, onTestFinished).queueAt(server)
    for (const _ of upTo(2)) await videos.enqueueAll(upTo(JOBS / 2).map(() => ({ payload: 'video' })))
    await trouble((way, health) => new Child(program, [name, String(server.port), videos.name, way, health]))
    for (;;) {
      const { ackedTotal, dead } = await videos.stats()
      if (ackedTotal + dead === JOBS) return [name, { ackedTotal, dead }]
      await sleep(500)
    }
  })
  return Object.fromEntries(await Promise.all(plays))
}

const ALL_DONE = Object.fromEntries(STORES.map(([name]) => [name, { ackedTotal: JOBS, dead: 0 }]))

async function stop(worker: Child<number>): Promise<void> {
  worker.process.kill('SIGTERM')
  await worker.end()
}

it('a bug of one minute costs no job, in a pipeline, a subscription or a loop', { timeout: 400_000 }, async () => {
  const ends = await onEachStore(async (start) => {
    const workers = (['runWorker', 'run', 'subscription', 'loop'] as const).map((way) => start(way, 'buggy'))
    await Promise.any(workers.map((worker) => worker.hear()))
    await sleep(60_000)
    await Promise.all(workers.map(stop))
    expect(Math.max(...workers.flatMap(({ said }) => said))).toBeGreaterThan(5)
    start('runWorker', 'healthy')
  })
  expect(ends).toEqual(ALL_DONE)
})

it('a host that lacks a program costs no job, although it has had the backlog to itself', {
  timeout: 400_000,
}, async () => {
  const ends = await onEachStore(async (start) => {
    const broken = start('runWorker', 'broken')
    await broken.hear((attempt) => attempt === 5)
    start('runWorker', 'healthy')
    // A job that keeps meeting the broken host would wait for minutes. So the operator stops that host, as the finding advises.
    await sleep(5_000)
    await stop(broken)
  })
  expect(ends).toEqual(ALL_DONE)
})
