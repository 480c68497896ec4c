/** Several clients change one queue at the same instant, under shared and exclusive locks. */

import type { Delivery } from 'millrace'
import { Task, Workflow } from 'millrace/workflow'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../../support/queues.ts'
import { pause } from '../../../support/real-time.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { idsOf } from '../../../support/traffic.ts'
import { until } from '../../../support/wait.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

it('each of 20 keys keeps its order, runs alone and has rising fences, while a tenth fails and a fifth client pauses', async () => {
  const rig = new Rig(onTestFinished)
  const options = { perKey: { concurrency: 1, whenFailed: 'wait' }, maxDeliveries: 100, leaseMs: 600_000 } as const
  const [admin, ...workers] = idsOf(5).map(() => rig.client(server.url, options))
  const [keys, payloads] = [idsOf(20), idsOf(20)]
  const states = new Map(keys.map((key) => [key, { isBusy: false, fence: 0, done: [] as string[] }]))
  const faults: string[] = []
  let started = 0
  async function handle(delivery: Delivery<string>): Promise<void> {
    const { key, payload, fence } = delivery
    const state = states.get(key)
    if (state.isBusy || fence <= state.fence) faults.push(`${key} ${payload}`)
    Object.assign(state, { isBusy: true, fence })
    const number = ++started
    await pause(number % 3)
    state.isBusy = false
    if (number % 10 === 0) await delivery.requeue({ delayMs: 5 })
    else state.done.push(payload)
  }
  const stop = new AbortController()
  const working = Promise.all(workers.map((queue) => queue.work(handle, { concurrency: 5, signal: stop.signal })))
  for (const payload of payloads) await admin.enqueueAll(keys.map((key) => ({ payload, key })))
  await until('all are acked', async () => {
    await admin.pause({ key: 'm3' })
    await admin.resume({ key: 'm3' })
    return (await admin.stats()).ackedTotal === 400
  })
  stop.abort()
  await working
  expect(faults).toEqual([])
  expect([...states.values()].map(({ done }) => done)).toEqual(keys.map(() => payloads))
  await expectStats(admin, { enqueuedTotal: 400, ackedTotal: 400 })
})

it('three clients share 30 runs of a workflow, and each step runs once', async () => {
  const rig = new Rig(onTestFinished)
  const stop = new AbortController()
  const options = { signal: stop.signal, concurrency: 4 }
  const steps: string[] = []
  const working: Promise<unknown>[] = []
  const flows = [1, 2, 3].map(() => {
    const backend = rig.backend(server.url)
    const double = new Task<number, number>('double', { backend })
    const flow = new Workflow<number, number[]>('flow', { backend })
    working.push(
      double.work(({ id, payload }) => {
        steps.push(id)
        return 2 * payload
      }, options),
      flow.work(async (run, input) => run.map('more', double, [await run.step('first', double, input), 1]), options),
    )
    return flow
  })
  const ids = idsOf(30)
  await Promise.all(ids.map((id, input) => flows[input % 3].start(input, { id })))
  const outcomes = await Promise.all(ids.map((id) => flows[0].outcome(id)))
  stop.abort()
  await Promise.all(working)
  expect(outcomes).toEqual(ids.map((_, input) => ({ state: 'done', result: [4 * input, 2] })))
  expect([steps.length, new Set(steps).size]).toEqual([90, 90])
})
