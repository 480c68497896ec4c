/** A step polls with `RetryAfter` for longer than `maxMs`, and meets several outages. */
import { RetryAfter } from 'millrace'
import { expect, it } from 'vitest'
import { inVirtualTime, wait } from '../../../support/workflow/world.ts'
import { HOUR, MINUTE, now, refused, Service, serve } from './shop.ts'

it.each([
  ['two outages', 1, (minute: number) => minute % 130 < 10],
  ['two outages around one long wait', 120, (minute: number) => minute % 130 < 10],
  ['outages that add up to more than maxMs', 1, (minute: number) => minute % 50 < 18],
])('a step that polls for three hours outlasts %s', (_, pollMinutes, isDown) =>
  inVirtualTime(async (world) => {
    function poll() {
      if (isDown(now() / MINUTE)) throw refused()
      if (now() < 3 * HOUR) throw new RetryAfter(pollMinutes * MINUTE)
    }
    const { flow } = serve(world, (run) => run.do('poll', poll), { outlastOutages: { maxMs: HOUR } })
    await flow.start(null, { id: 'r' })
    expect(await flow.outcome('r')).toEqual({ state: 'done' })
  }),
)

it('the second outage of a polling step has its own start, and ends at maxMs', () =>
  inVirtualTime(async (world) => {
    const service = new Service(() => (service.calls > 1 && now() < 3 * MINUTE ? new RetryAfter(MINUTE) : refused()))
    const { flow, failures } = serve(world, (run) => run.do('poll', service.call), {
      outlastOutages: { maxMs: MINUTE },
    })
    await flow.start(null, { id: 'r' })
    await wait(3.9 * MINUTE)
    const since = failures.at(-1)?.outage?.since
    expect(since).toBeGreaterThan(3 * MINUTE)
    expect(await flow.status('r')).toMatchObject({ outage: { since } })
    expect(await flow.outcome('r', { timeoutMs: 30_000 })).toMatchObject({ state: 'failed' })
  }))
