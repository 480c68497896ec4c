/** A job goes on where it has stopped. The cursors of the workload count pages, so they only rise. */
import { nameOf, type Rules, successionsIn } from './ledger.ts'

export const CURSOR_RULES: Rules = {
  *'a job goes on from its last cursor'(ledger) {
    const [first, last] = (['resumed', 'advanced'] as const).map(
      (type) => new Map(ledger.notes(type).map(({ id, fence, cursor }) => [`${id} ${fence}`, cursor])),
    )
    for (const [earlier, later] of successionsIn(ledger)) {
      const [before, after] = [earlier, later].map(({ id, fence }) => `${id} ${fence}`)
      const isSettled = earlier.settlements.some(({ state }) => state !== undefined)
      const stored = (isSettled ? last.get(before) : undefined) ?? first.get(before) ?? 0
      const resumed = first.get(after) ?? stored
      if (resumed < stored) yield `${nameOf(later)} began at ${resumed}, but ${nameOf(earlier)} had reached ${stored}`
    }
  },
}
