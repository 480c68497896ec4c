/** Leaves a store as workers do after the calls of some keys have met an outage. */
import type { Queue } from 'millrace'
import { openQueueOf } from '../../../src/engine/store/open-queue.ts'
import { outageLine } from '../../../src/engine/store/stored-wait.ts'

const HOUR = 3_600_000

/** Each key gets three messages. The first key has failed for three hours, and each other for a little less. */
export async function failKeys(queue: Queue, keys: readonly string[], error: string): Promise<void> {
  for (const [index, key] of keys.entries()) {
    await queue.enqueueAll([1, 2, 3].map((payload) => ({ payload, key })))
    const { id, token } = (await queue.receive()).held.claim
    const outage = { ms: 3 * HOUR - 60_000 * index, calls: 1, key: { error, isNew: true, probeMs: HOUR } }
    const command = { id, token, kind: 'requeue', delayMs: HOUR, countAttempt: false, isWait: true, outage } as const
    await openQueueOf(queue).request((driver, request) => driver.settle([command], request))
  }
}

/** Lets the next message wait for an hour without an attempt, as a worker does whose call has met an outage. */
export async function waitOutOutage(queue: Queue, error: string): Promise<void> {
  const delivery = await queue.receive()
  delivery.log(outageLine({ step: 'handler', ms: HOUR, error }))
  await delivery.requeue({ delayMs: HOUR, countAttempt: false })
}
