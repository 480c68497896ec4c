/**
 * Installs the servers that tests and benches need, if they are missing and the system has apt-get. Starts none: the tests
 * start their own, on free ports. With `--all` it also installs the clients that only the tests need.
 *
 * Silent when there is nothing to do. Uses only Node, because it may run before the installation of packages.
 */
import { spawnSync } from 'node:child_process'
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** `variable` is an environment variable that may name another binary for the tests. */
const SERVERS = [
  { binary: 'redis-server', packages: ['redis-server'], brew: 'redis', variable: 'MILLRACE_REDIS_SERVER' },
  // The client is for people who inspect a server.
  { binary: 'etcd', packages: ['etcd-server', 'etcd-client'], brew: 'etcd', variable: 'MILLRACE_ETCD_SERVER' },
]
const CLIENTS = [
  { binary: 'chromium', packages: ['chromium'], brew: 'chromium', variable: 'MILLRACE_CHROMIUM' },
  { binary: 'curl', packages: ['curl'], brew: 'curl' },
  { binary: 'promtool', packages: ['prometheus'], brew: 'prometheus' },
  { binary: 'python3', packages: ['python3'], brew: 'python' },
]
const NEEDED = process.argv.includes('--all') ? [...SERVERS, ...CLIENTS] : SERVERS

const INSTALLER = fileURLToPath(new URL('install-packages.sh', import.meta.url))

process.exitCode = setUp()

function setUp() {
  const misnamed = NEEDED.filter(({ variable }) => process.env[variable] && !isThere(process.env[variable]))
  for (const { variable } of misnamed) {
    console.error(`setup: ${variable} names ${process.env[variable]}, which is no program that can be run`)
  }
  if (misnamed.length > 0) return 1
  const due = missing()
  if (due.length === 0) return 0
  const asRoot = rights()
  if (!isThere('apt-get')) return ask(due, 'there is no apt-get here to install it with')
  if (asRoot === undefined) return ask(due, 'installing it takes root, or sudo that asks for no password')
  console.log(`setup: installing ${binariesOf(due)}`)
  const [command, ...args] = [...asRoot, 'sh', INSTALLER, ...due.flatMap(({ packages }) => packages)]
  const { status } = spawnSync(command, args, { stdio: 'inherit' })
  const left = missing()
  return left.length === 0 ? 0 : ask(left, `apt-get did not install it (it ended with ${status})`)
}

function missing() {
  return NEEDED.filter(({ binary, variable }) => !isThere(process.env[variable] || binary))
}

/** The prefix of a command that needs root. `undefined` when we cannot become root. */
function rights() {
  if (process.getuid?.() === 0) return []
  return isThere('sudo') && spawnSync('sudo', ['-n', 'true']).status === 0 ? ['sudo', '-n'] : undefined
}

/** Prints how to install the programs by hand. */
function ask(due, reason) {
  const variables = due.flatMap(({ variable }) => variable ?? []).join(' and ')
  const debian = due.flatMap(({ packages }) => packages).join(' ')
  const macos = due.map(({ brew }) => brew).join(' ')
  console.error(
    `setup: the tests or benches need ${binariesOf(due)}, and ${reason}. Install it by hand so that it is on the ` +
      `PATH (Debian: apt-get install ${debian}; macOS: brew install ${macos})` +
      `${variables && `, or name the binary in ${variables}`}. It need not be running. The demo needs none of this.`,
  )
  return 1
}

function binariesOf(programs) {
  return programs.map(({ binary }) => binary).join(' and ')
}

/** Finds a program by its path or its name. */
function isThere(program) {
  const folders = program.includes('/') ? [''] : (process.env.PATH ?? '').split(delimiter)
  return folders.some((folder) => isExecutable(join(folder, program)))
}

function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}
