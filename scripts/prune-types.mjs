/** A step of the build. Deletes the declarations that no entry point reaches, because no compiler or editor would read them. */
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('..', import.meta.url))
const declarationOf = (folder, module) => join(folder, module.replace(/\.(c?)js$/, '.d.$1ts'))

const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const reached = new Set(
  Object.values(exports).flatMap((entry) => (entry.default ? declarationOf(root, entry.default) : [])),
)
for (const file of reached) {
  const code = readFileSync(file, 'utf8').replaceAll(/\/\*\*.*?\*\//gs, '')
  for (const [, module] of code.matchAll(/['"](\.\.?\/[^'"]+\.c?js)['"]/g))
    reached.add(declarationOf(dirname(file), module))
}

const files = readdirSync(join(root, 'dist'), { recursive: true }).map((file) => join(root, 'dist', file))
for (const file of files) if (/\.d\.c?ts$/.test(file) && !reached.has(file)) rmSync(file)
