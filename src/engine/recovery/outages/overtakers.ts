/**
 * Remembers the latest parts that have succeeded in each step, also while nothing fails. A row that hangs may fail only after all other
 * rows of its file are done, and no later success could then show that its service is up.
 */
import type { HeldClaim } from '../../claim/held-claim.ts'
import { PartClaim } from '../../claim/part-claim.ts'
import { STREAK } from './service.ts'

interface Latest {
  id: string
  readonly callNumbers: number[]
}

export class Overtakers {
  readonly #latest = new WeakMap<object, Latest>()

  onSuccess(held: HeldClaim, step: object): void {
    if (!(held instanceof PartClaim) || !held.isItem) return
    const { id } = held.claim
    const latest = this.#latest.get(step)
    if (latest?.id !== id) this.#latest.set(step, { id, callNumbers: [held.call.number] })
    else if (latest.callNumbers.push(held.call.number) > STREAK) latest.callNumbers.shift()
  }

  /** Whether a streak of calls for its own message has begun after this call, and has succeeded. */
  haveOvertaken(held: HeldClaim, step: object): boolean {
    const latest = this.#latest.get(step)
    if (!(held instanceof PartClaim) || latest?.id !== held.claim.id) return false
    return latest.callNumbers.filter((number) => number > held.call.number).length === STREAK
  }
}
