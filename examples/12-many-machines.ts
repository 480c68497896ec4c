/** Workers on many machines share a queue on Redis or etcd. Only the backend differs from the other examples. */
import { mergeMap, pipe, Queue, runWorker } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { redisBackend } from 'millrace/redis'

const redis = redisBackend(process.env['REDIS_URL'] ?? 'redis://127.0.0.1:6379')
const etcd = etcdBackend({ hosts: process.env['ETCD_HOSTS'] ?? 'http://127.0.0.1:2379' })

for (const backend of [redis, etcd]) {
  const orders = new Queue<string>('orders', { backend })
  await orders.enqueueAll(['A-1', 'B-2', 'C-3', 'D-4'].map((sku) => ({ payload: sku, id: sku })))

  const shipped: string[] = []
  const shipping = pipe(
    orders.source({ until: 'idle' }),
    mergeMap(({ payload }) => shipped.push(payload), 1),
  )
  // Each worker would be a process of its own.
  await Promise.all([runWorker(shipping), runWorker(shipping)])
  console.log(shipped.sort().join(' '))
  await backend.close()
}

// Prints:
// A-1 B-2 C-3 D-4
// A-1 B-2 C-3 D-4
