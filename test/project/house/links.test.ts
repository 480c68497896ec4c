/** Checks that the links between documents, and from them to files, lead somewhere. */
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join, sep } from 'node:path'
import { expect, it } from 'vitest'
import { brokenLinksOf, documentsIn, linksOf } from '../../support/house/documents.ts'
import { manifest, ROOT } from '../../support/package/run.ts'

const documents = documentsIn(ROOT)
/** npm always adds the last three. */
const SHIPPED = [...manifest.files, 'README.md', 'LICENSE', 'package.json']

it.each(documents)('%s has no broken links', (document) => {
  expect(brokenLinksOf(ROOT, document)).toEqual([])
})

it('links only to files that ship in the package', () => {
  const links = documents.flatMap((document) => linksOf(ROOT, document).map(({ file }) => ({ document, file })))
  expect(links.filter(({ file }) => !SHIPPED.includes(file.split(sep)[0] as string))).toEqual([])
})

it('names only source files that exist', () => {
  const pathsIn = (document: string) =>
    readFileSync(join(ROOT, document), 'utf8').match(/(?<=`)src\/[\w./-]+(?=`)/g) ?? []
  expect(documents.flatMap(pathsIn).filter((path) => !existsSync(join(ROOT, path)))).toEqual([])
})

it('lists every page of the documentation in an index', () => {
  const missing = documents.filter((document) => {
    if (!document.startsWith('docs') || basename(document) === 'README.md') return false
    const indexOfFolder = join(dirname(document), 'README.md')
    const index = existsSync(join(ROOT, indexOfFolder)) ? indexOfFolder : join('docs', 'README.md')
    return !linksOf(ROOT, index).some(({ file }) => file === document)
  })
  expect(missing).toEqual([])
})
