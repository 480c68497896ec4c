import { memoryBackend } from 'millrace/memory'
import { Task, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { onFakeClock } from '../support/fake-clock.ts'

it('a run fails with the last error of a step whose retry an operator has given up', () =>
  onFakeClock(async () => {
    const backend = memoryBackend()
    const [charge, order] = [new Task('charge', { backend }), new Workflow('order', { backend })]
    const stop = new AbortController()
    const working = order.work((run) => run.step('charge', charge, 1), { signal: stop.signal, onFailure() {} })
    await order.start(null, { id: 'r' })
    await (await charge.receive()).requeue({ delayMs: 86_400_000, reason: 'declined' })

    expect(await charge.retries.deadLetterAll()).toBe(1)
    const outcome = await order.outcome('r', { timeoutMs: 600_000 })
    expect(outcome).toMatchObject({ state: 'failed', reason: expect.stringContaining('declined') })
    stop.abort()
    await working
    await backend.close()
  }))
