import { AggregationTemporality } from '@opentelemetry/sdk-metrics'
import { Queue } from 'millrace'
import { observeQueues } from 'millrace/otel'
import { redisBackend } from 'millrace/redis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { backendOfTest } from '../../support/middleware/kit.ts'
import { NAME, startSdk } from '../../support/otel/sdk.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

describe('observeQueues', () => {
  it('on Redis keeps no ephemeral queue alive, and reports no number while the server is down', async () => {
    const server = await startRedis()
    onTestFinished(() => server.stop())
    const { collect } = startSdk(AggregationTemporality.DELTA)
    const backend = backendOfTest(redisBackend(server.url))
    await using orders = new Queue('orders', { backend })
    await using tab = new Queue('tab', { backend, ephemeral: { idleMs: 200 } })
    await Promise.all([orders.enqueue(1), tab.enqueue(1)])
    using observer = observeQueues(backend)
    await until('the store has deleted it', async () => (await collect()) && !(await backend.queues()).includes('tab'))
    expect((await collect())['millrace.queue.ready']).toContainEqual({
      'messaging.system': 'millrace',
      [NAME]: 'orders',
      value: 1,
    })
    await server.kill()
    const all = await collect()
    observer.stop()
    expect(all['millrace.store.up']).toMatchObject([{ value: 0 }])
    expect(Object.keys(all).filter((name) => name.startsWith('millrace.queue.'))).toEqual([])
  })
})
