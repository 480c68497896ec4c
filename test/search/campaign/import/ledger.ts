/** Judges the saves of the import campaign, one process after the other. */
import type { Violation } from '../../workload/checker/check.ts'
import type { Save } from './worker.ts'

export class Ledger {
  readonly violations: Violation[] = []
  /** How long before its kill a process had saved the oldest row that was saved again. */
  longestLossMs = 0
  mostHeapBytes = 0
  /** For each kill, the number of rows that it has cost. */
  readonly kills: { repeats: number; readonly at: number }[] = []
  /** The last save of each row. */
  readonly #saves = new Map<number, { readonly at: number; readonly kill: Ledger['kills'][number] | undefined }>()

  add(saves: readonly Save[], wasKilled: boolean): void {
    const kill = wasKilled ? { repeats: 0, at: saves.at(-1)?.at ?? 0 } : undefined
    if (kill) this.kills.push(kill)
    const needless: number[] = []
    for (const { at, rows, heapBytes } of saves) {
      this.mostHeapBytes = Math.max(this.mostHeapBytes, heapBytes)
      const save = { at, kill }
      for (const row of rows) {
        const earlier = this.#saves.get(row)
        this.#saves.set(row, save)
        if (earlier?.kill && earlier.kill !== kill) {
          earlier.kill.repeats += 1
          this.longestLossMs = Math.max(this.longestLossMs, earlier.kill.at - earlier.at)
        } else if (earlier) needless.push(row)
      }
    }
    this.expectNone('only a kill repeats a saved row', needless)
  }

  isSaved(row: number): boolean {
    return this.#saves.has(row)
  }

  expect(rule: string, holds: boolean, detail: string): void {
    if (!holds) this.violations.push({ rule, detail })
  }

  expectNone(rule: string, rows: readonly number[]): void {
    this.expect(rule, rows.length === 0, `${rows.length} rows, such as ${rows.slice(0, 5).join(', ')}`)
  }
}
