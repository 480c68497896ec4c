/**
 * Receives the hints of a queue, wakes waiting consumers, and tells all of them when the backend is down or up.
 *
 * A hint wakes one waiting consumer, not all. If its claim is granted in full, more messages may be ready, and it wakes the
 * next consumer. So one message costs one claim, however many consumers wait.
 */
import type { Subscription } from 'rxjs'
import type { Backend, Hint, QueueDriver, SharedSettings, SweepReply } from '../../contract/driver.js'
import { BackendUnavailableError } from '../../contract/errors.js'
import type { Released } from '../../contract/events.js'
import { Alarm, type Clock } from '../async/clock.js'
import type { EventSink } from '../reporting/events.js'

const SWEEP_LIMIT = 256
/** How often a waiting queue is read without a hint, if the backend can lose hints. */
const POLL_MS = 2_000

/** The queues of each backend that poll. The more there are, the slower each polls: all send under one command a second. */
const polling = new WeakMap<Backend, Set<Hints>>()

/** The queue, as its hints see it. */
export interface HintsOwner {
  readonly backend: Backend
  readonly driver: QueueDriver
  readonly clock: Clock
  readonly isClosed: boolean
  readonly settings: SharedSettings | undefined
  request(verb: (driver: QueueDriver) => Promise<SweepReply>): Promise<SweepReply>
}

/** A consumer, or calls that wait for an outcome. A queue that closes stops its members. */
export interface Member {
  readonly events?: EventSink
  onHint(hint: Hint): void
  stop(options: { readonly graceMs?: number | undefined; readonly error?: () => unknown }): Promise<Released>
}

export class Hints {
  /** Rises with every hint. If it rises while a claim is on its way, the claim may have missed a message. */
  count = 0
  readonly members = new Set<Member>()
  /** The claim loops that wait for a hint. Waking one removes it. */
  readonly waiting = new Set<{ wake(): void }>()
  readonly #due: Alarm
  #subscription: Subscription | undefined
  /** The driver has ended the stream of hints. */
  #hasEnded = false
  #isSweeping = false
  /** The last thing that members were notified of is that the backend is down. */
  #isDown = false
  /** How many requests have failed and are being repeated. */
  #failing = 0

  constructor(readonly queue: HintsOwner) {
    this.#due = new Alarm(queue.clock, () => this.#onDue())
  }

  join(member: Member): void {
    this.members.add(member)
    this.#listen()
  }

  leave(member: Member): void {
    if (this.members.delete(member) && this.members.size === 0) this.stop()
  }

  stop(): void {
    this.#subscription?.unsubscribe()
    this.#subscription = undefined
    this.#due.stop()
    polling.get(this.queue.backend)?.delete(this)
  }

  /** Messages may be ready. Makes the consumer that has waited longest claim again. */
  wake(): void {
    this.count += 1
    this.wakeNext()
  }

  wakeNext(): void {
    const [next] = this.waiting
    if (next) this.waiting.delete(next)
    next?.wake()
  }

  /** A delay, a lease or a time to live ends in so many milliseconds. Default: the store knows of none. */
  expectDue(ms = Number.POSITIVE_INFINITY): void {
    if (this.members.size > 0) this.#due.setTo(this.queue.clock.now() + Math.min(ms, this.#pollMs()))
  }

  /** A request has failed for the first time, and is repeated. */
  onFailing(error: unknown): void {
    this.#failing += 1
    this.#notify({ kind: 'down', error: error as Error })
  }

  /** An answer shows that the backend is up, unless other requests are still failing. */
  onRequestEnded(isAnswered: boolean, hadFailed: boolean): void {
    if (hadFailed) this.#failing -= 1
    if (!this.#isDown) return
    if (isAnswered && (hadFailed || this.#failing === 0)) this.#onUp()
    // The last request has given up. Another consumer must claim now, or nobody would notice that the backend is up again.
    else if (!isAnswered && this.#failing === 0) this.wakeNext()
  }

  #pollMs(): number {
    const { backend, settings } = this.queue
    if (!this.#hasEnded && backend.features.exactHints) return Number.POSITIVE_INFINITY
    const sharers = polling.get(backend) ?? new Set()
    polling.set(backend, sharers.add(this))
    // Only the poll shows the store that an ephemeral queue is still in use.
    return Math.min(POLL_MS * sharers.size, (settings?.ephemeral?.idleMs ?? Number.POSITIVE_INFINITY) / 3)
  }

  /** Something is due. A claim takes care of that by itself. If no consumer waits to claim, a sweep does. */
  #onDue(): void {
    this.#listen()
    // A woken consumer may not claim, because its circuit is open, say. The poll must go on all the same.
    if (this.queue.settings?.ephemeral) this.expectDue()
    if (this.waiting.size > 0) this.wake()
    else if (!this.#isSweeping) void this.#sweep()
  }

  async #sweep(): Promise<void> {
    this.#isSweeping = true
    let nextDueMs: number | undefined
    try {
      const reply = await this.queue.request((driver) => driver.sweep(SWEEP_LIMIT))
      if (reply.moved > 0) this.wake()
      nextDueMs = reply.moved >= SWEEP_LIMIT ? 0 : reply.nextDueMs
    } catch (error) {
      this.#notify({ kind: 'down', error: error as Error })
      nextDueMs = POLL_MS
    }
    this.#isSweeping = false
    this.expectDue(nextDueMs)
  }

  /** Subscribes to the driver's hints. If the driver ends them, the slow poll replaces them, and subscribes again. */
  #listen(): void {
    if (this.#subscription || this.members.size === 0 || this.queue.isClosed) return
    const hadEnded = this.#hasEnded
    this.#hasEnded = false
    const subscription = this.queue.driver.arrivals().subscribe({
      next: (hint) => this.#onHint(hint),
      error: (error) => this.#onEnd(error),
      complete: () => this.#onEnd(new BackendUnavailableError('the stream of hints ended')),
    })
    if (this.#hasEnded) return
    this.#subscription = subscription
    if (hadEnded) this.#onUp()
  }

  #onEnd(error: Error): void {
    this.#hasEnded = true
    this.#subscription = undefined
    this.#notify({ kind: 'down', error })
    this.expectDue()
  }

  #onHint(hint: Hint): void {
    if (hint.kind === 'due') this.expectDue(hint.inMs)
    // While requests fail, the backend is not up, whatever the hints say. A claim will find out.
    else if (hint.kind === 'ready' || (hint.kind === 'up' && this.#failing > 0)) this.wake()
    else if (hint.kind === 'up') this.#onUp()
    else this.#notify(hint)
  }

  /** Messages may have arrived without a hint, so a consumer must claim. */
  #onUp(): void {
    this.#notify({ kind: 'up' })
    this.wake()
  }

  #notify(hint: Hint): void {
    if (hint.kind === 'down' || hint.kind === 'up') this.#isDown = hint.kind === 'down'
    for (const member of [...this.members]) member.onHint(hint)
  }
}
