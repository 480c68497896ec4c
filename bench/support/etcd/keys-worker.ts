/** `keys-worker.ts ROOT URL`: works off the queue at each message of its parent, with the build in `ROOT`. */
import { importFrom } from '../release/last.js'

const [root = '', url = ''] = process.argv.slice(2)
const { mergeMap, pipe, Queue, runWorker } = await importFrom<typeof import('millrace')>(root, '.')
const { etcdBackend } = await importFrom<typeof import('millrace/etcd')>(root, 'sources/etcd')

process.on('message', async () => {
  const queue = new Queue('bench', { backend: etcdBackend(url) })
  await runWorker(
    pipe(
      queue.source({ until: 'empty' }),
      mergeMap(async () => {}, { concurrency: 10, timeoutMs: 10_000 }),
    ),
  )
  await queue.close()
  process.send?.('done')
})
process.send?.('ready')
