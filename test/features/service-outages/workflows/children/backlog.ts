/**
 * `backlog RUNS MS`: so many runs get a 500 for so long, in virtual time. The store lies in the same heap, so the worker's share is
 * what a deploy frees at the end of the outage.
 */
import { all, inVirtualTime, range, wait } from '../../../../support/workflow/world.ts'
import { MINUTE, now, Service, serve, serverError } from '../shop.ts'

const [runs = 0, downMs = 0] = process.argv.slice(2).map(Number)

function weigh(): number {
  for (const _ of range(3)) globalThis.gc?.()
  return process.memoryUsage().heapUsed
}

await inVirtualTime(async (world) => {
  const service = new Service(serverError)
  const { flow, redeploy } = serve(world, (run) => run.do('save', service.call), { onFailure() {} }, { onWarning() {} })
  for (const id of range(runs)) await flow.start(null, { id: String(id) })
  await wait(downMs)
  const withWorker = weigh()
  await redeploy().then(() => wait(1))
  const workerBytes = withWorker - weigh()
  service.isDown = false
  for (const id of range(runs)) await flow.outcome(String(id))
  const done = (await all(flow.list({ state: 'done' }))).length
  process.send?.({ done, workerBytes, callsPerRun: service.calls / runs, lateMin: (now() - downMs) / MINUTE })
})
