import { expect, it, vi } from 'vitest'
import { timeOf } from '../../conformance/time.ts'

it('a pause of a scenario sets no negative delay, even if the process stalls between any two looks at the clock', async () => {
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 3))
  const native = vi.spyOn(globalThis, 'setTimeout')
  await timeOf(false, 500, 1).pass(4)
  const delays = native.mock.calls.map(([, ms]) => ms)
  vi.restoreAllMocks()
  expect(delays).toEqual([1])
})
