/** The turns at the window of a `rateLimit`. */
import { describe, expect, it, vi } from 'vitest'
import { RatePayment, RateWindow, UNTIL_WOKEN, wake } from '../../../src/engine/step/rates/rate-window.ts'
import { HandClock } from '../../support/hand-clock.ts'

const windowOf = (limit: number, perMs = 100) => new RateWindow({ limit, perMs, burst: 1 }, 'free')

describe('a window', () => {
  it.each([
    [1, 0],
    [2, 70],
    [3, 80],
    [9, 90],
  ])('with room for 1 lets a cost of %i wait for %i ms', (cost, delayMs) => {
    const window = windowOf(4)
    for (const at of [0, 10, 20]) window.add(1, at)
    expect(window.delayMs(cost, 30)).toBe(delayMs)
  })

  it('frees costs together that have come within a thousandth of it', () => {
    const window = windowOf(3, 10_000)
    for (const at of [500, 509, 600]) window.add(1, at)
    expect(window.delayMs(2, 600)).toBe(9_909)
  })

  it('keeps no rounding error once it is empty', () => {
    const window = windowOf(1)
    window.add(2 ** 60, 0)
    window.add(1, 10)
    expect(window.delayMs(1, 110)).toBe(0)
    window.add(1, 110)
    expect(window.delayMs(1, 110)).toBe(100)
  })
})

describe('a payment', () => {
  /** A turn with a cost of 2 waits at a window that has room for 1. */
  function waiting() {
    const [clock, window, onPaid] = [new HandClock(), windowOf(2), vi.fn()]
    window.add(1, clock.now())
    const turn = new RatePayment([[window, 2]], clock)
    turn.wait(onPaid)
    return { clock, window, turn, onPaid }
  }

  it('pays once, and leaves the line', () => {
    const { clock, window, onPaid } = waiting()
    clock.advance(100)
    wake(window)
    expect([onPaid.mock.calls.length, window.line.size, clock.pending]).toEqual([1, 0, 0])
  })

  it('has one timer however often it is woken, and none when it has left', () => {
    const { clock, window, turn } = waiting()
    wake(window)
    expect(clock.delays).toEqual([100])
    turn.leave()
    expect(clock.delays).toEqual([])
  })

  it('waits behind an earlier turn at any of its gates, until that one leaves', async () => {
    const { clock, window, turn } = waiting()
    const [next, onPaid] = [new RatePayment(new Map().set(windowOf(1), 1).set(window, 1), clock), vi.fn()]
    expect(next.tryPay()).toBe(false)
    next.wait(onPaid)
    expect(onPaid).not.toHaveBeenCalled()
    await turn.leave()
    expect(onPaid).toHaveBeenCalledOnce()
  })

  it('sets no timer at a gate that will wake it', () => {
    const [clock, onPaid] = [new HandClock(), vi.fn()]
    const gate = { line: new Set<RatePayment>(), delayMs: vi.fn(() => 0).mockReturnValueOnce(UNTIL_WOKEN), add() {} }
    new RatePayment([[gate, 1]], clock).wait(onPaid)
    expect(clock.pending).toBe(0)
    wake(gate)
    expect(onPaid).toHaveBeenCalledOnce()
  })
})
