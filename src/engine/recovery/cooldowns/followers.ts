/**
 * Keeps messages in order when a `RetryAfter` returns one of them to its queue from an operator with `ordered`. The
 * later claimed messages of the same key, or of the queue, are that message's *followers*. They are released too, even
 * if they already have a result. A follower whose call is running is released when that call ends.
 *
 * Until the store has confirmed all these releases, a new claim could get later messages ahead of the followers. So the
 * consumer claims during that time only if the store's cooldown still blocks their key.
 */
import { isBroker } from '../../../contract/driver/features.ts'
import { RecentMap } from '../../async/recent-map.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { StageOrder, StoreClaim } from '../../claim/store-claim.ts'
import { wouldRepeatParts } from '../../delivery/lost-work.ts'
import { type ClaimGroups, cooldownKeyOf, cooldownKeysOf, sharesCooldown } from './claim-groups.ts'

const ENDED = Number.NEGATIVE_INFINITY

export class Followers {
  /**
   * The messages that must return to the queue, until the store has confirmed that: each message that got a
   * `RetryAfter`, and the later messages that must stay behind it. Each maps to the message that got the `RetryAfter`.
   */
  readonly #returning = new Map<StoreClaim, StoreClaim>()
  /**
   * For each message id, the deliveries (by count) in which releasing that message has also thrown away a later
   * message's result.
   */
  readonly #wasteful = new RecentMap<string, Set<number>>()
  /**
   * The keys for which releasing one message has also thrown away a later message's result. `undefined` stands for a
   * queue without keys.
   */
  readonly #wastefulKeys = new RecentMap<string | undefined, true>()
  /**
   * The keys whose messages are being released to keep their order. A claim request in flight may still bring later
   * messages of these keys, which must be released too. Each key maps to the time until which the store pauses it.
   */
  readonly #keys = new Map<string | undefined, number>()
  #progress: PromiseWithResolvers<void> | undefined

  /**
   * Call it when a `RetryAfter` releases the message `cause`. If the order matters, marks the later messages for
   * release too, and releases those that no user code is working on. `neighbours` are the claimed messages of the same
   * key or queue, in the order of their arrival.
   */
  follow(cause: StoreClaim, neighbours: Iterable<StoreClaim>, cooldownMs: number): void {
    if (!isInOrder(cause) || this.has(cause)) return
    const all = [...neighbours]
    const followers = all.slice(all.indexOf(cause) + 1).filter((other) => isOnSamePath(other, cause))
    const { clock } = cause.queue
    const key = cooldownKeyOf(cause)
    this.#keys.set(key, key === undefined || isBroker(cause.queue) ? ENDED : clock.now() + cooldownMs)
    for (const held of [cause, ...followers]) this.#returning.set(held, cause)
    for (const held of followers.toReversed()) if (held.mayGoBack) held.release()
  }

  has(held: StoreClaim): boolean {
    return this.#returning.size > 0 && this.#returning.has(held)
  }

  /** How often releasing this message has also thrown away the result of a later message, to keep the order. */
  wastefulReleasesOf({ claim: { id } }: StoreClaim): number {
    return this.#wasteful.get(id)?.size ?? 0
  }

  forgetReleases({ claim: { id } }: StoreClaim): void {
    this.#wasteful.delete(id)
  }

  /** Whether, for this message's key, releasing one message has ever thrown away the result of a later one. */
  hasWasted(held: StoreClaim): boolean {
    return this.#wastefulKeys.has(cooldownKeyOf(held))
  }

