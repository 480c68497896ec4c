/**
 * Keeps the order of an `ordered` stage when a `RetryAfter` releases one of its messages. The later messages of the key, or of the
 * queue, *follow*: they are released too, even with a result. A follower whose call is in flight is released when that call ends.
 *
 * Until the store has all followers, the consumer claims only while their key cools down there. Otherwise a short cooldown would end
 * first, and the store would grant the messages around them.
 */
import { isBroker } from '../../../contract/driver/features.ts'
import { RecentMap } from '../../async/recent-map.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { StageOrder, StoreClaim } from '../../claim/store-claim.ts'
import { wouldRepeatParts } from '../../delivery/lost-work.ts'
import { type ClaimGroups, cooldownKeyOf, cooldownKeysOf, sharesCooldown } from './claim-groups.ts'

const ENDED = Number.NEGATIVE_INFINITY

export class Followers {
  /** The released messages and their followers, each with its cause, until the store has them. */
  readonly #returning = new Map<StoreClaim, StoreClaim>()
  /** By the id of a message: the deliveries whose release has cost a follower its result. */
  readonly #wasteful = new RecentMap<string, Set<number>>()
  /** The keys of those messages. `undefined` stands for a queue without keys. */
  readonly #wastefulKeys = new RecentMap<string | undefined, true>()
  /** A claim that is on its way may still bring later messages of these keys. Each has the time until which the store blocks only that key. */
  readonly #keys = new Map<string | undefined, number>()
  #progress: PromiseWithResolvers<void> | undefined

  /** `neighbours` are the claims that share the cooldown of `cause`, in the order of their arrival. */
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

  /** How many releases of this message have cost a follower its result. */
  wastefulReleasesOf({ claim: { id } }: StoreClaim): number {
    return this.#wasteful.get(id)?.size ?? 0
  }

  forgetReleases({ claim: { id } }: StoreClaim): void {
    this.#wasteful.delete(id)
  }

  /** Whether a release has cost a follower of this message's key its result. */
  hasWasted(held: StoreClaim): boolean {
    return this.#wastefulKeys.has(cooldownKeyOf(held))
  }

  onArrived(held: StoreClaim, groups: ClaimGroups): void {
    if (this.#keys.size === 0) return
    for (const key of cooldownKeysOf(held).filter((key) => this.#keys.has(key))) {
      this.#returning.set(held, held)
      // `resume()` has ended the cooldown, so each further claim would bring the same messages.
      if (!groups.isCooling(held)) this.#keys.set(key, ENDED)
    }
  }

  /** Returns a promise if the next claim must wait. Call it again then. */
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

/** A step is about to work on the message `root`, or on its part `held`. */
export function notePath(held: HeldClaim, root: StoreClaim, stage: StageOrder | undefined): void {
  if (held !== root && wouldRepeatParts(held)) root.path = 'parts'
  else if (stage && root.path !== 'parts' && root.path.at(-1) !== stage) root.path = [...root.path, stage]
}

/**
 * A function without options was refused for this message. If it has begun a later message of the key, its calls keep no order, like those
 * of an unordered stage. To release that later message would only waste its call.
 */
export function giveUpOrderIfOvertaken(root: StoreClaim): void {
  if (!isInOrder(root)) return
  const isAhead = (other: StoreClaim): boolean =>
    other.callsPassed + Number(other.handlers.isInLoneCall) > root.callsPassed
  if (laterOfKey(root).some((other) => isAhead(other) && isOnSamePath(other, root)))
    notePath(root, root, { order: 'unordered' })
}

/** The message has entered an ordered stage, and no later stage has given that order up. */
export function isInOrder({ path }: StoreClaim): boolean {
  return path !== 'parts' && path.findLast(({ order }) => order !== 'one-lane')?.order === 'ordered'
}

/** A later message of the key waits, and has not reached the stage of `cause`. */
export function hasFollowerUpstream(cause: StoreClaim): boolean {
  const waitsUpstream = (other: StoreClaim): boolean =>
    other.isHeld && other.mayGoBack && other.path.length < cause.path.length && isOnSamePath(other, cause)
  return laterOfKey(cause).some(waitsUpstream)
}

function laterOfKey(root: StoreClaim): StoreClaim[] {
  const { claims } = root.workload
  return claims.slice(claims.indexOf(root) + 1).filter((other) => sharesCooldown(other, root))
}

/** A message in another branch, in a handler or in the call of an unordered stage has no order with `cause`. */
function isOnSamePath(other: StoreClaim, { path: stages }: StoreClaim): boolean {
  const { path, step } = other
  if (path === 'parts' || wouldRepeatParts(other) || path.some((stage, at) => stage !== stages[at])) return false
  if (other.mayGoBack) return true
  return path.length > 0 && (other.isSplit || step?.stage !== undefined) && path.at(-1)?.order !== 'unordered'
}
