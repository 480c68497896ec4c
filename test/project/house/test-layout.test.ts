/** Holds `test/` to the layout in `docs/architecture.md`. */
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../support/test-files.ts'
import { codeIn, foldersIn } from './files.ts'

const BESIDE_THE_MIRROR = ['features', 'marbles', 'project', 'search', 'support']

/** The folder whose files may import each other. Each feature is one, and so is each part of the project. */
function homeOf(path: string): string | undefined {
  return /^test\/((features|project)\/)?[^/]+/.exec(path)?.[0]
}

it('each folder of the tests mirrors one of src, or is one of five others', () => {
  const others = foldersIn('test').filter((name) => !foldersIn('src').includes(name))
  expect(others.sort()).toEqual(BESIDE_THE_MIRROR)
})

it('a helper that another folder imports lies in test/support', () => {
  const crossings = codeIn('test').flatMap((file) =>
    [...readFileSync(join(ROOT, file), 'utf8').matchAll(/^(?:import|export|\})[^'\n]* '(\.[^']+)'/gm)]
      .map(([, path = '']) => posix.join(file, '..', path))
      .filter((path) => ![undefined, 'test/support', homeOf(file)].includes(homeOf(path)))
      .map((path) => `${file} imports ${path}`),
  )
  expect(crossings).toEqual([])
})
