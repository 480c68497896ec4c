/**
 * A handler that never waits must not delay the timers of the program.
 */
import { mergeMap, pipe, Queue, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'
import { scaled } from '../../support/scale.ts'

/** Many times `FEW`. A consumer that never lets the loop run handles all of them before the first timer. */
const MESSAGES = scaled(50_000)
const TIMERS = 5
const FEW = 5_000

it('timers and aborts get through while messages are handled without a wait', async () => {
  const queue = new Queue<number>('busy', { backend: memoryBackend() })
  const batch = Array.from({ length: 50_000 }, (_, payload) => ({ payload }))
  for (let stored = 0; stored < MESSAGES; stored += batch.length) await queue.enqueueAll(batch)

  const stop = new AbortController()
  /** How many messages were handled between the time of a timer and its call, for each timer. */
  const late: number[] = []
  let handled = 0
  let handledInTime = 0
  let dueAt = 0
  const wait = () => {
    dueAt = performance.now() + 10
    setTimeout(() => {
      late.push(handled - handledInTime)
      if (late.length < TIMERS) return wait()
      handledInTime = handled
      stop.abort()
    }, 10)
  }
  const handler = () => {
    handled += 1
    if (performance.now() < dueAt) handledInTime = handled
  }

  wait()
  await run(pipe(queue.source(), mergeMap(handler, 8)), { signal: stop.signal })
  expect(late).toHaveLength(TIMERS)
  expect(Math.max(...late)).toBeLessThan(FEW)
  expect(handled - handledInTime).toBeLessThan(FEW)
  await queue.close()
})
