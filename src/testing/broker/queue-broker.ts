/** Shows a test queue as a broker, so that marbles and sweeps can watch a broker source from the side of the store. */
import type { Broker } from '../../broker/broker.js'
import { Alarm } from '../../contract/clock.js'
import type { Claim, ClaimReply } from '../../contract/driver.js'
import { deferred } from '../../engine/async/deferred.js'
import { onAbort } from '../../engine/async/signals.js'
import { ACK, type Command, RELEASE } from '../../engine/claims/commands.js'
import type { OpenQueue } from '../../engine/store/open-queue.js'

export function queueBroker<T>(queue: OpenQueue<T>): Broker<Claim> {
  const { clock } = queue
  const claim = (max: number, leaseMs: number): Promise<ClaimReply> =>
    queue.request((driver, token) => driver.claim({ token, max, leaseMs, take: false, consumer: 'broker' }))
  const settle = async ({ id, token }: Claim, command: Command): Promise<boolean> =>
    (await queue.settlements.settle({ ...command, id, token })).state !== 'stale'

  /** Claims, and waits for a reason to claim again if the queue is empty. */
  async function claimOrWait(
    max: number,
    leaseMs: number,
    endsAt: number,
    signal: AbortSignal,
  ): Promise<readonly Claim[]> {
    const { promise: woken, resolve: wake } = deferred()
    const hints = queue.driver.arrivals().subscribe((hint) => ['ready', 'due'].includes(hint.kind) && wake())
    const forgetSignal = onAbort(signal, wake)
    const alarm = new Alarm(clock, wake)
    try {
      const { claims, nextDueMs = Number.POSITIVE_INFINITY } = await claim(max, leaseMs)
      alarm.setTo(Math.min(endsAt, clock.now() + nextDueMs))
      if (claims.length === 0 && clock.now() < endsAt) await woken
      return claims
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
    release: (receipt, delayMs) =>
      settle(receipt, delayMs > 0 ? { kind: 'requeue', delayMs, countAttempt: true } : RELEASE),
    deadLetter: (receipt, reason) => settle(receipt, { kind: 'dead-letter', reason }),
    async extend({ id, token }, leaseMs) {
      const [result] = await queue.request((driver) => driver.renew([{ id, token, leaseMs }]))
      return result?.state !== 'stale'
    },
  }
}
