/** Takes one video and never ends it, whatever its signal says. Tells the test of each delivery. */
import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'

const [url, name] = process.argv.slice(2)
const backend = url.startsWith('redis') ? redisBackend(url) : postgresBackend(url)
const delivery = await new Queue(name, { backend, leaseMs: 2_000, onWarning() {} }).receive()
process.send(delivery.payload)
setInterval(() => {}, 60_000)
