/** The default bound on outcomes yields to the size of the server. */
import { consume } from 'millrace'
import { expect, it } from 'vitest'
import { backendOn, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.js'
import { ignoreStalls } from '../../support/steady-clock.js'

ignoreStalls()

const serverOf = (maxmemory: string, policy = 'noeviction') =>
  freshServer({ args: ['--maxmemory', maxmemory, '--maxmemory-policy', policy] })

/** Enqueues and finishes jobs with the ids `m0`, `m1` and so on. A full server makes this reject. */
async function runJobs(queue, count: number, resultBytes = 0, perRound = 1_000): Promise<void> {
  for (let from = 0; from < count; from += perRound) {
    await queue.enqueueAll(Array.from({ length: perRound }, (_, index) => ({ id: `m${from + index}`, payload: 0 })))
    const options = { concurrency: 64, storeResult: resultBytes > 0 }
    await consume(queue.source({ until: 'empty' }), () => 'x'.repeat(resultBytes), options)
  }
}

const stateOf = async (queue, id: string) => (await queue.outcome(id)).state

it('32 MB take 100,000 jobs with results of 1 kB, and keep the last 5,000', async () => {
  const queue = queueOn(backendOn((await serverOf('32mb')).url))
  await runJobs(queue, 100_000, 1_000)
  expect(await stateOf(queue, 'm95000')).toBe('done')
})

it('32 MB take 2,000 jobs with results of 100 kB', async () => {
  const queue = queueOn(backendOn((await serverOf('32mb')).url))
  await runJobs(queue, 2_000, 100_000, 10)
  expect(await stateOf(queue, 'm1990')).toBe('done')
})

it('four busy queues share 16 MB, also if they bound their dead letters', async () => {
  const backend = backendOn((await serverOf('16mb')).url)
  const queues = Array.from({ length: 4 }, () => queueOn(backend, { retention: { maxDead: 100 } }))
  await Promise.all(queues.map((queue) => runJobs(queue, 6_000, 1_000, 100)))
  for (const queue of queues) expect(await stateOf(queue, 'm5000')).toBe('done')
})

it('a roomy server keeps the first id of 20,000 jobs with results', async () => {
  const queue = queueOn(backendOn((await serverOf('256mb')).url))
  await runJobs(queue, 20_000, 1_000)
  expect(await stateOf(queue, 'm0')).toBe('done')
})

it('64 MB that a cache keeps full keep the first id of 50,000 jobs', async () => {
  const server = await serverOf('64mb', 'volatile-lru')
  const redis = inspect(server)
  for (let index = 0; index < 1_000; index += 1) await redis.set(`cache:${index}`, 'x'.repeat(100_000), 'EX', 3_600)
  const queue = queueOn(backendOn(server.url))
  await runJobs(queue, 50_000)
  expect(await stateOf(queue, 'm0')).toBe('done')
})

it('a given maxOutcomes does not yield', async () => {
  const queue = queueOn(backendOn((await serverOf('16mb')).url), { retention: { maxOutcomes: 9_000 } })
  await runJobs(queue, 9_000, 1_000)
  expect(await stateOf(queue, 'm1000')).toBe('done')
})
