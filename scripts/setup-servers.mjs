/**
 * Installs the servers that tests and benches need, if they are missing and the system has apt-get. Starts none: the tests
 * start their own, on free ports. Fails if a program is still missing.
 *
 *   --tests   for `npm test`, which skips the files of a missing server. So this fails only in CI
 *   --system  for the system tests: also the brokers, and the clients, such as Chromium
 *   --brokers for their bench: also the brokers
 *
 * Silent when there is nothing to do. Uses only Node, because it may run before the installation of packages.
 */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { adviceFor, CLIENTS, ETCD, IS_CI, isMissing, isThere, NATS, POSTGRES, RABBITMQ, REDIS } from './programs.js'

const MORE = { '--system': [...CLIENTS, NATS, RABBITMQ], '--brokers': [NATS, RABBITMQ] }
const NEEDED = [REDIS, ETCD, POSTGRES, ...(MORE[process.argv[2]] ?? [])]
const MAY_BE_MISSING = process.argv.includes('--tests') && !IS_CI
const INSTALLER = fileURLToPath(new URL('install-packages.sh', import.meta.url))

process.exitCode = setUp()

function setUp() {
  const due = NEEDED.filter(isMissing)
  const misnamed = due.filter(({ variable }) => process.env[variable])
  for (const { variable } of misnamed) {
    console.error(`setup: ${variable} names ${process.env[variable]}, which is no program that can be run`)
  }
  if (misnamed.length > 0) return 1
  if (due.length === 0) return 0
  if (!isThere('apt-get')) return ask(due, 'this system has no apt-get')
  const asRoot = rights()
  if (asRoot === undefined) return ask(due, 'apt-get needs root, or a sudo that asks for no password')
  console.log(`setup: installing ${binariesOf(due)}`)
  const [command, ...args] = [...asRoot, 'sh', INSTALLER, ...due.flatMap(({ packages }) => packages)]
  const { status } = spawnSync(command, args, { stdio: 'inherit' })
  const left = NEEDED.filter(isMissing)
  return left.length === 0 ? 0 : ask(left, `apt-get ended with ${status}`)
}

/** The prefix of a command that needs root. `undefined` when we cannot become root. */
function rights() {
  if (process.getuid?.() === 0) return []
  return isThere('sudo') && spawnSync('sudo', ['-n', 'true']).status === 0 ? ['sudo', '-n'] : undefined
}

/** Prints how to install the programs by hand, and returns the exit code. */
function ask(due, reason) {
  console.error(
    `setup: cannot install ${binariesOf(due)}, because ${reason}. ${adviceFor(due)} No server needs to be running.`,
  )
  return MAY_BE_MISSING ? 0 : 1
}

function binariesOf(programs) {
  return programs.map(({ binary }) => binary).join(' and ')
}
