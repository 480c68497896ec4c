import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

const ROOT = new URL('../../', import.meta.url)

/** The files that a module loads, itself included. */
function loadedBy(file: URL, found = new Set<string>()): Set<string> {
  if (found.has(file.href)) return found
  found.add(file.href)
  const imports = readFileSync(file, 'utf8').matchAll(/^(?:import|export|\}).* '(\.[^']*)\.(c?)js'$/gm)
  for (const [, path, kind] of imports) loadedBy(new URL(`${path}.${kind ? 'cjs' : 'ts'}`, file), found)
  return found
}

it('only millrace/workflow, the dashboard and the crash sweep load the code of workflows', () => {
  const { exports } = JSON.parse(readFileSync(new URL('package.json', ROOT), 'utf8'))
  const loading = Object.entries<{ default?: string }>(exports).filter(([, { default: built }]) => {
    const loaded = built ? loadedBy(new URL(built.replace('dist', 'src').replace(/js$/, 'ts'), ROOT)) : []
    return [...loaded].some((file) => file.includes('/src/workflow/'))
  })
  expect(loading.map(([name]) => name)).toEqual(['./workflow', './http', './testing'])
})
