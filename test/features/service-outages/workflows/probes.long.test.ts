/** How the probes of a service that hangs share the lanes with other work. */
import type { Run } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { aborted, all, inVirtualTime, range, wait } from '../../../support/workflow/world.ts'
import { MINUTE, now, refused, Service, serve } from './shop.ts'

const TIMEOUT_MS = 30_000

describe.each([
  ['without limits', {}],
  ['with turns', { perKey: { concurrency: 1_000 } }],
])('a workflow %s', (_, limits) => {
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

  it('probes beside a backlog, while an earlier probe has turned into a long call', () =>
    inVirtualTime(async (world) => {
      const failed = new Set<string>()
      const call = (run: Run, ms: number) =>
        run.do('call', ({ signal }) => {
          if (ms === 4_000 || failed.has(run.id)) return Promise.race([wait(ms), aborted(signal)])
          failed.add(run.id)
          return wait(2_000).then(() => Promise.reject(refused()))
        })
      const { flow } = serve(world, call, { concurrency: 2 }, limits)
      await flow.start(10 * MINUTE, { key: 'k' })
      await wait(8_000)
      await flow.start(100, { id: 'short', key: 'k' })
      for (const _ of range(30)) await flow.start(4_000, { key: 'k' })
      await wait(MINUTE)
      expect(await flow.outcome('short', { timeoutMs: 0 })).toMatchObject({ state: 'done' })
    }))

  it('keeps the turn of runs that have met one quick refusal, beside the backlog of another key', () =>
    inVirtualTime(async (world) => {
      const failed = new Set<string>()
      const work = (run: Run, isRefused: boolean) =>
        run.do('call', () => {
          if (!isRefused || failed.has(run.id)) return wait(4_000)
          failed.add(run.id)
          throw refused()
        })
      const { flow } = serve(world, work, { concurrency: 4 }, limits)
      for (const _ of range(60)) await flow.start(false, { key: 'bulk' })
      for (const n of range(12)) await flow.start(true, { id: `r${n}`, key: `tenant ${n}` })
      await Promise.all(range(12).map((n) => flow.outcome(`r${n}`)))
      expect(now()).toBeLessThan(30_000)
    }))

  it.each([
    [1, 0],
    [2, 1_000],
    [4, 1_000],
  ])('finishes the runs of an outage although a backlog fills all %i lanes', (concurrency, hangMs) =>
    inVirtualTime(async (world) => {
      const service = new Service()
      const work = (run: Run, saves: boolean) =>
        saves
          ? run.do('save', (call) => wait(service.isDown ? hangMs : 0).then(() => service.call(call)))
          : run.do('go', () => wait(4_000))
      const { flow } = serve(world, work, { concurrency }, limits)
      for (const _ of range(10)) await flow.start(true, { key: 'k' })
      void wait(20_000).then(() => Object.assign(service, { isDown: false }))
      await wait(19_000)
      expect(await all(flow.list({ outage: true }))).toHaveLength(10)
      while (now() < 1.25 * MINUTE) await flow.start(false, { key: 'k' }).then(() => wait(2_900 / concurrency))
      expect(await all(flow.list({ outage: true }))).toEqual([])
    }),
  )
})
