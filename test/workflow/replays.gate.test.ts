/** A worker keeps the function of a run between activations, in whichever order the store's answers arrive. */
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { on, range, viewOf, wait } from '../support/workflow/world.ts'
import { callsOfFanOut } from './fan-out.ts'

it('a fan-out of 100 steps calls its function once, also in a busy store in memory', () =>
  on(memoryBackend(), async (world) => expect(await callsOfFanOut(world, 100)).toBe(1)))

it('300 steps in a row call their function once', () =>
  on(memoryBackend(), async ({ play, twice }) => {
    const double = twice()
    let calls = 0
    await play(async (run) => {
      calls += 1
      for (const n of range(300)) await run.step('double', double, n)
    })
    expect(calls).toBe(1)
  }))

it('a run needs no replay if the claim of its next message overtakes the answer to its last ack', () =>
  marbles(() => {
    const slowAcks = viewOf(memoryBackend(), async (verb, call) => {
      const answer = await call()
      if (verb === 'settle') await wait(5)
      return answer
    })
    return on(slowAcks, async (world) => expect(await callsOfFanOut(world, 5)).toBe(1))
  }))
