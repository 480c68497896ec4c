/** A worker in a child process has a wall clock that is set wrong, and then corrected. The clock of the test is right. */
import { expect, it } from 'vitest'
import { DriverClient } from '../../support/driver-client.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { HOUR_MS, MINUTE_MS, wrongClockWorkers } from './wrong-clock-workers.ts'

ignoreStalls()

const start = await wrongClockWorkers()

it.each([2, -2])('after a clock was %i hours ahead, new messages have their right times', async (hours) => {
  const { queue, worker } = start()
  await worker('setClock', hours * HOUR_MS)
  await worker('setClock', 0)
  await queue.enqueue('reminder', { delayMs: HOUR_MS })
  await queue.enqueue('code', { ttlMs: 10 * MINUTE_MS })
  await worker('enqueue', 'own reminder', { id: 'own', delayMs: HOUR_MS })
  expect([await worker('tryTake'), await worker('tryTake')]).toEqual(['code', undefined])
  expect(Math.round(((await queue.get('own')).dueAt - Date.now()) / HOUR_MS)).toBe(1)
})

it('a clock that is set back warns of the delays from before, and a retry ends such a delay', async () => {
  const { worker } = start()
  await worker('setClock', HOUR_MS)
  await worker('enqueue', 'job', { id: 'a', delayMs: MINUTE_MS })
  expect(await worker('warnings')).toEqual([])
  await worker('setClock', 0)
  expect(await worker('warnings')).toEqual([expect.stringMatching(/^MILLRACE_CLOCK_SET_BACK/)])
  await worker('retry', 'a')
  expect(await worker('tryTake')).toBe('job')
})

it('a clock that is set back behind its start is followed too', async () => {
  const { queue, worker } = start()
  await worker('setClock', -2 * HOUR_MS)
  const { id } = await worker('enqueue', 'job')
  expect(Math.round(((await queue.get(id)).enqueuedAt - Date.now()) / HOUR_MS)).toBe(-2)
})

it('a shared limit counts the permits of each process, and each for one window', async () => {
  const { backend, worker } = start()
  const wish = (id: string) => ({ kind: 'permit', id, limit: 3, perMs: HOUR_MS, cost: 1, validMs: 0, withinMs: 0 })
  const { driver } = new DriverClient(backend, '@limit/api')
  await worker('setClock', 2 * HOUR_MS)
  await worker('book', wish('with the wrong clock'))
  await worker('setClock', 0)
  await driver.book('', { wish: wish('of the other process') })
  await worker('book', wish('after the correction'))
  const refusals = [await driver.book('', { wish: wish('a') }), await worker('book', wish('b'))]
  const full = { isGranted: false, used: 3, waitMs: expect.toSatisfy((ms) => ms < 1.1 * HOUR_MS) }
  expect(refusals).toMatchObject([full, full])
})

it('a delay ends under a stub of Date.now that stands still', async () => {
  const { worker } = start()
  await worker('stopClock')
  await worker('enqueue', 'job', { delayMs: 2_500 })
  expect(await worker('take')).toBe('job')
})

it("a start with a wrong clock counts towards the queue's rate for one window", async () => {
  const { queue, worker } = start()
  await queue.configure({ rate: { limit: 1, perMs: 10 * MINUTE_MS } })
  await queue.enqueueAll(['first', 'second'].map((id) => ({ id, payload: id })))
  await worker('setClock', 2 * HOUR_MS)
  expect(await worker('tryTake')).toBe('first')
  await worker('setClock', 0)
  const { limit, until } = await queue.explain('second')
  expect([limit, Math.ceil((until - Date.now()) / (15 * MINUTE_MS))]).toEqual(['rate', 1])
})
