/** Runs each sample of the section on etcd-recipes as a service would: see `service.real-time.ts`. */
import { BackendUnavailableError, json, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { afterAll, expect, it } from 'vitest'
import { pause } from '../../../support/real-time.ts'
import { startEtcd } from '../../../support/servers/etcd-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { Samples } from './samples.ts'
import { FAILING, LANES, LEASE_MS, onLanes, runAsServices, type Service } from './service.real-time.ts'

ignoreStalls()
const server = await startEtcd()
afterAll(() => server.stop())

const page = new Samples('coming-from', 'etcd-recipes')
const OPTIONS = {
  ...page.options('codec: json({ strict: false })', { json }),
  ...page.options('waitForStoreMs: 3_600_000'),
  leaseMs: LEASE_MS,
}
const call = (code: string) => page.call(code, 'queue.')
const PLACEHOLDERS = { priority: 3, delayMs: 5, timeoutMs: 1_000 }
const SENDS = {
  priority: call('enqueue(value, { priority })'),
  delay: call('enqueue(value, { delayMs })'),
  bulk: call('enqueueAll(values.map((payload) => ({ payload })))'),
}

function open(service: Service): Queue {
  const backend = etcdBackend({ hosts: server.url })
  service.cleanUps.push(() => backend.close())
  return new Queue(service.name, { backend, ...OPTIONS })
}

/** Each lane is a loop around the call `next`. A take has one attempt, and a message that the loop requeues has 25. */
function loops(send, next: string) {
  const get = call(next)
  const isTake = /take/i.test(next)
  const mayReject = /^try|timeoutMs/.test(next)
  return async (service: Service) => {
    const [producer, queue] = [open(service), open(service)]
    let isClosing = false
    const allowed = (error) => {
      if (isClosing) return
      if (!mayReject || !(error instanceof BackendUnavailableError)) throw error
    }
    const settle = (delivery) =>
      service.perform(delivery.payload).then(
        async () => expect(await delivery.ack()).toBe('settled'),
        () => delivery.requeue({ delayMs: 0 }),
      )
    const consuming = onLanes(async () => {
      while (!isClosing) {
        const got = await get({ queue, ...PLACEHOLDERS }).catch(allowed)
        if (got === undefined) await pause(100)
        else await (isTake ? service.perform(got).catch(() => {}) : settle(got))
      }
    })
    const producing = async () => {
      await service.produce((value) => send({ queue: producer, value, values: [value], ...PLACEHOLDERS }))
      await service.untilIdle(producer)
      isClosing = true
      await queue.close()
    }
    await Promise.all([consuming, producing()])
    service.expectCalls(isTake ? 1 : 25)
    expect(await producer.stats()).toMatchObject({ dead: isTake ? 0 : FAILING.length })
  }
}

async function worker(service: Service): Promise<void> {
  const [producer, stop] = [open(service), new AbortController()]
  const options = { concurrency: LANES, retry: () => 1, signal: stop.signal }
  const working = open(service).runWorker(({ payload }) => service.perform(payload), options)
  await service.produce((value) => producer.enqueue(value))
  await service.untilIdle(producer)
  stop.abort()
  await working
  service.expectCalls(25)
}

runAsServices(server, {
  'take() gets each value of a bulk once': loops(SENDS.bulk, 'take()'),
  'tryTake() gets each value with a priority once': loops(SENDS.priority, 'tryTake()'),
  'a take with a timeout gets each delayed value once': loops(SENDS.delay, 'take({ timeoutMs })'),
  'receive() gets each delayed job, until its ack or its last attempt': loops(SENDS.delay, 'receive()'),
  'so does tryReceive() with a bulk': loops(SENDS.bulk, 'tryReceive()'),
  'so does a receive with a timeout, with priorities': loops(SENDS.priority, 'receive({ timeoutMs })'),
  'so does runWorker': worker,
})

it('these recipes take each sample of the section', () => {
  expect(page.untaken).toEqual([])
})
