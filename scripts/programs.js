/** The programs that tests and benches need beside Node. This file uses only Node, because the set-up reads it first. */
import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The set-up unpacks each missing server into a folder here, which has the name of its binary. */
export const UNPACKED = fileURLToPath(new URL('../.cache/servers', import.meta.url))

/**
 * `variable` is an environment variable that may name another binary for the tests. `folders` are the places outside the
 * PATH where a package puts the binary.
 */
export const REDIS = {
  binary: 'redis-server',
  packages: ['redis-server'],
  brew: 'redis',
  variable: 'MILLRACE_REDIS_SERVER',
}
export const ETCD = {
  binary: 'etcd',
  packages: ['etcd-server'],
  brew: 'etcd',
  variable: 'MILLRACE_ETCD_SERVER',
}
export const POSTGRES = {
  binary: 'postgres',
  packages: ['postgresql'],
  brew: 'postgresql',
  variable: 'MILLRACE_POSTGRES_SERVER',
  folders: [
    ...versionsIn('/usr/lib/postgresql', ''),
    ...versionsIn('/opt/homebrew/opt', 'postgresql'),
    ...versionsIn('/usr/local/opt', 'postgresql'),
  ],
}
export const PGBOUNCER = { binary: 'pgbouncer', packages: ['pgbouncer'], brew: 'pgbouncer', folders: ['/usr/sbin'] }
export const NATS = { binary: 'nats-server', packages: ['nats-server'], brew: 'nats-server', folders: ['/usr/sbin'] }
// Debian's script on the PATH runs only as root, and changes the user.
const RABBITMQ_OF_DEBIAN = '/usr/lib/rabbitmq/bin/rabbitmq-server'
export const RABBITMQ = {
  binary: isThere('apt-get') ? RABBITMQ_OF_DEBIAN : 'rabbitmq-server',
  packages: ['rabbitmq-server'],
  brew: 'rabbitmq',
}

// The script in `bin` is a wrapper that changes the folder.
export const RABBITMQ_4 = fromConda('rabbitmq-4', '../lib/rabbitmq/sbin/rabbitmq-server', ['rabbitmq-server=4.2'])
/** A second emulator of SQS. */
export const MOTO = fromConda('moto', 'moto_server', ['moto=5.1', 'flask', 'flask-cors'])

/** Only the system tests need these. */
export const CLIENTS = [
  { binary: 'chromium', packages: ['chromium'], brew: 'chromium', variable: 'MILLRACE_CHROMIUM' },
  { binary: 'curl', packages: ['curl'], brew: 'curl' },
  { binary: 'openssl', packages: ['openssl'], brew: 'openssl' },
  PGBOUNCER,
  { binary: 'pgrep', packages: ['procps'], brew: 'proctools' },
  { binary: 'promtool', packages: ['prometheus'], brew: 'prometheus' },
  { binary: 'python3', packages: ['python3'], brew: 'python' },
]

/** In CI a missing server fails the tests. Otherwise a run could be green that has not tested a backend. */
export const IS_CI = !['', '0', 'false'].includes(process.env.CI ?? '')

export const HAS_NODE_SQLITE = isBuiltin('node:sqlite')
export const SQLITE_ADVICE = 'Use Node 22.13 or later, or install python3, make and a C++ compiler.'

/** Whether the better-sqlite3 in the `node_modules` of a folder loads on this Node. */
export function sqliteLoadsIn(folder) {
  // Version 13 crashes a process of Node 20.
  const open = `new (require('./node_modules/better-sqlite3'))(':memory:').close()`
  return spawnSync(process.execPath, ['--eval', open], { cwd: folder }).status === 0
}

export function isMissing({ binary, variable, folders }) {
  return find(process.env[variable] || binary, folders) === undefined
}

/** Throws if the program is missing. */
export function pathOf(program) {
  const path = find(process.env[program.variable] || program.binary, program.folders)
  if (path === undefined) throw new Error(`${program.binary} is missing. ${adviceFor([program])}`)
  return path
}

/** Says how to install the programs by hand. */
export function adviceFor(programs) {
  if (programs.every(({ conda }) => conda)) return 'Install micromamba, and run "npm run setup".'
  const variables = programs.flatMap(({ variable }) => variable ?? []).join(' and ')
  const debian = programs.flatMap(({ packages }) => packages).join(' ')
  const macos = programs.map(({ brew }) => brew).join(' ')
  return `On macOS run "brew install ${macos}", on Debian "apt-get install ${debian}"${variables && `, or set ${variables}`}.`
}

export function isThere(program) {
  return find(program) !== undefined
}

/** The command that installs packages of conda-forge into the folder `prefix`. */
export function condaCommand(prefix, specs) {
  return [
    'micromamba',
    'create',
    '--yes',
    '--quiet',
    '--prefix',
    prefix,
    '--override-channels',
    '-c',
    'conda-forge',
    ...specs,
  ]
}

/** A program that Debian lacks. The set-up installs `specs` of conda-forge into a folder that all clones share. */
function fromConda(name, binary, specs) {
  const prefix = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'millrace', name)
  return { binary: join(prefix, 'bin', binary), conda: { prefix, specs } }
}

/** Finds a program by its path or its name. */
function find(program, moreFolders = []) {
  if (program.includes('/')) return [program].find(isExecutable)
  const folders = [...(process.env.PATH ?? '').split(delimiter), ...moreFolders, join(UNPACKED, program, 'bin')]
  return folders.map((folder) => join(folder, program)).find(isExecutable)
}

/** Lists the `bin` folder of each installed version, the newest first. */
function versionsIn(parent, prefix) {
  const versions = existsSync(parent) ? readdirSync(parent).filter((name) => name.startsWith(prefix)) : []
  return versions
    .sort()
    .reverse()
    .map((version) => join(parent, version, 'bin'))
}

function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}
