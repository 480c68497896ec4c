/** The parts of the set-up that a machine with all packages and servers never runs. */
import { cpSync, existsSync, mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, it } from 'vitest'
import { unpackServers } from '../../../scripts/debian.js'
import { ETCD, isThere, POSTGRES, REDIS } from '../../../scripts/programs.js'
import { blocksOf } from '../../support/examples/document-code.ts'
import { expectation } from '../../support/examples/expectation.ts'
import { ROOT, run } from '../../support/package/run.ts'

function freshClone(): string {
  const clone = mkdtempSync(join(tmpdir(), 'millrace-clone-'))
  cpSync(ROOT, clone, {
    recursive: true,
    filter: (path) => !/^(node_modules|dist|\.cache|\.git)$/.test(basename(path)),
  })
  return clone
}

it('the demo runs in a fresh clone, and installs no tool of the tests', async () => {
  const clone = freshClone()
  expect(await run(clone, ['npm', 'run', 'demo', '--', 'demo'])).toMatch(/^[1-9]\d* done, 1 dead, 0 left/m)
  expect(existsSync(join(clone, 'node_modules/vitest'))).toBe(false)
})

it('plain Node runs an example in a fresh clone, as their README shows it', async () => {
  const clone = freshClone()
  const [commands = ''] = blocksOf(readFileSync(join(clone, 'examples/README.md'), 'utf8'), 'sh')
  const expected = expectation(readFileSync(join(clone, 'examples/01-worker.ts'), 'utf8'))
  expect(await run(clone, ['sh', '-ec', commands])).toContain(expected)
})

it.runIf(isThere('apt-get'))('unpacks each server, although the package of another does not exist', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'millrace servers-'))
  const servers = [REDIS, ETCD, POSTGRES]
  const failures = unpackServers([{ binary: 'none', packages: ['millrace-none'] }, ...servers], folder)
  expect(failures).toEqual([expect.stringContaining('millrace-none')])
  for (const { binary } of servers)
    expect(await run(folder, [join(folder, binary, 'bin', binary), '--version'])).toMatch(/\d\.\d/)
})
