import { copyFileSync, cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'

const program = await bundled(new URL('children/open-all.ts', import.meta.url))
/** A folder outside the project, where Node finds no packages. */
const folder = mkdtempSync(join(tmpdir(), 'millrace-'))
afterAll(() => rmSync(folder, { recursive: true }))

it('a backend without its client package says what to install', async () => {
  const alone = join(folder, 'open-all.mjs')
  copyFileSync(program, alone)
  expect(await new Child(alone).hear()).toEqual([
    'millrace/redis needs the package ioredis: npm install ioredis',
    null,
    'millrace/etcd needs the package etcd3: npm install etcd3',
  ])
})

it('SQLite falls back to node:sqlite when better-sqlite3 was installed without its binary', async () => {
  const beside = join(folder, 'unbuilt')
  mkdirSync(beside)
  copyFileSync(program, join(beside, 'open-all.mjs'))
  const packages = join(realpathSync(new URL('../../../node_modules/better-sqlite3', import.meta.url)), '..')
  cpSync(join(packages, 'better-sqlite3'), join(beside, 'node_modules/better-sqlite3'), {
    recursive: true,
    filter: (path) => !path.endsWith('.node'),
  })
  expect((await new Child<unknown[]>(join(beside, 'open-all.mjs')).hear())[1]).toBeNull()
})
