/** A nightly report: a schedule starts a workflow, which adds up each customer and then sends one summary. */
import { memoryBackend } from 'millrace/memory'
import { Schedules, Task, Workflow } from 'millrace/workflow'

const backend = memoryBackend()
// The function of a workflow does no I/O. So the query for the customers is a step too.
const findCustomers = new Task<string, number[]>('find-customers', { backend })
const addUp = new Task<number, number>('add-up', { backend, maxDeliveries: 1 })
const mail = new Task<string, void>('mail', { backend })
const report = new Workflow<{ readonly region: string }, void>('report', { backend })
const schedules = new Schedules('shop', { backend })

const shutdown = new AbortController()
const { signal } = shutdown

function salesOf(customer: number): number {
  if (customer === 13) throw new Error('the account is locked')
  return 10 * customer
}

const workers = [
  findCustomers.runWorker(() => Array.from({ length: 500 }, (_, customer) => customer), { signal }),
  addUp.runWorker(({ payload }) => salesOf(payload), { concurrency: 20, onFailure() {}, signal }),
  mail.runWorker(({ payload }) => console.log(payload), { signal }),
  report.runWorker(
    async (run, { region }) => {
      const customers = await run.step('find', findCustomers, region)
      // One broken account must not cost the whole report.
      const ends = await run.mapSettled('add up', addUp, customers)
      const sales = ends.reduce((sum, end) => sum + (end.state === 'done' ? end.result : 0), 0)
      const missing = customers.filter((_, index) => ends[index]?.state !== 'done')
      await run.step('mail', mail, `${region}: ${sales} from ${customers.length} customers; missing: ${missing}`)
    },
    { signal },
  ),
  schedules.runWorker({ signal }),
]

// Each process may do this at each start. If no worker lives at 02:30, the next one sends the slot.
const nightly = { cron: '30 2 * * *', timeZone: 'Europe/Berlin', overlap: 'skip' } as const
await schedules.set('report', report, { region: 'north' }, nightly)
await schedules.keepOnly(['report'])

// This example does not wait for the night.
const { id } = await schedules.runNow('report')
console.log((await report.outcome(id)).state)

shutdown.abort()
await Promise.all(workers)
await backend.close()

// Prints:
// north: 1247370 from 500 customers; missing: 13
// done
