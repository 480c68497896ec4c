import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, inject, it } from 'vitest'
import { BARE_ENTRIES, Project } from './project.js'
import { CLIENTS, ROOT, run } from './run.js'

const tarball = inject('tarball')
const bare = Project.sharing('bare')
const WAYS_TO_LOAD = [
  ['module', 'await import'],
  ['commonjs', 'require'],
]

/** From Node 22 on, npm chooses the packages of the shared install. On Node 20 it would compile an older better-sqlite3. */
async function projectWithClients(version: string, node: string): Promise<Project> {
  if (version !== '20') return Project.sharing('full', { node })
  const project = new Project({ node })
  await project.install('rxjs', ...CLIENTS)
  await project.install(tarball)
  project.linkBetterSqlite()
  return project
}

describe.concurrent.each(Object.entries(inject('nodes')))('on Node %s', (version, node) => {
  it('installs beside the newest clients, and runs the worker of the README and the command', async () => {
    const project = await projectWithClients(version, node)
    await project.expectReadmeToWork()
  })

  it.each(WAYS_TO_LOAD)('loads each entry without a client, as %s', async (type, load) => {
    const lines = BARE_ENTRIES.map(
      (entry) => `if (Object.keys(${load}('${entry}')).length > 0) console.log('${entry}')`,
    )
    const loaded = await bare.run(node, `--input-type=${type}`, '--eval', lines.join('\n'))
    expect(loaded.trim().split('\n')).toEqual(BARE_ENTRIES)
  })
})

it('passes publint', async () => {
  expect(await run(ROOT, ['npx', '--no', '--', 'publint', '--strict', tarball])).toContain('All good')
})

it.each(['.', 'scripts/better-sqlite3', 'bench/peers'])('names no registry in the lock file of %s', (folder) => {
  expect(readFileSync(join(ROOT, folder, 'package-lock.json'), 'utf8')).not.toContain('"resolved"')
})
