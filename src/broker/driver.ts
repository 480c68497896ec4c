/**
 * Answers the calls of the engine with the functions of an adapter.
 *
 *     busy ──a receive finds nothing──▶ idle ──a message comes──▶ busy
 *
 * A busy driver receives for all free lanes, and does not wait. An idle driver waits for one message, and leaves the lanes to
 * other sources meanwhile. A broker knows no request tokens, so a repeated call joins the call that still runs.
 */
import { NEVER, type Observable } from 'rxjs'
import type { Clock } from '../contract/clock.js'
import {
  type BackendOwner,
  type Claim,
  type ClaimReply,
  type ClaimRequest,
  DEFAULT_SETTINGS,
  type QueueDriver,
  type Renewal,
  type RenewResult,
  type SettleCommand,
  type SettleResult,
  type SettleState,
  type SharedSettings,
  type SweepReply,
} from '../contract/driver.js'
import { BackendUnavailableError, describeValue } from '../contract/errors.js'
import { checkMessages, typedError } from './answers.js'
import type { Broker, BrokerMessage } from './broker.js'

/** A stop awaits the receive, so the wait is short. */
export const WAIT_MS = 1_000
/** The shortest time between two receives of an idle driver. */
const POLL_MS = 200

export type ConsumerVerbs = Pick<
  QueueDriver,
  'settings' | 'claim' | 'settle' | 'renew' | 'sweep' | 'arrivals' | 'leave'
>

interface Held {
  readonly receipt: unknown
  readonly leaseMs: number
  readonly isLastAttempt: boolean
  leaseExpiresAt: number
  extending?: Promise<unknown>
  settling?: Promise<SettleResult> | undefined
}

/** The running consumers of each adapter, by the signals of their claims. Several sources may share an adapter. */
const consumersOf = new WeakMap<Broker, Set<AbortSignal>>()

export class BrokerDriver implements ConsumerVerbs {
  readonly #held = new Map<string, Held>()
  readonly #receiving = new Map<number, { readonly reply: Promise<ClaimReply>; readonly givesUpAt: number }>()
  readonly #consumers: Set<AbortSignal>
  #settings: SharedSettings = { ...DEFAULT_SETTINGS, maxDeliveries: Number.POSITIVE_INFINITY }
  #lastToken = 0
  #isIdle = false
  #forgetsAt = 0
  /** The broker has refused a settlement or a renewal. The next claim ends the source, which would otherwise repeat all work. */
  #refusal: Error | undefined

