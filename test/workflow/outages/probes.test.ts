/** How the probes of a service that hangs share the lanes with other work. */
import type { Run } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { aborted, all, inVirtualTime, range, wait } from '../world.js'
import { MINUTE, now, Service, serve } from './shop.js'

const TIMEOUT_MS = 30_000

describe.each([
  ['without limits', {}],
  ['with turns', { perKey: { concurrency: 1_000 } }],
])('a workflow %s', { tags: 'slow' }, (_, limits) => {
  it('begins an undo and a healthy run in the next free lane, while a step hangs', () =>
    inVirtualTime(async (world) => {
      async function order(run: Run, ships: boolean) {
        run.undo('refund', () => wait(100))
        await run.do('charge', () => wait(100))
        if (ships) await run.do('ship', ({ signal }) => aborted(signal), { timeoutMs: TIMEOUT_MS })
      }
      const { flow } = serve(world, order, { concurrency: 4 }, limits)
      for (const n of range(24)) await flow.start(true, { id: `r${n}`, key: 'k' }).then(() => wait(12_000))
      const from = now()
      await flow.cancel('r12')
      await flow.start(false, { id: 'healthy', key: 'k' })
      const ends = await Promise.all([flow.outcome('r12'), flow.outcome('healthy')])
      expect(ends).toMatchObject([{ state: 'cancelled' }, { state: 'done' }])
      expect(now() - from).toBeLessThan(TIMEOUT_MS)
    }))

  it.each([1, 2, 4])('finishes the runs of an outage although a backlog fills all %i lanes', (concurrency) =>
    inVirtualTime(async (world) => {
      const service = new Service()
      const work = (run: Run, saves: boolean) =>
        saves ? run.do('save', service.call) : run.do('go', () => wait(4_000))
      const { flow } = serve(world, work, { concurrency }, limits)
      for (const _ of range(10)) await flow.start(true, { key: 'k' })
      void wait(20_000).then(() => Object.assign(service, { isDown: false }))
      await wait(1_000)
      expect(await all(flow.list({ outage: true }))).toHaveLength(10)
      while (now() < 1.25 * MINUTE) await flow.start(false, { key: 'k' }).then(() => wait(2_900 / concurrency))
      expect(await all(flow.list({ outage: true }))).toEqual([])
    }),
  )
})
