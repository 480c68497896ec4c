/** Installs the packages of a lock. Uses only Node, because it runs before the installation. Folders are named from the root. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'

export const ROOT = join(import.meta.dirname, '..')
/** No package needs its install script, and the tests need no build. */
const INSTALL = ['ci', '--ignore-scripts']

/** Returns `true` if the folder has its locked packages. Otherwise returns a promise of whether npm has installed them. */
export function install(folder) {
  const reason = staleBecause(folder)
  return reason === undefined || (folder === '.' && isShared(reason)) || npm(reason, folder, INSTALL)
}

/** Like `install('.')`, but a fresh clone gets only these packages and their dependencies. */
export function installOnly(names) {
  if (names.every((name) => isAsLocked(name, '.'))) return true
  if (existsSync(join(ROOT, 'node_modules'))) return install('.')
  // npm leaves out what the lock has beyond package.json.
  const draft = '.cache/packages'
  const dependencies = Object.fromEntries(names.map((name) => [name, lockedIn('.')[`node_modules/${name}`].version]))
  cpSync(join(ROOT, 'package-lock.json'), join(ROOT, draft, 'package-lock.json'))
  writeFileSync(join(ROOT, draft, 'package.json'), JSON.stringify({ dependencies }))
  return npm(`${names.join(', ')} are missing`, draft, INSTALL).then((isInstalled) => {
    if (isInstalled) renameSync(join(ROOT, draft, 'node_modules'), join(ROOT, 'node_modules'))
    return isInstalled
  })
}

/** Whether the root's `node_modules` has each dependency of the folder, in its locked version. */
export function isLinked(folder) {
  return dependenciesOf(folder).every((name) => isAsLocked(name, folder))
}

/** Links the dependencies of a folder, and their commands, into the root's `node_modules`. `npm ci` removes these links. */
export function link(folder) {
  for (const name of dependenciesOf(folder)) {
    const commands = Object.keys(lockedIn(folder)[`node_modules/${name}`].bin ?? {})
    for (const each of [name, ...commands.map((command) => `.bin/${command}`)]) {
      const path = join(ROOT, 'node_modules', each)
      rmSync(path, { recursive: true, force: true })
      mkdirSync(dirname(path), { recursive: true })
      symlinkSync(join(ROOT, folder, 'node_modules', each), path, 'junction')
    }
  }
}

/** Worktrees may share their packages through a link. A change would hit them all. */
export function isShared(reason) {
  const isLink = lstatSync(join(ROOT, 'node_modules'), { throwIfNoEntry: false })?.isSymbolicLink()
  if (isLink) console.log(`setup: ${reason}, but node_modules is a link: run npm run setup where it leads`)
  return isLink
}

function npm(reason, folder, args) {
  console.log(`setup: ${reason}, running npm ${args.join(' ')}`)
  // `npm run` names its own npm. Without it, take the npm on the PATH.
  const own = process.env.npm_execpath
  const command = own?.endsWith('.js') ? [process.execPath, own] : ['npm']
  return run([...command, ...args, '--no-audit', '--no-fund'], {
    cwd: join(ROOT, folder),
    shell: command[0] === 'npm' && process.platform === 'win32',
  })
}

/** Runs a program. Fulfils with whether it has succeeded. */
export async function run([command, ...args], options) {
  const [status] = await once(spawn(command, args, { stdio: 'inherit', ...options }), 'exit')
  return status === 0
}

/** The reason for an installation, or undefined when the installed packages are the locked ones. */
function staleBecause(folder) {
  const installed = readJson(`${folder}/node_modules/.package-lock.json`)?.packages
  if (installed === undefined) return `${join(folder, 'node_modules')} is missing`
  for (const [path, locked] of Object.entries(lockedIn(folder))) {
    if (path === '') continue
    // An optional package may be for another platform.
    if (installed[path] === undefined && locked.optional) continue
    if (!isSame(installed[path], locked) || !existsSync(join(ROOT, folder, path)))
      return `${path} differs from the lock`
  }
  return undefined
}

function isSame(installed, locked) {
  return installed?.version === locked.version && installed?.integrity === locked.integrity
}

function isAsLocked(name, folder) {
  return readJson(`node_modules/${name}/package.json`)?.version === lockedIn(folder)[`node_modules/${name}`].version
}

function dependenciesOf(folder) {
  return Object.keys(lockedIn(folder)[''].dependencies)
}

function lockedIn(folder) {
  return readJson(`${folder}/package-lock.json`).packages
}

function readJson(file) {
  const path = join(ROOT, file)
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined
}
