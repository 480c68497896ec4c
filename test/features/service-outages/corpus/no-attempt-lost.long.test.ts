/** Plays each recorded error through `runWorker`. A message has two attempts, so an error that counts makes a dead letter within two seconds. */
import { mergeMap, runWorker } from 'millrace'
import { expect, it } from 'vitest'
import { quiet, stopAt } from '../../../support/pipelines.ts'
import { downUntil, inHours, MINUTE, orders, SECOND } from '../../../support/service-outages/kit.ts'
import { CORPUS, type Entry, HIDDEN_BAD, PAYLOAD } from './corpus.ts'

const MESSAGES = 3
/** A bad message can cause the very same errors. */
const UNRECOGNISED = [
  'amqplib: killed in mid-call',
  "own code: 'failed: ' + status: 429, Retry-After",
  ...["own code: 'failed: ' + status", 'own code: json() first'].flatMap((client) => [
    `${client}: 502 page of a proxy`,
    `${client}: 503 page, Retry-After`,
    `${client}: 504 page of a proxy`,
    `${client}: internal error`,
  ]),
  'supabase: internal error',
]

/** Lets each call fail for two seconds. Returns the entries under which not all messages have ended as expected. */
async function exceptions(entries: readonly Entry[], expected: 'acked' | 'deadLettered'): Promise<string[]> {
  expect(entries.length).toBeGreaterThan(10)
  const found: string[] = []
  for (const { client, what, error } of entries)
    await inHours(async (helpers) => {
      const { queue } = await orders(helpers, 0, { maxDeliveries: 2 })
      await queue.enqueueAll(Array(MESSAGES).fill({ payload: PAYLOAD }))
      const call = downUntil(2 * SECOND, () => Promise.reject(error))
      const options = { signal: stopAt(MINUTE), handleSignals: false, publishReports: false, ...quiet }
      const summary = await runWorker(queue.source({ until: 'idle' }).pipe(mergeMap(call, 2)), options)
      if (summary[expected] !== MESSAGES) found.push(`${client}: ${what}`)
    })
  return found
}

it('at least nine in ten recorded outages cost no attempt', async () => {
  const outages = CORPUS.filter(({ truth }) => ['down', 'busy', 'blip'].includes(truth))
  expect(await exceptions(outages, 'acked')).toEqual(UNRECOGNISED)
  expect(UNRECOGNISED.length / outages.length).toBeLessThan(0.1)
})

it('an expired certificate costs no attempt', async () => {
  const expired = CORPUS.filter(({ what }) => what === 'expired certificate')
  expect(await exceptions(expired, 'acked')).toEqual([])
})

it('no recorded bad message waits as for an outage, unless its client hides the cause', async () => {
  const bad = CORPUS.filter(({ truth }) => truth === 'bad')
  expect(await exceptions(bad, 'deadLettered')).toEqual(HIDDEN_BAD)
})
