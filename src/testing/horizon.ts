/**
 * Decides in which frame (virtual millisecond) the virtual clock of a marble test stops. `virtual-time.ts` consults it.
 *
 * RxJS's `TestScheduler` runs until nothing is scheduled. That does not work here, because Millrace's housekeeping
 * timers ("upkeep") never end: for example, the lease of a hanging handler is renewed forever.
 *
 *   maxFrames   how far the clock runs
 *   a number    to that frame
 *   not set     past the last marble of all diagrams, and then further while scheduled work could change an assertion
 *   Infinity    as long as the test is waiting, or work is scheduled
 */
import type { VirtualTimeScheduler } from 'rxjs'
import type { WarningCode } from '../contract/monitoring/warning-codes.ts'
import type { Upkeep } from '../contract/runtime/clock.ts'
import { trackConsumedQueues } from '../sources/memory/backend.ts'

/**
 * What needs the clock to advance: the test function awaiting `flush()`, the test function awaiting anything else
 * (`'test'`), an assertion that is still open, or nothing.
 */
export type Waiter = 'test' | 'flush' | 'expectation' | 'nobody'

const DEFAULT_FRAMES = 100_000
/**
 * How many times a marble test's virtual clock may be extended because work is still scheduled. This ends work that
 * would never end, such as an `interval` without an unsubscribe.
 */
const MAX_EXTENSIONS = 1_000
/** A timer this far ahead is treated as never firing, like the timer of a `waitFor` without a timeout. */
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

  /** Records that a marble diagram reaches this frame, and moves the last frame later if needed. */
  include(frame: number): void {
    if (!Number.isFinite(frame)) return
    this.#lastMarble = Math.max(this.#lastMarble, frame)
    if (!this.#isFixed && frame > DEFAULT_FRAMES) this.lastFrame = Math.max(this.lastFrame, frame + DEFAULT_FRAMES)
  }

  /**
   * Called when the test function has returned. If it waited until the last frame, it relies on the clock stopping
   * there, so the clock is not extended any more.
   */
  onTestEnded(): void {
    if (this.#scheduler.frame >= this.lastFrame) this.#maxExtensions = 0
  }

  /**
   * Lets the virtual clock run until `frame`, if the `maxFrames` option allows that, and if `waiter` (whatever is
   * waiting for the clock) needs it.
   */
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

  /**
   * Warns if the clock has stopped while work is still scheduled. An explicit `maxFrames` shows that this is intended,
   * so it then warns only if a diagram reaches the frame of that work.
   */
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

  /** Returns hints for a failed assertion, if the frame at which the clock stopped could explain the difference. */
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

  /** Returns the frame of the next timer that is real work, and not housekeeping such as a poll or a lease renewal. */
  #nextWork(): number | undefined {
    // The engine's clock marks a housekeeping timer by passing its `Upkeep` kind as the `state` of the scheduled
    // action.
    const actions = this.#scheduler.actions as readonly { readonly delay: number; readonly state?: unknown }[]
    const queues = [...this.#queues]
    const isRenewing = actions.some(({ state }) => state === 'renewal') && queues.some(({ claimed }) => claimed > 0)
    // The store's timers count as work only if they can change a message. While leases are being renewed they never
    // expire, so only a delayed message counts then.
    const hasStoreWork = queues.some(
      ({ ready, delayed, claimed }) => delayed > 0 || (!isRenewing && ready + claimed > 0),
    )
    const upkeep: readonly Upkeep[] = hasStoreWork ? ['poll', 'renewal'] : ['poll', 'renewal', 'store']
    const neverAt = this.#scheduler.frame + NEVER_MS
    return actions.find(({ state, delay }) => delay < neverAt && !upkeep.includes(state as Upkeep))?.delay
  }
}
