/** Each page and each section that a release had on the site is still there, or `site/moved.ts` leads to its new place. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, it } from 'vitest'
import { MOVED, newAddress } from '../../../site/moved.js'
import { ROOT } from '../../../site/page.js'
import { anchorsIn } from '../../support/house/documents.js'
import { NEWEST } from '../../support/releases/versions.js'

const git = (...args: string[]) => execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' })

/** An address has no extension, as in `docs/manual/order#across-all-workers`. */
function exists(address: string): boolean {
  const [page, anchor] = address.split('#')
  const file = join(ROOT, `${page}.md`)
  return existsSync(file) && (!anchor || anchorsIn(readFileSync(file, 'utf8')).includes(anchor))
}

function follow(address: string): string {
  const [page, anchor] = address.split('#')
  const next = newAddress(MOVED, `/${page}.html`, anchor ? `#${anchor}` : '')
  return next ? posix.join(page, '..', next.replace('.html', '')) : address
}

it('leads from each address of the last release to a page or a section that exists', () => {
  const folders = ['docs/guide', 'docs/manual', 'docs/decisions']
  const files = git('ls-tree', '-r', '--name-only', NEWEST, ...folders)
    .trim()
    .split('\n')
  const addresses = files.flatMap((file) => {
    const page = file.replace(/\.md$/, '')
    // The title needs no entry, because an unknown anchor leads to the top of a page.
    const [, ...sections] = anchorsIn(git('show', `${NEWEST}:${file}`))
    return [page, ...sections.map((anchor) => `${page}#${anchor}`)]
  })

  expect(addresses.length).toBeGreaterThan(300)
  expect(addresses.filter((address) => !exists(follow(address)))).toEqual([])
})

it('redirects only from addresses that are gone, and only to addresses that exist', () => {
  const wrong = Object.entries(MOVED).filter(([old, now]) => exists(`docs/${old}`) || !exists(`docs/${now}`))
  expect(wrong).toEqual([])
})
