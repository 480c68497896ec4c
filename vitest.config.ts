/**
 * Three lanes, told apart by where a file is:
 *
 * - conformance: `test/sources/*.test.ts`: real backends, real time.
 * - slow: `*.slow.test.ts`: crashes, soaks, whole processes.
 * - fast: all the rest, which is most of it: in virtual time, or quick on servers and files of their own.
 *
 * `npx vitest run --project fast` runs one lane, `npx vitest run` all.
 */
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { IS_WHOLE } from './test/support/whole.js'

const conformance = ['test/sources/*.test.ts']
const slow = ['test/**/*.slow.test.ts']
/** These lanes wait much, for leases, delays and outages. They share their workers, so that no core idles between them. */
const inRealTime = { maxWorkers: 5, sequence: { groupOrder: 1 } }

/** The cancel sweeps compute for long. They begin first, and use the cores while the conformance suites wait. */
class SweepsFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ moduleId }: TestSpecification) => (moduleId.endsWith('-sweep.slow.test.ts') ? 0 : 1)
    return (await super.sort(files)).toSorted((one, other) => rankOf(one) - rankOf(other))
  }
}

export default defineConfig({
  // `millrace` and its subpaths mean src, as they do for the compiler.
  resolve: { tsconfigPaths: true },
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: 'fast',
          include: ['test/**/*.test.ts'],
          exclude: [...conformance, ...slow],
          // A timeout only ends a test that hangs. On a busy machine a test takes five times as long.
          testTimeout: 30_000,
          hookTimeout: 30_000,
          // Most files take less time than a process of their own would; virtual time minds no neighbour.
          isolate: false,
          maxWorkers: '100%',
          sequence: { groupOrder: 0 },
        },
      },
      {
        extends: true,
        test: {
          name: 'conformance',
          include: conformance,
          exclude: slow,
          testTimeout: 60_000,
          hookTimeout: 60_000,
          ...inRealTime,
        },
      },
      {
        extends: true,
        test: {
          name: 'slow',
          include: slow,
          testTimeout: 120_000,
          hookTimeout: 120_000,
          // A file's imports cost as much as many of its tests.
          isolate: false,
          ...inRealTime,
        },
      },
    ],
    sequence: { sequencer: SweepsFirst },
    execArgv: [
      // Thousands of tests fail a message on purpose, and each failure warns.
      '--no-warnings',
      // All cores are busy, so more threads only cost time. The same holds for etcd.
      '--single-threaded-gc',
      '--min-semi-space-size=64',
      '--max-semi-space-size=64',
    ],
    env: { GOMAXPROCS: '1', GOGC: '400' },
    // As for `until`: the deadline only ends a test that hangs.
    expect: { poll: { timeout: 20_000 } },
    restoreMocks: true,
    unstubGlobals: true,
    coverage: {
      provider: 'v8',
      include: ['src/**/*.ts'],
      // Of the fast lane alone, which runs none of the conformance suite, unless all is run.
      exclude: IS_WHOLE ? [] : ['src/testing/conformance/**'],
      reporter: ['text-summary', 'html', 'json-summary'],
      thresholds: { lines: IS_WHOLE ? 95 : 90 },
    },
  },
})
