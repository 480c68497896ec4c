/** Lists the folders and the code of the repository. Paths begin at its root. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../support/test-files.ts'

function entriesOf(folder: string) {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).filter(({ name }) => name !== 'node_modules')
}

export function foldersIn(folder: string): string[] {
  return entriesOf(folder).flatMap((entry) => (entry.isDirectory() ? entry.name : []))
}

export function codeIn(folder: string): string[] {
  const files = entriesOf(folder).flatMap(({ name }) => (/\.[cm]?[jt]s$/.test(name) ? `${folder}/${name}` : []))
  return [...files, ...foldersIn(folder).flatMap((name) => codeIn(`${folder}/${name}`))]
}