  constructor(
    readonly name: string,
    readonly broker: Broker,
    readonly clock: Clock,
    readonly owner: BackendOwner,
  ) {
    this.#consumers = consumersOf.get(broker) ?? new Set()
    consumersOf.set(broker, this.#consumers)
  }

  async settings(proposed: Partial<SharedSettings>): Promise<SharedSettings> {
    this.#settings = { ...this.#settings, ...proposed }
    return this.#settings
  }

  async claim(request: ClaimRequest): Promise<ClaimReply> {
    const { seq } = request.token
    const now = this.clock.now()
    const running = this.#receiving.get(seq)
    if (running && now < running.givesUpAt) return running.reply
    if (this.#refusal) throw this.#refusal
    if (now >= this.#forgetsAt) this.#forgetLostClaims(now, request.leaseMs)
    const reply = this.#receive(request, now)
    this.#receiving.set(seq, { reply, givesUpAt: now + request.leaseMs })
    try {
      return await reply
    } catch (error) {
      throw typedError(error)
    } finally {
      this.#receiving.delete(seq)
    }
  }

  async settle(commands: readonly SettleCommand[]): Promise<readonly SettleResult[]> {
    const results = await Promise.all(commands.map((command) => this.#settleOnce(command)))
    // Not before all have an answer. Otherwise a repeat would find its finished commands stale.
    for (const [index, { token }] of commands.entries())
      if (results[index]?.state !== 'refused') this.#held.delete(token)
    return results
  }

  renew(renewals: readonly Renewal[]): Promise<readonly RenewResult[]> {
    return Promise.all(renewals.map((renewal) => this.#extend(renewal))).catch((error) =>
      Promise.reject(this.#noteError(error)),
    )
  }

  async sweep(): Promise<SweepReply> {
    return { moved: 0 }
  }

  arrivals(): Observable<never> {
    return NEVER
  }

  async leave(consumer: AbortSignal): Promise<void> {
    this.#refusal = undefined
    if (this.#consumers.delete(consumer) && this.#consumers.size === 0) await this.broker.close?.()
  }

  async #receive({ max: wanted, leaseMs, signal, onWait }: ClaimRequest, sentAt: number): Promise<ClaimReply> {
    if (!signal || signal.aborted) return { claims: [], paused: false, withdrawn: true }
    this.#consumers.add(signal)
    const [max, waitMs] = this.#isIdle ? [1, WAIT_MS] : [wanted, 0]
    if (waitMs > 0) onWait?.()
    const messages = await this.broker.receive(max, { leaseMs, waitMs, signal })
    try {
      checkMessages(this.name, messages, max)
      // The answer has come after the end of the stop.
      if (!this.#consumers.has(signal)) throw signal.reason
    } catch (error) {
      await this.#releaseAll(messages)
      throw error
    }
    this.#isIdle = messages.length === 0
    const now = this.clock.now()
    const claims = messages.map((message) => this.#hold(message, leaseMs, now))
    if (claims.length === wanted) return { claims, paused: false }
    // Only a wait shows that the queue is empty. With 0 the engine claims again at once.
    return { claims, paused: false, nextDueMs: this.#isIdle && waitMs > 0 ? Math.max(1, sentAt + POLL_MS - now) : 0 }
  }

  async #releaseAll(answer: unknown): Promise<void> {
    const messages = Array.isArray(answer) ? answer.filter((message) => message?.receipt !== undefined) : []
    await Promise.allSettled(messages.map(async ({ receipt }) => this.broker.release(receipt, 0)))
  }

  #hold(message: BrokerMessage, leaseMs: number, now: number): Claim {
    const { id, receipt, bytes, deliveryCount = 1, enqueuedAt = Number.NaN, key, headers } = message
    const token = String(++this.#lastToken)
    const leaseExpiresAt = now + leaseMs
    this.#held.set(token, {
      receipt,
      leaseMs,
      leaseExpiresAt,
      isLastAttempt: deliveryCount >= this.#settings.maxDeliveries,
    })
    return {
      // The engine would take some ids with one `@` for requests, or for steps of a workflow.
      id: id.startsWith('@') ? `@${id}` : id,
      token,
      bytes,
      deliveryCount,
      enqueuedAt,
      leaseMs,
      leaseExpiresAt,
      attempt: deliveryCount,
      fence: Number.NaN,
      priority: 0,
      ...(key && { key }),
      ...(headers && { headers }),
    }
  }

  /** The engine sends no settlement for a claim whose lease has ended. */
  #forgetLostClaims(now: number, leaseMs: number): void {
    for (const [token, held] of this.#held) if (held.leaseExpiresAt + leaseMs < now) this.#held.delete(token)
    this.#forgetsAt = now + leaseMs
  }

  #settleOnce(command: SettleCommand): SettleResult | Promise<SettleResult> {
    const held = this.#held.get(command.token)
    if (!held) return { state: 'stale' }
    held.settling ??= this.#settle(held, command).catch((cause) => {
      held.settling = undefined
      const error = this.#noteError(cause)
      if (error instanceof BackendUnavailableError) throw error
      return { state: 'refused', error }
    })
    return held.settling
  }

  async #settle({ receipt, leaseMs, isLastAttempt, extending }: Held, command: SettleCommand): Promise<SettleResult> {
    const { broker } = this
    if (command.kind === 'ack') return resultOf('acked', await broker.ack(receipt))
    // A renewal that the broker gets after the release would hide the message again.
    if (extending !== undefined) await extending.catch(() => {})
    if (command.kind === 'release') return resultOf('ready', await broker.release(receipt, 0))
    if (command.kind === 'requeue' && !(command.countAttempt && isLastAttempt))
      return resultOf('delayed', await broker.release(receipt, Math.max(0, Math.ceil(command.delayMs))))
    const { reason = 'no attempt left' } = command
    if (broker.deadLetter) return resultOf('dead', await broker.deadLetter(receipt, reason))
    const warning =
      `message ${describeValue(command.id)} has failed for good: ${reason}. ` +
      `The adapter keeps no dead letters, so the message comes back in ${leaseMs} ms. ` +
      "Set the broker's own limit of deliveries, or the adapter's option deadLetters."
    this.owner.warn?.('MILLRACE_NO_DEAD_LETTERS', warning)
    return resultOf('delayed', await broker.release(receipt, leaseMs))
  }

  async #extend({ token, leaseMs: wantedMs }: Renewal): Promise<RenewResult> {
    const held = this.#held.get(token)
    const leaseMs = held && this.broker.hasFixedLease ? held.leaseMs : Math.ceil(wantedMs)
    const lease = { leaseMs, leaseExpiresAt: this.clock.now() + leaseMs }
    if (!held || held.settling !== undefined) return { state: 'stale', ...lease }
    held.extending = Promise.resolve(this.broker.extend(held.receipt, leaseMs))
    if ((await held.extending) === false) return { state: 'stale', ...lease }
    held.leaseExpiresAt = lease.leaseExpiresAt
    return { state: 'renewed', ...lease }
  }

  #noteError(cause: unknown): Error {
    const error = typedError(cause)
    if (!(error instanceof BackendUnavailableError)) this.#refusal = error
    return error
  }
}

function resultOf(state: SettleState, answer: unknown): SettleResult {
  return { state: answer === false ? 'stale' : state }
}
