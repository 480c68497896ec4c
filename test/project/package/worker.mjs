/** Works one message off in each way that the arguments name, and prints its payload or the error: `worker WAY=TARGET…`. */
import { consume, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { dashboard, serve } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'

const BACKENDS = {
  redis: redisBackend,
  etcd: (hosts) => etcdBackend({ hosts }),
  postgres: postgresBackend,
  sqlite: sqliteBackend,
  http: () => memoryBackend(),
}

async function push(queue, payload) {
  const server = await serve({ queues: [queue], authorize: () => true })
  await fetch(`${server.url}/queues/${queue.name}/push`, { method: 'POST', body: JSON.stringify({ payload }) })
  await server.close()
}

/** Throws unless the dashboard has its page and its metrics. */
async function watch(backend) {
  const ops = dashboard({ backend, authorize: () => true })
  const parts = { '/': '<title>Millrace', '/page.js': 'uPlot', '/metrics': 'millrace_store_up', '/about': 'version' }
  for (const [path, part] of Object.entries(parts)) {
    const text = await (await ops.fetch(new Request(`http://localhost${path}`))).text()
    if (!text.includes(part)) throw new Error(`${path} lacks ${part}: ${text}`)
  }
  await ops.close()
}

async function work(way, target) {
  const queue = new Queue(`mails-${process.pid}`, { backend: BACKENDS[way](target) })
  if (way === 'http') await watch(memoryBackend())
  await (way === 'http' ? push(queue, way) : queue.enqueue(way))
  await consume(queue.source({ until: 'idle' }), ({ payload }) => console.log(payload))
  await queue.close()
}

/** CommonJS cannot await at its top level. */
async function main() {
  for (const argument of process.argv.slice(2))
    await work(...argument.split(/=(.*)/)).catch((error) => console.log(`${error.name}: ${error.message}`))
  if ('require' in globalThis || '__dirname' in globalThis) console.log('a global was left behind')
}

void main()
