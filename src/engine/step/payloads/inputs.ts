/**
 * Makes sure that a repeated call of a user's function does not see the changes that the failed call made to its
 * payload. `../work.ts` takes a snapshot (a "record") of each payload before a call, and compares it before a repeat.
 *
 * Say a function multiplies a price by 100 in place, and then fails because its service is down. Calling it again would
 * multiply the price twice. The engine cannot tell that change from a write by other code, so it normally does not undo
 * it (`#tryRestore` is the one exception). Instead it releases the message, or gives the repeated call a copy of the
 * original payload.
 *
 * A snapshot of every payload would cost too much, so each operator guesses which snapshots it will need. If a needed
 * snapshot is missing, the message is released, and the operator takes more snapshots from then on.
 */

import type { HeldClaim } from '../../claim/held-claim.ts'
import { PartClaim } from '../../claim/part-claim.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import { cursorKeepsParts, wouldRepeatParts } from '../../delivery/lost-work.ts'
import { mapDeliveries } from '../../delivery/stream-values.ts'
import type { Repeat } from '../../recovery/failed-call.ts'
import type { Step } from '../step.ts'
import { hasFields } from './fields.ts'
import { LARGE_RECORD, Original, SMALL_RECORD } from './original.ts'

/**
 * Which payload a repeated call gets: the `'same'` objects with the previous call's changes, a `'copy'` without those
 * changes, or `'none'` because the message is released instead.
 */
type NextInput = 'same' | 'copy' | 'none'

const WARNINGS = { same: 'before-retry', copy: 'copied-payload', none: 'undone-change' } as const

/** Holds snapshots of the payloads of one message or batch, so that a repeated call can get them unchanged. */
export class Inputs {
  readonly step: Step
  /** The snapshot of each message's payload from before its first call. `undefined` if no snapshot was taken. */
  readonly #originals = new Map<HeldClaim, Original | undefined>()
  /**
   * For each message whose payload a failed call has changed, the unchanged copy that replaces that payload. Usually
   * `undefined`.
   */
  copies: Map<HeldClaim, object> | undefined
  /**
   * `true` if a call is still running after its `timeoutMs` and grace period, so it may change its payloads at any
   * time.
   */
  areInUse = false
  /**
   * The messages whose payloads `#tryRestore` has checked since their last call. If such a payload changes again, other
   * code has changed it, not the user's function.
   */
  #checked: Set<HeldClaim> | undefined

  constructor(step: Step) {
    this.step = step
  }

  /**
   * Takes a snapshot of each message's payload before its first call, unless the payload exceeds `#maxSizeOf`. Call it
   * before each call of the user's function.
   */
  record(members: Deliveries): void {
    for (const member of members) {
      const { held, payload } = member
      this.#checked?.delete(held)
      if (!hasFields(payload) || this.#originals.has(held)) continue
      const maxSize = this.#maxSizeOf(member, members.length)
      this.#originals.set(held, maxSize > 0 ? Original.of(payload, maxSize, held) : undefined)
    }
  }

  /** Returns the delivery or batch with each payload replaced by its copy, if it has one. */
  withCopies<V>(value: V): V {
    const { copies } = this
    if (!copies) return value
    return mapDeliveries(value, (each) => (copies.has(each.held) ? each.with(copies.get(each.held)) : each))
  }

  /**
   * Prepares a message's payload for a repeated call, replacing it with an unchanged copy if necessary. Returns `false`
   * if that is impossible, so that the message must be released instead.
   */
  tryPrepare(member: AnyDelivery, repeat: Repeat): boolean {
    const { held, payload } = this.withCopies(member)
    if (!held.isHeld || !this.#originals.has(held)) return true
    const original = this.#originals.get(held)
    // If the user asked for the repeat, as with `retryInPlace`, keep the changes, because the function may note its
    // progress in the payload. An array that was emptied is an exception, because it does not show how far the call
    // got.
    const keepsChanges = repeat === 'asked' && !(Array.isArray(payload) && payload.length === 0)
    this.step.expectsRepeats = true
    if (!original) {
      if (!keepsChanges) this.#recordMore(repeat)
      return keepsChanges
    }
    if (!this.#tryRestore(member, original, repeat)) return false
    const { state } = original
    const isSafe = (state === 'unchanged' || state === 'shared') && !this.areInUse
    const input = keepsChanges || isSafe ? 'same' : this.#replace(member, original, repeat)
    if (state === 'changed' || state === 'shared') held.reporter.warn(WARNINGS[input], held.claim)
    return input !== 'none'
  }

  /**
   * Handles a changed payload that can be neither copied nor cheaply released. An example is a row with a `#private`
   * field, from a file that is split without `resumable`. A release restarts that file, so a release at every failure
   * could keep it from ever finishing. The file is therefore released only in its first delivery, and this method then
   * returns `false`. In later deliveries, the row's original fields are written back into it.
   */
  #tryRestore(member: AnyDelivery, original: Original, repeat: Repeat): boolean {
    const { held } = member
    if (repeat === 'asked' || !member.policies.outages || mayRelease(member) || isInBroadcast(held)) return true
    const isByOtherCode = this.#checked?.has(held) && !this.areInUse
    this.#checked = (this.#checked ?? new Set()).add(held)
    const changes = original.changesWithoutCopy()
    if (changes.length === 0) return true
    if (held.claim.deliveryCount === 1) {
      held.reporter.warn('undone-change', held.claim)
      return false
    }
    if (isByOtherCode) for (const each of changes) each.acceptChange()
    else {
      for (const each of changes) each.undoChange()
      held.reporter.warn('restored-payload', held.claim)
    }
    return true
  }

  #replace(member: AnyDelivery, original: Original, repeat: Repeat): NextInput {
    const { held } = member
    const canRelease = repeat !== 'asked' && mayRelease(member)
    // In an outage, or while the old call is still running, release the message if that is allowed, instead of copying
    // its payload. Other repeats prefer a copy. For example, the search for a batch's bad message would otherwise need
    // a release each time it divides the batch.
    if (canRelease && (repeat === 'outage' || this.areInUse)) return 'none'
    if (isInBroadcast(held)) return canRelease || repeat === 'outage' ? 'none' : 'same'
    if (!mayHoldSharedObjects(member, repeat) || !original.hasChangedInnerData)
      return this.#copy(member, original, repeat, canRelease)
    original.disown()
    return 'none'
  }

