/**
 * Remembers each operator's latest successful calls for the parts of a split message, such as the rows of a file, even
 * while nothing fails. `outlastOutages` blames a failing row, instead of an outage, if calls that began later have
 * succeeded. Those successes must be recorded in advance, because a row that hangs may time out only after all other
 * rows are done.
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

  /** Whether `STREAK` calls for other rows of the same message began after this row's call, and have succeeded. */
  haveOvertaken(held: HeldClaim, step: object): boolean {
    const latest = this.#latest.get(step)
    if (!(held instanceof PartClaim) || latest?.id !== held.claim.id) return false
    return latest.callNumbers.filter((number) => number > held.call.number).length === STREAK
  }
}
