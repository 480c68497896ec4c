import { gracefulShutdown } from 'millrace'
import { expect, it } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.js'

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
