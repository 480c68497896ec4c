/** The build: the ES modules with their types, and a CommonJS copy. Decisions 0035 and 0022 in docs/decisions have the reasons. */
import { globSync, readFileSync } from 'node:fs'
import { basename, posix, relative } from 'node:path'
import { defineConfig, type Rolldown, type UserConfig } from 'tsdown'
import manifest from './package.json' with { type: 'json' }
import { pageFiles } from './src/http/dashboard/page-files.ts'
import * as queue from './src/sources/redis/source.ts'
import * as upgrade from './src/upgrade/redis/source.ts'

const read = (path: string) => readFileSync(path, 'utf8')
const json = (value: unknown) => JSON.stringify(value, undefined, 2)
const notice = (name: string, file = 'LICENSE') =>
  `/*! This file has code of ${name}.\n\n${read(`node_modules/${name}/${file}`)}*/\n`

/** The path of a file below `src`, which is also its path below `dist`. */
const pathOf = (id: string) => relative('src', id).replaceAll('\\', '/')

/** `./dist/sources/redis/index.js` has the name `sources/redis/index`. */
const ENTRIES = Object.values(manifest.exports).flatMap((each) =>
  typeof each === 'object' && 'default' in each ? each.default.slice('./dist/'.length, -'.js'.length) : [],
)
/** `require-upgrade.cjs` loads it. */
const OLD_TABLES = 'upgrade/sqlite/tables'
const COMMAND = 'cli/main'

const sourcesOf = (names: readonly string[]) =>
  Object.fromEntries(names.map((name) => [name, `${name.startsWith('conformance/') ? '' : 'src/'}${name}.ts`]))

const OPENAPI = 'http/dashboard/openapi.json'
const PROTOS = globSync('node_modules/etcd3/proto/*').map((path) => [basename(path), read(path)])

/** The files of `dist/texts`. They are CommonJS, so that both formats share them. */
const TEXTS = {
  'sources-lua': `module.exports = ${json(queue.SOURCE)}`,
  'upgrade-lua': `module.exports = ${json(upgrade.SOURCE)}`,
  protos: `${notice('etcd3')}module.exports = ${json(Object.fromEntries(PROTOS))}`,
  page: `module.exports = ${json(await pageFiles())}`,
  openapi: `module.exports = require('../${OPENAPI}')`,
}

/** Begins the import of a file that is not joined. The rest is its path below `dist`. */
const OUTSIDE = 'dist:'
const importText = (name: keyof typeof TEXTS) => `import text from '${OUTSIDE}texts/${name}.cjs'\n`

/** In a checkout these modules read files. The package has their values instead, so that users can bundle it. */
const EMBEDDED: Record<string, string> = {
  'sources/redis/source.ts': `${importText('sources-lua')}export const SOURCE = text`,
  'upgrade/redis/source.ts': `${importText('upgrade-lua')}export const SOURCE = text`,
  'sources/etcd/client/proto-texts.ts': `${importText('protos')}export const PROTO_TEXTS = text`,
  'http/dashboard/page-files.ts': `${importText('page')}export const pageFiles = async () => text`,
  'http/dashboard/version.ts': `export const VERSION = ${json(manifest.version)}`,
}

const AS_JSON = "import('../openapi.json', { with: { type: 'json' } })"

/** Leaves the texts and the `.cjs` files of `src` outside. A user's bundler must see the `require` of a client as it is written. */
function outside(folder: string): Rolldown.Plugin {
  return {
    name: 'outside',
    load: (id) => EMBEDDED[pathOf(id)],
    transform: {
      filter: { code: AS_JSON },
      handler: (code) => code.replace(AS_JSON, `import('${OUTSIDE}texts/openapi.cjs')`),
    },
    resolveId: {
      order: 'pre',
      filter: { id: /\.cjs$/ },
      handler(id, importer = '') {
        const isText = id.startsWith(OUTSIDE)
        return { id: isText ? id : OUTSIDE + posix.join(folder, pathOf(importer), '..', id), external: true }
      },
    },
    renderChunk(code, { fileName }) {
      const from = posix.join(folder, fileName, '..')
      return code.replaceAll(new RegExp(`(?<=")${OUTSIDE}([^"]+)`, 'g'), (_, path) =>
        posix.relative(from, path).replace(/^(?!\.)/, './'),
      )
    },
  }
}

function writing(files: Record<string, string>): Rolldown.Plugin {
  return {
    name: 'writing',
    generateBundle() {
      for (const [fileName, source] of Object.entries(files)) this.emitFile({ type: 'asset', fileName, source })
    },
  }
}

const REQUIRING = Object.fromEntries(
  globSync('src/**/*.cjs').map((path) => [pathOf(path), read(path).replaceAll(".ts')", ".js')")]),
)

