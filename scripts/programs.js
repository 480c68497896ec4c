/** The programs that tests and benches need beside Node. This file uses only Node, because the set-up reads it first. */
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** `variable` is an environment variable that may name another binary for the tests. */
export const REDIS = {
  binary: 'redis-server',
  packages: ['redis-server'],
  brew: 'redis',
  variable: 'MILLRACE_REDIS_SERVER',
}
// The client is for people who inspect a server.
export const ETCD = {
  binary: 'etcd',
  packages: ['etcd-server', 'etcd-client'],
  brew: 'etcd',
  variable: 'MILLRACE_ETCD_SERVER',
}

/** Only the system tests need these. */
export const CLIENTS = [
  { binary: 'chromium', packages: ['chromium'], brew: 'chromium', variable: 'MILLRACE_CHROMIUM' },
  { binary: 'curl', packages: ['curl'], brew: 'curl' },
  { binary: 'openssl', packages: ['openssl'], brew: 'openssl' },
  { binary: 'promtool', packages: ['prometheus'], brew: 'prometheus' },
  { binary: 'python3', packages: ['python3'], brew: 'python' },
]

/** In CI a missing server fails the tests. Otherwise a run could be green that has not tested a backend. */
export const IS_CI = !['', '0', 'false'].includes(process.env.CI ?? '')

export function isMissing({ binary, variable }) {
  return !isThere(process.env[variable] || binary)
}

/** Says how to install the programs by hand. */
export function adviceFor(programs) {
  const variables = programs.flatMap(({ variable }) => variable ?? []).join(' and ')
  const debian = programs.flatMap(({ packages }) => packages).join(' ')
  const macos = programs.map(({ brew }) => brew).join(' ')
  return `On macOS run "brew install ${macos}", on Debian "apt-get install ${debian}"${variables && `, or set ${variables}`}.`
}

/** Finds a program by its path or its name. */
export function isThere(program) {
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
