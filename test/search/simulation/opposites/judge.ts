/**
 * Two days of retries harm whatever waits for the message. So this search plays one bad message in each such place, under each way to run
 * a flow, with default settings. It draws nothing.
 *
 *   troubles.ts  one row for each place
 *   play.ts      runs the worker of a row, and starts it again when it ends
 */
import { TODAY } from '../../../support/releases/versions.ts'
import { runOnRelease } from '../releases/on-release.ts'

export interface Verdict {
  readonly trouble: string
  readonly way: string
  /** The calls for the bad message. */
  readonly calls: number
  /** From its first call until the end of the wait for it. */
  readonly waitMs: number
  /** The limit of `waitMs`. */
  readonly maxMs: number
  /** The good messages that have not succeeded, or have waited for more than an hour and a minute. */
  readonly harmed: number
}

/** `release` is a commit, or `TODAY` for the working tree. */
export function judgeOpposites(release = TODAY): Promise<Verdict[]> {
  return runOnRelease(release, 'opposites/program.ts', {})
}

export function isBroken({ calls, waitMs, maxMs, harmed }: Verdict): boolean {
  return calls < 5 || waitMs > maxMs || harmed > 0
}

/** Prints each play, and returns the number of the broken ones. */
export function printOpposites(verdicts: readonly Verdict[]): number {
  for (const each of verdicts) {
    const { trouble, way, calls, waitMs, harmed } = each
    const facts = `${calls} calls in ${Math.round(waitMs / 1_000)} s, ${harmed} good messages harmed`
    console.log(`${isBroken(each) ? 'BROKEN ' : ''}${trouble}, under ${way}: ${facts}`)
  }
  return verdicts.filter(isBroken).length
}
