import { mkdirSync, mkdtempSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build, type Plugin } from 'vite'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
/** A folder below `node_modules`, so that the programs find the packages. */
const CACHE = join(ROOT, 'node_modules', '.cache', 'millrace')

/** Puts the scripts of Redis into the program, as a build does. */
const embeddedScripts: Plugin = {
  name: 'embedded-scripts',
  load: async (id) =>
    id.endsWith('/redis/source.ts') ? `export const SOURCE = ${JSON.stringify((await import(id)).SOURCE)}` : undefined,
}

/** Puts the page into the program, as a build does. */
const embeddedPage: Plugin = {
  name: 'embedded-page',
  load: async (id) =>
    id.endsWith('/dashboard/page-files.ts')
      ? `export const pageFiles = async () => (${JSON.stringify(await (await import(id)).pageFiles())})`
      : undefined,
}

/** A bundle has no package.json above it. */
const embeddedVersion: Plugin = {
  name: 'embedded-version',
  load: async (id) =>
    id.endsWith('/dashboard/version.ts') ? `export const VERSION = '${(await import(id)).VERSION}'` : undefined,
}

/**
 * Bundles each program into one JavaScript file. A bundle starts five times as fast as the sources, which each process would
 * compile again. The caller deletes the folder.
 */
export async function bundle(programs: readonly URL[]): Promise<{ folder: string; paths: string[] }> {
  mkdirSync(CACHE, { recursive: true })
  const folder = mkdtempSync(join(CACHE, 'child-'))
  await build({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    plugins: [embeddedScripts, embeddedPage, embeddedVersion],
    // RxJS has two hundred files, which take as long to load as everything else. Its ES modules shed what is not used.
    ssr: { noExternal: ['rxjs', 'tslib', 'abort-controller-x'], resolve: { conditions: ['es2015', 'module'] } },
    resolve: { tsconfigPaths: true },
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: true,
      target: 'node26',
      minify: false,
      rolldownOptions: {
        // A name that is gone must break only those samples of the last release that use it.
        shimMissingExports: process.env['MILLRACE_OLD_SAMPLES'] === '1',
        input: programs.map((program) => fileURLToPath(program)),
        output: { entryFileNames: '[name].mjs' },
      },
    },
  })
  return { folder, paths: programs.map(({ pathname }) => join(folder, `${basename(pathname, '.ts')}.mjs`)) }
}
