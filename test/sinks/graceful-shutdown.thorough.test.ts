import { gracefulShutdown } from 'millrace'
import { expect, it } from 'vitest'
import { bundled } from '../support/bundled.js'
import { Child } from '../support/child.js'

const program = await bundled(new URL('children/shutdown.ts', import.meta.url))
const isSummary = (said: string) => said.startsWith('acked')

async function stoppingWorker(signal: NodeJS.Signals): Promise<Child<string>> {
  const worker = new Child<string>(program)
  await worker.hear()
  worker.process.kill(signal)
  await worker.hear((said) => said === 'stopping')
  return worker
}

it('the first signal lets the message in flight finish, and no other begins', async () => {
  const worker = await stoppingWorker('SIGTERM')
  worker.tell('finish')
  expect(await worker.hear(isSummary)).toBe('acked 1, released 0')
})

it('the second signal releases that message, and the third ends the process', async () => {
  const worker = await stoppingWorker('SIGINT')
  worker.process.kill('SIGINT')
  expect(await worker.hear(isSummary)).toBe('acked 0, released 1')
  worker.process.kill('SIGTERM')
  await expect(worker.end()).rejects.toThrow('ended with SIGTERM')
})

it('refuses a wrong drainMs', () => {
  expect(() => gracefulShutdown({ drainMs: -1 })).toThrow('gracefulShutdown.drainMs')
})
