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
 * What the next call gets: the `'same'` objects with their changes, a `'copy'` without the changes, or `'none'` because
 * the message is released.
 */
type NextInput = 'same' | 'copy' | 'none'

const WARNINGS = { same: 'before-retry', copy: 'copied-payload', none: 'undone-change' } as const

/** The payloads of the calls for one value. */
export class Inputs {
  readonly step: Step
  /** The recorded payload of each member that a call has received. `undefined` if that payload was not recorded. */
  readonly #originals = new Map<HeldClaim, Original | undefined>()
  /** The copies that replace the members' payloads. Usually `undefined`. */
  copies: Map<HeldClaim, object> | undefined
  /**
   * `true` if a call is still running after its `timeoutMs` and grace period, so it may change its payloads at any
   * time.
   */
  areInUse = false
  /** The members that `#tryRestore` has checked since their last call. A later change comes from other code. */
  #checked: Set<HeldClaim> | undefined

  constructor(step: Step) {
    this.step = step
  }

  /** Records the members' payloads. Call it before each call of the user's function. */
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

  /** Prepares a member's payload for a repeated call. Returns `false` if the member must be released instead. */
  tryPrepare(member: AnyDelivery, repeat: Repeat): boolean {
    const { held, payload } = this.withCopies(member)
    if (!held.isHeld || !this.#originals.has(held)) return true
    const original = this.#originals.get(held)
    // A repeat that the user asked for keeps the changes, which may record the call's progress. An emptied array is an
    // exception, because it does not show how far the call got.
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
   * Handles changed objects that cannot be copied, such as a row with a `#private` field, in a split that cannot
   * resume. Releasing the file at every failure could prevent it from ever finishing. So the file is released only in
   * its first delivery, and this method then returns `false`. In later deliveries, the row's recorded fields are
   * written back.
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
    // The search for a batch's bad member prefers a copy, because it would otherwise need a release each time it halves
    // the batch.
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

  /** Makes the step record larger payloads from now on, after a missing record has prevented a repeat. */
  #recordMore(repeat: Repeat): void {
    if (repeat === 'asked') this.step.emptiesArrays = true
    else this.step.hasMissedRecord = true
  }

  #maxSizeOf({ held, root, policies }: AnyDelivery, members: number): number {
    const { hasMissedRecord, expectsRepeats, emptiesArrays } = this.step
    // Record everything. A release counts no attempt, so a message that always fails would never become a dead letter.
    if (emptiesArrays) return Number.POSITIVE_INFINITY
    // If each failure released a message with finished parts, that message might never end.
    if (hasMissedRecord) return wouldRepeatParts(held) ? Number.POSITIVE_INFINITY : LARGE_RECORD
    // Even one release would repeat all finished parts that no cursor keeps.
    if (root.lease.partsDone > 0 && (members > 1 || policies.outages)) return LARGE_RECORD
    if (members > 1 || (held === root && wouldRepeatParts(held))) return Math.max(SMALL_RECORD, LARGE_RECORD / members)
    // A message without finished work is usually released instead of repeated in place, so it needs no record.
    return expectsRepeats || held !== root || held.callsPassed > 0 || policies.inPlace ? SMALL_RECORD : 0
  }
}

/**
 * Whether the payload may contain a long-lived object, such as a session or a cache that an earlier step has added. A
 * copy of that object would lose the call's writes. One release reveals such objects, because they reappear in the next
 * delivery. A split needs that release only for its first row, because the second row reveals what the rows share.
 */
function mayHoldSharedObjects(member: AnyDelivery, repeat: Repeat): boolean {
  const { held, payload } = member
  if (repeat === 'asked' || held.claim.deliveryCount > 1) return false
  if (wouldRepeatParts(held)) return repeat === 'outage' && held instanceof PartClaim && held.isFirstOfSeveral
  return payload !== held.payload || (member.policies.outages !== undefined && held.callsPassed > 0)
}

/** The branches of a `broadcast` share one payload, so a copy could lack the change of another branch. */
function isInBroadcast(held: HeldClaim): boolean {
  return held instanceof PartClaim && !held.isItem && (held.index >= 0 || isInBroadcast(held.parent))
}

/**
 * Whether a member whose payload has changed may be released instead of repeated. The change recurs in each delivery,
 * so a release must not lose finished parts. Without `outlastOutages` the answer is no: such programs rely on the
 * repeat, and the change is often harmless, like the id that an ORM gives to an entity.
 */
function mayRelease(member: AnyDelivery): boolean {
  return member.policies.outages !== undefined && (!wouldRepeatParts(member.held) || cursorKeepsParts(member))
}
