/** The effect of `queue.retry` on the consumer that holds the message. The conformance suite has its effect in the store. */
import {
  batch,
  consume,
  type Delivery,
  InvalidOptionError,
  mergeMap,
  pipe,
  Queue,
  run,
  UnsupportedError,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { frames } from '../support/marbles/handlers.ts'

const forEver = () => new Promise<never>(() => {})

it('ends the claim at once, and gives the only lane of a hung handler back after the grace', () =>
  marbles(async ({ testQueue, expectSubscriptions }) => {
    const hung = ' ^---!'
    const again = '--------^-!'

    const queue = testQueue('a')
    const handle = ({ deliveryCount }: Delivery<string>) => (deliveryCount === 1 ? forEver() : frames(2))
    const running = consume(queue.source({ until: 'idle', graceMs: 4 }), handle)

    expectSubscriptions(queue.claimsOf('a')).toBe([hung, again])
    await frames(4)
    expect(await queue.retry('a')).toBe('reclaimed')
    await running
  }))

it('takes one member from a hung batch, and frees the lane when it has taken all', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('(ab)')
    const batches: (readonly Delivery<string>[])[] = []
    const handle = (members: readonly Delivery<string>[]) => (batches.push(members) === 1 ? forEver() : undefined)
    const source = queue.source({ until: 'idle', graceMs: 4 })
    const running = run(pipe(source, batch({ size: 2, withinMs: 1 }), mergeMap(handle, 1)))
    await frames(2)
    await queue.retry('a')
    await frames(10)
    expect(batches.map((members) => members.map(({ signal }) => signal.aborted))).toEqual([[true, false]])
    await queue.retry('b')
    await running
    expect(await queue.stats()).toMatchObject({ ackedTotal: 2, claimed: 0 })
  }))

it('aborts a delivery whose claim was still on its way', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a', undefined, { latencies: { claim: { reply: 4 } } })
    const receiving = queue.receive()
    await frames(2)
    expect(await queue.retry('a')).toBe('reclaimed')
    const delivery = await receiving
    await frames(1)
    expect(delivery?.signal.aborted).toBe(true)
  }))

it('refuses a bad id before any call, and a driver without the verb', async () => {
  const backend = faultyBackend(memoryBackend())
  const open: typeof backend.open = (name, owner) => {
    const { retry: _, ...driver } = backend.open(name, owner)
    return driver
  }
  await using queue = new Queue('q', { backend: { ...backend, open } })
  await expect(queue.retry('')).rejects.toThrow(InvalidOptionError)
  expect(backend.calls).toEqual([])
  await expect(queue.retry('a')).rejects.toThrow(new UnsupportedError('memory', 'retry'))
})
