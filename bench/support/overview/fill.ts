/** Fills a store with queues that are all in trouble, so that the server must read the details of each. */
import { type Backend, Queue } from 'millrace'

export interface Size {
  readonly queues: number
  readonly messagesEach: number
}

const HOUR_MS = 3_600_000
const PAYLOAD = { text: 'x'.repeat(189) }
const BATCH = 500
/** As many as a diagnosis reads. */
const FAILED = 25
const CLAIMED = 10

/** No queue has a worker. Every second one also has old claims, dead letters and messages that wait for a retry. */
export async function fill(backend: Backend, { queues, messagesEach }: Size): Promise<void> {
  for (let index = 0; index < queues; index += 1) {
    const queue = new Queue(`queue-${index}`, { backend })
    for (let at = 0; at < messagesEach; at += BATCH)
      await queue.enqueueAll(Array.from({ length: Math.min(BATCH, messagesEach - at) }, () => ({ payload: PAYLOAD })))
    if (index % 2 === 0) await fail(backend, queue.name)
  }
}

/** Uses the driver, because a consumer would release its claims when the backend closes. */
async function fail(backend: Backend, name: string): Promise<void> {
  const driver = backend.open(name, { close: async () => {} })
  const tokenOf = (seq: number) => ({ session: `bench-${name}`, seq, floor: seq })
  const request = { max: 2 * FAILED + CLAIMED, leaseMs: HOUR_MS, take: false, consumer: 'worker' }
  const { claims } = await driver.claim({ ...request, token: tokenOf(1) })
  const commands = claims.slice(CLAIMED).map(({ id, token }, index) => {
    const claim = { id, token, reason: `Error: order ${id} timed out after ${index} ms` }
    if (index < FAILED) return { ...claim, kind: 'dead-letter' as const }
    return { ...claim, kind: 'requeue' as const, delayMs: HOUR_MS, countAttempt: true }
  })
  await driver.settle(commands, tokenOf(2))
}
