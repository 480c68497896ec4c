/** `orders STORE PORT`: a service with three workers. Its orders need the HTTP server at that port. It reports each wait. */
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { backendAt } from './store.ts'

const [url = '', port] = process.argv.slice(2)
const backend = backendAt(url)
const shared = { backend, leaseMs: 2_000, onWarning() {} }
const mails = new Task<string, string>('mails', shared)
const call = async (path: string) => (await fetch(`http://127.0.0.1:${port}/${path}`)).text()

await Promise.all([
  new Workflow('orders', shared).runWorker(
    async (run) => {
      run.undo('refund', () => call(`refund/${run.id}`))
      await run.do('charge', () => null)
      // Without the wait, even a short outage would use up these attempts.
      await run.do('save', () => call(`save/${run.id}`), { retry: { baseMs: 10 } })
      await run.step('mail', mails, run.id)
    },
    { onFailure: ({ id }) => process.send?.(id) },
  ),
  mails.runWorker(({ payload }) => call(`mail/${payload}`), { concurrency: 8 }),
  new Schedules('shop', { backend }).runWorker(),
])
await backend.close()
