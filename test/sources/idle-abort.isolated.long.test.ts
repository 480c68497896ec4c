/** A timer that is left behind keeps the process alive, and a test runner reports it as a leak. */
import { Queue } from 'millrace'
import { expect, it, onTestFinished, vi } from 'vitest'
import { STORES } from '../support/differential/stores.ts'

it.each(Object.entries(STORES))('the abort of an idle wait, and a close, leave no timer on %s', async (_, start) => {
  const store = await start()
  onTestFinished(store.stop)
  const backend = store.client()
  const queue = new Queue('q', { backend })
  const abort = new AbortController()
  const spy = vi.spyOn(globalThis, 'setTimeout')
  onTestFinished(() => spy.mockRestore())
  const countTimers = () => spy.mock.results.filter(({ value: timer }) => timer.hasRef() && !timer._destroyed).length
  await queue.stats()
  const waiting = queue.receive({ signal: abort.signal })
  await queue.receive({ timeoutMs: 100 })
  await queue.stats()
  abort.abort()
  await expect(waiting).rejects.toMatchObject({ name: 'AbortError' })
  expect.soft(countTimers()).toBe(0)
  await backend.close()
  expect(countTimers()).toBe(0)
})
