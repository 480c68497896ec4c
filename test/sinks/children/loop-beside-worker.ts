/** A loop without a signal runs beside a worker. The program's clean-up still uses a source that has its own signal. */
import { catchAbortError } from 'abort-controller-x'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const backend = memoryBackend()
const [jobs, events, audit] = ['jobs', 'events', 'audit'].map((name) => new Queue<string>(name, { backend }))
await events.enqueue('open')

async function loop(): Promise<void> {
  for await (const { signal } of events.source()) {
    process.send?.('working')
    await new Promise((resolve) => signal.addEventListener('abort', resolve))
  }
}

const cleanedUp = new AbortController()
const auditing = audit.work(() => cleanedUp.abort(), { signal: cleanedUp.signal })
await Promise.all([jobs.runWorker(() => {}), loop().catch(catchAbortError)])
await audit.enqueue('stopped')
const { ready, claimed } = await events.stats()
process.send?.(`acked ${(await auditing).acked}, ready ${ready}, claimed ${claimed}`)
