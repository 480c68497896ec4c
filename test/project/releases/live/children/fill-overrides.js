/**
 * Leaves settings that an operator has changed, the counts behind the buttons and a large result, on any release from c01d74d9 on.
 * `stores/overrides.ts` goes on from there.
 */
import { CENTURY_MS } from './shop.js'

const rate = (limit, perKey = false) => ({ rate: { limit, perMs: CENTURY_MS, perKey } })

/** For each queue, the options of the code and the changes of the operator. */
export const OVERRIDDEN = {
  'lifted-dead': [{ retention: { maxDead: 2, deadMs: 1 } }, { retention: { maxDead: null, deadMs: null } }],
  'lifted-history': [{ history: { maxBytes: 1 } }, { history: { maxBytes: null } }],
  'lifted-key': [{ perKey: { maxLength: 6 } }, { perKey: { maxLength: null } }],
  'lifted-rate': [rate(1), { rate: null }],
  'lowered-rate': [rate(5), rate(2)],
  'raised-key-rate': [rate(1, true), rate(3, true)],
}
export const LARGE_RESULT = 'x'.repeat(2_500)

export async function fillOverrides({ Queue }, backend) {
  for (const [name, [declared, configured]] of Object.entries(OVERRIDDEN)) {
    if (declared.history && !backend.features.history) continue
    // So `overrides` precedes the setting in the stored JSON.
    await new Queue(name, { backend }).configure({ maxDeliveries: 7 })
    const queue = new Queue(name, { backend, ...declared })
    await queue.configure(configured)
    await queue.enqueueAll(Array.from({ length: 6 }, (_, payload) => ({ payload, key: 'k' })))
    await queue.take()
  }

  const counted = new Queue('counted', { backend, retention: { outcomesMs: CENTURY_MS }, perKey: {} })
  for (const id of ['given up', 'waits']) {
    await counted.enqueue(id, { id })
    await (await counted.receive()).requeue({ delayMs: CENTURY_MS, reason: 'broken' })
  }
  await counted.retries.deadLetterAll(({ id }) => id === 'given up')
  await counted.enqueue('large', { id: 'large' })
  await (await counted.receive()).ack(LARGE_RESULT)
  await counted.pause({ key: 'paused' })
}
