/** A throwaway PostgreSQL on the loopback address. It never waits for the disk, because the benches' Redis does not either. */
import { execFileSync } from 'node:child_process'
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { reservePort } from '../../test/support/servers/free-ports.js'
import { spawnGuarded } from '../../test/support/servers/guarded-process.js'
import { until } from '../../test/support/wait.js'

/** Debian keeps the programs of each version here, outside the PATH. */
const DEBIAN = '/usr/lib/postgresql'
const NOBODY = 65_534
const SETTINGS = [
  'listen_addresses=127.0.0.1',
  'unix_socket_directories=',
  'fsync=off',
  'synchronous_commit=off',
  'full_page_writes=off',
]

interface Postgres {
  readonly url: string
  readonly version: string
  stop(): Promise<void>
}

function findPrograms(): string | undefined {
  const debian = existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, 'bin')) : []
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), ...debian.reverse()]
  return folders.find((folder) => existsSync(join(folder, 'postgres')))
}

/** The server ends with this process at the latest. Fulfils with `undefined` if PostgreSQL is not installed. */
export async function startPostgres(): Promise<Postgres | undefined> {
  const programs = findPrograms()
  if (programs === undefined) return undefined
  const data = mkdtempSync(join(tmpdir(), 'millrace-postgres-'))
  // PostgreSQL refuses to run as root.
  const isRoot = process.getuid?.() === 0
  if (isRoot) chownSync(data, NOBODY, NOBODY)
  const command = (name: string, ...args: string[]): [string, string[]] =>
    isRoot
      ? ['setpriv', [`--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups', join(programs, name), ...args]]
      : [join(programs, name), args]
  execFileSync(
    ...command('initdb', '--username=bench', '--auth=trust', '--no-sync', '--no-locale', '--encoding=UTF8', data),
    { cwd: data },
  )
  const reservation = await reservePort()
  const flags = [...SETTINGS, `port=${reservation.port}`].map((setting) => `--${setting}`)
  const server = await spawnGuarded(...command('postgres', '-D', data, ...flags), data)
  await until('PostgreSQL answers', () => {
    if (server.exitCode !== undefined) throw new Error(`postgres ended with ${server.exitCode}: ${server.output()}`)
    return server.output().includes('ready to accept connections')
  })
  return {
    url: `postgresql://bench@127.0.0.1:${reservation.port}/postgres`,
    version: /PostgreSQL (\S+)/.exec(server.output())?.[1] ?? 'unknown',
    async stop() {
      server.signal('SIGINT')
      await server.exited
      rmSync(data, { recursive: true })
      await reservation.release()
    },
  }
}
