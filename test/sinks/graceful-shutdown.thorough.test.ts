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

it.each(['SIGTERM', 'SIGINT'])('%s lets the message in flight finish, and no other begins', async (signal) => {
  const worker = await stoppingWorker(signal)
  worker.tell('finish')
  expect(await worker.hear(isSummary)).toBe('acked 1, released 0')
})

it('after a Ctrl-C and runWorker, a program that imports kill exits at once by its own signal', async () => {
  const worker = new Child<string>(await bundled(new URL('children/exit-by-signal.ts', import.meta.url)))
  await worker.hear()
  worker.process.kill('SIGINT')
  await expect(worker.hear((said) => said === 'survived')).rejects.toThrow('ended (SIGINT)')
})
