import { expect, it } from 'vitest'
import { slots } from '../../src/diagnosis/store/slots.js'

it('runs so many at once, and frees the slot of a failure too', async () => {
  const inSlot = slots(2)
  const seen: number[] = []
  let running = 0
  async function fail() {
    seen.push(++running)
    await new Promise(setImmediate)
    running -= 1
    throw new Error('down')
  }
  for (const _ of [1, 2]) await Promise.allSettled([1, 2, 3, 4, 5].map(() => inSlot(fail)))
  expect([seen.length, Math.max(...seen)]).toEqual([10, 2])
})
