/** What a pause holds back, and which waits an operator can end. `../../../workflow/cases/operating.ts` has the rules for each store. */
import { RetryAfter } from 'millrace'
import { expect, it } from 'vitest'
import { inVirtualTime, range, wait } from '../../../support/workflow/world.ts'
import { HOUR, MINUTE, now, Service, serve } from './shop.ts'

it.each(['cancel', 'timeout'])('after a %s during a pause, a run begins only its undo', (how) =>
  inVirtualTime(async (world) => {
    const { note, log } = world
    const { flow } = serve(world, async (run) => {
      run.undo('refund', note('refund'))
      await run.do('charge', () => wait(MINUTE).then(note('charge')))
      await run.do('ship', note('ship'))
    })
    await flow.start(null, { id: 'r', ...(how === 'timeout' && { timeoutMs: 2 * MINUTE }) })
    await wait(1_000).then(() => flow.pause())
    await wait(2 * MINUTE)
    if (how === 'cancel') await flow.cancel('r')
    await wait(MINUTE)
    expect(log).toEqual(['charge'])
    await flow.resume()
    expect([(await flow.outcome('r', { timeoutMs: 100 })).state, log]).toEqual(['cancelled', ['charge', 'refund']])
  }),
)

it('a pause outlasts a deploy, makes no probe, and keeps a value that came in time', () =>
  inVirtualTime(async (world) => {
    const service = new Service()
    const { flow, redeploy } = serve(world, (run) =>
      Promise.all([run.do('save', service.call), run.waitFor('approval', { timeoutMs: MINUTE })]),
    )
    await flow.start(null, { id: 'r' })
    await wait(10).then(() => flow.pause())
    await wait(30_000).then(() => flow.send('r', 'approval', 'yes'))
    await redeploy().then(() => wait(5 * MINUTE))
    expect(service.calls).toBe(1)
    service.isDown = false
    await flow.resume()
    expect(await flow.outcome('r')).toEqual({ state: 'done', result: [1, 'yes'] })
  }))

it('a pause uses up no rate', () =>
  inVirtualTime(async (world) => {
    const { flow } = serve(world, async () => null, {}, { rate: { limit: 1, perMs: HOUR } })
    await wait(10).then(() => flow.pause())
    await flow.start(null, { id: 'r' })
    await wait(5 * MINUTE).then(() => flow.resume())
    expect((await flow.outcome('r', { timeoutMs: 1_000 })).state).toBe('done')
  }))

it('retry and resume shorten neither a sleep nor the delay after a failed attempt', () =>
  inVirtualTime(async (world) => {
    const service = new Service(() => (service.calls === 1 ? new RetryAfter(1) : new Error('bug')))
    const { flow } = serve(world, (run) =>
      Promise.race([run.do('save', service.call, { retry: () => HOUR }), run.sleep('rest', MINUTE)]),
    )
    await flow.start(null, { id: 'r' })
    await wait(1_000).then(() => flow.retry('r'))
    expect(await flow.resume()).toEqual({ woken: 0 })
    await flow.outcome('r')
    expect([service.calls, now()]).toEqual([2, MINUTE])
  }))

it('resume wakes more runs than one call stores', () =>
  inVirtualTime(async (world) => {
    const service = new Service()
    const { flow } = serve(world, (run) => run.do('save', service.call))
    for (const _ of range(1_100)) await flow.start(null)
    await wait(100)
    service.isDown = false
    expect(await flow.resume()).toEqual({ woken: 1_100 })
    await wait(500)
    expect(service.calls).toBe(2_200)
  }))
