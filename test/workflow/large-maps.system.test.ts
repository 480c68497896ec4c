import { describe, expect, it } from 'vitest'
import { inVirtualTime, range } from './world.js'

describe('a run refuses', () => {
  it('to send more than one large map in a turn, and sends the next in the turn after', () =>
    inVirtualTime(async ({ task, play }) => {
      const length = task<string, number>(({ payload }) => payload.length)
      const inputs = Array(20).fill('x'.repeat(1e6))
      const { result } = await play((run) => Promise.all(['a', 'b', 'c'].map((name) => run.map(name, length, inputs))))
      expect(result?.flat()).toEqual(Array(60).fill(1e6))
    }))

  it('the results of a map beyond 32 MiB', () =>
    inVirtualTime(async ({ task, play }) => {
      const large = task<number, string>(() => 'x'.repeat(1e6))
      expect((await play((run) => run.map('a', large, range(40)))).reason).toContain('more than 32 MiB')
    }))
})