/** `scripts/rxjs.ts` then writes that module, which loads only the files of RxJS that we use. */
const singleFilesOfRxjs: Rolldown.Plugin = {
  name: 'single-files-of-rxjs',
  resolveId: {
    order: 'pre',
    filter: { id: /^rxjs$/ },
    handler: (_, importer) => (importer?.endsWith('.d.ts') ? null : { id: 'millrace/internal/rxjs', external: true }),
  },
}

/** A program without the types of Node must compile too, and joined declarations lose each comment on an import. */
const optionalNodeTypes: Rolldown.Plugin = {
  name: 'optional-node-types',
  renderChunk: {
    order: 'post',
    handler: (code, { fileName }) =>
      fileName.endsWith('.d.ts') ? code.replaceAll(/^import .* "node:/gm, '// @ts-ignore\n$&') : null,
  },
}

/** Nearly each entry needs these folders. The other modules share a file only if the same imports load them, so lazy code stays lazy. */
const WHOLE_FOLDERS = ['contract', 'engine']

/** The packages whose code a format may hold, with their licences. */
const LICENCES = {
  'abort-controller-x': notice('abort-controller-x', 'LICENSE.md'),
  hono: notice('hono'),
  '@hono/node-server': notice('@hono/node-server'),
}

/** Stack traces show this name. It is that of the last module, which imports the others: `sources-redis` for `sources/redis/index`. */
function fileOf({ name, moduleIds, facadeModuleId }: Rolldown.PreRenderedChunk): string {
  const last = pathOf(moduleIds.at(-1) ?? facadeModuleId ?? '')
  const path = last.startsWith('..') || !last.endsWith('.ts') || WHOLE_FOLDERS.includes(name) ? name : last
  return `joined/${path.replace(/(\/index)?(\.d)?\.ts$/, '').replaceAll('/', '-')}.js`
}

const shared = {
  tsconfig: 'tsconfig.build.json',
  // The tools of users parse our code too, and may not know `using`.
  target: 'es2025',
  outExtensions: () => ({ js: '.js' }),
  logLevel: 'warn',
  report: false,
  checks: { bundlerTimings: false },
  // Its index would load thirteen files for three small functions.
  alias: { 'abort-controller-x': 'abort-controller-x/es/index.js' },
  treeshake: { moduleSideEffects: (id) => id.endsWith('.ts') },
  inputOptions: { preserveEntrySignatures: 'strict', optimization: { inlineConst: false } },
  outputOptions: {
    chunkFileNames: fileOf,
    codeSplitting: {
      groups: WHOLE_FOLDERS.map((name) => ({
        name,
        test: (id) => pathOf(id).startsWith(`${name}/`) && !id.endsWith('.d.ts'),
      })),
    },
    banner: ({ moduleIds }) =>
      Object.entries(LICENCES)
        .filter(([name]) => moduleIds.some((id) => pathOf(id).includes(`node_modules/${name}/`)))
        .map(([, text]) => text)
        .join(''),
    // The declarations have the doc comments.
    comments: { jsdoc: false },
    minify: false,
    keepNames: true,
    polyfillRequire: false,
    minifyInternalExports: false,
    // Jest refuses `import()` without a flag of Node.
    dynamicImportInCjs: false,
    esModule: true,
  },
} satisfies UserConfig

/** With a second set of declarations, a `Queue` of one format would not be assignable to a `Queue` of the other. */
const sameTypes = (name: string) =>
  `// @ts-ignore: with "module": "node16", CommonJS may not import an ES module.
export * from '${posix.relative(posix.join('commonjs', name, '..'), name)}.js'\n`

export default defineConfig([
  {
    ...shared,
    name: 'modules',
    entry: sourcesOf([...ENTRIES, OLD_TABLES, COMMAND]),
    dts: { entry: Object.values(sourcesOf(ENTRIES)) },
    deps: { alwaysBundle: [/^abort-controller-x/], onlyBundle: false },
    plugins: [
      outside('.'),
      singleFilesOfRxjs,
      optionalNodeTypes,
      writing({
        ...REQUIRING,
        ...Object.fromEntries(Object.entries(TEXTS).map(([name, code]) => [`texts/${name}.cjs`, `${code}\n`])),
        [OPENAPI]: read(`src/${OPENAPI}`),
      }),
    ],
  },
  // The copy requires `rxjs` itself, so that a mock or a mapping of Jest holds for Millrace too.
  {
    ...shared,
    name: 'commonjs',
    format: 'cjs',
    outDir: 'dist/commonjs',
    entry: sourcesOf([...ENTRIES, OLD_TABLES]),
    dts: false,
    // Hono has no CommonJS build, and its adapter imports it.
    deps: { alwaysBundle: [/^abort-controller-x/, /^@?hono\b/], onlyBundle: false },
    plugins: [
      outside('commonjs'),
      writing({
        ...REQUIRING,
        ...Object.fromEntries(ENTRIES.map((name) => [`${name}.d.ts`, sameTypes(name)])),
        'package.json': '{ "type": "commonjs", "sideEffects": false }\n',
      }),
    ],
  },
])
