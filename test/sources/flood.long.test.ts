import { Queue } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { nextNow } from '../../conformance/steps.ts'
import { range } from '../../conformance/wait.ts'
import { STORES } from '../support/differential/stores.ts'
import { scaled } from '../support/scale.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const FLOOD = scaled(2_000)

it.each(['memory', 'sqlite', 'redis'] as const)(
  `%s serves each of 50 keys with one message within 102 claims, while another key has ${FLOOD}`,
  async (name) => {
    const store = await STORES[name]()
    onTestFinished(async () => void (await store.stop()))
    const queue = new Queue<number>('shared', { backend: store.client(), perKey: {} })
    onTestFinished(async () => void (await queue.close()))
    for (const _ of range(FLOOD / 1_000))
      await queue.enqueueAll(range(1_000).map((payload) => ({ payload, key: 'flood' })))
    for (const _ of range(500)) await (await nextNow(queue)).ack()
    await queue.enqueueAll(range(50).map((payload) => ({ payload, key: `small ${payload}` })))
    const served = new Set<string | undefined>()
    for (const _ of range(102)) {
      const delivery = await nextNow(queue)
      served.add(delivery.key)
      await delivery.ack()
    }
    expect(served.size).toBe(51)
  },
)
