/** A step of the build, for bundlers. Puts the files that are read at run time into `dist/texts`, which both builds share. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { pageFiles } from '../src/http/dashboard/page-files.ts'
import { VERSION } from '../src/http/dashboard/version.ts'
import * as queue from '../src/sources/redis/source.ts'
import * as upgrade from '../src/upgrade/redis/source.ts'

const DIST = new URL('../dist/', import.meta.url)
mkdirSync(new URL('texts', DIST), { recursive: true })

/** Writes a value as CommonJS, which both builds can load. */
function writeText(name: string, comment: string, value: unknown): void {
  writeFileSync(
    new URL(`texts/${name}.cjs`, DIST),
    `/*${comment}*/\nmodule.exports = ${JSON.stringify(value, undefined, 2)}\n`,
  )
}

/** Replaces a module by `code`, in which `text` is the text of this name. */
function replaceModule(path: string, name: string, code: string): void {
  const up = '../'.repeat(path.split('/').length - 1)
  writeFileSync(new URL(path, DIST), `import text from '${up}texts/${name}.cjs'\n${code}\n`)
}

for (const [folder, { SOURCE }] of Object.entries({ sources: queue, upgrade })) {
  writeText(`${folder}-lua`, ` The script, built from the Lua in src/${folder}/redis. `, SOURCE)
  replaceModule(`${folder}/redis/source.js`, `${folder}-lua`, 'export const SOURCE = text')
}

const etcd3 = new URL('../node_modules/etcd3/', import.meta.url)
const readEtcd3 = (path: string) => readFileSync(new URL(path, etcd3), 'utf8')
const protos = readdirSync(new URL('proto', etcd3)).map((name) => [name, readEtcd3(`proto/${name}`)])
const notice = `! The .proto files of the package etcd3.\n\n${readEtcd3('LICENSE')}`
writeText('protos', notice, Object.fromEntries(protos))
replaceModule('sources/etcd/client/proto-texts.js', 'protos', 'export const PROTO_TEXTS = text')

const page = ' The page, built from src/page. Its script begins with the licences of the packages in it. '
writeText('page', page, await pageFiles())
replaceModule('http/dashboard/page-files.js', 'page', 'export const pageFiles = async () => text')

writeFileSync(new URL('texts/openapi.cjs', DIST), "module.exports = require('../http/dashboard/openapi.json')\n")
writeFileSync(new URL('http/dashboard/version.js', DIST), `export const VERSION = '${VERSION}'\n`)
