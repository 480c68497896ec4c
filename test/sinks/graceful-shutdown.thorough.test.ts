import { gracefulShutdown } from 'millrace'
import { expect, it } from 'vitest'
import { bundled } from '../support/bundled.js'
import { Child } from '../support/child.js'
import { onFakeClock, pass } from '../support/fake-clock.js'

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

it('an echo of the first signal changes nothing, a later signal kills, and the next one is left to Node', () =>
  onFakeClock(async () => {
    const listeners = () => [...process.listeners('SIGTERM'), ...process.listeners('SIGINT')]
    const before = listeners()
    const { signal, killSignal } = gracefulShutdown()
    const interrupt = listeners().at(-1)
    interrupt()
    await pass(499)
    interrupt()
    expect([signal.aborted, killSignal.aborted]).toEqual([true, false])
    await pass(2)
    interrupt()
    expect([killSignal.aborted, listeners()]).toEqual([true, before])
  }))

it('refuses a wrong drainMs', () => {
  expect(() => gracefulShutdown({ drainMs: -1 })).toThrow('gracefulShutdown.drainMs')
})
