/** The sidebar and `llms.txt`. Both follow the headings and the links of docs/README.md, so a page is listed in one place. */
import { posix } from 'node:path'
import { blocks, type Page, titleOf } from './page.ts'

export interface Group {
  readonly title: string
  readonly pages: readonly Page[]
}

const INDEX = 'docs/index.md'
/** The table of tasks leads to pages of all groups, so its links list none. */
const TABLE_ROW = /^\|.*/gm

/** The first group has the index, and the pages that the index links before its first heading. */
export function groupsOf(written: readonly Page[], reference: readonly Page[]): Group[] {
  const unlisted = new Map(written.map((page) => [page.path, page]))
  /** A page is listed where it is linked first. The index of a folder brings the pages of that folder. */
  const list = (path: string): Page[] => {
    const page = unlisted.get(path)
    if (!page) return []
    unlisted.delete(path)
    const folder = posix.dirname(path)
    const isIndex = path.endsWith('/index.md') && path !== INDEX
    const inside = linksIn(page.text, folder).filter((link) => isIndex && link.startsWith(`${folder}/`))
    return [page, ...inside.flatMap(list)]
  }
  const [index] = list(INDEX)
  const groups: Group[] = (index?.text ?? '').split(/^(?=#+ )/m).map((section) => ({
    title: /^#+ (.*)/.exec(section)?.[1] ?? '',
    pages: linksIn(section.replaceAll(TABLE_ROW, ''), 'docs').flatMap(list),
  }))
  return groups.filter(({ pages }) => pages.length > 0).toSpliced(-1, 0, { title: 'Reference', pages: reference })
}

export function sidebarOf(groups: readonly Group[]) {
  const itemOf = (page: Page) => ({ text: titleOf(page), link: `/${page.path}` })
  return groups.map(({ title, pages }, index) => ({ text: title, collapsed: index > 0, items: pages.map(itemOf) }))
}

/** The form of https://llmstxt.org. Each link leads to the Markdown of a page. */
export function llmsText(description: string, groups: readonly Group[]): string {
  const lineOf = (page: Page) => `- [${titleOf(page)}](${page.path})`
  const sections = groups.map(({ title, pages }) => blocks(`## ${title}`, pages.map(lineOf).join('\n')))
  return `${blocks('# Millrace', `> ${description}`, 'Begin with [the README](index.md).', ...sections)}\n`
}

function linksIn(text: string, folder: string): string[] {
  return [...text.matchAll(/\]\(([^)#]+\.md)/g)].map(([, link = '']) => posix.join(folder, link))
}
