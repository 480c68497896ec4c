import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, inject, it } from 'vitest'
import { IS_WHOLE, sampleOf } from '../support/whole.js'
import { BARE_ENTRIES, CLIENTS, Project } from './project.js'
import { ROOT, run } from './run.js'

const tarball = inject('tarball')
const bare = Project.bare()
const WAYS_TO_LOAD = [
  ['module', 'await import'],
  ['commonjs', 'require'],
]

describe.concurrent.each(Object.entries(inject('nodes')))('on Node %s', (version, node) => {
  // In any run, bundle.test.ts installs the newest clients on Node 24, and git.test.ts runs the worker.
  it.runIf(IS_WHOLE)(
    'installs beside the newest clients, and runs the worker of the README and the command',
    async () => {
      const project = new Project({ node })
      // From Node 22 on, npm takes a better-sqlite3 that brings its binaries.
      await project.install('rxjs', ...CLIENTS, ...(version === '20' ? [] : ['better-sqlite3']))
      // In one command, npm would choose the clients by our peer ranges, and hide a range that is too narrow.
      await project.install(tarball)
      if (version === '20') project.linkBetterSqlite()
      await project.expectReadmeToWork()
    },
  )

  it.each(sampleOf(WAYS_TO_LOAD, 2, version === '24' ? 0 : 1))(
    'loads each entry without a client, as %s',
    async (type, load) => {
      const lines = BARE_ENTRIES.map(
        (entry) => `if (Object.keys(${load}('${entry}')).length > 0) console.log('${entry}')`,
      )
      const loaded = await bare.run(node, `--input-type=${type}`, '--eval', lines.join('\n'))
      expect(loaded.trim().split('\n')).toEqual(BARE_ENTRIES)
    },
  )
})

it('passes publint', async () => {
  expect(await run(ROOT, ['npx', '--no', '--', 'publint', '--strict', tarball])).toContain('All good')
})

it.each(['.', 'scripts/better-sqlite3', 'bench/peers'])('names no registry in the lock file of %s', (folder) => {
  expect(readFileSync(join(ROOT, folder, 'package-lock.json'), 'utf8')).not.toContain('"resolved"')
})
