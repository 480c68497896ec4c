/** Runs the command that writes the figures of the manual as a tiny trial, on copies of the pages. */
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { PLACES } from '../../../bench/support/figures/places.ts'
import { manifest, ROOT, run } from '../../support/package/run.ts'

const PAGE = 'docs/manual/performance.md'
const env = { BENCH_SHARE: '0.001' }
const PLACE = /(?<=<!-- figures: \w+ -->).*?(?=<!-- end -->)/gs

const figures = (...args: string[]) => run(ROOT, ['node', '--expose-gc', 'bench/figures.ts', ...args], { env })

function copyPages() {
  const folder = mkdtempSync(join(tmpdir(), 'figures-'))
  for (const path of ['README.md', PAGE]) cpSync(join(ROOT, path), join(folder, path))
  return { folder, read: (path: string) => readFileSync(join(folder, path), 'utf8') }
}

it('fills each place of the page, gives the README the same rates, and keeps all other text', {
  timeout: 600_000,
}, async () => {
  const { folder, read } = copyPages()
  const [oldPage, oldReadme] = [read(PAGE), read('README.md')]
  const output = await figures('--into', folder)
  const [page, readme] = [read(PAGE), read('README.md')]

  expect(page.replaceAll(PLACE, '')).toBe(oldPage.replaceAll(PLACE, ''))
  expect(page.match(PLACE).filter((text) => /\d/.test(text))).toHaveLength(Object.keys(PLACES).length)
  expect(page).not.toMatch(/NaN|undefined|not installed/)
  expect(page).toContain(`one run of Millrace ${manifest.version}`)
  expect(readme.replaceAll(/[\d,.]/g, '')).toBe(oldReadme.replaceAll(/[\d,.]/g, ''))
  const [, rate] = /^\| Redis \| \*\*Millrace\*\* \| \S+ \| (\S+) /m.exec(page)
  expect(readme).toContain(`| \`ioredis\` | ${rate} |`)
  expect(output).toMatch(/times BullMQ +\| \d[\d.]+ and \d/)

  writeFileSync(join(folder, PAGE), oldPage)
  await figures('--into', folder, '--resume')
  expect(read(PAGE)).toBe(page)
})

it('refuses to write the figures of a trial into the manual', () =>
  expect(figures()).rejects.toThrow('a trial needs --into'))

it('refuses a page that has lost a place, before it measures', async () => {
  const { folder, read } = copyPages()
  writeFileSync(join(folder, PAGE), read(PAGE).replace('figures: waking', 'waking'))
  await expect(figures('--into', folder)).rejects.toThrow(/must have one place for .*waking/)
})
