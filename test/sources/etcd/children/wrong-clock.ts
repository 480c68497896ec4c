/** A worker whose wall clock the test sets. Each message from the test is one call, and gets one answer. */
import '../../backend/children/wall-clock.ts'
import { type MillraceWarning, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { DriverClient } from '../../../support/driver-client.ts'
import { keepSteadyTime } from '../../../support/steady-time.ts'
import { wallClock } from '../../backend/children/wall-clock.ts'

keepSteadyTime()

const [hosts, prefix] = process.argv.slice(2)
const backend = etcdBackend({ hosts, prefix })
const warnings: MillraceWarning[] = []
const queue = new Queue<string>('q', { backend, onWarning: (warning) => void warnings.push(warning) })
const client = new DriverClient(backend, 'q')
const limit = new DriverClient(backend, '@limit/api')

const calls = {
  async setClock(offMs: number) {
    wallClock.offMs = offMs
    await queue.size()
  },
  stopClock() {
    wallClock.stoppedAt = Date.now()
  },
  enqueue: (payload, options) => queue.enqueue(payload, options),
  warnings: () => queue.size().then(() => warnings.map(({ code, message }) => `${code}: ${message}`)),
  retry: (id) => queue.retry(id),
  tryTake: () => queue.tryTake(),
  take: () => queue.take(),
  claim: () => client.one({ leaseMs: 600_000 }).then(({ id, token }) => ({ id, token })),
  ack: (claim) => client.driver.settle([{ kind: 'ack', ...claim }], client.token()).then(([{ state }]) => state),
  book: (wish) => limit.driver.book('', { wish }),
}

process.on('message', async ({ nth, name, args }) => process.send?.({ nth, answer: await calls[name](...args) }))
