/**
 * Detects that a marble test has started a real timer, for which virtual time does not wait. `virtual-time.ts` then
 * adds a hint to the message of a failed assertion.
 */

/** Captured at import, because a test runner may later replace `process.nextTick` with a fake. */
const { nextTick } = process

/**
 * The maximum number of checks per test. Each check costs almost half as much as an empty frame, so long tests stop
 * checking.
 */
const MAX_LOOKS = 1_000

const HINT =
  'The likely cause is a real timer that the test has started: a setInterval, or a setTimeout that a module has put into a variable ' +
  'before the test. Virtual time does not wait for those.'

export class RealTimers {
  #isFound = false
  #looks = 0

  get hints(): string[] {
    return this.#isFound ? [HINT] : []
  }

  /**
   * Checks whether the pending promise callbacks add a timer to Node's active resources, compared with `before`. Call
   * it from a promise callback. No timer can fire before the check runs, so the test runner's own timers do not affect
   * the count.
   */
  watch(before: readonly string[]): void {
    this.#looks += 1
    if (this.#looks > MAX_LOOKS) return
    nextTick(() => {
      this.#isFound ||= countTimers(process.getActiveResourcesInfo()) > countTimers(before)
    })
  }
}

function countTimers(resources: readonly string[]): number {
  return resources.filter((kind) => kind === 'Timeout').length
}
