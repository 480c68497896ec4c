/** The programs that tests and benches need beside Node. This file uses only Node, because the set-up reads it first. */
import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'

/** The set-up unpacks each missing server into a folder here, which has the name of its binary. */
export const UNPACKED = join(import.meta.dirname, '../.cache/servers')

/**
 * `variable` is an environment variable that may name another binary for the tests. `folders` are the places outside the
 * PATH where a package puts the binary. A server before the version `oldest` counts as missing.
 */
export const REDIS = {
  binary: 'redis-server',
  packages: ['redis-server'],
  brew: 'redis',
  oldest: '6.2',
  variable: 'MILLRACE_REDIS_SERVER',
}
export const ETCD = {
  binary: 'etcd',
  packages: ['etcd-server'],
  brew: 'etcd',
  oldest: '3.4',
  variable: 'MILLRACE_ETCD_SERVER',
}
export const POSTGRES = {
  binary: 'postgres',
  packages: ['postgresql'],
  brew: 'postgresql',
  oldest: '13',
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
/** conda-forge builds Node without `Temporal`. */
export const NODE_WITHOUT_TEMPORAL = fromConda('node-without-temporal', 'node', ['nodejs=26'])

/** Only the long tests need these. */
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

export function isMissing(program) {
  return findUsable(program) === undefined
}

/** Throws if the program is missing. */
export function pathOf(program) {
  const path = findUsable(program)
  if (path === undefined) throw new Error(`${program.binary} is missing. ${adviceFor([program])}`)
  return path
}

/** Says how to install the programs by hand. */
export function adviceFor(programs) {
  if (programs.every(({ conda }) => conda)) return 'Install micromamba, and run "npm run setup".'
  const variables = programs.flatMap(({ variable }) => variable ?? []).join(' and ')
  const debian = programs.flatMap(({ packages }) => packages).join(' ')
  const macos = programs.map(({ brew }) => brew).join(' ')
  const versions = programs
    .flatMap(({ binary, oldest }) => (oldest ? `${binary} ${oldest} or later` : []))
    .join(' and ')
  return `${versions && `The tests need ${versions}. `}On macOS run "brew install ${macos}", on Debian "apt-get install ${debian}"${variables && `, or set ${variables}`}.`
}

export function isThere(program) {
  return findAll(program).length > 0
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

function findUsable({ binary, variable, folders, oldest }) {
  return findAll(process.env[variable] || binary, folders).find((path) => !oldest || !isOlder(path, oldest))
}

const versionsByPath = new Map()

/** A program that names no version gets its chance. */
function isOlder(path, oldest) {
  if (!versionsByPath.has(path)) {
    const { stdout } = spawnSync(path, ['--version'], { encoding: 'utf8' })
    versionsByPath.set(path, stdout?.match(/\d+(\.\d+)*/)?.[0] ?? oldest)
  }
  return versionsByPath.get(path).localeCompare(oldest, 'en', { numeric: true }) < 0
}

/** Finds a program by its path or its name. */
function findAll(program, moreFolders = []) {
  if (program.includes('/')) return [program].filter(isExecutable)
  const folders = [...(process.env.PATH ?? '').split(delimiter), ...moreFolders, join(UNPACKED, program, 'bin')]
  return folders.map((folder) => join(folder, program)).filter(isExecutable)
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
