import { batch, type Delivery, mergeMap, outlastOutages, pipe, RetryAfter } from 'millrace'
import { expect, it } from 'vitest'
import { inHours, MINUTE, orders, refused, runFor, SECOND } from '../../support/service-outages/kit.ts'

it('when each key of a failed batch gets its own call, the RetryAfter of one cools no other', () =>
  inHours(async (helpers) => {
    const { queue, seen } = await orders(helpers, 3, { perKey: {} }, (payload) => ['limited', 'down', 'well'][payload])
    const save = (members: readonly Delivery<number>[]) => {
      if (members.some(({ key }) => key === 'down')) throw refused()
      if (members.some(({ key }) => key === 'limited')) throw new RetryAfter(MINUTE)
    }
    await runFor(SECOND, pipe(queue.source(), outlastOutages(), batch({ size: 3, withinMs: 10 }), mergeMap(save, 2)))
    expect(seen.acks).toEqual(['2'])
  }))
