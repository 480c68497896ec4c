/**
 * Builds the list of message keys that one consumer's claim requests ask the store to skip: the keys for which some
 * downstream operator has no capacity (see `full-keys.ts`).
 *
 * The store does not know when such a key has capacity again, and so cannot wake the consumer. This class therefore
 * wakes the consumer's claim loop itself.
 */
import { MAX_SKIP_KEYS } from '../../contract/settings/ceilings.ts'
import type { ClaimContext } from '../claim/context.ts'
import { canSkipKeys, type FullKeys, isEmpty, type RoomListener } from './full-keys.ts'
import type { Claimant } from './throttles.ts'

export class SkipList implements RoomListener {
  readonly context: ClaimContext
  readonly steps: readonly FullKeys[]
  readonly claimant: Claimant
  /** The skipped keys. The claim loop is woken when one of them has capacity again. */
  #awaited: readonly string[] = []
  #keys: ReadonlySet<string> = new Set()

  constructor(context: ClaimContext, steps: readonly FullKeys[], claimant: Claimant) {
    this.context = context
    this.steps = steps
    this.claimant = claimant
  }

  /** Returns the keys that the next claim request should ask the store to skip, or `undefined` if there are none. */
  next(): readonly string[] | undefined {
    if ((this.#keys.size === 0 && this.steps.every(isEmpty)) || !canSkipKeys(this.context.queue)) return undefined
    const keys = new Set<string>()
    for (const step of this.steps) for (const key of step) if (keys.size < MAX_SKIP_KEYS) keys.add(key)
    for (const step of this.steps) step.onListed(keys)
    this.#keys = keys
    return keys.size > 0 ? [...keys] : undefined
  }

  /**
   * `true` if a skipped key is only waiting for one of its running calls to end. More messages will then be claimed
   * without any ack from downstream, so a downstream `batch` can keep waiting for them.
   */
  get awaitsLane(): boolean {
    return this.#awaited.some((key) => this.steps.some((step) => step.lacksLane(key)))
  }

  isFull(key: string): boolean {
    return this.steps.some((step) => step.has(key))
  }

  /** Until `wait` resolves, resumes the claim loop as soon as one of these keys has capacity again. */
  async watch(keys: readonly string[], wait: Promise<void>): Promise<void> {
    this.#awaited = keys
    for (const step of this.steps) step.listen(this)
    await wait
    for (const step of this.steps) step.unlisten(this)
  }

  onRoom(key: string): void {
    if (!this.#awaited.includes(key) || this.isFull(key) || !this.context.workload.isOpen) return
    this.claimant.setSupply('open')
    this.claimant.resume()
  }
}
