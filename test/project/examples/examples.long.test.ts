import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import Database from 'better-sqlite3'
import { afterAll, describe, expect, it } from 'vitest'
import { allBundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { expectation } from '../../support/examples/expectation.ts'
import { ROOT } from '../../support/package/run.ts'
import { fileOf } from '../../support/releases/stores/dumps.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'

const folder = new URL('../../../examples/', import.meta.url)
/** Some examples write a file where they are started. */
const workFolder = mkdtempSync(join(tmpdir(), 'millrace-examples-'))
const names = readdirSync(folder).filter((name) => name.endsWith('.ts'))

const sources = names.map((name) => new URL(name, folder))
const programs = await allBundled(sources)
const [redis, etcd] = await Promise.all([startRedis(), startEtcd()])
afterAll(async () => {
  rmSync(workFolder, { recursive: true })
  await Promise.all([redis.stop(), etcd.stop()])
})

/** The output of an example, with its warnings at the end. */
async function output(args: string[], cwd = workFolder): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, {
    cwd,
    env: { ...process.env, REDIS_URL: redis.url, ETCD_HOSTS: etcd.url },
  })
  return stdout + stderr
}

describe('examples', () => {
  it('are numbered without gaps', () => {
    expect(names.map((name) => Number(name.slice(0, 2)))).toEqual(names.map((_, index) => index + 1))
  })

  it.concurrent.each(sources.map((source, index) => [names[index], source, programs[index] as string] as const))(
    '%s prints what it says',
    async (_, source, program) => {
      expect(await output([STEADY, program])).toBe(expectation(readFileSync(source, 'utf8')))
    },
  )
})

it('the sources load the clients, and the code for an old file, under plain Node', async () => {
  const file = join(workFolder, 'old.db')
  new Database(file).exec(readFileSync(fileOf('6f59bc4', 'sqlite'), 'utf8')).close()
  const program = `
    import { etcdBackend } from './src/sources/etcd/index.ts'
    import { redisBackend } from './src/sources/redis/index.ts'
    import { sqliteBackend } from './src/sources/sqlite/index.ts'
    import { Queue } from './src/queue.ts'
    const queue = new Queue('bare', { backend: sqliteBackend('${file}') })
    console.log(redisBackend('${redis.url}').name, etcdBackend({ hosts: '${etcd.url}' }).name, await queue.tryTake())
    await queue.close()`
  const flags = ['--no-warnings', '--input-type=module']
  expect(await output([...flags, '--eval', program], ROOT)).toBe('redis etcd plain\n')
})
