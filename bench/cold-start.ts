// The files and the processor time of a cold start, beside those of the last release and of BullMQ.
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildRelease, ROOT } from '../test/support/releases/live/build-release.ts'
import { startRedis } from '../test/support/servers/redis-server.ts'
import { installPeers, installServers, PEERS_FOLDER } from './support/peers.ts'
import { LAST_RELEASE } from './support/release/last.ts'
import { runBench } from './support/runner.ts'
import type { Contender, Scenario } from './support/scenario.ts'
import { chosen } from './support/trial.ts'

installPeers()
installServers()
const released = mkdtempSync(join(tmpdir(), 'millrace-release-'))
process.once('exit', () => rmSync(released, { recursive: true }))
buildRelease(LAST_RELEASE, released)
const redis = await startRedis()

const WITH_MILLRACE = `
  const [{ Queue }, { redisBackend }] = await Promise.all([import('millrace'), import('millrace/redis')])
  const queue = new Queue('mails', { backend: redisBackend('${redis.url}') })
  await queue.enqueue({ to: 'ada' })
  await queue.close()`
const WITH_BULLMQ = `
  const { Queue } = await import('bullmq')
  const queue = new Queue('mails', { connection: { host: '127.0.0.1', port: ${redis.port} } })
  await queue.add('send', { to: 'ada' })
  await queue.close()`

const importing = (...names: string[]) => `await Promise.all([${names.map((name) => `import('${name}')`)}])`
const command = (...words: string[]) =>
  `process.argv.push('millrace', ...${JSON.stringify(words)}); await import('./dist/cli/main.js')`

/** Runs the code in a new process, and returns the last line of its output. The CLI of 0.19.0 writes a compile cache, which ends with the bench. */
async function runCode(cwd: string, code: string, ...flags: string[]): Promise<string> {
  const args = [...flags, '--input-type=module', '--eval', code]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd, env: { TMPDIR: released } })
  return stdout.slice(stdout.lastIndexOf('\n'))
}

function contender(name: string, cwd: string, code: string): Contender {
  const timedCode = `
    const before = process.cpuUsage()
    process.on('exit', () => process.stdout.write('\\n' + JSON.stringify(process.cpuUsage(before))))
    ${code}`
  let files: string[]
  return {
    name,
    // The files are counted in a process of their own, because the count costs time.
    async setUp() {
      files = JSON.parse(await runCode(cwd, code, `--require=${join(ROOT, 'test/project/package/list-files.cjs')}`))
    },
    async run() {
      const { user, system } = JSON.parse(await runCode(cwd, timedCode))
      return { amounts: { 'CPU ms': (user + system) / 1_000, files: files.length } }
    },
  }
}

function scenario(title: string, code: string, ...peers: Contender[]): Scenario {
  const contenders = [contender('today', ROOT, code), contender(LAST_RELEASE, released, code), ...peers]
  // The count of the files has warmed the cache of the disk.
  return { title, baseline: LAST_RELEASE, isCold: true, contenders }
}

await runBench({
  title: 'a cold start',
  payload: '12 bytes of JSON',
  durability: 'none',
  packages: ['millrace', 'rxjs', 'ioredis', 'bullmq'],
  notes: ['Each run is a new process. The time leaves out the start of Node itself. The files are those with code.'],
  rounds: 11,
  scenarios: chosen([
    scenario('import millrace', importing('millrace')),
    scenario('import millrace and rxjs', importing('millrace', 'rxjs')),
    scenario(
      'import with ioredis',
      importing('millrace', 'millrace/redis', 'ioredis'),
      contender('BullMQ', PEERS_FOLDER, importing('bullmq', 'ioredis')),
    ),
    scenario('import, and one enqueue on Redis', WITH_MILLRACE, contender('BullMQ', PEERS_FOLDER, WITH_BULLMQ)),
    scenario('the command: --help', command('--help')),
    scenario('the command: status', command('status', redis.url)),
  ]),
})
await redis.stop()
