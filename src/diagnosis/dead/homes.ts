/**
 * Shows that a queue fails although it keeps no dead letter, because `deadLetter({ to })` moves each away.
 *
 * The CLI, the dashboard and its metrics read all queues of a store, so they know the holders. `diagnose()` reads only its own queue, and
 * leaves this finding out.
 */
import type { QueueStats } from '../../contract/driver/driver.ts'
import type { Finding } from '../../contract/monitoring/finding.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import { bySeverity } from '../findings.ts'
import { dyingElsewhere, type LettersElsewhere } from '../rules/failing.ts'
import { partlyRead, unreadable, withoutNeedlessNotes } from '../unchecked.ts'
import type { Census } from './census.ts'

/** The holders of one store. */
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

  /** The holders whose unread messages may be letters of this queue. A store counts a move as a failure and as a forward. */
  unreadFor(queue: string, { failedTotal = 0, forwardedTotal }: QueueStats): string[] {
    const mayRoute = failedTotal > 0 && forwardedTotal > 0
    const isUnread = ([holder, { isWhole, isOutdated }]: readonly [string, Census]) =>
      !isWhole || (isOutdated && (mayRoute || holder === queue))
    return this.#holders.filter(isUnread).map(([holder]) => holder)
  }

  /** Adds a finding for each holder that has letters of `queue`, or may have some. */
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
