/** An outage costs no message on each real store. */
import { Outage } from 'millrace'
import { describe, expect, it } from 'vitest'
import { quiet, upTo } from '../../support/pipelines.ts'
import { queueOn } from '../../support/queues.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const stores = await startStores({ withPostgres: true })

describe.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s', (kind) => {
  it('messages with one attempt outlast an outage', async () => {
    let isDown = true
    const onWarning = ({ code }) => {
      if (code === 'MILLRACE_OUTAGE') isDown = false
    }
    const queue = queueOn<number>(stores.empty(kind).backend(), { maxDeliveries: 1, onWarning })
    await queue.enqueueAll(upTo(70).map((payload) => ({ payload })))
    const [stop, done] = [new AbortController(), new Set<number>()]
    const ship = ({ payload }) => {
      if (isDown) throw new Outage()
      if (done.add(payload).size === 70) stop.abort()
    }
    const summary = await queue.work(ship, { concurrency: 4, outlastOutages: true, signal: stop.signal, ...quiet })
    expect(summary).toMatchObject({ acked: 70, deadLettered: 0 })
  })

  it('two bad messages do not keep the two places of their key', async () => {
    const queue = queueOn<string>(stores.empty(kind).backend(), { perKey: { concurrency: 2 } })
    await queue.enqueueAll(['bad', 'bad', 'good'].map((payload) => ({ payload, key: 'anna' })))
    const stop = new AbortController()
    const ship = ({ payload }) => (payload === 'good' ? stop.abort() : Promise.reject({ status: 500 }))
    const summary = await queue.work(ship, { concurrency: 2, outlastOutages: true, signal: stop.signal, ...quiet })
    expect(summary).toMatchObject({ acked: 1, deadLettered: 0 })
  })
})
