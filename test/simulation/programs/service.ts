/** The world outside, on which closures and messages have their effects. */
import { sleep } from '../../workload/actor.js'
import type { Job, Journal } from './journal.js'

/** Each error that a program asks for has these words. */
export const PLANNED = 'a planned failure'

export interface Result {
  readonly place: string
  readonly isOdd: boolean
}

interface Attempt {
  readonly id: string
  readonly attempt: number
  readonly signal: AbortSignal
}

const RETRIES_NEEDED = { 'at first': 0, 'until a retry': 1, 'until two retries': 2, always: Number.POSITIVE_INFINITY }

export class Service {
  readonly #repairs = new Map<string, number>()

  constructor(readonly journal: Journal) {}

  /** The operator calls this before each retry of a run. */
  repair(run: string): void {
    this.#repairs.set(run, this.#repairsFor(run) + 1)
  }

  /** Calls `giveUp` for a failure that no further attempt can mend. */
  async perform(job: Job, context: Attempt, giveUp: (reason: string) => Promise<unknown>): Promise<Result> {
    const { id, attempt } = context
    const { ms, fails, atAbort } = job.work
    const { place } = job
    this.journal.note({ type: 'attempted', ...job, id, attempt })
    if (ms) await (atAbort ? Promise.race([sleep(ms), aborted(context.signal)]) : sleep(ms))
    if (atAbort === 'throws') context.signal.throwIfAborted()
    if (atAbort && context.signal.aborted) return { place: `half of ${place}`, isOdd: false }
    const reason = `${PLANNED} at <${place}>`
    const isDown = fails && this.#repairsFor(place) < RETRIES_NEEDED[fails]
    if (isDown) await giveUp(reason)
    if (isDown || (fails === 'at first' && attempt === 1)) throw new Error(reason)
    this.journal.note({ type: 'succeeded', ...job, id })
    return { place, isOdd: Buffer.from(place).reduce((sum, byte) => sum + byte) % 2 === 1 }
  }

  #repairsFor(place: string): number {
    return this.#repairs.get(place.split('/')[0] as string) ?? 0
  }
}

function aborted(signal: AbortSignal): Promise<unknown> {
  return new Promise((resolve) => signal.addEventListener('abort', resolve))
}
