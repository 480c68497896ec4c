/**
 * The package check uses Millrace as a stranger would, outside the checkout. It needs the npm registry.
 *
 *   global-setup.ts            makes the two installs that the tests share
 *   pack.ts                    packs the tarball
 *   run.ts                     runs a program
 *   project.ts                 a stranger's project
 *   tarball.long.test.ts       the install from the tarball
 *   readme.long.test.ts        the commands of the README and of the guide
 *   types.long.test.ts         the published types, under each setting of the compiler
 *   editor.long.test.ts        what an editor shows of the published types
 *   bundle.long.test.ts        worker.mjs: as it is, bundled and traced
 *   joined.long.test.ts        what a program loads of the joined files, and its stacks
 *   rxjs.long.test.ts          with-rxjs.mjs on the newest RxJS, with each loader and bundler of rxjs-set-ups.ts
 *   upgrade.long.test.ts       the code for old formats loads only for an old store
 *   signals/                   signals beside Fastify and Nest, and under npm and node --watch
 *   orms/outage.long.test.ts   Prisma and Sequelize, while their PostgreSQL stops
 *
 * Only `npm run test:release` runs these:
 *
 *   git.release.test.ts        the install from a git URL
 *   peers.release.test.ts      the lowest and the highest versions of the peer ranges
 *   rxjs.release.test.ts       the earlier versions of RxJS
 *   frameworks/                the applications of examples/, the manual's recipes and the guide's tests, in the real frameworks
 *   orms/orms.release.test.ts  the manual's transactions, in the real ORMs
 *   orms/sqlite.release.test.ts the clients that bring their own SQLite
 */

import { mkdirSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { packed } from '../../support/package/pack.ts'
import { CLIENTS, INSTALL, run, TRACE_SDK } from '../../support/package/run.ts'

declare module 'vitest' {
  interface ProvidedContext {
    tarball: string
    /**
     * The folder for all projects, which goes with the run. The tests share two of them, and must not change their packages.
     * `bare` has only the tarball and RxJS. `full` also has the newest clients and the tools below.
     */
    projects: string
  }
}

const TOOLS = ['@vercel/nft@1.11.23', 'typescript@5.9.3', '@types/node@26', 'webpack@5', ...TRACE_SDK]

export async function setup(project: TestProject): Promise<void> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-projects-')))
  const [bare, full] = [emptyProject(folder, 'bare'), emptyProject(folder, 'full')]
  const [tarball] = await Promise.all([
    packed(),
    installFull(full),
    packed().then((tarball) => run(bare, [...INSTALL, tarball, 'rxjs'])),
  ])
  project.provide('tarball', tarball)
  project.provide('projects', folder)
}

function emptyProject(parent: string, name: string): string {
  const folder = join(parent, name)
  mkdirSync(folder)
  writeFileSync(join(folder, 'package.json'), '{}')
  return folder
}

async function installFull(folder: string): Promise<void> {
  await run(folder, [...INSTALL, 'rxjs', ...CLIENTS, 'better-sqlite3', ...TOOLS])
  // In one command, npm would choose the clients by our peer ranges, and hide a range that is too narrow.
  await run(folder, [...INSTALL, await packed()])
}
