/**
 * A step of the build. Writes the two modules that `#rxjs` can mean, with the names that the joined files import from it.
 *
 * Node takes the one that loads only the files of those names. Bundlers take the one that imports `rxjs` as the user does, so an
 * alias or an `external` of the user holds for Millrace too. docs/decisions/0035-cold-start.md has the reasons.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'

const DIST = new URL('../dist/', import.meta.url)
const INDEX = readFileSync(new URL('../node_modules/rxjs/dist/esm/index.js', import.meta.url), 'utf8')

function namesIn(file: string): string[] {
  const imports = readFileSync(new URL(file, DIST), 'utf8').matchAll(/^import \{ (.*) \} from "#rxjs"/gm)
  return [...imports].flatMap(([, list = '']) => list.replaceAll(/ as [^,]+/g, '').split(', '))
}

/** The index of RxJS says which file has a name. */
function pathOf(name: string): string {
  const [, path] = new RegExp(`^export \\{[^}]* ${name}\\b[^}]*\\} from '\\./(.*)'`, 'm').exec(INDEX) ?? []
  if (path === undefined) throw new Error(`the index of RxJS does not export ${name} by name`)
  return `rxjs/${path}`
}

const files = readdirSync(DIST, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.js'))
const names = [...new Set(files.flatMap(namesIn))].sort()

const SINGLE_FILES = `// The index of RxJS would load all its files. It exports these same objects.
try {
${names.map((name) => `  exports.${name} = require('${pathOf(name)}').${name}`).join('\n')}
} catch {}
// A later RxJS may move a name, or hide its files.
if (Object.values(exports).filter(Boolean).length < ${names.length}) Object.assign(exports, require('rxjs'))
`

mkdirSync(new URL('rxjs', DIST))
writeFileSync(new URL('rxjs/single-files.cjs', DIST), SINGLE_FILES)
writeFileSync(new URL('rxjs/index.js', DIST), `export { ${names.join(', ')} } from 'rxjs'\n`)
