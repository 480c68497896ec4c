import { expect, it } from 'vitest'
import { pageFiles } from '../../src/http/dashboard/page-files.ts'

it('names only its own files, by relative URLs', async () => {
  const { '/': page, ...others } = await pageFiles()
  const urls = [...(page?.body ?? '').matchAll(/(?:src|href)="([^"]*)"/g)].map(([, url]) => `/${url}`)
  expect(urls.toSorted()).toEqual(Object.keys(others).toSorted())
  expect(others['/page.css']?.body).not.toMatch(/url\(|@import/)
})

it('keeps the licences of the bundled packages', async () => {
  const { '/page.js': script } = await pageFiles()
  expect(script?.body).toMatch(/^\/\*! Preact\n.*?Jason Miller.*?\*\/\n\/\*! uPlot\n.*?Leon Sorokin/s)
  expect(script?.body).toMatch(/\/\*! Preact Signals\n.*?Preact Team/s)
})
