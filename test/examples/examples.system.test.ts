import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, describe, expect, it } from 'vitest'
import { allBundled } from '../support/bundled.js'
import { startEtcd } from '../support/servers/etcd-server.js'
import { startRedis } from '../support/servers/redis-server.js'

const folder = new URL('../../examples/', import.meta.url)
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

/** The expected output, from the foot of an example. */
function expectation(text: string): string {
  const foot = text.slice(text.indexOf('// Prints:\n') + '// Prints:\n'.length)
  return foot.replaceAll(/^\/\/ ?/gm, '')
}

/** The output of an example, with its warnings at the end. */
async function output(path: string): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [path], {
    cwd: workFolder,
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
      expect(await output(program)).toBe(expectation(readFileSync(source, 'utf8')))
    },
  )
})
