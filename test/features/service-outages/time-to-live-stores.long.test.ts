/** Each store adds the work of a claim to the time to live of its message. */
import { consume, Outage } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it } from 'vitest'
import { HOUR_MS, hoursOf, outage, RELEASE, RETRY } from '../../../conformance/driver/outage-marks.ts'
import { until } from '../../../conformance/time.ts'
import { quiet } from '../../support/pipelines.ts'
import { queueOn } from '../../support/queues.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const stores = await startStores({ withPostgres: true })

describe.each(['memory', 'sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s', (kind) => {
  const newBackend = () => (kind === 'memory' ? memoryBackend() : stores.empty(kind).backend())

  it('each return of a message adds its work, before and after the first outage', async () => {
    const backend = newBackend()
    const queue = queueOn<string>(backend, { ttlMs: HOUR_MS })
    await queue.enqueue('import')
    const driver = backend.open(queue.name, { close: async () => {} })
    const hours: unknown[] = []
    let seq = 0
    const nextToken = () => ({ session: 'test', seq: ++seq, floor: seq })
    for (const end of [RELEASE, RETRY, outage(0), outage(0), RELEASE, RETRY, { kind: 'ack' }]) {
      const { claims } = await driver.claim({ token: nextToken(), max: 1, leaseMs: 30_000, consumer: 'test' })
      const [{ id, token, ttlLeftMs }] = claims
      hours.push(hoursOf(ttlLeftMs))
      await driver.settle([{ ...end, id, token, workMs: HOUR_MS }], nextToken())
    }
    await driver.close()
    expect(hours).toEqual([1, 2, 3, 4, 5, 6, 7])
  })

  it('a job that has worked for all of its ttlMs outlasts an outage', async () => {
    const queue = queueOn<string>(newBackend(), { ttlMs: 3_000, onWarning() {} })
    await queue.enqueue('import')
    async function work({ deliveryCount }) {
      if (deliveryCount > 1) return
      // This message finds no free lane, so its expiry shows that `ttlMs` has passed.
      await queue.enqueue('stale')
      await until('a message expires', async () => (await queue.stats()).expiredTotal > 0)
      throw new Outage()
    }
    const summary = await consume(queue.source({ until: 'idle' }), work, { outlastOutages: true, ...quiet })
    expect(summary.acked).toBe(1)
  })
})
