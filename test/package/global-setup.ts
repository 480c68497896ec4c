/**
 * The package check uses Millrace as a stranger would, outside the checkout. It needs the npm registry, and fails without it.
 *
 *   global-setup.ts      packs the tarball, installs it once with only RxJS, and fetches other versions of Node
 *   run.ts               runs a program
 *   project.ts           a stranger's project
 *   git.test.ts          the install from a git URL
 *   tarball.test.ts      the install from the tarball, on each Node
 *   types.test.ts        the published types, under each setting of the compiler
 *   bundle.test.ts       worker.mjs, bundled and traced
 *   node-sqlite.test.ts  the conformance suite on `node:sqlite`
 */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { IS_WHOLE } from '../support/whole.js'
import { INSTALL, ROOT, run } from './run.js'

declare module 'vitest' {
  interface ProvidedContext {
    tarball: string
    /** A `node_modules` with only the tarball and RxJS. The tests share it, and must not change it. */
    bareModules: string
    /** The program of each major version: the one that runs the tests, 24, and in a whole run 22. */
    nodes: Record<string, string> & Record<'24', string>
  }
}

export async function setup(project: TestProject): Promise<() => void> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-tarball-'))
  const nodes = mkdtempSync(join(tmpdir(), 'millrace-nodes-'))
  const [older, node24, tarball] = await Promise.all([
    IS_WHOLE && findNode('22.24.0', nodes).then((node) => ({ 22: node })),
    findNode('24.24.0', nodes),
    packAndInstall(folder),
  ])
  project.provide('tarball', tarball)
  project.provide('bareModules', join(folder, 'node_modules'))
  project.provide('nodes', { ...older, 24: node24, [Number.parseInt(process.versions.node, 10)]: process.execPath })
  return () => {
    for (const each of [folder, nodes]) rmSync(each, { recursive: true, force: true })
  }
}

/** Returns the path of the tarball. */
async function packAndInstall(folder: string): Promise<string> {
  await run(ROOT, ['npm', 'pack', '--pack-destination', folder])
  const tarball = join(folder, readdirSync(folder)[0] as string)
  writeFileSync(join(folder, 'package.json'), '{}')
  await run(folder, [...INSTALL, tarball, 'rxjs'])
  return tarball
}

/** Takes conda-forge's build where micromamba is installed. Otherwise takes the copy on npm, which Node's makers do not publish. */
async function findNode(version: string, folder: string): Promise<string> {
  const [major] = version.split('.')
  const prefix = join(folder, `node-${major}`)
  const fromCondaForge = [
    'micromamba',
    'create',
    '--yes',
    '--prefix',
    prefix,
    '--override-channels',
    '-c',
    'conda-forge',
  ]
  const program = await run(tmpdir(), [...fromCondaForge, `nodejs=${major}`]).then(
    () => [join(prefix, 'bin/node')],
    () => ['npx', '--yes', '--prefer-offline', `--package=node@${version}`, '--', 'node'],
  )
  const found = await run(tmpdir(), [...program, '--print', 'process.version + " " + process.execPath'])
  if (!found.startsWith(`v${major}.`)) throw new Error(`Node ${major} was not installed, and this ran: ${found}`)
  return found.slice(found.indexOf(' ')).trim()
}
