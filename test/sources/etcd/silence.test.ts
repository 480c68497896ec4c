import { beforeEach, describe, expect, it } from 'vitest'
import { Silence } from '../../../src/sources/etcd/client/silence.ts'
import { HandClock } from '../../support/hand-clock.ts'
import { gate } from '../../support/wait.ts'

let clock: HandClock
let silence: Silence

beforeEach(() => {
  clock = new HandClock()
  silence = new Silence(clock)
})

async function failAfter(ms: number, message = 'DEADLINE_EXCEEDED'): Promise<void> {
  const call = silence.observe(Promise.reject(new Error(message)))
  clock.advance(ms)
  await expect(call).rejects.toThrow(message)
}

function holdsAfter(ms: number): boolean {
  clock.advance(ms)
  return silence.holdsRepeats
}

describe('a silent server', () => {
  it('gets repeats at once for five seconds from the first failed call', async () => {
    for (const ms of [2_000, 3_000]) await failAfter(ms)
    expect([holdsAfter(0), holdsAfter(1)]).toEqual([false, true])
  })

  it('then gets a repeat only 1.4 s after the last call has ended', async () => {
    await failAfter(6_000)
    expect([holdsAfter(1_399), holdsAfter(1)]).toEqual([true, false])
    void silence.observe(gate().promise)
    expect(holdsAfter(60_000)).toBe(true)
  })

  it.each([
    ['an answer', () => silence.observe(Promise.resolve())],
    ['a refusal', () => failAfter(0, 'etcdserver: permission denied')],
  ])('gets repeats at once again after %s', async (_, answer) => {
    await failAfter(6_000)
    await answer()
    expect(holdsAfter(0)).toBe(false)
  })
})
