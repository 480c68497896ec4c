/**
 * Decides in which frame the clock of a marble test ends.
 *
 * RxJS plays until nothing is scheduled. We cannot, because upkeep never ends: a handler that hangs has its lease renewed for ever.
 *
 *   maxFrames   the clock runs
 *   a number    to that frame
 *   none        past each marble of the diagrams. Then on for a while, if work is due that could change an expectation
 *   Infinity    while the test waits, or work is due
 */
import type { VirtualTimeScheduler } from 'rxjs'
import type { WarningCode } from '../contract/monitoring/warning-codes.ts'
import type { Upkeep } from '../contract/runtime/clock.ts'
import { trackConsumedQueues } from '../sources/memory/backend.ts'

/** Who waits for the next frame. A `test` waits for something other than `flush()`. */
export type Waiter = 'test' | 'flush' | 'expectation' | 'nobody'

const DEFAULT_FRAMES = 100_000
/** Ends work that never does, such as an `interval` that nobody unsubscribes from. */
const MAX_EXTENSIONS = 1_000
/** A later timer stands for "never", as that of a `waitFor` without a timeout does. */
const NEVER_MS = 10 * 365 * 86_400_000

export class Horizon {
  lastFrame: number
  readonly #maxFrames: number | undefined
  readonly #scheduler: VirtualTimeScheduler
  readonly #queues: ReturnType<typeof trackConsumedQueues>
  /** The frame of the latest marble in any diagram. */
  #lastMarble = 0
  #extensions = 0
  #maxExtensions = MAX_EXTENSIONS
  #hasWarned = false

  constructor(maxFrames: number | undefined, scheduler: VirtualTimeScheduler) {
    this.#maxFrames = maxFrames
    this.#scheduler = scheduler
    this.#queues = trackConsumedQueues(scheduler)
    this.lastFrame = this.#isFixed ? (maxFrames as number) : DEFAULT_FRAMES
  }

  get #isFixed(): boolean {
    return this.#maxFrames !== undefined && this.#maxFrames < Number.POSITIVE_INFINITY
  }

  /** A diagram names this frame. */
  include(frame: number): void {
    if (!Number.isFinite(frame)) return
    this.#lastMarble = Math.max(this.#lastMarble, frame)
    if (!this.#isFixed && frame > DEFAULT_FRAMES) this.lastFrame = Math.max(this.lastFrame, frame + DEFAULT_FRAMES)
  }

  /** A test that has itself waited until the last frame relies on that end. */
  onTestEnded(): void {
    if (this.#scheduler.frame >= this.lastFrame) this.#maxExtensions = 0
  }

  /** Makes a later frame the last one, if the waiter needs it. */
  extendTo(frame: number, waiter: Waiter): void {
    if (this.#isFixed || frame === Number.POSITIVE_INFINITY) return
    const isNeeded =
      this.#maxFrames === undefined
        ? waiter === 'expectation' && this.#extensions < this.#maxExtensions && this.#nextWork() !== undefined
        : waiter === 'test' || this.#nextWork() !== undefined
    if (!isNeeded) return
    this.lastFrame = frame
    this.#extensions += 1
  }

  /** Warns if the clock has ended before some work. A `maxFrames` says that this is intended, unless a diagram goes beyond it. */
  warnOfDueWork(): void {
    const dueAt = this.#nextWork()
    if (dueAt === undefined || this.#hasWarned || (this.#isFixed && dueAt > this.#lastMarble)) return
    this.#hasWarned = true
    const fix = this.#isFixed
      ? `A marble diagram extends to frame ${this.#lastMarble}, so raise maxFrames or leave it out`
      : 'That work was not checked. Pass a larger maxFrames to marbles() to include it, or a smaller maxFrames to end the test earlier on purpose'
    process.emitWarning(
      `the clock of a marble test has ended in frame ${this.lastFrame}, but work is due in frame ${dueAt}. ${fix}`,
      { type: 'MillraceWarning', code: 'MILLRACE_TEST_SCHEDULER' satisfies WarningCode },
    )
  }

  /** Says where the end of the clock may explain that the frames of two diagrams differ. */
  hintsFor(expected: readonly number[], actual: readonly number[]): string[] {
    if (expected.some((frame) => frame > this.lastFrame))
      return [
        `The clock has ended at maxFrames (${this.lastFrame}), before the expected diagram. Raise maxFrames or leave it out.`,
      ]
    if (this.#extensions > 0 && actual.some((frame) => frame > this.#lastMarble + DEFAULT_FRAMES))
      return [
        'Virtual time continued past the end of the marble diagrams, because work was still scheduled. To end earlier, unsubscribe with a "!" marble or pass maxFrames.',
      ]
    return []
  }

  /** Returns the frame of the next timer that is no upkeep. */
  #nextWork(): number | undefined {
    // The engine's clock passes the kind of upkeep as the state of its action.
    const actions = this.#scheduler.actions as readonly { readonly delay: number; readonly state?: unknown }[]
    const queues = [...this.#queues]
    const isRenewing = actions.some(({ state }) => state === 'renewal') && queues.some(({ claimed }) => claimed > 0)
    // While leases are renewed, the store waits for their ends in vain. Only a delay is then sure to end.
    const hasStoreWork = queues.some(
      ({ ready, delayed, claimed }) => delayed > 0 || (!isRenewing && ready + claimed > 0),
    )
    const upkeep: readonly Upkeep[] = hasStoreWork ? ['poll', 'renewal'] : ['poll', 'renewal', 'store']
    const neverAt = this.#scheduler.frame + NEVER_MS
    return actions.find(({ state, delay }) => delay < neverAt && !upkeep.includes(state as Upkeep))?.delay
  }
}
