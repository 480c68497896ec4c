/** The dispatcher and its bounds, with plain values. */

import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { Channel } from '../../../src/engine/async/channel.ts'
import { Capacity } from '../../../src/engine/lanes/capacity.ts'
import { Dispatcher } from '../../../src/engine/lanes/dispatcher.ts'
import { Prefetch } from '../../../src/engine/lanes/prefetch.ts'
import { NO_DEMAND } from '../../../src/engine/source/demand.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { never } from '../../support/stages/calls.ts'

const nextFrame = () => wait(1)

function oneLane(letters: string, prefetch: number, work, clock = { now: () => 0 }) {
  const source = new Channel<string>()
  for (const letter of letters) source.push(letter)
  source.end()
  return {
    source,
    dispatcher: new Dispatcher(1, prefetch, clock, {
      read: () => source,
      wantsResults: () => true,
      work,
      onDropped() {},
    }),
  }
}

describe('a dispatcher', () => {
  it.each([
    [0, 9, 'abcdefg'],
    [2, 9, 'abc|def|g'],
    [2, 2, 'abc|def|g'],
    [5, 9, 'ab|cd|ef|g'],
    [6, 9, 'a|b|c|d|e|f|g'],
    [6, 0, 'abcdefg'],
  ])('whose calls block for %i ms, with a prefetch of %i, yields to the event loop at %s', (ms, prefetch, expected) =>
    marbles(async () => {
      let [now, log] = [0, '']
      const yieldToEventLoop = async () => {
        log += '|'
      }
      const work = async (letter: string) => {
        // The prefetch fills during the first call.
        if (letter === 'a') await nextFrame()
        now += ms
        log += letter
      }
      const { dispatcher } = oneLane('abcdefg', prefetch, work, { now: () => now, yieldToEventLoop })
      now = 1_000
      await dispatcher.run()
      expect(log).toBe(expected)
    }),
  )

  it.each([
    ['starts the next value while a settlement is on its way', false, never, 'cde'],
    ['also requests a value then, if it may', true, never, 'de'],
    ['frees the place of a value only once', true, nextFrame, 'de'],
  ])('%s', (_, mayRequest, confirm, unread) =>
    marbles(async () => {
      const started: string[] = []
      const { source, dispatcher } = oneLane('abcde', 1, (letter, onSettling) => {
        started.push(letter)
        if (letter !== 'a') return never()
        onSettling(mayRequest ? 'now' : 'after-answer')
        return confirm()
      })
      void dispatcher.run()
      await nextFrame().then(nextFrame)
      expect([started, source.values]).toEqual([['a', 'b'], [...unread]])
    }),
  )

  it('ends only after its last settlement', () =>
    marbles(async () => {
      const onConfirmed = vi.fn()
      const work = (_, onSettling) => {
        onSettling('now')
        return nextFrame().then(onConfirmed)
      }
      await oneLane('a', 1, work).dispatcher.run()
      expect(onConfirmed).toHaveBeenCalledOnce()
    }))

  it('neither starts a value that arrives after its stop, nor requests another', () =>
    marbles(async () => {
      const work = vi.fn()
      const { source, dispatcher } = oneLane('abc', 1, work)
      void dispatcher.run()
      dispatcher.stop()
      await nextFrame()
      expect([work.mock.calls, source.values]).toEqual([[], ['b', 'c']])
    }))

  it('drops its waiting values at a stop', () =>
    marbles(async () => {
      const { dispatcher } = oneLane('abc', 2, never)
      void dispatcher.run()
      await nextFrame()
      expect(dispatcher.hasWaiting).toBe(true)
      dispatcher.stop()
      expect(dispatcher.hasWaiting).toBe(false)
    }))
})

describe('a capacity', () => {
  function capacityOf({ lanes, prefetch = 0, occupied = 0, requested = 0, letsBatchesFill = false }) {
    const capacity = Object.assign(new Capacity(new Prefetch(prefetch), () => {}), { letsBatchesFill })
    capacity.prefetch.grow()
    capacity.lanes.next(lanes)
    for (const _ of upTo(occupied)) capacity.occupy()
    for (const _ of upTo(requested)) capacity.onRequest()
    return capacity
  }

  it.each([
    [{ lanes: 4, requested: 4 }, 8],
    [{ lanes: 4, requested: 2 }, 8],
    [{ lanes: 2, requested: 4 }, 4],
    [{ lanes: 1, prefetch: 1, occupied: 1, requested: 3 }, 3],
    [{ lanes: 1, occupied: 1 }, 0],
    [{ lanes: 1, occupied: 2, requested: 1 }, 0],
    [{ lanes: 0, prefetch: 4, requested: 1 }, 0],
    [{ lanes: 1, occupied: 1, letsBatchesFill: true }, 8],
    [{ lanes: 0, letsBatchesFill: true }, 0],
  ])('with %j admits %i of 8 messages, and later resumes only a consumer that got none', (state, admitted) => {
    const [capacity, claimant] = [capacityOf(state), { resume: vi.fn() }]
    expect(capacity.admit(claimant, 8)).toBe(admitted)
    capacity.resumeClaims()
    expect(claimant.resume).not.toHaveBeenCalled()
    capacity.lanes.next(9)
    capacity.resumeClaims()
    expect(claimant.resume).toHaveBeenCalledTimes(admitted === 0 ? 1 : 0)
  })

  it.each([
    [1, 1],
    [0, 0],
  ])(
    'whose batches fill beside a busy lane resumes a consumer that wants %i messages %i times after a pause',
    (wanted, times) => {
      const [capacity, claimant] = [capacityOf({ lanes: 0, occupied: 1, letsBatchesFill: true }), { resume: vi.fn() }]
      capacity.admit(claimant, 1)
      capacity.admit(claimant, wanted)
      capacity.lanes.next(1)
      capacity.resumeClaims()
      expect(claimant.resume).toHaveBeenCalledTimes(times)
    },
  )

  it.each([
    [{ occupied: 1, letsBatchesFill: true }, false, 1],
    [{ occupied: 2, letsBatchesFill: true }, true, 0],
    [{ occupied: 1 }, false, 0],
    [{ occupied: 2 }, false, 0],
  ])('of 2 lanes with %j needs full batches: %s, and reports %i free lanes', (state, needsFull, reports) => {
    const [capacity, listener] = [capacityOf({ lanes: 2, ...state }), vi.fn()]
    const scope = { demand: { ...NO_DEMAND, step: {} }, with: (changes) => ({ throttledBy: () => changes }) }
    const { step } = capacity.attachTo(scope).demand
    step.onFreeLane(listener)
    capacity.resumeClaims()
    expect([step.needsFullBatches(), listener.mock.calls.length]).toEqual([needsFull, reports])
  })
})

it('a prefetch has its whole size at once, but grows one by one after a suspension', () => {
  const prefetch = new Prefetch(3)
  const sizes = ['grow', 'suspend', 'grow', 'grow', 'grow', 'grow'].map((change) => {
    prefetch[change]()
    return prefetch.size
  })
  expect(sizes).toEqual([3, 0, 1, 2, 3, 3])
})
