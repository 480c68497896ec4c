/** A step of the build. Moves the compiler's output: `src` becomes `dist`, and `conformance` a folder inside it. */
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** The start of an import of `src`. A path that this misses fails the later steps, which follow each import. */
const IMPORT_OF_SRC = /(?<=(?:from |import\()['"](?:\.\.\/)*)\.\.\/src\//g

renameSync('.cache/build/src', 'dist')
renameSync('.cache/build/conformance', 'dist/conformance')
for (const file of readdirSync('dist/conformance', { recursive: true, encoding: 'utf8' })) {
  const path = join('dist/conformance', file)
  if (/\.[jt]s$/.test(file)) writeFileSync(path, readFileSync(path, 'utf8').replaceAll(IMPORT_OF_SRC, '../'))
}
