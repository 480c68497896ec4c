import { setTimeout } from 'node:timers/promises'
import type { Delivery } from 'millrace'
import { queues } from './lib/queues.ts'

async function send({ payload, signal }: Delivery<{ to: string }>): Promise<void> {
  console.log(`sending to ${JSON.stringify(payload.to)}`)
  await setTimeout(1_000, undefined, { signal }) // Call your mail service here.
}

const { mails } = queues()
await mails.runWorker(send, { concurrency: 8, timeoutMs: 30_000 })
await mails.close()
