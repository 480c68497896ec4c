/**
 * Reports the problem `failing` for a queue that looks healthy because `deadLetter({ to })` moves its dead letters to
 * another queue (a "holder").
 *
 * Only the CLI, the dashboard and its metrics use this, because they read all queues of a store. `diagnose()` reads
 * only its own queue, so it cannot report this finding.
 */
import type { QueueStats } from '../../contract/driver/driver.ts'
import type { Finding } from '../../contract/monitoring/finding.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import { bySeverity } from '../findings.ts'
import { dyingElsewhere, type LettersElsewhere } from '../rules/failing.ts'
import { partlyRead, unreadable, withoutNeedlessNotes } from '../unchecked.ts'
import type { Census } from './census.ts'

/** The queues of one store into which `deadLetter({ to })` has moved dead letters, with the count for each. */
export class Holders {
  readonly #holders: readonly (readonly [name: string, census: Census])[]

  constructor(queues: Iterable<readonly [name: string, census: Census | undefined]>) {
    this.#holders = [...queues].flatMap(([name, census]) => (census ? [[name, census] as const] : []))
  }

  heldFor(home: string): LettersElsewhere[] {
    return this.#holders.flatMap(([holder, { byHome, isWhole }]) => {
      const letters = holder !== home && byHome.get(home)
      return letters ? { holder, ...letters, isPartial: !isWhole } : []
    })
  }

  homesIn(holder: string): string[] {
    return [...(this.#censusOf(holder)?.byHome.keys() ?? [])].filter((home) => home !== holder)
  }

  /**
   * Names the queues that may hold uncounted dead letters of `queue`, because their count is incomplete or outdated.
   * When `deadLetter({ to })` moves a message, the store increases both `failedTotal` and `forwardedTotal`. So if
   * either is 0, `queue` has moved nothing.
   */
  unreadFor(queue: string, { failedTotal = 0, forwardedTotal }: QueueStats): string[] {
    const mayRoute = failedTotal > 0 && forwardedTotal > 0
    const isUnread = ([holder, { isWhole, isOutdated }]: readonly [string, Census]) =>
      !isWhole || (isOutdated && (mayRoute || holder === queue))
    return this.#holders.filter(isUnread).map(([holder]) => holder)
  }

  /** Returns `findings` plus a finding for each queue that holds, or may hold, dead letters of `queue`. */
  withLetters(findings: readonly Finding[], queue: string, stats: QueueStats, now: number): Finding[] {
    const dying = this.heldFor(queue).map((letters) => dyingElsewhere(queue, letters, now))
    const gaps = this.unreadFor(queue, stats).flatMap((holder) => {
      const [what, error] = [`The dead letters in ${describeName(holder)}`, this.#censusOf(holder)?.error]
      if (holder === queue) return error ? unreadable(what, error) : []
      return partlyRead(what, 'Look again in a moment.')
    })
    return withoutNeedlessNotes([...findings, ...dying, ...gaps]).sort(bySeverity)
  }

  #censusOf(holder: string): Census | undefined {
    return this.#holders.find(([name]) => name === holder)?.[1]
  }
}
