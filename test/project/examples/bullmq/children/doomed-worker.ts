/** A worker of either library that begins one job, says which, and waits for its kill. */
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'

const [library, url, name, bullmqUrl] = process.argv.slice(2)
const LEASE_MS = 1_000
const hang = ({ id }) => new Promise(() => process.send(id))

if (library === 'BullMQ') {
  const { BullWorker } = await import(/* @vite-ignore */ bullmqUrl)
  new BullWorker(name, hang, { connection: { url }, lockDuration: LEASE_MS, stalledInterval: 100 })
} else await new Queue(name, { backend: redisBackend(url), leaseMs: LEASE_MS }).work(hang)
