/** The notes that the processes of a round leave in its folder, and the result of the round. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Violation } from '../workload/checker/check.ts'

export interface Round {
  /** How much work was done, such as the number of messages. */
  readonly counts: Readonly<Record<string, number>>
  /** The highest values, which do not add up over rounds. */
  readonly peaks?: Readonly<Record<string, number>>
  /** The kind of each fault. */
  readonly faults: readonly string[]
  readonly violations: readonly Violation[]
  /** The file with the plan and the history, if a rule was broken. */
  readonly history: string | undefined
}

export function notesIn<Entry>(folder: string): Entry[] {
  const files = readdirSync(folder).filter((name) => name.endsWith('.jsonl'))
  // The last line is empty, or a kill has cut it.
  const lines = files.flatMap((name) => readFileSync(join(folder, name), 'utf8').split('\n').slice(0, -1))
  return lines.map((line) => JSON.parse(line))
}

/** Deletes the folder of a round that has kept all rules. Otherwise writes its history there, and returns the path. */
export function keepIfBroken(
  folder: string,
  violations: readonly Violation[],
  lines: () => string[],
): string | undefined {
  if (violations.length === 0) return void rmSync(folder, { recursive: true })
  const file = join(folder, 'history.txt')
  writeFileSync(file, lines().join('\n'))
  return file
}
