/** Under `outlastOutages`, a long outage repeats little paid work. */
import { flatMapPayload, mergeMap, outlastOutages } from 'millrace'
import { expect, it } from 'vitest'
import { upTo } from '../support/pipelines.js'
import { downUntil, HOUR, inHours, MINUTE, orders, paidStage, runFor, SECOND } from './kit.js'

it('a step probes rarely if its files cannot wait in their lanes, and each probe repeats paid parts', () =>
  inHours(async (helpers) => {
    const [{ queue }, paid] = [await orders(helpers, 6), paidStage()]
    const rows = flatMapPayload(() => upTo(2))
    const flow = queue
      .source({ maxLeaseMs: 20 * SECOND })
      .pipe(outlastOutages(), rows, paid, mergeMap(downUntil(HOUR), 4))
    expect(await runFor(15 * MINUTE, flow)).toMatchObject({ deadLettered: 0 })
    expect(paid.calls).toBeLessThan(200)
  }))
