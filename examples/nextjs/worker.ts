import { setTimeout } from 'node:timers/promises'
import type { Delivery } from 'millrace'
import { queues } from './lib/queues'

async function send({ payload, signal }: Delivery<{ to: string }>): Promise<void> {
  console.log(`sending to ${JSON.stringify(payload.to)}`)
  await setTimeout(1_000, undefined, { signal }) // Call your mail service here.
}

const stop = new AbortController()
for (const name of ['SIGTERM', 'SIGINT']) process.once(name, () => stop.abort())

const { mails } = queues()
await mails.work(send, { concurrency: 8, signal: stop.signal, drainMs: 10_000, afterAbort: 'keep' })
await mails.close()
