import { consume, gracefulShutdown } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { stopAt, wait } from '../support/pipelines.ts'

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

it.each([
  ['yields to the longer drainMs of a source', () => gracefulShutdown(), 1],
  ['does not yield if it is given', () => gracefulShutdown({ drainMs: 10_000 }), 0],
  ['does not yield if the sink replaces it', () => ({ ...gracefulShutdown(), drainMs: 4_000 }), 0],
])('the drainMs %s', (_, shutdownOf, acked) => {
  const listening = vi.spyOn(process, 'on').mockReturnValue(process)
  const shutdown = shutdownOf()
  listening.mockRestore()
  return marbles(async ({ testQueue }) => {
    const source = testQueue('a').source({ drainMs: 60_000 })
    expect(await consume(source, () => wait(40_000), { ...shutdown, signal: stopAt(10) })).toMatchObject({ acked })
  })
})

it('refuses a wrong drainMs', () => {
  expect(() => gracefulShutdown({ drainMs: -1 })).toThrow('gracefulShutdown.drainMs')
})

it.each([
  ['the 5 s and 2 s of runWorker', {}, 7_000],
  ['a graceMs that stands before it', { graceMs: 30_000 }, 35_000],
])('a handler that ignores its signal gets %s', (_, given, ms) => {
  const listening = vi.spyOn(process, 'on').mockReturnValue(process)
  const shutdown = gracefulShutdown()
  listening.mockRestore()
  return marbles(async ({ testQueue, scheduler }) => {
    const source = testQueue('a', undefined, { onWarning() {} }).source()
    await consume(source, () => new Promise(() => {}), { ...given, ...shutdown, signal: stopAt(10) })
    expect(scheduler.now()).toBe(10 + ms)
  })
})
