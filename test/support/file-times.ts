/** The times of the files of a run. No file may take more than a fixed share of them, so that no command grows unnoticed. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TestModule } from 'vitest/node'
import { ROOT } from './test-files.ts'

/** By the mode of a command. A share holds on a slow machine as on a fast one. A longer command has more files, so each gets less. */
const MAX_SHARES: Readonly<Record<string, number>> = { quick: 0.3, gate: 0.2, all: 0.1 }
/** A file that takes longer than this gets a line in the output. */
const SLOW_MS = 5_000

export class FileTimes {
  /** The slowest comes last. */
  readonly #files: readonly { readonly file: string; readonly ms: number; readonly share: number }[]

  /** A time includes the import, in which many files start their servers. */
  constructor(modules: readonly TestModule[]) {
    const msOf = (module: TestModule) => module.diagnostic().collectDuration + module.diagnostic().duration
    const sum = modules.reduce((ms, module) => ms + msOf(module), 0)
    this.#files = modules
      .map((module) => ({ file: module.relativeModuleId, ms: msOf(module), share: msOf(module) / sum }))
      .sort((one, other) => one.ms - other.ms)
  }

  /** The lines of the files that take longer than `aboveMs`, and of the whole run. */
  table(aboveMs = SLOW_MS): string[] {
    const slow = this.#files.filter(({ ms }) => ms > aboveMs)
    const lines = slow.map(({ file, ms, share }) => `${secondsOf(ms)} ${percentOf(share).padStart(6)}  ${file}`)
    return [...lines, `${secondsOf(performance.now())} in all`]
  }

  /** Writes the table of all files to `.cache/times`. */
  keep(mode: string): void {
    const folder = join(ROOT, '.cache/times')
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, `${mode}.txt`), `${this.table(-1).join('\n')}\n`)
  }

  failures(mode: string): string[] {
    const most = MAX_SHARES[mode] ?? 1
    const cure = 'Play each rule once, or move its slow tests to a longer command'
    return this.#files
      .filter(({ share }) => share > most)
      .map(
        ({ file, share }) =>
          `FAILED ${file}: it takes ${percentOf(share)} of the time, above ${percentOf(most)}. ${cure}`,
      )
  }
}

const secondsOf = (ms: number): string => `${(ms / 1000).toFixed(1).padStart(6)} s`
const percentOf = (share: number): string => `${(100 * share).toFixed(1)} %`
