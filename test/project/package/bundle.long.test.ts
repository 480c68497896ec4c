import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, inject, it } from 'vitest'
import { ESBUILD, run } from '../../support/package/run.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { BARE_ENTRIES, Project } from './project.ts'

const [redis, etcd, postgres] = await Promise.all([startRedis(), startEtcd(), startPostgres({ tls: true })])
afterAll(() => Promise.all([redis.stop(), etcd.stop(), postgres.stop()]))

// `pg` loads more modules for TLS.
const WITH_TLS = `postgres://postgres@localhost:${postgres.port}?sslmode=verify-full&sslrootcert=${postgres.certificate}`
const WAYS = [`redis=${redis.url}`, `etcd=${etcd.url}`, `postgres=${WITH_TLS}`, 'http', 'sqlite=mails.db']
const ALL_WORK = 'redis\netcd\npostgres\nhttp\nsqlite\n'
const WITHOUT_CLIENTS = `BackendError: millrace/redis needs the package ioredis: npm install ioredis
BackendError: millrace/etcd needs the package etcd3: npm install etcd3
BackendError: millrace/postgres needs the package pg: npm install pg
http
sqlite
`

const WORKER = new URL('worker.mjs', import.meta.url)
/** It has no better-sqlite3, so its worker runs on `node:sqlite`. */
const bare = Project.sharing('bare')
const full = Project.sharing('full')
for (const { folder } of [bare, full]) cpSync(WORKER, join(folder, 'worker.mjs'))

describe.each([
  ['esm', 'bundle.mjs'],
  ['cjs', 'bundle.cjs'],
])('a bundle of esbuild in the format %s', (format, file) => {
  /** Bundles the worker of a project, and runs it in an empty folder. */
  async function runBundle(project: Project): Promise<string> {
    const empty = new Project()
    const flags = ['--bundle', '--platform=node', `--format=${format}`, `--outfile=${join(empty.folder, file)}`]
    await project.run(ESBUILD, 'worker.mjs', ...flags)
    return empty.run('node', file, ...WAYS)
  }

  it('works on Redis, etcd, PostgreSQL, HTTP and node:sqlite where no node_modules is', async () => {
    expect(await runBundle(full)).toBe(ALL_WORK)
  })

  it('builds without the clients, and then says what to install', async () => {
    expect(await runBundle(bare)).toBe(WITHOUT_CLIENTS)
  })
})

it('a bundle has one copy for require and import', async () => {
  bare.write('both.js', `import { Queue } from 'millrace'; console.log(Queue === require('millrace').Queue)`)
  await bare.run(ESBUILD, 'both.js', '--bundle', '--platform=node', '--outfile=both.cjs')
  expect(await bare.run('node', 'both.cjs')).toBe('true\n')
})

it('errors keep their names in a minified bundle', async () => {
  const program = `
    const all = Object.entries({ ${BARE_ENTRIES.map((entry) => `...require('${entry}')`)} })
    const errors = all.filter(([, value]) => value.prototype instanceof Error)
    console.log(JSON.stringify([errors.map(([name]) => name), errors.map(([, { name }]) => name)]))`
  bare.write('errors.js', program)
  await bare.run(ESBUILD, 'errors.js', '--bundle', '--minify', '--platform=node', '--outfile=errors.cjs')
  const [exported, names] = JSON.parse(await bare.run('node', 'errors.cjs'))
  expect(exported).toContain('StepError')
  expect(names).toEqual(exported)
})

it('a worker that is not bundled works with the clients, and says what to install without them', async () => {
  expect(await full.run('node', 'worker.mjs', ...WAYS)).toBe(ALL_WORK)
  expect(await bare.run('node', 'worker.mjs', ...WAYS)).toBe(WITHOUT_CLIENTS)
})

/** Makes a project of the files that a tracer finds for a program. */
async function traceProgram(name: string, code: string): Promise<Project> {
  const trace = `require('@vercel/nft').nodeFileTrace(['${name}']).then(({ fileList }) => console.log([...fileList].join('\\n')))`
  // The tracer follows no link out of its folder, so it runs in the install itself.
  const folder = join(inject('projects'), 'full')
  writeFileSync(join(folder, name), code)
  const files = (await run(folder, ['node', '--eval', trace])).trim().split('\n')
  const traced = new Project()
  for (const file of files) cpSync(join(folder, file), join(traced.folder, file))
  return traced
}

it('a file tracer finds the build that Node takes for require', async () => {
  const traced = await traceProgram('main.cjs', `console.log(require('millrace').Queue.name)`)
  expect(await traced.run('node', 'main.cjs')).toBe('Queue\n')
})

it('a file tracer finds the files of RxJS that Node takes', async () => {
  const program = readFileSync(new URL('with-rxjs.mjs', import.meta.url), 'utf8')
  const traced = await traceProgram('with-rxjs.mjs', program)
  expect(await traced.run('node', 'with-rxjs.mjs')).toBe('one RxJS\n')
})

it('a file tracer finds all that the worker needs', async () => {
  const traced = await traceProgram('worker.mjs', readFileSync(WORKER, 'utf8'))
  expect(await traced.run('node', 'worker.mjs', ...WAYS)).toBe(ALL_WORK)
  // The worker would fall back to node:sqlite in silence.
  await expect(traced.run('node', '--eval', `new (require('better-sqlite3'))(':memory:')`)).resolves.toBe('')
})

it.each([
  ['memory: without a client', bare, 'memory:'],
  ['Redis with ioredis', full, redis.url],
  ['PostgreSQL with pg', full, postgres.url],
])('the command serves %s, and ends its streams at SIGTERM', async (_, project, url) => {
  cpSync(new URL('serving.mjs', import.meta.url), join(project.folder, 'serving.mjs'))
  expect(await project.run('node', 'serving.mjs', url)).toBe('200\n200\n200\n200\nevent: end [ 0, null ]\n')
})
