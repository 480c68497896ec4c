/**
 * Implements the `Broker` interface on top of an in-memory test queue. `test-queue.ts` uses it for the `broker` option,
 * so that marble tests and `cancelSweep` can run a `brokerSource`, and still observe its claims in the store.
 */
import type { Broker, DeliveryLimit } from '../../broker/broker.ts'
import type { Claim, ClaimReply } from '../../contract/driver/driver.ts'
import { SettlementUnknownError } from '../../contract/errors/errors.ts'
import { Alarm } from '../../contract/runtime/clock.ts'
import { onAbort } from '../../engine/async/signals.ts'
import { ACK, type Command, RELEASE } from '../../engine/claim/commands.ts'
import type { OpenQueue } from '../../engine/store/open-queue.ts'

interface QueueBrokerOptions {
  readonly limit?: DeliveryLimit | undefined
  readonly onDeleted?: (id: string) => void
}

export function queueBroker<T>(queue: OpenQueue<T>, { limit, onDeleted }: QueueBrokerOptions = {}): Broker<Claim> {
  const { clock } = queue
  const lastDelivery = limit?.deliveries ?? Number.POSITIVE_INFINITY
  const claim = (max: number, leaseMs: number): Promise<ClaimReply> =>
    queue.request((driver, token) => driver.claim({ token, max, leaseMs, take: false, consumer: 'broker' }))
  const settle = async ({ id, token }: Claim, command: Command): Promise<boolean> =>
    (await queue.settlements.settle({ ...command, id, token }).catch(asOutage)).state !== 'stale'

  /**
   * Simulates the broker's delivery limit for a message that has had its last delivery: the message becomes a dead
   * letter if `keepsMessage` is set, and is otherwise deleted. Deleting works by cancelling the message, which the
   * store then removes when its claim ends.
   */
  async function giveUp(receipt: Claim, command: Command): Promise<boolean> {
    const reason = `the broker has delivered the message ${lastDelivery} times`
    if (limit?.keepsMessage) return settle(receipt, { kind: 'dead-letter', reason })
    await queue.request((driver, token) => driver.cancel(receipt.id, token))
    onDeleted?.(receipt.id)
    return settle(receipt, command)
  }

  /**
   * Removes the claimed messages that are past the delivery limit. That happens if the lease of a message's last
   * delivery has expired.
   */
  async function withinLimit(claims: readonly Claim[]): Promise<readonly Claim[]> {
    await Promise.all(claims.map((each) => each.deliveryCount > lastDelivery && giveUp(each, RELEASE)))
    return claims.filter(({ deliveryCount }) => deliveryCount <= lastDelivery)
  }

  /**
   * Claims once. If the queue is empty, waits until a message may be available, `endsAt` is reached or the signal
   * aborts, and then returns no claims.
   */
  async function claimOrWait(
    max: number,
    leaseMs: number,
    endsAt: number,
    signal: AbortSignal,
  ): Promise<readonly Claim[]> {
    const { promise: woken, resolve: wake } = Promise.withResolvers<void>()
    const hints = queue.driver.arrivals().subscribe((hint) => ['ready', 'due'].includes(hint.kind) && wake())
    const forgetSignal = onAbort(signal, wake)
    const alarm = new Alarm(clock, () => wake(), { upkeep: 'store' })
    try {
      const { claims, nextDueMs = Number.POSITIVE_INFINITY } = await claim(max, leaseMs)
      alarm.setTo(Math.min(endsAt, clock.now() + nextDueMs))
      if (claims.length === 0 && clock.now() < endsAt) await woken
      return limit ? await withinLimit(claims) : claims
    } finally {
      hints.unsubscribe()
      forgetSignal()
      alarm.stop()
    }
  }

  return {
    async receive(max, { leaseMs, waitMs, signal }) {
      const endsAt = clock.now() + waitMs
      let claims: readonly Claim[]
      do claims = await claimOrWait(max, leaseMs, endsAt, signal)
      while (claims.length === 0 && clock.now() < endsAt && !signal.aborted)
      return claims.map((receipt) => ({ ...receipt, receipt }))
    },
    ack: (receipt) => settle(receipt, ACK),
    release(receipt, delayMs) {
      const command: Command = delayMs > 0 ? { kind: 'requeue', delayMs, countAttempt: true } : RELEASE
      return (receipt.deliveryCount < lastDelivery ? settle : giveUp)(receipt, command)
    },
    deliveryLimit: () => limit,
    deadLetter: (receipt, reason) => settle(receipt, { kind: 'dead-letter', reason }),
    async extend({ id, token }, leaseMs) {
      const [result] = await queue.request((driver) => driver.renew([{ id, token, leaseMs }]))
      return result?.state !== 'stale'
    },
  }
}

/**
 * Unwraps a `SettlementUnknownError` to its cause, so that it counts as an outage, as it would with a real client. A
 * broker source would treat the wrapper as a permanent refusal, and fail.
 */
function asOutage(error: unknown): never {
  throw error instanceof SettlementUnknownError ? error.cause : error
}
