/**
 * The pages that were written by hand. Each file or folder that they point at becomes a page too, so the site needs no
 * address of a repository.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join, posix } from 'node:path'
import { blocks, fence, type Page, ROOT } from './page.ts'

/** A block of code, which stays as it is, a link, or the path of a source file in backticks. */
const POINTER = /^```.*?^```$|\]\((?![a-z]+:|#)([^)#\s]+)(#[^)\s]*)?\)|(?<!\[)`(src\/[\w./-]+\.[a-z]+)`/gms
const LANGUAGES = /(?<=\.)(ts|tsx|js|mjs|cjs|json|lua|yml|html|py|sh|sql)$/

export interface Written {
  readonly pages: readonly Page[]
  readonly sources: readonly Page[]
  readonly images: readonly string[]
}

/** Follows the links from the README and the index of the docs. */
export function readWritten(): Written {
  const paths = new Set(['README.md', 'docs/README.md'])
  const pages: Page[] = []
  for (const path of paths) if (path.endsWith('.md')) pages.push({ path: pathOnSite(path), text: relink(path, paths) })
  const files = [...paths].filter((path) => !path.endsWith('.md'))
  return { pages, sources: files.filter((path) => !isImage(path)).map(sourcePage), images: files.filter(isImage) }
}

function pathOnSite(path: string): string {
  if (isImage(path)) return path
  return path.endsWith('.md') ? path.replace(/README\.md$/, 'index.md') : `source/${path}.md`
}

/** Points each link at its place on the site, and adds its target to `found`. */
function relink(path: string, found: Set<string>): string {
  const folder = posix.dirname(path)
  return read(path).replaceAll(POINTER, (whole, link?: string, anchor = '', source?: string) => {
    const target = link ? posix.join(folder, link).replace(/\/$/, '') : source
    if (!target) return whole
    if (!existsSync(join(ROOT, target))) throw new Error(`${path} points at ${target}, which does not exist`)
    found.add(target)
    const address = posix.relative(folder, pathOnSite(target))
    return link ? `](${address}${anchor})` : `[${whole}](${address})`
  })
}

function sourcePage(path: string): Page {
  // Colours for the library's own files would take a third of the build.
  const languageOf = (file: string) => (!file.startsWith('src/') && LANGUAGES.exec(file)?.[0]) || 'text'
  const blockOf = (file: string) => fence(languageOf(file), read(file))
  const listed = () => execFileSync('git', ['ls-files', path], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n')
  const parts = statSync(join(ROOT, path)).isDirectory()
    ? listed().map((file) => blocks(`## ${posix.relative(path, file)}`, blockOf(file)))
    : [blockOf(path)]
  return { path: pathOnSite(path), text: blocks(`# ${path}`, ...parts) }
}

function isImage(path: string): boolean {
  return /\.(png|svg)$/.test(path)
}

function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8')
}
