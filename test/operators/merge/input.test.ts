/** The throttle of one merged source. Each test plays both the claim loop and the merge that assigns the lanes. */
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { Claimant } from '../../../src/engine/source/throttles.ts'
import { MergeInput, type Share } from '../../../src/operators/merge/input.ts'
import { HandClock } from '../../support/hand-clock.ts'
import { numbers, wait } from '../../support/pipelines.ts'

/** Plays a test with an input whose loop wants three messages, and with two claims that its store can grant. */
function play(share: Partial<Share>, test: (rig) => unknown) {
  return marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const claims = [(await queue.receive()).held, (await queue.receive()).held]
    const [clock, onChange] = [new HandClock(), vi.fn()]
    const defaults = { weight: 2, reserve: 0, priority: 0, keepsTurns: true, isUrgent: false }
    const input = new MergeInput(() => undefined, { ...defaults, ...share }, { turn: 0 }, onChange)
    const loop = new Claimant([input], { demand: 3 }, { clock, resume() {} })
    /** Claims two messages. Returns whether the loop has stayed in line when the claim went out. */
    const roundTrip = (ms: number, granted: number): boolean => {
      loop.onClaim(2)
      const isInLine = input.waitingLoop === loop
      clock.advance(ms)
      loop.onAnswer(claims.slice(0, granted))
      return isInLine
    }
    await test({ input, loop, clock, claims, onChange, roundTrip })
    for (const held of claims) held.release()
  })
}

describe('a merged source', () => {
  it('claims only for the lanes that it was given, and takes no more than it wants', () =>
    play({}, ({ input, loop }) => {
      expect([input.isIdle, loop.admit(3), input.isIdle]).toEqual([true, 0, false])
      expect([input.assign(loop, 1), loop.admit(3), input.waitingLoop]).toEqual([1, 1, loop])
      expect([input.assign(loop, 9), loop.admit(3), input.waitingLoop]).toEqual([2, 3, undefined])
      expect(loop.admit(2)).toBe(2)
    }))

  it('gives its lanes and turns back when it wants no more messages', () =>
    play({}, ({ input, loop, onChange }) => {
      loop.admit(3)
      input.assign(loop, 3)
      expect([input.incoming, input.turn, input.level.turn]).toEqual([3, 2, 1.5])
      onChange.mockClear()
      loop.admit(0)
      expect([input.isIdle, input.turn]).toEqual([true, 0.5])
      expect(onChange).toHaveBeenCalledOnce()
    }))

  it.each([0, 1, 2])('uses up a turn for each of %i granted messages', (granted) =>
    play({}, ({ input, roundTrip }) => {
      roundTrip(1, granted)
      expect(input.turn).toBe(0.5 + granted / 2)
    }),
  )

  it('saves up no turns while it is empty', () =>
    play({}, ({ input, loop }) => {
      input.level.turn = 7
      loop.admit(3)
      expect(input.turn).toBe(7)
    }))

  it('keeps a lane for each message until that has arrived, or was settled upstream', () =>
    play({}, async ({ input, loop, claims, onChange }) => {
      loop.onClaim(3)
      expect([input.incoming, input.isIdle]).toEqual([3, false])
      loop.onAnswer(claims)
      expect(input.incoming).toBe(2)
      input.onArrived(claims[0])
      expect(input.incoming).toBe(1)
      onChange.mockClear()
      claims[1].release()
      await wait(1)
      expect(input.isIdle).toBe(true)
      expect(onChange).toHaveBeenCalledOnce()
    }))

  it('uses its reserve for a message from the claim until the settlement begins', () =>
    play({ reserve: 3 }, ({ input, claims, roundTrip }) => {
      roundTrip(1, 2)
      input.onArrived(claims[0])
      expect(input.unusedReserve).toBe(1)
      claims[0].release()
      expect(input.unusedReserve).toBe(2)
    }))
})

describe('during a claim, a merged source', () => {
  it.each([
    ['stays in line after a full answer within 250 ms', {}, 249, 2, true],
    ['leaves the line after a full answer in 250 ms', {}, 250, 2, false],
    ['leaves the line after a short answer', {}, 1, 1, false],
    ['leaves the line without weights and priorities', { keepsTurns: false }, 1, 2, false],
    ['stays in line after an empty answer if it is urgent', { isUrgent: true }, 1, 0, true],
    ['leaves the line after a slow answer even if it is urgent', { isUrgent: true }, 250, 2, false],
  ])('%s', (_, share, ms, granted, isInLine) =>
    play(share, ({ roundTrip }) => {
      roundTrip(ms, granted)
      expect(roundTrip(1, 0)).toBe(isInLine)
    }),
  )

  it('stays in line after an outage if it is urgent, however late the real answer has come', () =>
    play({ isUrgent: true }, ({ loop, clock, claims, roundTrip }) => {
      roundTrip(1, 0)
      clock.advance(900)
      loop.onAnswer(claims)
      expect(roundTrip(1, 0)).toBe(true)
    }))

  it('sets no timer if no lanes limit it', () =>
    play({ isUrgent: true }, ({ input, loop, clock }) => {
      input.isUnlimited = true
      loop.onClaim(loop.admit(3))
      expect([input.incoming, clock.pending]).toEqual([3, 0])
    }))

  it.each([
    ['keeps its lanes for 249 ms', ({ clock }) => clock.advance(249), 1],
    ['loses its lanes after 250 ms', ({ clock }) => clock.advance(250), 0],
    ['keeps its lanes at a full answer', ({ loop, claims }) => loop.onAnswer(claims), 1],
    ['loses its lanes at a short answer', ({ loop, claims }) => loop.onAnswer(claims.slice(1)), 0],
    ['loses its lanes when it stops', ({ loop }) => loop.setSupply('exhausted'), 0],
    ['keeps its lanes when another of its consumers stops', ({ input }) => input.onExhausted(), 1],
  ])('%s', (_, event, lanes) =>
    play({ isUrgent: true }, (rig) => {
      const { input, loop, clock } = rig
      loop.onClaim(2)
      input.assign(loop, 1)
      event(rig)
      expect(clock.pending).toBe(lanes)
      expect([loop.admit(3), clock.pending]).toEqual([lanes, 0])
    }),
  )
})
