/**
 * Hands claims over to clients, and settles them by their tokens.
 *
 *     claimed ──written──▶ the client has it ──it settles, or the lease ends──▶ over
 *        └──the client has gone──▶ released
 *
 * The engine forgets a claim before the write. So no server renews its lease, and every server can settle it.
 */
import type { EventEmitter } from 'node:events'
import type { SettleState } from '../contract/driver.js'
import { describeValue } from '../contract/errors.js'
import type { Command } from '../engine/claims/commands.js'
import { consumerOptions } from '../engine/claims/context.js'
import type { HeldClaim } from '../engine/claims/held-claim.js'
import type { OpenQueue } from '../engine/store/open-queue.js'
import type { Exchange } from './exchange.js'
import { type ClaimToken, encodeToken, Refusal, showMessage } from './wire.js'

export interface ClaimContext {
  readonly open: OpenQueue<unknown>
  readonly exchange: Exchange
  /** Emits the encoded token of each claim that this server has settled. */
  readonly settled: EventEmitter
}

/** Writes a message to the client. Fulfils with false if the client has gone first, and the message is released. */
export async function deliver(
  { open, exchange }: ClaimContext,
  held: HeldClaim,
  format: (delivery: object) => string,
): Promise<boolean> {
  const claim = held.handOver()
  const delivery = { headers: {}, ...showMessage(open, claim), token: encodeToken(claim) }
  if (!exchange.signal.aborted && (await exchange.write(format(delivery)))) return true
  await open.settlements.settle({ kind: 'release', delivered: false, id: claim.id, token: claim.token })
  return false
}

export async function settle(
  { open, settled }: ClaimContext,
  claim: ClaimToken,
  command: Command,
): Promise<{ state: SettleState }> {
  const { id, token } = claim
  // Without `carry`, Redis believes the size that the token names. A client could then falsify the queue's count of bytes.
  const checked = command.kind === 'ack' ? { ...command, carry: [] } : command
  const { state, error } = await open.settlements.settle({ ...checked, id, token })
  if (state === 'refused') throw error
  settled.emit(encodeToken(claim))
  if (state === 'stale') throw staleError(id)
  return { state }
}

export async function extend(
  { open }: ClaimContext,
  { id, token }: ClaimToken,
  leaseMs = consumerOptions(open, {}).leaseMs,
): Promise<object> {
  const [result] = await open.request((driver) => driver.renew([{ id, token, leaseMs }]))
  if (!result || result.state === 'stale') throw staleError(id)
  return { ...result, state: result.state === 'renewed' ? 'extended' : 'cancelled' }
}

function staleError(id: string): Refusal {
  return new Refusal(
    'LEASE_LOST',
    `this token does not hold message ${describeValue(id)}: it is settled, or its lease has ended`,
  )
}
