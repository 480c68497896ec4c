import { expect, it } from 'vitest'
import { allBundled, bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'

const [program, loops, besideWorker] = await allBundled([
  new URL('children/shutdown.ts', import.meta.url),
  new URL('children/graceful-loops.ts', import.meta.url),
  new URL('children/loop-beside-worker.ts', import.meta.url),
])
const isSummary = (said: string) => said.startsWith('acked')

async function stoppingWorker(signal: NodeJS.Signals, file = program): Promise<Child<string>> {
  const worker = new Child<string>(file)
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

it('SIGTERM lets a loop and a subscriber finish their messages, also after an idle loop has ended', async () => {
  const worker = await stoppingWorker('SIGTERM', loops)
  worker.tell('finish')
  expect(await worker.hear(isSummary)).toBe('acked 2, ready 1, claimed 0')
})

it('SIGTERM ends a loop beside runWorker, but no source that has its own signal', async () => {
  const worker = new Child<string>(besideWorker)
  await worker.hear()
  worker.process.kill('SIGTERM')
  expect(await worker.hear(isSummary)).toBe('acked 1, ready 1, claimed 0')
})
