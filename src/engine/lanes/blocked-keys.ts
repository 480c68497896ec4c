/**
 * Checks whether a message key, such as a tenant, that occupies an operator's whole concurrency is actually delaying
 * other keys. `key-watch.ts` warns only if it is, because a single tenant may harmlessly use all the concurrency.
 *
 * The evidence is a message of another key that waits upstream in this process, is ready in the store, or arrives late.
 * A broker such as SQS cannot list its messages, so there a delay shows only when the delayed message arrives.
 */
import { isBroker } from '../../contract/driver/features.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import type { Scope } from '../source/scope.ts'
import type { AnyQueue } from '../store/open-queue.ts'

/** Other keys must be delayed for at least this long before a warning is given. */
const HARMFUL_MS = 3_000
/**
 * While one key blocks all calls of an operator, no new message is fetched from a broker, so nothing can prove that
 * other keys are waiting. After this long, a broker source with a `key` function warns without that proof.
 */
const BLIND_MS = 15_000
/**
 * How often the store is checked for waiting messages of other keys, while one key with slow calls occupies the
 * operator's whole concurrency.
 */
const LOOK_EVERY_MS = 5_000
const PAGE = 20
/**
 * The most pages of a queue's backlog that are read to find a message of another key. It needs a limit, because each
 * page contains the payloads.
 */
const MAX_PAGES = 50
/** The most queues to check. A `merge` may have hundreds. */
const MAX_QUEUES = 8

export class BlockedKeys {
  readonly first: HeldClaim
  readonly scope: Scope
  readonly onBlocked: (verb?: 'may wait') => void
  readonly key: string | undefined
  /**
   * When a new message of another key last arrived. The once-a-second samples are not enough, because keys that
   * alternate quickly can look like a single key in all of them.
   */
  #since: number
  readonly #ending = new AbortController()
  #sampled: ReadonlySet<HeldClaim> = new Set()
  /** `true` if a call for the dominant key has lasted from one sample of the operator to the next. */
  #isSlow = false
  /** `true` if the last sample found the operator fully occupied, with no new call since the sample before. */
  #standsStill = false
  /** When a sample last showed free capacity or a new call. */
  #movedAt: number
  #looksAt: number
  #foundAt: number | undefined
  /** The position in the backlog up to which no other key was found. The next search continues from there. */
  #searched: { readonly after: string; readonly pages: number } | undefined

  /** `first` is a message of the key that occupies the operator's whole concurrency. */
  constructor(first: HeldClaim, scope: Scope, onBlocked: (verb?: 'may wait') => void) {
    this.first = first
    this.scope = scope
    this.onBlocked = onBlocked
    this.key = first.claim.key
    this.#since = this.#now
    this.#movedAt = this.#since
    this.#looksAt = this.#since
  }

