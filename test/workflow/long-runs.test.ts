/** What runs with a large history cost a worker, and a reader. */
import type { Run } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { inVirtualTime, range, viewOf, wait } from '../support/workflow/world.ts'

const RESULT = 'x'.repeat(20_000)
const IDS = range(5).map(String)

describe('with a cache that is smaller than one run', () => {
  /** Plays five runs of six steps. Returns how often the worker has called the function. */
  async function countCalls({ flow, deploy }, round: (run: Run) => Promise<unknown>, maxCachedBytes = 10_000) {
    const agents = flow()
    let calls = 0
    const agent = async (run: Run) => {
      calls += 1
      for (const _ of range(6)) await round(run)
    }
    deploy(agents, agent, { maxCachedBytes })
    for (const id of IDS) await agents.start(null, { id }).then(() => wait(100))
    for (const id of IDS) expect(await agents.outcome(id)).toMatchObject({ state: 'done' })
    return calls
  }
  const ask = (run: Run) => run.do('ask', () => wait(1_000).then(() => RESULT))

  it('a run is not replayed while its callbacks keep it in memory', () =>
    inVirtualTime(async (world) => expect(await countCalls(world, ask)).toBe(5)))

  it('a sleeping run is evicted, and replayed after each sleep', () =>
    inVirtualTime(async (world) => {
      const round = (run: Run) => run.do('ask', () => RESULT).then(() => run.sleep('rest', 1_000))
      // Only the latest run stays in memory. When the last run wakes for the last time, the others have ended, and it may still be there.
      expect(await countCalls(world, round)).toBeGreaterThanOrEqual(5 + 5 * 6 - 1)
    }))

  it('a maxCachedBytes of 0 still replays each run at each step', () =>
    inVirtualTime(async (world) => expect(await countCalls(world, ask, 0)).toBeGreaterThanOrEqual(5 + 5 * 6)))
})

it('status reads little more than the results that it returns', () =>
  inVirtualTime(async ({ flow, backend }) => {
    let readBytes = 0
    const measured = viewOf(backend, async (verb, call) => {
      const reply = await call()
      if (verb === 'read') for (const bytes of reply) readBytes += bytes?.byteLength ?? 0
      return reply
    })
    const agent = async (run: Run) => {
      for (const _ of range(50)) await run.do('ask', () => RESULT)
    }
    const agents = flow(agent, { backend: measured })
    await agents.start(null, { id: 'r' })
    await agents.outcome('r')

    readBytes = 0
    const { steps } = await agents.status('r')
    expect(steps.map(({ end }) => end.result)).toEqual(Array(50).fill(RESULT))
    expect(readBytes).toBeGreaterThan(50 * RESULT.length)
    expect(readBytes).toBeLessThan(1.05 * 50 * RESULT.length)
  }))
