import { expect, it } from 'vitest'
import { semaphore } from '../../src/diagnosis/store/semaphore.ts'

it('runs so many at once, and frees the permit of a failure too', async () => {
  const withPermit = semaphore(2)
  const seen: number[] = []
  let running = 0
  async function fail() {
    seen.push(++running)
    await new Promise(setImmediate)
    running -= 1
    throw new Error('down')
  }
  for (const _ of [1, 2]) await Promise.allSettled([1, 2, 3, 4, 5].map(() => withPermit(fail)))
  expect([seen.length, Math.max(...seen)]).toEqual([10, 2])
})
