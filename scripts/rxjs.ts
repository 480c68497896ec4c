/**
 * The step after tsdown. Writes the two modules that `millrace/internal/rxjs` can mean, with the names that the joined files import.
 *
 * Node takes the one that loads only the files of those names. Bundlers take the one that imports `rxjs` as the user does, so an
 * alias or an `external` of the user holds for Millrace too. docs/decisions/0035-cold-start.md has the reasons.
 */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'

const DIST = new URL('../dist/', import.meta.url)
const INDEX = readFileSync(new URL('../node_modules/rxjs/dist/esm/index.js', import.meta.url), 'utf8')

function namesIn(file: string): string[] {
  const imports = readFileSync(new URL(file, DIST), 'utf8').matchAll(
    /^import \{ (.*) \} from "millrace\/internal\/rxjs"/gm,
  )
  return [...imports].flatMap(([, list = '']) => list.replaceAll(/ as [^,]+/g, '').split(', '))
}

/** The index of RxJS says which file has a name. */
function pathOf(name: string): string {
  const [, path] = new RegExp(`^export \\{[^}]* ${name}\\b[^}]*\\} from '\\./(.*)'`, 'm').exec(INDEX) ?? []
  if (path === undefined) throw new Error(`the index of RxJS does not export ${name} by name`)
  return `rxjs/${path}`
}

const names = [...new Set(globSync('**/*.js', { cwd: DIST }).flatMap(namesIn))].sort()

const list = names.join(', ')

/** Node requires these files much faster than it imports them. */
const SINGLE_FILES = `// The index of RxJS would load all its files. It exports these same objects.
try {
${names.map((name) => `  exports.${name} = require('${pathOf(name)}').${name}`).join('\n')}
} catch {}
// A later RxJS may move a name, or hide its files.
try {
  if (Object.values(exports).filter(Boolean).length < ${names.length}) Object.assign(exports, require('rxjs'))
} catch {}
`

const FOR_NODE = `import { createRequire } from 'node:module'
import files from './single-files.cjs'
// A bundler with conditions of its own takes this module too. If its ES bundle leaves RxJS outside, each plain require has failed.
export const { ${list} } = files.Observable ? files : createRequire(import.meta.url)('rxjs')
`

mkdirSync(new URL('internal/node', DIST), { recursive: true })
writeFileSync(new URL('internal/node/single-files.cjs', DIST), SINGLE_FILES)
writeFileSync(new URL('internal/node/rxjs.js', DIST), FOR_NODE)
writeFileSync(new URL('internal/rxjs.js', DIST), `export { ${list} } from 'rxjs'\n`)
