import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { ENTRY_FILES } from '../support/entry-files.ts'

const ROOT = new URL('../../', import.meta.url)

/** The files that a module loads, itself included. */
function loadedBy(file: URL, found = new Set<string>()): Set<string> {
  if (found.has(file.href)) return found
  found.add(file.href)
  const imports = readFileSync(file, 'utf8').matchAll(/^(?:import|export|\}).* '(\.[^']*)'$/gm)
  for (const [, path] of imports) loadedBy(new URL(path, file), found)
  return found
}

function entriesThatLoad(folder: string): string[] {
  const { href } = new URL(folder, ROOT)
  const loadsFolder = (file: string) => [...loadedBy(new URL(file, ROOT))].some((each) => each.startsWith(href))
  return ENTRY_FILES.filter(([, file]) => loadsFolder(file)).map(([entry]) => entry)
}

it('only millrace/workflow, the dashboard and the crash sweep load the code of workflows', () => {
  expect(entriesThatLoad('src/workflow/')).toEqual(['millrace/workflow', 'millrace/http', 'millrace/testing'])
})
