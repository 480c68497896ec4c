/** Users know a release by its version. Only the table of the changelog maps versions to commits. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { documentsIn } from '../../support/house/documents.ts'
import { manifest, ROOT } from '../../support/package/run.ts'

const TABLE_ROW = /^\| \[(\d+\.\d+\.\d+)\].*$/gm
/** A short or a whole hash. It needs a digit and a letter, so that no number and no word counts. */
const COMMIT = /\b(?=[a-f]*\d)(?=\d*[a-f])(?:[\da-f]{7}|[\da-f]{40})\b/g

const read = (document: string) => readFileSync(join(ROOT, document), 'utf8')

it('has a row and a section for each version in the changelog, beginning with that of the package', () => {
  const changelog = read('CHANGELOG.md')
  const versions = [...changelog.matchAll(TABLE_ROW)].map(([, version]) => version)
  expect(versions[0]).toBe(manifest.version)
  expect(changelog.match(/(?<=^## ).*/gm)).toEqual(versions)
})

it('names no commit outside the table of the changelog', () => {
  const mentions = documentsIn(ROOT).flatMap((document) => {
    const text = document === 'CHANGELOG.md' ? read(document).replace(TABLE_ROW, '') : read(document)
    return [...text.matchAll(COMMIT)].map(([commit]) => `${document}: ${commit}`)
  })
  expect(mentions).toEqual([])
})
