/** Reads the documents and their links, in the checkout or in an installed package. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

interface Link {
  /** The path from the root. */
  readonly file: string
  readonly anchor: string | undefined
}

export function documentsIn(root: string): string[] {
  const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).map((name) => join('docs', name))
  return [...readdirSync(root), join('examples', 'README.md'), ...pages].filter((name) => name.endsWith('.md'))
}

export function linksOf(root: string, document: string): Link[] {
  const text = readFileSync(join(root, document), 'utf8')
  return [...text.matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link = '']) => {
    const [file, anchor] = link.split('#')
    return { file: file ? join(dirname(document), file) : document, anchor }
  })
}

export function brokenLinksOf(root: string, document: string): Link[] {
  return linksOf(root, document).filter(({ file, anchor }) => {
    const path = join(root, file)
    return !existsSync(path) || (anchor !== undefined && !anchorsIn(readFileSync(path, 'utf8')).includes(anchor))
  })
}

/** The anchors that GitHub makes of the headings. */
function anchorsIn(text: string): string[] {
  const headings = text.match(/^#+ .*$/gm) ?? []
  return headings.map((heading) =>
    heading
      .replace(/^#+ /, '')
      .toLowerCase()
      .replace(/[^\w\- ]/g, '')
      .replaceAll(' ', '-'),
  )
}
