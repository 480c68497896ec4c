/** The store answers a settlement, and refuses it. */
import { BackendError, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'

it('a settlement that the store refuses leaves the message claimed', async () => {
  const { queue, backend } = memoryQueue()
  await queue.enqueue('a')
  const delivery = await queue.receive()
  backend.inject({ verb: 'settle', kind: 'fail-request', error: new BackendError('out of memory') })
  await expect(delivery?.ack()).rejects.toThrow('out of memory')
  await expectStats(queue, { claimed: 1 })
  expect(delivery?.signal.aborted).toBe(false)
  expect(delivery?.settled).toBe(false)
  expect(await delivery?.ack()).toBe('settled')
})

it('a lane goes on when the store refuses the ack and the requeue of its message', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('', undefined, { leaseMs: 400 })
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    queue.backend.inject({ verb: 'settle', kind: 'fail-request', times: 2, error: new BackendError('out of room') })
    const seen: string[] = []
    const source = queue.source()
    const running = run(
      pipe(
        source,
        mergeMap(({ payload, attempt }) => void seen.push(`${payload}${attempt}`), 1),
      ),
    )
    await frames(1_000)
    expect(seen).toEqual(['a1', 'b1', 'a2'])
    expect((await queue.stats()).ackedTotal).toBe(2)
    await source.stop()
    expect(await running).toMatchObject({ acked: 2, lost: 1, abandoned: 0 })
  }))

it.each(['take', 'autoAck'])('a taken message is never delivered again, although its ack was refused (%s)', (way) =>
  onFakeClock(async () => {
    const { queue, backend } = memoryQueue({ leaseMs: 80 })
    await queue.enqueue('a')
    backend.inject({ verb: 'settle', kind: 'fail-request', error: new BackendError('out of room') })
    if (way === 'take') expect(await queue.take()).toBe('a')
    else for await (const { payload } of queue.source({ autoAck: true })) if (payload === 'a') break
    await pass(80)
    await expectStats(queue, { droppedTotal: 1 })
    expect(await queue.tryReceive()).toBeUndefined()
  }),
)
