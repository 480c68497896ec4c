/** Promises that only a clock which the test advances can check exactly. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { VirtualTimeScheduler } from 'rxjs'
import { expect, it } from 'vitest'
import { HandClock } from '../sources/memory/harness.js'
import { turn } from '../support/wait.js'

it('a message that goes back 39 times without a failure keeps its only attempt', async () => {
  const clock = new HandClock()
  const backend = memoryBackend({ scheduler: clock.scheduler })
  await using queue = new Queue<string>('returns', { backend, maxDeliveries: 1 })
  await queue.enqueue('a')
  for (let returns = 0; returns < 39; returns += 1) {
    await (await queue.tryReceive())?.requeue({ countAttempt: false, delayMs: 1 })
    // The longest pause after a return.
    clock.time += 1_000
  }
  const delivery = await queue.tryReceive()
  expect(delivery).toMatchObject({ attempt: 1, deliveryCount: 40 })
  await delivery?.ack()
  expect(await queue.stats()).toMatchObject({ dead: 0, ackedTotal: 1 })
})

it.each([
  ['similar names and ids', { 'a/b': 'c', a: 'b/c' }],
  ['equal ids', { a: 'same', b: 'same' }],
])('messages of the same millisecond stay two on another backend, from queues with %s', async (_, ids) => {
  const backend = memoryBackend({ scheduler: new HandClock().scheduler })
  await using target = new Queue<string>('target', { backend: memoryBackend() })
  for (const [name, id] of Object.entries(ids)) {
    await using queue = new Queue<string>(name, { backend })
    await queue.enqueue(name, { id })
    expect(await (await queue.tryReceive())?.forward(target, name)).toBe('settled')
  }
  expect([await target.tryTake(), await target.tryTake()]).toEqual(Object.keys(ids))
})

it('a receive on a backend that is down from the start rejects at its timeout', async () => {
  const scheduler = new VirtualTimeScheduler(undefined, 300)
  const backend = faultyBackend(memoryBackend({ scheduler }))
  backend.inject({ verb: '*', kind: 'fail-request', times: 1_000 })
  const queue = new Queue<string>('down', { backend })
  let failure: unknown
  queue.receive({ timeoutMs: 300 }).catch((error) => {
    failure = error
  })
  await turn()
  // Runs the timers of the first 300 ms.
  scheduler.flush()
  await turn()
  expect(failure).toMatchObject({ name: 'BackendUnavailableError' })
})
