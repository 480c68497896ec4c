/** Shows a test queue as a broker, so that marbles and sweeps can watch a broker source from the side of the store. */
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

  /** Ends a message that has gone back after its last delivery. The store deletes a cancelled message when its claim ends. */
  async function giveUp(receipt: Claim, command: Command): Promise<boolean> {
    const reason = `the broker has delivered the message ${lastDelivery} times`
    if (limit?.keepsMessage) return settle(receipt, { kind: 'dead-letter', reason })
    await queue.request((driver, token) => driver.cancel(receipt.id, token))
    onDeleted?.(receipt.id)
    return settle(receipt, command)
  }

  /** A lease may end on the last delivery too. */
  async function withinLimit(claims: readonly Claim[]): Promise<readonly Claim[]> {
    await Promise.all(claims.map((each) => each.deliveryCount > lastDelivery && giveUp(each, RELEASE)))
    return claims.filter(({ deliveryCount }) => deliveryCount <= lastDelivery)
  }

  /** Claims, and waits for a reason to claim again if the queue is empty. */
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

/** A real client reports an outage. The source would take another error of Millrace for a refusal, and end. */
function asOutage(error: unknown): never {
  throw error instanceof SettlementUnknownError ? error.cause : error
}
