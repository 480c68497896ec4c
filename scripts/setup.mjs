/**
 * Installs the packages of package-lock.json when node_modules is missing or differs from it.
 *
 * Adds better-sqlite3, which has a lock of its own, only where this Node has no `node:sqlite`, or with `--all`: the tests and
 * benches run on both. Where npm finds no binary it compiles one, which takes a minute.
 *
 * Silent when there is nothing to do. Uses only Node, because it runs before the installation.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, lstatSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('..', import.meta.url))
const SQLITE_FOLDER = 'scripts/better-sqlite3'
const SQLITE = 'node_modules/better-sqlite3'

/** The reason for an installation, or undefined when the installed packages are the locked ones. */
function staleBecause() {
  const installed = readPackages('node_modules/.package-lock.json')
  if (installed === undefined) return 'node_modules is missing'
  for (const [path, locked] of Object.entries(readPackages('package-lock.json') ?? {})) {
    if (path === '') continue
    // An optional package may be for another platform.
    if (installed[path] === undefined && locked.optional) continue
    if (!isSame(installed[path], locked) || !existsSync(join(root, path))) return `${path} differs from the lock`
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

/** Whether the better-sqlite3 below a folder has the locked version, and loads on this Node. */
function hasSqlite(folder) {
  const require = createRequire(import.meta.url)
  const path = join(root, folder, SQLITE)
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

/** Runs npm in a folder. Answers whether all is well. */
function npm(reason, folder, ...args) {
  console.log(`setup: ${reason}, running npm ${args.join(' ')}`)
  // `npm run` names its own npm. Without it, take the npm on the PATH.
  const own = process.env.npm_execpath
  const [command, ...before] = own?.endsWith('.js') ? [process.execPath, own] : ['npm']
  const { status, error } = spawnSync(command, [...before, ...args], {
    cwd: join(root, folder),
    env: { ...process.env, ...headers() },
    stdio: 'inherit',
    shell: command === 'npm' && process.platform === 'win32',
  })
  if (error) throw error
  return status === 0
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
  return reason === undefined || isShared(reason) || npm(reason, '.', 'ci', '--ignore-scripts')
}

function linkSqlite() {
  const isNeeded = process.argv.includes('--all') || !process.getBuiltinModule?.('node:sqlite')
  const reason = 'better-sqlite3 is missing or unfit'
  if (!isNeeded || hasSqlite('.') || isShared(reason)) return true
  if (!hasSqlite(SQLITE_FOLDER) && !npm(reason, SQLITE_FOLDER, 'ci')) return false
  rmSync(join(root, SQLITE), { recursive: true, force: true })
  symlinkSync(join(root, SQLITE_FOLDER, SQLITE), join(root, SQLITE), 'junction')
  return true
}

process.exitCode = installPackages() && linkSqlite() ? 0 : 1
