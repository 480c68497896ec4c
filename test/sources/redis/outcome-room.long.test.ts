/** The default bound on outcomes yields to the size of the server. */
import { consume } from 'millrace'
import { expect, it } from 'vitest'
import { backendOn, freshServer, inspect, queueOn, untilLater } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const serverOf = (maxmemory: string, policy = 'noeviction') =>
  freshServer({ args: ['--maxmemory', maxmemory, '--maxmemory-policy', policy] })

/** Enqueues and finishes jobs with the ids `m0`, `m1` and so on. A full server makes this reject. */
async function runJobs(queue, count: number, resultBytes = 0, perRound = 1_000, prefix = 'm'): Promise<void> {
  for (let from = 0; from < count; from += perRound) {
    await queue.enqueueAll(
      Array.from({ length: perRound }, (_, index) => ({ id: prefix + (from + index), payload: 0 })),
    )
    const options = { concurrency: 64, storeResult: resultBytes > 0 }
    await consume(queue.source({ until: 'empty' }), () => 'x'.repeat(resultBytes), options)
  }
}

const stateOf = async (queue, id: string) => (await queue.outcome(id)).state
const usedShareOf = (backend) => backend.space().then(({ usedBytes, maxBytes }) => usedBytes / maxBytes)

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

it('32 MB take 100,000 jobs with results of 20 kB in 30 queues, and forget none while half is free', async () => {
  const server = await serverOf('32mb')
  const backend = backendOn(server.url)
  const queues = Array.from({ length: 30 }, () => queueOn(backend))
  for (const queue of queues) await runJobs(queue, 20, 20_000, 20, 'early')
  expect(await usedShareOf(backend)).toBeGreaterThan(0.4)
  for (const queue of queues) expect(await stateOf(queue, 'early0')).toBe('done')

  await Promise.all(queues.map((queue) => runJobs(queue, 3_340, 20_000, 20)))
  for (const queue of queues) expect(await stateOf(queue, 'm3339')).toBe('done')
})

it('a queue that has taken half of the server keeps each result, and each id', async () => {
  const backend = backendOn((await serverOf('30mb')).url)
  const queue = queueOn(backend)
  await runJobs(queue, 1_500, 10_000, 100)
  expect(await usedShareOf(backend)).toBeGreaterThan(0.5)
  expect(await queue.enqueue(0, { id: 'm0' })).toMatchObject({ status: 'duplicate' })
})

it.each(['noeviction', 'volatile-lru'])('under %s, quiet queues with results of 200 kB leave room', async (policy) => {
  const backend = backendOn((await serverOf('32mb', policy)).url)
  const queues = Array.from({ length: 12 }, () => queueOn(backend))
  for (let round = 0; round < 30; round += 1)
    for (const queue of queues) await runJobs(queue, 1, 200_000, 1, `${round}-`)
  for (const queue of queues) expect(await stateOf(queue, '29-0')).toBe('done')
})

it('a worker whose lanes end large results at once stays within the memory of the server', async () => {
  const backend = backendOn((await serverOf('32mb')).url)
  await runJobs(queueOn(backend), 1_000, 200_000)
  expect(await usedShareOf(backend)).toBeLessThan(1)
})

it.each(['its own', 'a closed'])('a backlog gets the room of the results of %s queue, in its order', async (whose) => {
  const { url } = await serverOf('32mb')
  const [finished, backlog] = [queueOn(backendOn(url), {}, whose), queueOn(backendOn(url), {}, 'its own')]
  await runJobs(finished, 1_500, 20_000, 100)
  await finished.close()
  const numbers = Array.from({ length: 2_000 }, (_, number) => number)
  await Promise.all(numbers.map((number) => backlog.enqueue({ number, text: 'x'.repeat(10_000) })))
  const taken: number[] = []
  await consume(backlog.source({ until: 'empty' }), ({ payload }) => void taken.push(payload.number))
  expect(taken).toEqual(numbers)
})

it('a server that a backlog keeps full still knows the last 1,000 ids of another queue', async () => {
  const backend = backendOn((await serverOf('16mb')).url)
  const [queue, backlog] = [queueOn(backend), queueOn(backend)]
  await runJobs(queue, 5_000)
  await expect(async () => {
    for (;;) await backlog.enqueue('x'.repeat(50_000))
  }).rejects.toThrow('OOM')
  expect(await stateOf(queue, 'm4000')).toBe('done')
})

it('the expired outcomes of closed queues make room for a backlog, also under a given maxOutcomes', async () => {
  const server = await serverOf('16mb', 'volatile-lru')
  const [backend, redis] = [backendOn(server.url), inspect(server)]
  for (let index = 0; index < 40; index += 1) {
    const script = queueOn(backend, { retention: { maxOutcomes: 1_000, outcomesMs: 2_000 } })
    await runJobs(script, 2, 100_000, 2)
    await script.close()
  }
  await untilLater(redis, 2_000)
  const backlog = queueOn(backend)
  for (let index = 0; index < 200; index += 1) await backlog.enqueue('x'.repeat(50_000))
  expect(await backlog.size()).toBe(200)
})
