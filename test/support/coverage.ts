/** Vitest's coverage by V8, which also counts the files of `compiled-sources.ts`. Their source maps lead back to `src`. */
import { readFile } from 'node:fs/promises'
import v8 from '@vitest/coverage-v8'

async function getProvider() {
  const { V8CoverageProvider } = await import('@vitest/coverage-v8/dist/provider.js')
  const { COMPILED } = await import('./compiled-sources.ts')
  return new (class extends V8CoverageProvider {
    override isIncluded(path: string, root?: string): boolean {
      return (
        (COMPILED.test(path) && !path.includes('/conformance/') && path.endsWith('.js')) || super.isIncluded(path, root)
      )
    }

    override async transformFile(path: string, ...rest) {
      if (!COMPILED.test(path)) return super.transformFile(path, ...rest)
      return { code: await readFile(path, 'utf8'), map: JSON.parse(await readFile(`${path}.map`, 'utf8')) }
    }
  })()
}

const { startCoverage, takeCoverage, stopCoverage } = v8

/** The counters double the processor time of a test. So `vitest.config.ts` turns them off for most long tests. */
const ifCounted = (method) => (options) => (process.env['MILLRACE_UNCOUNTED'] ? undefined : method.call(v8, options))

// An isolated test file loads this module again, so a copy of `v8` would lack its session.
// biome-ignore lint/style/noDefaultExport: Vitest loads a provider by its default export
export default Object.assign(v8, {
  getProvider,
  startCoverage: ifCounted(startCoverage),
  takeCoverage: ifCounted(takeCoverage),
  stopCoverage: ifCounted(stopCoverage),
})
