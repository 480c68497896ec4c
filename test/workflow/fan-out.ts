import { expect } from 'vitest'
import { range, type World } from '../support/workflow/world.ts'

/** Plays a run that awaits so many steps at once, whose worker has 100 lanes. Fulfils with the calls of its function. */
export async function callsOfFanOut({ task, flow, quiet }: World, steps: number): Promise<number> {
  const [echo, done] = [task<number, number>(), new AbortController()]
  const working = echo.work(({ payload }) => payload, { ...quiet, concurrency: 100, signal: done.signal })
  let calls = 0
  const order = flow((run) => {
    calls += 1
    return Promise.all(range(steps).map((n) => run.step(`echo-${n}`, echo, n)))
  })
  await order.start(null, { id: 'r' })
  expect(await order.outcome('r')).toMatchObject({ result: range(steps) })
  done.abort()
  await working
  return calls
}
