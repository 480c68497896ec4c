import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { expect, it } from 'vitest'
import { fileOf } from '../../support/releases/stores/dumps.ts'
import { BARE_ENTRIES, Project } from './project.ts'

const project = Project.sharing('bare')

/** Imports the entries, takes a message from a file, and prints it. */
const WORKER = `
for (const entry of ${JSON.stringify(BARE_ENTRIES.filter((entry) => entry !== 'millrace/upgrade'))}) await import(entry)
const { Queue } = await import('millrace')
const { sqliteBackend } = await import('millrace/sqlite')
const queue = new Queue('bare', { backend: sqliteBackend(process.argv[2]) })
console.log(await queue.tryTake())
await queue.close()`

project.write('worker.mjs', WORKER)

it.each([
  ['57a0385', []],
  ['6f59bc4', ['upgrade/old-store.ts', 'upgrade/sqlite/tables.ts']],
])('opens a file of %s, and loads the code for old formats only if it needs that', async (release, expected) => {
  const file = join(project.folder, `${release}.db`)
  new Database(file).exec(readFileSync(fileOf(release, 'sqlite'), 'utf8')).close()
  const { output, modules } = await project.watch('worker.mjs', file)
  expect(output).toBe('plain\n')
  expect(modules.filter((module) => module.startsWith('upgrade/')).sort()).toEqual(expected)
})
