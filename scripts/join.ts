/**
 * A step of the build. Joins the modules of `dist` into few files, because Node takes longer to find and link a module than to run it.
 *
 * The entries share those files, so each module exists once. docs/decisions/0035-cold-start.md has the reasons.
 */
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build, type Plugin, type PreRenderedChunk } from 'rolldown'

const ROOT = fileURLToPath(new URL('..', import.meta.url))
const DIST = join(ROOT, 'dist')
const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
const COMMAND = join(ROOT, manifest.bin.millrace)

const ENTRIES = [
  ...Object.values<{ default?: string }>(manifest.exports).flatMap((entry) =>
    entry.default ? join(ROOT, entry.default) : [],
  ),
  COMMAND,
  // A `.cjs` file requires it.
  join(DIST, 'upgrade/sqlite/tables.js'),
]

/** Nearly each entry needs these folders. The other modules share a file only if the same imports load them, so lazy code stays lazy. */
const WHOLE_FOLDERS = ['contract', 'engine']

/** `dist/cli/main.js` has the name `cli/main`. */
function nameOf(path: string): string {
  return relative(DIST, path).replaceAll('\\', '/').replace(/\.js$/, '')
}

/** Stack traces show this name. It is that of the last module, which imports the others: `sources-redis` for `sources/redis/index`. */
function fileOf({ name, moduleIds, facadeModuleId }: PreRenderedChunk): string {
  const last = moduleIds.at(-1) ?? facadeModuleId
  const path = last?.startsWith(DIST) && !WHOLE_FOLDERS.includes(name) ? nameOf(last) : name
  return `joined/${path.replace(/\/index$/, '').replaceAll('/', '-')}.js`
}

/** Its index would load thirteen files for three small functions. */
const INLINED = 'abort-controller-x'
const LICENCE = `/*! This file has code of ${INLINED}.\n\n${readFileSync(join(ROOT, 'node_modules', INLINED, 'LICENSE.md'), 'utf8')}*/`

const JSON_ATTRIBUTES = ", { with: { type: 'json' } }"

/** Other packages stay outside. The `.cjs` files keep their places. */
const boundary: Plugin = {
  name: 'boundary',
  resolveId(id, importer = DIST) {
    if (id === INLINED) return join(ROOT, 'node_modules', INLINED, 'es/index.js')
    if (id.endsWith('/openapi.json')) return { id: join(DIST, 'texts/openapi.cjs'), external: 'relative' }
    if (id.endsWith('.js') || !importer.startsWith(DIST)) return null
    if (id.startsWith('.')) return { id: join(dirname(importer), id), external: 'relative' }
    return { id: id === 'rxjs' ? 'millrace/internal/rxjs' : id, external: true }
  },
  // Rolldown neither follows nor corrects an `import()` with attributes.
  transform: { filter: { code: JSON_ATTRIBUTES }, handler: (code) => code.replaceAll(JSON_ATTRIBUTES, '') },
}

const { output } = await build({
  input: Object.fromEntries(ENTRIES.map((path) => [nameOf(path), path])),
  cwd: DIST,
  platform: 'node',
  tsconfig: false,
  plugins: [boundary],
  preserveEntrySignatures: 'strict',
  treeshake: { moduleSideEffects: (id) => id.startsWith(DIST) && !nameOf(id).startsWith('texts/') },
  optimization: { inlineConst: false },
  write: false,
  output: {
    dir: DIST,
    chunkFileNames: fileOf,
    codeSplitting: { groups: WHOLE_FOLDERS.map((name) => ({ name, test: (id) => nameOf(id).startsWith(`${name}/`) })) },
    banner: ({ moduleIds }) => (moduleIds.some((id) => id.includes(INLINED)) ? LICENCE : ''),
    // The declarations have the doc comments.
    comments: { jsdoc: false },
    keepNames: true,
    polyfillRequire: false,
    minify: false,
    minifyInternalExports: false,
  },
})

for (const file of readdirSync(DIST, { recursive: true, encoding: 'utf8' }))
  if (file.endsWith('.js')) rmSync(join(DIST, file))
for (const chunk of output) {
  if (chunk.type !== 'chunk') continue
  mkdirSync(dirname(join(DIST, chunk.fileName)), { recursive: true })
  writeFileSync(join(DIST, chunk.fileName), chunk.code)
}
// npm sets this at an install, but `npx millrace` in a clone needs it after each build.
chmodSync(COMMAND, 0o755)
