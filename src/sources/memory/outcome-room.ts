/**
 * Shares a third of the heap among the outcomes of all queues in memory. The twin is `Outcomes.make_room` on Redis.
 */
import { UNSTORED_RESULT } from '../../contract/reserved/unstored-result.ts'
import { maxHeapBytes } from '../../contract/runtime/heap.ts'
import { FREE_SHARE } from '../lifecycle/counters.ts'
import type { Message } from '../lifecycle/message.ts'

const SHARE_OF_HEAP = 1 / 3
/** A queue keeps so many outcomes in any case. */
export const FEW_OUTCOMES = 1_000
/** What an outcome takes with its id, and what a result takes beside its bytes. */
const OUTCOME_BYTES = 500
const RESULT_BYTES = 200

interface Usage {
  bytes: number
}

/** All backends have the same heap. */
let bytesOfAll = 0
/** A program may drop a backend without a close. */
const dropped = new FinalizationRegistry<Usage>(({ bytes }) => {
  bytesOfAll -= bytes
})

/** Counts the bytes of the outcomes of one queue. */
export class OutcomeRoom {
  readonly #usage: Usage = { bytes: 0 }

  constructor() {
    dropped.register(this, this.#usage)
  }

  get isExceeded(): boolean {
    const maxBytes = SHARE_OF_HEAP * maxHeapBytes()
    const freeBytes = maxBytes - bytesOfAll
    return freeBytes < FREE_SHARE * maxBytes && this.#usage.bytes > FREE_SHARE * freeBytes
  }

  count({ ending }: Message, by: 1 | -1): void {
    const result = ending?.result
    this.#add(by * (OUTCOME_BYTES + (result && result !== UNSTORED_RESULT ? RESULT_BYTES + result.byteLength : 0)))
  }

  clear(): void {
    this.#add(-this.#usage.bytes)
  }

  #add(bytes: number): void {
    this.#usage.bytes += bytes
    bytesOfAll += bytes
  }
}
