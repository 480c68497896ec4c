/**
 * Runs the whole conformance suite on given binaries of Redis, Valkey, etcd or PostgreSQL, one after the other.
 *
 *     npm run conformance -- /opt/valkey/bin/valkey-server /opt/etcd/bin/etcd
 *
 * Without arguments it takes the binaries that the variables below name.
 */
import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'

const KINDS = [
  { says: /^(Redis|Valkey) server v=\S+/, variable: 'MILLRACE_REDIS_SERVER', tests: 'test/sources/conformance/redis' },
  { says: /^etcd Version: \S+/, variable: 'MILLRACE_ETCD_SERVER', tests: 'test/sources/conformance/etcd' },
  {
    says: /^postgres \(PostgreSQL\) \S+/,
    variable: 'MILLRACE_POSTGRES_SERVER',
    tests: 'test/sources/conformance/postgres',
  },
]

function refuse(message: string): never {
  console.error(`conformance: ${message}`)
  process.exit(2)
}

/** Asks a binary what it is. */
function serverAt(given: string) {
  // npm runs this script in the root of the project, and the tests run each server in a folder of its own.
  const binary = given.includes('/') ? resolve(process.env['INIT_CWD'] ?? '', given) : given
  const { error, stdout } = spawnSync(binary, ['--version'], { encoding: 'utf8', timeout: 10_000 })
  if (error) refuse(`${binary} is no program that can be run (${(error as NodeJS.ErrnoException).code})`)
  const kind = KINDS.find(({ says }) => says.test(stdout))
  if (!kind) refuse(`${binary} is no server of Redis, Valkey, etcd or PostgreSQL, by its answer to --version`)
  return { ...kind, binary, version: kind.says.exec(stdout)?.[0] }
}

const args = process.argv.slice(2)
const servers = (args.length > 0 ? args : KINDS.flatMap(({ variable }) => process.env[variable] || [])).map(serverAt)
if (servers.length === 0) refuse('name the binaries of the servers: npm run conformance -- PATH...')

const results = servers.map(({ binary, variable, tests, version }) => {
  const env = { ...process.env, [variable]: binary }
  const { status } = spawnSync('vitest', ['run', tests], { env, stdio: 'inherit' })
  if (status !== 0) process.exitCode = 1
  return `${status === 0 ? 'passed' : 'FAILED'}  ${version}  ${binary}`
})
console.log(results.join('\n'))