  onSample(claims: readonly HeldClaim[], isFull: boolean): void {
    this.#isSlow = claims.some((held) => this.#sampled.has(held))
    this.#standsStill = isFull && claims.every((held) => this.#sampled.has(held))
    if (!this.#standsStill) this.#movedAt = this.#now
    this.#sampled = new Set(claims)
    if (!isFull || !this.#isSlow || this.first.isStopping) this.#foundAt = undefined
    else if (this.#now >= this.#looksAt) void this.#look()
    const { queue, isStopping } = this.first
    const isBlind = isBroker(queue) && queue.settings?.perKey && this.#foundAt === undefined
    if (isBlind && !isStopping && this.#now - this.#movedAt >= BLIND_MS) this.onBlocked('may wait')
  }

  /**
   * Call it when a message arrives at the operator. If it has another key, and has waited too long, calls `onBlocked`.
   * Only the first delivery of a whole message from the dominant key's queue counts. The waiting time is a lower bound.
   * It never compares a store timestamp with the local time, because the two clocks may differ.
   */
  onArrival({ claim, queue, parent }: HeldClaim): void {
    if (claim.key === this.key || claim.deliveryCount > 1 || parent || queue !== this.first.queue) return
    // With `perKey`, the store serves keys round-robin, so one key's backlog cannot delay another. An old message has
    // then waited for a delay, a limit or its own key's backlog.
    if (queue.settings?.perKey && !isBroker(queue)) return
    const waitedMs = this.#now - this.#since - Math.max(0, claim.enqueuedAt - this.first.claim.enqueuedAt)
    this.#since = this.#now
    // Some brokers give no timestamps. In that case, assume that the message has waited for as long as the operator has
    // started no new call.
    if ((Number.isNaN(waitedMs) ? this.#now - this.#movedAt : waitedMs) >= HARMFUL_MS) this.onBlocked()
  }

  stop(): void {
    this.#ending.abort()
  }

  get #now(): number {
    return this.first.queue.clock.now()
  }

  async #look(): Promise<void> {
    this.#looksAt = Number.POSITIVE_INFINITY
    const { sources } = this.scope
    const queues = [...new Set([this.first.queue, ...sources.map(({ queue }) => queue)])].slice(0, MAX_QUEUES)
    const isFound =
      sources.some(({ workload }) => workload.claims.some((held) => this.#waitsUpstream(held))) ||
      // Ignore store errors here, because an unreachable store causes its own warning.
      (await Promise.all(queues.map((queue) => this.#hasOtherKeys(queue).catch(() => false)))).includes(true)
    this.#looksAt = this.#now + (isFound ? 0 : LOOK_EVERY_MS)
    this.#foundAt = isFound ? (this.#foundAt ?? this.#now) : undefined
    if (this.#now - (this.#foundAt ?? this.#now) >= HARMFUL_MS && !this.#ending.signal.aborted) this.onBlocked()
  }

  #waitsUpstream(held: HeldClaim): boolean {
    const [blocker = this.first] = this.#sampled
    const isUpstream = blocker.parent !== undefined || (!held.isSplit && held.stagesPassed <= blocker.stagesPassed)
    return held.claim.key !== this.key && held.isHeld && (!held.isSeen || held.isWaiting) && isUpstream
  }

  /** Whether the queue has a claimable message of a key other than the dominant one. */
  async #hasOtherKeys(queue: AnyQueue): Promise<boolean> {
    if (isBroker(queue)) return false
    const { signal } = this.#ending
    const { ready, limited, paused, largestKeys } = await queue.request((driver) => driver.stats(), { signal })
    if (paused || ready <= limited) return false
    const own = largestKeys?.find(({ key }) => key === this.key)?.ready
    if (own !== undefined) return ready - own > limited - (this.#isAtItsLimit(queue) ? own : 0)
    const { items, next } = await queue.request((driver) => driver.list('ready', { limit: PAGE }), { signal })
    const others = items.filter(({ key }) => key !== this.key).length
    if (others > limited - (this.#isAtItsLimit(queue) ? items.length - others : 0)) return true
    return next !== undefined && limited === 0 && queue === this.first.queue && this.#searchBacklog(next)
  }

  /**
   * Pages through the ready messages to find one of another key, which without `perKey` may wait behind the whole
   * backlog. The search starts only when the operator has stopped starting new calls. Until then, such a message may
   * soon arrive anyway.
   */
  async #searchBacklog(secondPage: string): Promise<boolean> {
    const { signal } = this.#ending
    if (this.#standsStill) this.#searched ??= { after: secondPage, pages: 1 }
    while (this.#searched && this.#searched.pages < MAX_PAGES) {
      const page = { after: this.#searched.after, limit: PAGE }
      const { items, next } = await this.first.queue.request((driver) => driver.list('ready', page), { signal })
      if (items.some(({ key }) => key !== this.key)) return true
      if (next === undefined) break
      this.#searched = { after: next, pages: this.#searched.pages + 1 }
    }
    return false
  }

  /**
   * Whether the key has reached its own concurrency limit. The store then counts the key's ready messages as `limited`.
   */
  #isAtItsLimit(queue: AnyQueue): boolean {
    const messages = new Set([...this.#sampled].filter((held) => held.queue === queue).map(({ claim }) => claim))
    const limit = [...messages].at(-1)?.keyConcurrency ?? queue.settings?.perKey?.concurrency
    return messages.size >= (limit ?? Number.POSITIVE_INFINITY)
  }
}
