/** Sets many schedules with one build of Millrace or with BullMQ, and sends their next occurrence. Each verb returns its CPU time in µs. */
import assert from 'node:assert/strict'
import type { Queue } from 'millrace'
import type { Schedules } from 'millrace/workflow'
import { PAYLOAD, type Payload } from '../messages.ts'
import { numbers } from '../numbers.ts'
import { requirePeer } from '../peers.ts'
import { openBuild, type Target } from '../release/open-build.ts'
import { serve } from '../remote.ts'

interface Bullmq {
  readonly Queue: new (
    name: string,
    options: object,
  ) => { upsertJobScheduler(name: string, repeat: object, template: object): Promise<unknown> }
}

const TIME_ZONE = 'Europe/Berlin'
const stop = new AbortController()
let schedules: Schedules
let queue: Queue<Payload>

async function cpuUsOf(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return user + system
}

const verbs = {
  async set(target: Target, cron: string, count: number): Promise<number> {
    const build = await openBuild(target, stop.signal)
    const { Schedules } = await build.load<typeof import('millrace/workflow')>('workflow')
    queue = build.queue
    schedules = new Schedules('reports', { backend: build.backend })
    return cpuUsOf(async () => {
      for (const number of numbers(count))
        await schedules.set(`report ${number}`, queue, PAYLOAD, { cron, timeZone: TIME_ZONE })
    })
  },

  async setWithBullmq(url: string, pattern: string, count: number): Promise<number> {
    const { Queue } = await requirePeer<Bullmq>('bullmq')
    const { hostname, port } = new URL(url)
    const reports = new Queue('reports', { connection: { host: hostname, port: Number(port) } })
    return cpuUsOf(async () => {
      for (const number of numbers(count))
        await reports.upsertJobScheduler(`report ${number}`, { pattern, tz: TIME_ZONE }, { data: PAYLOAD })
    })
  },

  async send(count: number): Promise<number> {
    const allSent = Promise.withResolvers<void>()
    let sent = 0
    schedules.events.subscribe(({ type }) => {
      if (type === 'sent') sent += 1
      if (sent === count) allSent.resolve()
    })
    const cpuUs = await cpuUsOf(() => Promise.race([schedules.work({ signal: stop.signal }), allSent.promise]))
    assert.equal(await queue.size(), count)
    return cpuUs
  },
}

export type Verbs = typeof verbs

serve(verbs)
