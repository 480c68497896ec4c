/** A step of the build, for bundlers. Puts the files that are read at run time into modules. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { pageFiles } from '../src/http/dashboard/page-files.js'
import { VERSION } from '../src/http/dashboard/version.js'
import * as queue from '../src/sources/redis/source.js'
import * as upgrade from '../src/upgrade/redis/source.js'

function writeModule(path: string, comment: string, name: string, value: unknown, wrap = (json: string) => json): void {
  const text = `/*${comment}*/\nexport const ${name} = ${wrap(JSON.stringify(value, undefined, 2))}\n`
  writeFileSync(new URL(`../dist/${path}`, import.meta.url), text)
}

for (const [folder, { SOURCE }] of Object.entries({ sources: queue, upgrade })) {
  writeModule(`${folder}/redis/source.js`, ` The script, built from the Lua in src/${folder}/redis. `, 'SOURCE', SOURCE)
}

const etcd3 = new URL('../node_modules/etcd3/', import.meta.url)
const readEtcd3 = (path: string) => readFileSync(new URL(path, etcd3), 'utf8')
const protos = readdirSync(new URL('proto', etcd3)).map((name) => [name, readEtcd3(`proto/${name}`)])
const notice = `! The .proto files of the package etcd3.\n\n${readEtcd3('LICENSE')}`
writeModule('sources/etcd/client/proto-texts.js', notice, 'PROTO_TEXTS', Object.fromEntries(protos))

const page = ' The page, built from src/page. Its script begins with the licences of the packages in it. '
writeModule('http/dashboard/page-files.js', page, 'pageFiles', await pageFiles(), (json) => `async () => (${json})`)
writeModule('http/dashboard/version.js', ' The version of the package. ', 'VERSION', VERSION)
