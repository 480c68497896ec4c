import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, inject, it } from 'vitest'
import { startEtcd } from '../support/servers/etcd-server.js'
import { startRedis } from '../support/servers/redis-server.js'
import { CLIENTS, Project } from './project.js'

const node = inject('nodes')[24]
const [redis, etcd] = await Promise.all([startRedis(), startEtcd()])
afterAll(() => Promise.all([redis.stop(), etcd.stop()]))

const WAYS = [`redis=${redis.url}`, `etcd=${etcd.url}`, 'http', 'sqlite=mails.db']
const ALL_WORK = 'redis\netcd\nhttp\nsqlite\n'
const ONLY_SQLITE_WORKS = `BackendError: millrace/redis needs the package ioredis: npm install ioredis
BackendError: millrace/etcd needs the package etcd3: npm install etcd3
BackendError: millrace/http needs the package hono: npm install hono
sqlite
`

const bare = new Project({ node })
const full = new Project({ node })
beforeAll(async () => {
  const tools = ['esbuild@0.28.2', '@vercel/nft@1.11.23']
  await Promise.all([
    bare.install(inject('tarball'), 'rxjs'),
    full.install(inject('tarball'), 'rxjs', ...CLIENTS, 'better-sqlite3', ...tools),
  ])
  for (const { folder } of [bare, full]) cpSync(new URL('worker.mjs', import.meta.url), join(folder, 'worker.mjs'))
})

describe.each([
  ['esm', 'bundle.mjs'],
  ['cjs', 'bundle.cjs'],
])('a bundle of esbuild in the format %s', (format, file) => {
  /** Bundles the worker of a project, and runs it in an empty folder. */
  async function runBundle(project: Project): Promise<string> {
    const empty = new Project({ node })
    const flags = ['--bundle', '--platform=node', `--format=${format}`, `--outfile=${join(empty.folder, file)}`]
    await project.run(join(full.folder, 'node_modules/.bin/esbuild'), 'worker.mjs', ...flags)
    return empty.run('node', file, ...WAYS)
  }

  it('works on Redis, etcd, HTTP and node:sqlite where no node_modules is', async () => {
    expect(await runBundle(full)).toBe(ALL_WORK)
  })

  it('builds without the clients, and then says what to install', async () => {
    expect(await runBundle(bare)).toBe(ONLY_SQLITE_WORKS)
  })
})

it('a worker that is not bundled works with the clients, and says what to install without them', async () => {
  expect(await full.run('node', 'worker.mjs', ...WAYS)).toBe(ALL_WORK)
  expect(await bare.run('node', 'worker.mjs', ...WAYS)).toBe(ONLY_SQLITE_WORKS)
})

it('a file tracer finds all that the worker needs', async () => {
  const trace = `require('@vercel/nft').nodeFileTrace(['worker.mjs']).then(({ fileList }) => console.log([...fileList].join('\\n')))`
  const files = (await full.run('node', '--eval', trace)).trim().split('\n')
  const traced = new Project({ node })
  for (const file of files) cpSync(join(full.folder, file), join(traced.folder, file))
  expect(await traced.run('node', 'worker.mjs', ...WAYS)).toBe(ALL_WORK)
  // The worker would fall back to node:sqlite in silence.
  await expect(traced.run('node', '--eval', `new (require('better-sqlite3'))(':memory:')`)).resolves.toBe('')
})
