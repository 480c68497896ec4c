import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Alarm, REAL_CLOCK } from '../../src/contract/runtime/clock.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'

it('a timer for a past instant gets no negative delay, of which Node would warn', () => {
  const native = vi.spyOn(globalThis, 'setTimeout')
  onTestFinished(() => native.mockRestore())
  REAL_CLOCK.after(-5, () => {}).stop()
  expect(native).toHaveBeenLastCalledWith(expect.any(Function), 0)
})

describe('an alarm that rests', () => {
  function restingAlarm() {
    const onTime = vi.fn()
    const alarm = new Alarm(REAL_CLOCK, onTime)
    onTestFinished(() => alarm.stop())
    const setIn = (ms) => alarm.setTo(REAL_CLOCK.now() + ms)
    setIn(5_000)
    alarm.rest()
    return { onTime, setIn }
  }

  it('keeps the process alive only once it is set again, and needs no second timer', () => {
    const native = vi.spyOn(globalThis, 'setTimeout')
    const { setIn } = restingAlarm()
    const timeout = native.mock.results[0].value
    expect(timeout.hasRef()).toBe(false)
    setIn(5_000)
    expect(timeout.hasRef()).toBe(true)
    expect(native).toHaveBeenCalledOnce()
  })

  it('does not fire, and can be set after its time', () =>
    onFakeClock(async () => {
      const { onTime, setIn } = restingAlarm()
      await pass(6_000)
      expect(onTime).not.toHaveBeenCalled()
      setIn(1_000)
      await pass(1_001)
      expect(onTime).toHaveBeenCalledOnce()
    }))

  it('follows a test that has installed fake timers meanwhile', () => {
    const { onTime, setIn } = restingAlarm()
    return onFakeClock(async () => {
      setIn(10_000)
      await pass(10_001)
      expect(onTime).toHaveBeenCalledOnce()
    })
  })
})
