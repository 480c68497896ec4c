/** Checks that the links between documents, and from them to files, lead somewhere. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

const documents = [
  ...readdirSync(ROOT).filter((name) => name.endsWith('.md')),
  join('examples', 'README.md'),
  ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join('docs', name)),
]

/** The anchors that GitHub makes of the headings. */
function anchorsOf(path: string): string[] {
  const headings = readFileSync(path, 'utf8').match(/^#+ .*$/gm) ?? []
  return headings.map((heading) =>
    heading
      .replace(/^#+ /, '')
      .toLowerCase()
      .replace(/[^\w\- ]/g, '')
      .replaceAll(' ', '-'),
  )
}

function isBroken(document: string, link: string): boolean {
  const [file = '', anchor] = link.split('#')
  const path = file === '' ? join(ROOT, document) : join(ROOT, dirname(document), file)
  return !existsSync(path) || (anchor !== undefined && !anchorsOf(path).includes(anchor))
}

it.each(documents)('%s has no broken links', (document) => {
  const text = readFileSync(join(ROOT, document), 'utf8')
  const links = [...text.matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link = '']) => link)
  expect(links.filter((link) => isBroken(document, link))).toEqual([])
})

it('lists every page of the documentation in an index', () => {
  const missing = documents.filter((document) => {
    if (!document.startsWith('docs') || basename(document) === 'README.md') return false
    const index = document.includes('decisions') ? 'docs/decisions/README.md' : 'docs/README.md'
    return !readFileSync(join(ROOT, index), 'utf8').includes(`${basename(document)})`)
  })
  expect(missing).toEqual([])
})
