/**
 * Gives a repeated call the payloads that the first call got, or else forbids the repeat.
 *
 * Say a stage multiplies a price by 100 in place, and then its service is down. A plain repeat would save a wrong price. But the engine
 * cannot tell that change from a write of other code, so it undoes neither. It releases the message, or gives the call a copy.
 * `#tryRestore` has the one exception.
 *
 * To record each payload would cost too much, so a step guesses which records it needs. A wrong guess costs a release,
 * and the step then records more.
 */

import type { HeldClaim } from '../../claim/held-claim.ts'
import { PartClaim } from '../../claim/part-claim.ts'
import { type AnyDelivery, type Deliveries, mapDeliveries } from '../../delivery/delivery.ts'
import { cursorKeepsParts, wouldRepeatParts } from '../../delivery/lost-work.ts'
import type { Repeat } from '../../recovery/failed-call.ts'
import type { Step } from '../step.ts'
import { hasFields } from './fields.ts'
import { LARGE_RECORD, Original, SMALL_RECORD } from './original.ts'

/** The input of the next call: changed objects of the last call, a copy without the changes, or nothing, because its message goes back. */
type NextInput = 'same' | 'copy' | 'none'

const WARNINGS = { same: 'before-retry', copy: 'copied-payload', none: 'undone-change' } as const

/** The payloads of the calls for one value. */
export class Inputs {
  readonly step: Step
  /** Each member that a call has got. `undefined`: its payload has no record. */
  readonly #originals = new Map<HeldClaim, Original | undefined>()
  /** The payloads that replace those of the members. Few calls have any. */
  copies: Map<HeldClaim, object> | undefined
  /** A call has outlasted its `timeoutMs` and its grace, and may change its payloads at any time. */
  areInUse = false
  /** The members that `#tryRestore` has checked since their last call. A later change comes from other code. */
  #checked: Set<HeldClaim> | undefined

  constructor(step: Step) {
    this.step = step
  }

  /** Call it before each call. */
  record(members: Deliveries): void {
    for (const member of members) {
      const { held, payload } = member
      this.#checked?.delete(held)
      if (!hasFields(payload) || this.#originals.has(held)) continue
      const maxSize = this.#maxSizeOf(member, members.length)
      this.#originals.set(held, maxSize > 0 ? Original.of(payload, maxSize, held) : undefined)
    }
  }

  /** Returns a delivery or a batch as user code must get it. */
  withCopies<V>(value: V): V {
    const { copies } = this
    if (!copies) return value
    return mapDeliveries(value, (each) => (copies.has(each.held) ? each.with(copies.get(each.held)) : each))
  }

  /** Returns false if the member must go back to its store instead of running again. */
  tryPrepare(member: AnyDelivery, repeat: Repeat): boolean {
    const { held, payload } = this.withCopies(member)
    if (!held.isHeld || !this.#originals.has(held)) return true
    const original = this.#originals.get(held)
    // An emptied array says nothing about how far its call has come.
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
   * A row with a `#private` field has no copy. If its split cannot resume, and each pass meets a failure, releases would never end the
   * file. So the file goes back once, and from then on such a row gets its old fields back. Returns false for that one release.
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
    // The search of a batch prefers a copy, because it would need a release for each halving.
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

  /** Without a record, a call cannot repeat. So the step records larger payloads from now on. */
  #recordMore(repeat: Repeat): void {
    if (repeat === 'asked') this.step.emptiesArrays = true
    else this.step.hasMissedRecord = true
  }

  #maxSizeOf({ held, root, policies }: AnyDelivery, members: number): number {
    const { hasMissedRecord, expectsRepeats, emptiesArrays } = this.step
    // A release counts no attempt, so a message that always fails would never die.
    if (emptiesArrays) return Number.POSITIVE_INFINITY
    // If each failure released a message with finished parts, that message might never end.
    if (hasMissedRecord) return wouldRepeatParts(held) ? Number.POSITIVE_INFINITY : LARGE_RECORD
    // Even one release would repeat all finished parts that no cursor keeps.
    if (root.lease.partsDone > 0 && (members > 1 || policies.outages)) return LARGE_RECORD
    if (members > 1 || (held === root && wouldRepeatParts(held))) return Math.max(SMALL_RECORD, LARGE_RECORD / members)
    // A message without finished work usually waits in its store.
    return expectsRepeats || held !== root || held.callsPassed > 0 || policies.inPlace ? SMALL_RECORD : 0
  }
}

/**
 * An earlier step may have put a session or a cache into the payload, and a copy of that object would lose the call's writes. One release
 * shows which objects outlive a delivery. Rows need no such release after the first row, because the second row shows what they share.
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
 * A step's change comes again in each delivery, so its release must keep the finished parts. Programs without
 * `outlastOutages` rely on the repeat, because such a change is often harmless, like the id that an ORM gives to an entity.
 */
function mayRelease(member: AnyDelivery): boolean {
  return member.policies.outages !== undefined && (!wouldRepeatParts(member.held) || cursorKeepsParts(member))
}
