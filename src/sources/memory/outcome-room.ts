/**
 * Limits the memory that *outcomes* use. An outcome is the record of how a message ended, with its result. The outcomes
 * of all in-memory queues together may take about a third of the heap.
 *
 * While `isExceeded` is true, a `MemoryQueue` with the default `maxOutcomes` deletes its oldest outcomes before their
 * retention is over, down to `FEW_OUTCOMES`. The Lua function `Outcomes.make_room` is the equivalent on Redis.
 */
import { UNSTORED_RESULT } from '../../contract/reserved/unstored-result.ts'
import { maxHeapBytes } from '../../contract/runtime/heap.ts'
import { FREE_SHARE } from '../lifecycle/counters.ts'
import type { Message } from '../lifecycle/message.ts'

const SHARE_OF_HEAP = 1 / 3
/** A queue can always keep the records of this many finished messages, even when memory is short. */
export const FEW_OUTCOMES = 1_000
/**
 * The estimated heap size of the record of a finished message, with its id. A result adds its own bytes, plus the
 * overhead `RESULT_BYTES`.
 */
const OUTCOME_BYTES = 500
const RESULT_BYTES = 200

interface Usage {
  bytes: number
}

/**
 * The size of the records of all finished messages in this process. It is global, because all memory backends share one
 * heap.
 */
let bytesOfAll = 0
/**
 * Subtracts a queue's bytes when it is garbage-collected, because a program may discard a backend without closing it.
 */
const dropped = new FinalizationRegistry<Usage>(({ bytes }) => {
  bytesOfAll -= bytes
})

/** Counts the bytes that the records of one queue's finished messages use. */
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
