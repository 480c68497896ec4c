/**
 * Notices that a marble test sets a real timer, for which virtual time does not wait.
 */

/** Kept here, because a test runner may replace it with a fake. */
const { nextTick } = process

/** A look costs almost half as much as an empty frame, so a long test gets none after these. */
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
   * Looks whether the pending promise callbacks add a timer to Node's active resources. Call it in such a callback. No timer can fire
   * meanwhile, so those of the test runner do not count.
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
