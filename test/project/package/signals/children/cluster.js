import cluster from 'node:cluster'
import { once } from 'node:events'

if (cluster.isPrimary) {
  process.on('SIGTERM', () => child.process.kill('SIGTERM'))
  const child = cluster.fork()
} else {
  const { work } = await import('./job.js')
  await work()
  await once(process, 'warning')
  cluster.worker.disconnect()
}
