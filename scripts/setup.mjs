/**
 * Installs the packages of package-lock.json when node_modules is missing or differs from it.
 *
 * Adds better-sqlite3, which has a lock of its own, where this Node has no `node:sqlite`. Where npm finds no binary it compiles
 * one, with few optimisations, because all of them take three times as long.
 *
 *   --tests   for `npm test`: better-sqlite3 on any Node, and the servers, by setup-servers.mjs
 *   --system  for the system tests: the same, the clients, the brokers with their packages, and the tools of the site
 *   --docs    for the site: its tools, and no better-sqlite3
 *   --brokers for their bench: the servers, and the brokers with their packages
 *   --bench   for the benches: better-sqlite3 on any Node, with all optimisations
 *
 * The installations run side by side, because each uses only one core.
 * Silent when there is nothing to do. Uses only Node, because it runs before the installation.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, lstatSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('..', import.meta.url))
const SQLITE_FOLDER = 'scripts/better-sqlite3'
const BROKERS_FOLDER = 'test/broker/clients'
const SITE_FOLDER = 'site'
const SQLITE = 'node_modules/better-sqlite3'
/** This file marks a better-sqlite3 that is too slow for a bench. */
const QUICK_BUILD = `${SQLITE}/quick-build`
const testFlag = ['--system', '--brokers', '--tests'].find((flag) => process.argv.includes(flag))
const isForTests = testFlag !== undefined
const isForBench = process.argv.includes('--bench')
const isForDocs = process.argv.includes('--docs')

/** The reason for an installation, or undefined when the installed packages are the locked ones. */
function staleBecause(folder = '.') {
  const installed = readPackages(`${folder}/node_modules/.package-lock.json`)
  if (installed === undefined) return `${join(folder, 'node_modules')} is missing`
  for (const [path, locked] of Object.entries(readPackages(`${folder}/package-lock.json`) ?? {})) {
    if (path === '') continue
    // An optional package may be for another platform.
    if (installed[path] === undefined && locked.optional) continue
    if (!isSame(installed[path], locked) || !existsSync(join(root, folder, path)))
      return `${path} differs from the lock`
  }
  return undefined
}

function isSame(installed, locked) {
  return installed?.version === locked.version && installed?.integrity === locked.integrity
}

function readPackages(file) {
  const path = join(root, file)
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')).packages : undefined
}

/** Whether the better-sqlite3 below a folder has the locked version, is fast enough, and loads on this Node. */
function hasSqlite(folder) {
  const require = createRequire(import.meta.url)
  const path = join(root, folder, SQLITE)
  if (isForBench && existsSync(join(root, folder, QUICK_BUILD))) return false
  try {
    const Database = require(path)
    new Database(':memory:').close()
    return (
      require(`${path}/package.json`).version === readPackages(`${SQLITE_FOLDER}/package-lock.json`)[SQLITE].version
    )
  } catch {
    return false
  }
}

/** Compiles against this Node where its headers lie beside it: npm may be set to those of another, or may not reach any. */
function headers() {
  const prefix = dirname(dirname(process.execPath))
  return existsSync(join(prefix, 'include/node/node.h')) ? { npm_config_nodedir: prefix } : {}
}

/** Runs a program. Fulfils with whether it has succeeded. */
async function run([command, ...args], options) {
  const [status] = await once(spawn(command, args, { stdio: 'inherit', ...options }), 'exit')
  return status === 0
}

function npm(reason, folder, args, env) {
  console.log(`setup: ${reason}, running npm ${args.join(' ')}`)
  // `npm run` names its own npm. Without it, take the npm on the PATH.
  const own = process.env.npm_execpath
  const command = own?.endsWith('.js') ? [process.execPath, own] : ['npm']
  return run([...command, ...args], {
    cwd: join(root, folder),
    env: { ...process.env, ...headers(), ...env },
    shell: command[0] === 'npm' && process.platform === 'win32',
  })
}

/** Worktrees may share their packages through a link. A change would hit them all. */
function isShared(reason) {
  const isLink = lstatSync(join(root, 'node_modules'), { throwIfNoEntry: false })?.isSymbolicLink()
  if (isLink) console.log(`setup: ${reason}, but node_modules is a link: run npm run setup where it leads`)
  return isLink
}

function installPackages() {
  const reason = staleBecause()
  // No package needs its install script, and the tests need no build.
  return reason === undefined || isShared(reason) || npm(reason, '.', ['ci', '--ignore-scripts'])
}

/** Such a folder has a lock of its own, so that `npm test` and an install from git do not fetch its packages. */
function installFolder(folder, isNeeded) {
  const reason = isNeeded && staleBecause(folder)
  return !reason || npm(reason, folder, ['ci', '--ignore-scripts'])
}

async function compileSqlite(reason) {
  console.log('setup: npm may have to compile SQLite now. That takes about a minute, and happens once')
  if (!isForTests && !isForBench) console.log('setup: Node 22.13 and later have SQLite built in, and need no compiler')
  if (isForBench) return npm(reason, SQLITE_FOLDER, ['ci'])
  if (!(await npm(reason, SQLITE_FOLDER, ['ci'], { CFLAGS: '-O1', CXXFLAGS: '-O1' }))) return false
  writeFileSync(join(root, SQLITE_FOLDER, QUICK_BUILD), '')
  return true
}

/** `packages` is `true`, or the promise of a running `npm ci`. That removes the link, so the link comes after it. */
async function installSqlite(packages) {
  const isNeeded = isForTests || isForBench || !(isForDocs || process.getBuiltinModule?.('node:sqlite'))
  const reason = 'better-sqlite3 is missing or unfit'
  if (!isNeeded || (packages === true && hasSqlite('.')) || isShared(reason)) return true
  const isCompiled = hasSqlite(SQLITE_FOLDER) || (await compileSqlite(reason))
  if (!isCompiled || !(await packages)) return false
  rmSync(join(root, SQLITE), { recursive: true, force: true })
  symlinkSync(join(root, SQLITE_FOLDER, SQLITE), join(root, SQLITE), 'junction')
  return true
}

function installPrograms() {
  return !isForTests || run([process.execPath, join(root, 'scripts/setup-servers.mjs'), testFlag])
}

const packages = installPackages()
const results = await Promise.all([
  packages,
  installSqlite(packages),
  installPrograms(),
  installFolder(BROKERS_FOLDER, isForTests && testFlag !== '--tests'),
  installFolder(SITE_FOLDER, isForDocs || testFlag === '--system'),
])
process.exitCode = results.every(Boolean) ? 0 : 1
