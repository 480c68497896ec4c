import { expect, it, onTestFinished, vi } from 'vitest'
import { REAL_CLOCK } from '../../src/contract/clock.js'

it('a timer for a past instant gets no negative delay, of which Node would warn', () => {
  const native = vi.spyOn(globalThis, 'setTimeout')
  onTestFinished(() => native.mockRestore())
  REAL_CLOCK.after(-5, () => {}).stop()
  expect(native).toHaveBeenLastCalledWith(expect.any(Function), 0)
})
