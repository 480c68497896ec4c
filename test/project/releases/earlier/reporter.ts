/**
 * Records a run of Vitest, and ends the run at the first test that hangs.
 *
 * The virtual time of a test goes on after its timeout. So it would slow down or fail each later test of its process.
 * A test whose timeout never fires still holds the run up, and must be listed in `differences.ts`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node'

export const REPORT_FILE = 'report.json'

export interface Report {
  /** The files that have run to their end. `error`: the file could not be loaded, or one of its hooks failed. */
  readonly files: { readonly file: string; readonly passed: number; readonly error?: string | undefined }[]
  readonly failures: { readonly file: string; readonly title: string }[]
  /** Errors outside any test, such as an unhandled rejection. */
  readonly errors: string[]
  hasHung: boolean
}

/** @public */
// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter by its default export.
export default class HangReporter implements Reporter {
  readonly #report: Report = { files: [], failures: [], errors: [], hasHung: false }
  readonly #running = new Set<string>()
  #vitest!: Vitest

  onInit(vitest: Vitest): void {
    this.#vitest = vitest
  }

  onTestModuleStart({ id }: TestModule): void {
    this.#running.add(id)
  }

  onTestCaseResult(test: TestCase): void {
    const { state, errors } = test.result()
    if (state !== 'failed' || this.#report.hasHung) return
    // Vitest names its failures only at the end, which a run that is killed never reaches.
    console.log(`\nFAILED ${test.module.relativeModuleId}: ${test.fullName}`)
    this.#report.failures.push({ file: test.module.relativeModuleId, title: test.fullName })
    this.#report.hasHung = errors.some(({ message }) => message.startsWith('Test timed out'))
    if (this.#report.hasHung) void this.#vitest.cancelCurrentRun('test-failure')
  }

  onTestModuleEnd(module: TestModule): void {
    const { children, relativeModuleId: file } = module
    this.#running.delete(module.id)
    // After a cancel, Vitest would still import all other files. The hooks of the running files have stopped their servers by now.
    if (this.#report.hasHung && this.#running.size === 0) {
      this.#write()
      process.exit(1)
    }
    // A test stays pending if its process dies.
    if (this.#report.hasHung || [...children.allTests('pending')].length > 0) return
    const [error] = [module, ...children.allSuites()].flatMap((each) => each.errors())
    this.#report.files.push({ file, passed: [...children.allTests('passed')].length, error: error?.message })
  }

  onTestRunEnd(_: unknown, errors: readonly { readonly message: string }[]): void {
    if (!this.#report.hasHung) this.#report.errors.push(...errors.map(({ message }) => message))
    this.#write()
  }

  #write(): void {
    writeFileSync(join(this.#vitest.config.root, REPORT_FILE), JSON.stringify(this.#report))
  }
}