  #copy(member: AnyDelivery, original: Original, repeat: Repeat, canRelease: boolean): NextInput {
    const { held } = member
    const withInstances = !canRelease && member.policies.outages !== undefined
    const { payload, isExact } = original.copy({ whole: held.parent, withInstances, isInUse: this.areInUse })
    if (!isExact && (canRelease || repeat === 'outage')) return 'none'
    if (payload === original.object) return 'same'
    this.copies = (this.copies ?? new Map()).set(held, payload)
    this.#originals.set(held, Original.of(payload, Number.POSITIVE_INFINITY, held))
    return isExact ? 'copy' : 'same'
  }

  /**
   * Makes this operator take snapshots of larger payloads from now on. Call it when a missing snapshot has forced a
   * release.
   */
  #recordMore(repeat: Repeat): void {
    if (repeat === 'asked') this.step.emptiesArrays = true
    else this.step.hasMissedRecord = true
  }

  #maxSizeOf({ held, root, policies }: AnyDelivery, members: number): number {
    const { hasMissedRecord, expectsRepeats, emptiesArrays } = this.step
    // Take a snapshot of any size. Without one, the message would be released at each failure. A release counts no
    // attempt, so a message that always fails would never become a dead letter.
    if (emptiesArrays) return Number.POSITIVE_INFINITY
    // A missing snapshot has already forced a release. If a release would repeat finished rows of a split message,
    // allow any size, or that message might never finish.
    if (hasMissedRecord) return wouldRepeatParts(held) ? Number.POSITIVE_INFINITY : LARGE_RECORD
    // Some rows of this split message are finished, and that progress is not stored. Even one release would repeat them
    // all, so a large snapshot is worth its cost.
    if (root.lease.partsDone > 0 && (members > 1 || policies.outages)) return LARGE_RECORD
    if (members > 1 || (held === root && wouldRepeatParts(held))) return Math.max(SMALL_RECORD, LARGE_RECORD / members)
    // If no work on the message is finished yet, a failure usually requeues it instead of repeating the call, so it
    // needs no snapshot.
    return expectsRepeats || held !== root || held.callsPassed > 0 || policies.inPlace ? SMALL_RECORD : 0
  }
}

/**
 * Whether the payload may contain a long-lived object, such as a session or a cache that an upstream operator has
 * added. Such an object must not be copied, because the call's writes to the copy would be lost.
 *
 * If so, and the call has changed an inner object, the message is released once. Long-lived objects are then recognised
 * because they reappear in the next delivery. A message that is split into rows needs that release only for its first
 * row, because from the second row on it is known which objects the rows share.
 */
function mayHoldSharedObjects(member: AnyDelivery, repeat: Repeat): boolean {
  const { held, payload } = member
  if (repeat === 'asked' || held.claim.deliveryCount > 1) return false
  if (wouldRepeatParts(held)) return repeat === 'outage' && held instanceof PartClaim && held.isFirstOfSeveral
  return payload !== held.payload || (member.policies.outages !== undefined && held.callsPassed > 0)
}

/**
 * Whether the claim is in a branch of a `broadcast`. The branches share one payload, so copying it for one branch could
 * lose a change that another branch makes.
 */
function isInBroadcast(held: HeldClaim): boolean {
  return held instanceof PartClaim && !held.isItem && (held.index >= 0 || isInBroadcast(held.parent))
}

/**
 * Whether a message whose payload a failed call has changed may be released, instead of having its call repeated. The
 * same may happen in every delivery, so the release must not lose finished rows of a split message.
 *
 * Without `outlastOutages` the result is `false`. Such programs rely on the repeated call, and the change is often
 * harmless, like the id that an ORM gives to an entity. The single release that `mayHoldSharedObjects` asks for does
 * not depend on this function.
 */
function mayRelease(member: AnyDelivery): boolean {
  return member.policies.outages !== undefined && (!wouldRepeatParts(member.held) || cursorKeepsParts(member))
}