  onArrived(held: StoreClaim, groups: ClaimGroups): void {
    if (this.#keys.size === 0) return
    for (const key of cooldownKeysOf(held).filter((key) => this.#keys.has(key))) {
      this.#returning.set(held, held)
      // The store granted this message although it knew of the key's pause, so someone has called `resume()`. Stop
      // claiming until the pending releases are confirmed, or each claim would bring the same messages back.
      if (!groups.isCooling(held)) this.#keys.set(key, ENDED)
    }
  }

  /** Returns a promise if the next claim request must wait. Call it again after that promise has fulfilled. */
  beforeClaim(): Promise<void> | undefined {
    if (this.#keys.size === 0) return undefined
    const causes = [...new Set(this.#returning.values())]
    const keys = new Set(causes.map(cooldownKeyOf))
    for (const key of this.#keys.keys()) if (!keys.has(key)) this.#keys.delete(key)
    if (causes.every((cause) => this.#coolsInStore(cause))) return undefined
    this.#progress = Promise.withResolvers<void>()
    return this.#progress.promise
  }

  onClaimEnded(held: StoreClaim): void {
    const cause = this.#returning.size > 0 && this.#returning.get(held)
    if (!cause) return
    if (held.callsPassed > cause.callsPassed) this.#countWaste(cause)
    this.#returning.delete(held)
    this.#progress?.resolve()
  }

  #coolsInStore(cause: StoreClaim): boolean {
    return !this.has(cause) && cause.queue.clock.now() < (this.#keys.get(cooldownKeyOf(cause)) ?? ENDED)
  }

  #countWaste(cause: StoreClaim): void {
    const { id, deliveryCount } = cause.claim
    this.#wastefulKeys.set(cooldownKeyOf(cause), true)
    this.#wasteful.set(id, (this.#wasteful.get(id) ?? new Set<number>()).add(deliveryCount))
  }
}

/**
 * Records in `root.path` the stages (concurrent operators such as `mapPayload`) that a message passes. That path later
 * decides which messages must keep their order. Call it before an operator works on the message `root`, or on its row
 * `held`.
 */
export function notePath(held: HeldClaim, root: StoreClaim, stage: StageOrder | undefined): void {
  if (held !== root && wouldRepeatParts(held)) root.path = 'parts'
  else if (stage && root.path !== 'parts' && root.path.at(-1) !== stage) root.path = [...root.path, stage]
}

/**
 * Call it when an operator without its own concurrency, such as an async `filter`, gets a `RetryAfter`. If that
 * operator has already started on a later message of the key, the order of calls is lost anyway. The message is then
 * treated as unordered, because releasing the later message too would only waste its call.
 */
export function giveUpOrderIfOvertaken(root: StoreClaim): void {
  if (!isInOrder(root)) return
  const isAhead = (other: StoreClaim): boolean =>
    other.callsPassed + Number(other.handlers.isInLoneCall) > root.callsPassed
  if (laterOfKey(root).some((other) => isAhead(other) && isOnSamePath(other, root)))
    notePath(root, root, { order: 'unordered' })
}

/**
 * Whether the message has entered an operator that keeps its results in order, and since then none that may reorder
 * messages.
 */
export function isInOrder({ path }: StoreClaim): boolean {
  return path !== 'parts' && path.findLast(({ order }) => order !== 'one-lane')?.order === 'ordered'
}

/** Whether a later message of the same key is waiting upstream of the operator that `cause` is in. */
export function hasFollowerUpstream(cause: StoreClaim): boolean {
  const waitsUpstream = (other: StoreClaim): boolean =>
    other.isHeld && other.mayGoBack && other.path.length < cause.path.length && isOnSamePath(other, cause)
  return laterOfKey(cause).some(waitsUpstream)
}

function laterOfKey(root: StoreClaim): StoreClaim[] {
  const { claims } = root.workload
  return claims.slice(claims.indexOf(root) + 1).filter((other) => sharesCooldown(other, root))
}

/**
 * Whether `other` must stay behind the given message, and so must be released with it. It need not if it is in another
 * branch, if a handler is already working on it, or if an operator that ignores the order is.
 */
function isOnSamePath(other: StoreClaim, { path: stages }: StoreClaim): boolean {
  const { path, step } = other
  if (path === 'parts' || wouldRepeatParts(other) || path.some((stage, at) => stage !== stages[at])) return false
  if (other.mayGoBack) return true
  return path.length > 0 && (other.isSplit || step?.stage !== undefined) && path.at(-1)?.order !== 'unordered'
}
