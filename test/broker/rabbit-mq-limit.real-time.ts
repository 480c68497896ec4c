/** The `delivery-limit` of a quorum queue deletes no message. */
import { consume, type Delivery, RetryAfter } from 'millrace'
import { describe, expect, it, vi } from 'vitest'
import { memoryQueue } from '../support/queues.ts'
import { type Connection, declareQueue } from './rabbit-mq-queue.ts'

const QUORUM = { 'x-queue-type': 'quorum' }
const fails = () => Promise.reject(new Error('no'))
const quietly = { retry: () => 1, onFailure: () => {} }

export function heedsDeliveryLimit(connection: Connection, major: number): void {
  const declare = declareQueue.bind(undefined, connection)

  describe('the delivery limit of a quorum queue', () => {
    /** RabbitMQ 4 has this limit by default. */
    const limited = major >= 4 ? QUORUM : { ...QUORUM, 'x-delivery-limit': 20 }
    const told = { deliveryLimit: major >= 4 ? undefined : 20 }

    it.each([
      ['RetryAfter', () => Promise.reject(new RetryAfter(1)), 1],
      ['a requeue that counts no attempt', ({ requeue }) => requeue({ countAttempt: false }), 11],
    ])('outlasts 25 waits by %s', async (_, wait, lastAttempt) => {
      const { sourceOf } = await declare(['1'], limited)
      const attempts: number[] = []
      const work = (delivery: Delivery<number>) => attempts.push(delivery.attempt) <= 25 && wait(delivery)
      const summary = await consume(sourceOf({ until: 'empty' }, told), work, {
        deadLetter: { to: memoryQueue().queue },
      })
      expect(summary).toMatchObject({ acked: 1 })
      expect(attempts.at(-1)).toBe(lastAttempt)
    })

    it('lets deadLetter({ to }) move a failing message in time', async () => {
      const { sourceOf } = await declare(['1'], limited)
      const to = memoryQueue().queue
      const summary = await consume(sourceOf({ until: 'empty' }, told), fails, { ...quietly, deadLetter: { to } })
      expect([summary.requeued, await to.tryTake()]).toEqual([19, 1])
    })

    it('is refused before the first delivery, if the program names no place for the message', async () => {
      const { name, channel, sourceOf, pushes } = await declare(['1'], limited)
      await expect(consume(sourceOf({}, told), fails)).rejects.toThrow(
        /discards a message .* after 21 deliveries.*'reject'/,
      )
      expect(pushes).not.toHaveBeenCalled()
      expect(await channel.get(name)).toMatchObject({ fields: { redelivered: false } })
    })

    it.each([
      ['a classic queue', {}, {}, undefined],
      ['an auto-delete queue', {}, { autoDelete: true }, undefined],
      ['a quorum queue without a limit', major >= 4 ? { ...QUORUM, 'x-delivery-limit': -1 } : QUORUM, {}, -1],
    ])('does not concern %s', async (_, args, declared, deliveryLimit) => {
      const { sourceOf, warnings } = await declare(['1'], args, declared)
      const work = ({ attempt }: Delivery<number>) => attempt < 25 && fails()
      const summary = await consume(sourceOf({ until: 'empty' }, { deliveryLimit }), work, quietly)
      expect([summary, warnings]).toMatchObject([{ acked: 1, requeued: 24 }, []])
    })

    it('still sends a failing message to the dead letter exchange', async () => {
      const dead = await declare([])
      const exchange = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': dead.name }
      const { sourceOf } = await declare(['1'], { ...QUORUM, 'x-delivery-limit': 2, ...exchange })
      await consume(sourceOf({ until: 'empty' }, { ...told, deadLetters: 'reject' }), fails, quietly)
      const work = vi.fn(({ raw }) => raw.properties.headers['x-death'][0].reason)
      await consume(dead.sourceOf({ until: 'empty' }), work)
      expect(work).toHaveReturnedWith('delivery_limit')
    })
  })
}
