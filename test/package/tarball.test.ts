import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, inject, it } from 'vitest'
import { IS_WHOLE } from '../support/whole.js'
import { BARE_ENTRIES, CLIENTS, Project } from './project.js'
import { ROOT, run } from './run.js'

const tarball = inject('tarball')
const bare = Project.bare()

describe.concurrent.each(Object.entries(inject('nodes')))('on Node %s', (version, node) => {
  // Node 24 gets the newest clients. git.test.ts runs the worker on the Node that runs the tests.
  const itInstalls = it.runIf(IS_WHOLE || version === '24')

  itInstalls('installs beside the newest clients, and runs the worker of the README and the command', async () => {
    const project = new Project({ node })
    // From Node 22 on, npm takes a better-sqlite3 that brings its binaries.
    await project.install('rxjs', ...CLIENTS, ...(version === '20' ? [] : ['better-sqlite3']))
    // In one command, npm would choose the clients by our peer ranges, and hide a range that is too narrow.
    await project.install(tarball)
    if (version === '20') project.linkBetterSqlite()
    await project.expectReadmeToWork()
  })

  it.each([
    ['module', 'await import'],
    ['commonjs', 'require'],
  ])('loads each entry without a client, as %s', async (type, load) => {
    const lines = BARE_ENTRIES.map(
      (entry) => `if (Object.keys(${load}('${entry}')).length > 0) console.log('${entry}')`,
    )
    const loaded = await bare.run(node, `--input-type=${type}`, '--eval', lines.join('\n'))
    expect(loaded.trim().split('\n')).toEqual(BARE_ENTRIES)
  })

  it('names the package that millrace/otel needs', async () => {
    const load = "import('millrace/otel').catch((error) => console.log(error.message))"
    expect(await bare.run(node, '--eval', load)).toContain("'@opentelemetry/api'")
  })
})

it('passes publint', async () => {
  expect(await run(ROOT, ['npx', '--no', '--', 'publint', '--strict', tarball])).toContain('All good')
})

it.each(['.', 'scripts/better-sqlite3', 'bench/peers'])('names no registry in the lock file of %s', (folder) => {
  expect(readFileSync(join(ROOT, folder, 'package-lock.json'), 'utf8')).not.toContain('"resolved"')
})
