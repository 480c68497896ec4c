/** The windows are longer than any test, so the speed of the machine cannot change a count. */
import { Redis } from 'ioredis'
import { drain, mergeMap, pipe, rateLimit } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { expect, it, onTestFinished } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { bundled } from '../../support/bundled.ts'
import { Child, STEADY } from '../../support/child.ts'
import { openStore } from '../../support/cli/in-process.ts'
import { QueueRig } from '../../support/rig.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { untilFollowing } from '../../support/servers/redis-replica.ts'
import { startSentinel } from '../../support/servers/redis-sentinel.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const program = await bundled(new URL('children/caller.ts', import.meta.url))

it.each([
  ['sqlite', () => openStore()],
  ['redis', (rig) => rig.use(startRedis())],
  ['postgres', (rig) => rig.use(startPostgres())],
  ['etcd', (rig) => rig.use(startEtcd())],
])('processes on %s get only the quota that a killed one has left, and then exit', async (store, start) => {
  const { url } = await start(new QueueRig(onTestFinished))
  const caller = (messages: number) =>
    new Child(program, [store, url, '100', `${messages}`], [process.execPath, STEADY])
  const killed = caller(10)
  await killed.hear(() => killed.said.length === 10)
  await killed.kill()
  const others = [caller(200), caller(200), caller(200)]
  const calls = () => others.flatMap(({ said }) => said).length
  // A request that is repeated after a stall may waste a turn.
  await until('the others have used the quota', () => calls() >= 60)
  for (const other of others) other.tell('stop')
  await Promise.all(others.map((other) => other.end()))
  expect(calls()).toBeLessThanOrEqual(90)
})

it('a pipeline goes on after a failover of Redis, and its earlier calls still count', async () => {
  const rig = new QueueRig(onTestFinished)
  const sentinel = await rig.use(startSentinel())
  const backend = redisBackend(new Redis({ ...sentinel.options, lazyConnect: true }))
  const queue = rig.queue<number>(memoryBackend(), { onWarning() {}, leaseMs: 600_000 })
  await queue.enqueueAll([1, 2, 3, 4, 5, 6].map((payload) => ({ payload })))
  async function call({ payload }): Promise<void> {
    if (payload !== 3) return
    await untilFollowing(sentinel.replica, sentinel.master)
    await sentinel.failover()
  }
  const quota = rateLimit({ name: 'api', backend, limit: 1_000, perMs: 86_400_000, burst: 1_000 })
  expect(await drain(pipe(queue.source(), quota, mergeMap(call, 1)))).toMatchObject({ acked: 6, requeued: 0 })
  expect((await onDriver(backend, '@limit/api', (driver) => driver.book('', {}))).used).toBeGreaterThanOrEqual(6)
})
