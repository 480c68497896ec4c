/**
 * The lanes, told apart by where a file is:
 *
 * - checks: lint, types and unused code, each by its npm script.
 * - package: `test/package`: installs the package in each way, and uses it.
 * - types: `*.test-d.ts`: the compiler checks them, and nothing runs.
 * - conformance: `test/sources/*.test.ts` and the scenarios of the engine: real backends, real time.
 * - slow: `*.slow.test.ts`: crashes, soaks, whole processes.
 * - fast: all the rest, which is most of it: in virtual time, or quick on servers and files of their own.
 *
 * `npx vitest run --project fast` runs one lane, `npx vitest run` all.
 */
import { availableParallelism } from 'node:os'
import { defineConfig, type Plugin } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { requiredSources } from './test/support/required-sources.js'
import { SummaryReporter } from './test/support/summary-reporter.js'
import { IS_WHOLE } from './test/support/whole.js'

const checks = ['test/house/checks.test.ts']
const packaged = ['test/package/*.test.ts']
const conformance = ['test/sources/*.test.ts', 'test/engine/scenarios.test.ts']
const slow = ['test/**/*.slow.test.ts']
/**
 * These lanes wait much, for leases, delays and outages. They share their workers, so that no core idles between them. Each
 * worker has servers of its own. More workers save little time, and starve the tests that have time limits.
 */
const inRealTime = { maxWorkers: Math.min(5, availableParallelism() + 1), sequence: { groupOrder: 1 } }

/** Node reads these certificates at each start, which takes 90 ms. The tests start hundreds of processes that need none. */
const withoutCertificates = { NODE_EXTRA_CA_CERTS: '' }

/** Some files compute for long. They begin first, and use the cores while the conformance suites wait. */
class ComputingFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const computes = /\/test\/(package\/|house\/checks|marbles\/.*-sweep)/
    const rankOf = ({ moduleId }: TestSpecification) => (computes.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).toSorted((one, other) => rankOf(one) - rankOf(other))
  }
}

/** Coverage slows tests down by a third, so only the fast lane measures it, unless the run is whole. */
const coverageOfFastLane: Plugin = {
  name: 'coverage-of-fast-lane',
  configureVitest: ({ project }) => {
    if (IS_WHOLE || ['', 'fast'].includes(project.name)) return
    project.config.coverage = { ...project.config.coverage, enabled: false }
  },
}

export default defineConfig({
  plugins: [coverageOfFastLane, requiredSources],
  // `millrace` and its subpaths mean src, as they do for the compiler.
  resolve: { tsconfigPaths: true },
  // By default, Vite leaves .cts files out.
  oxc: { include: /\.[cm]?ts$/ },
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: 'fast',
          include: ['test/**/*.test.ts'],
          exclude: [...checks, ...packaged, ...conformance, ...slow],
          // A timeout only ends a test that hangs. On a busy machine a test takes five times as long.
          testTimeout: 30_000,
          hookTimeout: 30_000,
          // Most files take less time than a process of their own would; virtual time minds no neighbour.
          isolate: false,
          // One more than there are cores, because some tests wait for their server.
          maxWorkers: availableParallelism() + 1,
          env: withoutCertificates,
          sequence: { groupOrder: 0 },
        },
      },
      {
        extends: true,
        test: {
          name: 'conformance',
          include: conformance,
          exclude: IS_WHOLE ? slow : [...slow, 'test/sources/etcd-3.test.ts'],
          // Scenarios that wait for a lease or a delay run side by side.
          maxConcurrency: 8,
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
          testTimeout: IS_WHOLE ? 1_800_000 : 120_000,
          hookTimeout: 120_000,
          env: withoutCertificates,
          // A file's imports cost as much as many of its tests.
          isolate: false,
          ...inRealTime,
        },
      },
      { extends: true, test: { name: 'checks', include: checks, testTimeout: 600_000, ...inRealTime } },
      {
        extends: true,
        test: {
          name: 'package',
          include: packaged,
          globalSetup: 'test/package/global-setup.ts',
          testTimeout: 600_000,
          hookTimeout: 600_000,
          ...inRealTime,
        },
      },
      {
        extends: true,
        test: {
          name: 'types',
          typecheck: {
            enabled: true,
            only: true,
            include: ['test/**/*.test-d.ts'],
            tsconfig: 'test/tsconfig.types.json',
          },
        },
      },
    ],
    reporters: ['default', new SummaryReporter()],
    globalSetup: 'test/support/temporary-folder.ts',
    sequence: { sequencer: ComputingFirst },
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
