/** `npm run simulate -- --hosts` measures the rates in virtual time. Here the stores, the processes and the missing program are real. */
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.js'
import { Child } from '../../support/child.js'
import { upTo } from '../../support/pipelines.js'
import { scaled } from '../../support/scale.js'
import { ignoreStalls } from '../../support/steady-clock.js'
import { OutageRig, type Server } from '../../support/store-outages/store.js'
import { STORES } from '../../support/store-outages/stores.js'
import { until } from '../../support/wait.js'

ignoreStalls()

const JOBS = scaled(1_000)
const BATCH = upTo(100).map(() => ({ payload: 'video' }))
const program = await bundled(new URL('children/host.ts', import.meta.url))

describe.each(STORES)("on %s, with the manual's advice", (name, store) => {
  let server: Server
  beforeAll(async () => {
    server = await store.start()
    return () => server.stop()
  })

  it.each([
    ['breaker', 'MILLRACE_CIRCUIT_OPENED'],
    ['when', 'MILLRACE_OUTAGE'],
  ])('a host that lacks a program leaves a backlog to two healthy ones: %s', async (advice, code) => {
    const videos = new OutageRig(store, onTestFinished).queueAt(server)
    for (const _ of upTo(JOBS / BATCH.length)) await videos.enqueueAll(BATCH)
    const start = (health: string) =>
      new Child<string>(program, [name, String(server.port), videos.name, advice, health])

    // The worst case: the broken host has the backlog to itself, until it notices its trouble.
    const broken = start('broken')
    await broken.hear((warning) => warning.startsWith(code))
    start('healthy')
    start('healthy')
    await until('the backlog is gone', async () => (await videos.size()) === 0)

    // On etcd, the jobs that have failed may keep returning to that host. So the operator stops it, as the finding advises.
    broken.process.kill('SIGTERM')
    await broken.end()
    await until('all jobs have ended', () => videos.stats().then(({ ackedTotal, dead }) => ackedTotal + dead === JOBS))

    expect(await videos.stats()).toMatchObject({ ackedTotal: JOBS, dead: 0 })
  })
})
