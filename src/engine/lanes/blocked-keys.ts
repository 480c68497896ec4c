/**
 * While one key fills a step, looks for a message of another key that suffers from that. Such a message waits upstream in this process,
 * is ready in its store, or arrives late. A broker cannot list its messages, so those show only when they arrive.
 */
import { isBroker } from '../../contract/driver/features.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import type { Scope } from '../source/scope.ts'
import type { AnyQueue } from '../store/open-queue.ts'

/** A shorter delay of the other keys is not worth a warning. */
const HARMFUL_MS = 3_000
/** While a step stands still, no message of a broker arrives. After so long, a source with a function for the key warns without one. */
const BLIND_MS = 15_000
/** How often a lone tenant with slow calls causes a look into its store. */
const LOOK_EVERY_MS = 5_000
const PAGE = 20
/** A listing has the payloads, so the search through a backlog needs an end. */
const MAX_PAGES = 50
/** A `merge` may have hundreds of queues. */
const MAX_QUEUES = 8

export class BlockedKeys {
  readonly first: HeldClaim
  readonly scope: Scope
  readonly onBlocked: (verb?: 'may wait') => void
  readonly key: string | undefined
  /** Since when no new message of another key has arrived. Keys that alternate can look like one key in all samples. */
  #since: number
  readonly #ending = new AbortController()
  #sampled: ReadonlySet<HeldClaim> = new Set()
  /** A call of the key has lasted from one sample to the next. */
  #isSlow = false
  /** The last sample has shown no free place and no new call. */
  #standsStill = false
  /** When a sample last showed a free place or a new call. */
  #movedAt: number
  #looksAt: number
  #foundAt: number | undefined
  /** The backlog has no other key up to this position. The next search starts here. */
  #searched: { readonly after: string; readonly pages: number } | undefined

  /** `first` is a claim of the key that fills the step. */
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

  /** Compares two times of the store, because its clock may differ from ours. So the message has waited for at least `waitedMs`. */
  onArrival({ claim, queue, parent }: HeldClaim): void {
    if (claim.key === this.key || claim.deliveryCount > 1 || parent || queue !== this.first.queue) return
    // Where keys take turns, an old message has waited for a delay, a limit or its own key's backlog.
    if (queue.settings?.perKey && !isBroker(queue)) return
    const waitedMs = this.#now - this.#since - Math.max(0, claim.enqueuedAt - this.first.claim.enqueuedAt)
    this.#since = this.#now
    // Some brokers give no times. A message that comes right after a standstill has probably waited for its end.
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
      // A store that cannot answer has its own warning.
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

  /** Whether a claim could get a message of another key now. */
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

  /** Without turns, other keys wait after the whole backlog. The search begins only at a standstill, because then they cannot arrive. */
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

  /** If so, the store counts the key's own ready messages as limited. */
  #isAtItsLimit(queue: AnyQueue): boolean {
    const messages = new Set([...this.#sampled].filter((held) => held.queue === queue).map(({ claim }) => claim))
    const limit = [...messages].at(-1)?.keyConcurrency ?? queue.settings?.perKey?.concurrency
    return messages.size >= (limit ?? Number.POSITIVE_INFINITY)
  }
}
