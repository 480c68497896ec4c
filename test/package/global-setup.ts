/**
 * The package check uses Millrace as a stranger would, outside the checkout. It needs the npm registry, and fails without it.
 *
 *   global-setup.ts      packs the tarball, and fetches other versions of Node
 *   run.ts               runs a program
 *   project.ts           a stranger's project
 *   git.test.ts          the install from a git URL
 *   tarball.test.ts      the install from the tarball, on each Node
 *   types.test.ts        the published types, under each setting of the compiler
 *   bundle.test.ts       worker.mjs, bundled and traced
 *   node-sqlite.test.ts  the conformance suite on `node:sqlite`
 */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { ROOT, run } from './run.js'

declare module 'vitest' {
  interface ProvidedContext {
    tarball: string
    /** The program of each major version: the one that runs the tests, 22 and 24. */
    nodes: Record<string, string> & Record<'22' | '24', string>
  }
}

export async function setup(project: TestProject): Promise<() => void> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-tarball-'))
  const [node22, node24] = await Promise.all([
    findNode('22.24.0'),
    findNode('24.24.0'),
    run(ROOT, ['npm', 'pack', '--pack-destination', folder]),
  ])
  project.provide('tarball', join(folder, readdirSync(folder)[0] as string))
  project.provide('nodes', { 22: node22, 24: node24, [Number.parseInt(process.versions.node, 10)]: process.execPath })
  return () => rmSync(folder, { recursive: true, force: true })
}

/** npm keeps the program in its cache. */
async function findNode(version: string): Promise<string> {
  const node = ['node', '--print', 'process.version + process.execPath']
  const found = await run(tmpdir(), ['npx', '--yes', '--prefer-offline', `--package=node@${version}`, '--', ...node])
  if (!found.startsWith(`v${version}`)) throw new Error(`npm did not install Node ${version}, but ran ${found}`)
  return found.slice(`v${version}`.length).trim()
}
