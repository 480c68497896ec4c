/** Reads who may import whom from the tables in `docs/contributing/layers.md`. So the page cannot differ from the check. */
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'

const PAGE = readFileSync(new URL('../../../docs/contributing/layers.md', import.meta.url), 'utf8')

/** Returns the rows below a table's head. A cell is the list of its names in backticks. */
function rowsBelow(head: string): string[][][] {
  const [, , ...rows] = (PAGE.slice(PAGE.indexOf(head)).split('\n\n')[0] as string).split('\n')
  const namesIn = (cell: string) => [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => name as string)
  return rows.map((row) => row.split('|').slice(1, -1).map(namesIn))
}

export const LAYERS = rowsBelow('| layer | imports | packages |').flatMap(([paths = [], imports = [], packages = []]) =>
  paths.map((path) => ({ path, imports, packages })),
)

/** In each list, a folder imports only the folders before it. */
export const ORDERS = rowsBelow('| folder | its folders, from the bottom up |').map(([[parent] = [], folders = []]) =>
  folders.map((folder) => `${parent}/${folder}`),
)

function isIn(file: string, path: string): boolean {
  return file === path || file.startsWith(`${path}/`)
}

/** Returns why a file of `src` may not import `specifier`, or `undefined` if it may. `file` is the path from `src`. */
export function refusalOf(file: string, specifier: string, isType = false): string | undefined {
  const layer = LAYERS.findLast(({ path }) => isIn(file, path))
  if (!layer) return `${file} is in no layer`
  if (specifier.startsWith('node:')) return undefined
  const isPackage = !specifier.startsWith('.')
  const target = isPackage ? specifier : targetOf(file, specifier)
  const allowed = isPackage ? ['rxjs', 'abort-controller-x', ...layer.packages] : [layer.path, ...layer.imports]
  if (!allowed.some((path) => isIn(target, path))) return `${layer.path} may not import ${target}, but ${file} does`
  const mayPointUp = isType && isIn(file, 'engine')
  return !mayPointUp && isAbove(target, file) ? `${file} imports ${target}, which stands above it` : undefined
}

/** Returns the path from `src` of a relative import. */
export function targetOf(file: string, specifier: string): string {
  return posix.relative('/src', posix.join('/src', file, '..', specifier))
}

export function isAbove(target: string, file: string): boolean {
  return ORDERS.some((order) => {
    const rankOf = (path: string) => order.findIndex((folder) => isIn(path, folder))
    return rankOf(file) >= 0 && rankOf(target) > rankOf(file)
  })
}

/** Finds static imports, exports, `import()` and `require()`, each with whether it is an `import type`. */
export function specifiersIn(code: string): [specifier: string, isType: boolean][] {
  const withoutComments = code.replace(/^\s*(?:\*|\/\*|\/\/).*$/gm, '')
  const pattern =
    /^(?:import |(?:import|export) (?:type )?(?:\{[^}]*\}|.*) from )'([^']+)'$|\b(?:import|require)\('([^']+)'\)/gm
  return [...withoutComments.matchAll(pattern)].map(([all, atTop, inCall]) => [
    atTop ?? inCall,
    all.startsWith('import type '),
  ])
}
