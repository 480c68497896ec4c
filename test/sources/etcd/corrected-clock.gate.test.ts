/** The wall clock of a worker is set back. `corrected-clock.long.test.ts` has the delays and the shared limits. */
import { expect, it } from 'vitest'
import { DriverClient } from '../../support/driver-client.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { HOUR_MS, MINUTE_MS, wrongClockWorkers } from './wrong-clock-workers.ts'

ignoreStalls()

const start = await wrongClockWorkers()

it.each([2, -2])('claims from before, during and after an error of %i hours stay live', async (hours) => {
  const { queue, worker } = start()
  await queue.enqueueAll(['before', 'during', 'after'].map((payload) => ({ payload })))
  const claims: unknown[] = []
  for (const offMs of [0, hours * HOUR_MS, 0]) {
    await worker('setClock', offMs)
    claims.push(await worker('claim'))
  }
  for (const claim of claims) expect(await worker('ack', claim)).toBe('acked')
  expect(await queue.stats()).toMatchObject({ ackedTotal: 3, ready: 0, claimed: 0 })
})

it('a claim that another process has extended meanwhile stays live', async () => {
  const { backend, queue, worker } = start()
  await queue.enqueue('job')
  await worker('setClock', 2 * HOUR_MS)
  const claim = await worker('claim')
  const [{ state }] = await new DriverClient(backend, 'q').driver.renew([{ ...claim, leaseMs: 20 * MINUTE_MS }])
  await worker('setClock', 0)
  expect([state, await worker('ack', claim)]).toEqual(['renewed', 'acked'])
})

it('a clock that is set back warns and frees the rate, although that clock stays a little ahead', async () => {
  const { queue, worker } = start()
  await queue.configure({ rate: { limit: 1, perMs: 10 * MINUTE_MS } })
  await queue.enqueueAll(['first', 'second'].map((id) => ({ id, payload: id })))
  await worker('setClock', 2 * HOUR_MS)
  expect(await worker('tryTake')).toBe('first')
  await worker('setClock', MINUTE_MS)
  expect
    .soft(await worker('warnings'))
    .toEqual([expect.stringMatching(/^MILLRACE_CLOCK_SET_BACK: .* new messages may expire/)])
  await worker('setClock', 12 * MINUTE_MS)
  expect(await worker('tryTake')).toBe('second')
})
