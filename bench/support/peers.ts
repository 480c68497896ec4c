/**
 * Other libraries that benches compare with. They have their own package in `peers/`, so only people who run such a
 * bench download and compile them.
 */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'

export const PEERS_FOLDER = join(import.meta.dirname, 'peers')

type Packages = Readonly<Record<string, { readonly version?: string; readonly optional?: boolean }>>

/** Installs the locked versions unless they are installed already. */
export function installPeers(): void {
  if (isInstalled()) return
  console.log('bench/support/peers: running npm ci')
  // `npm run` names its own npm. Without it, take the npm on the PATH.
  const own = process.env['npm_execpath']
  const [command, ...args] = own?.endsWith('.js') ? [process.execPath, own, 'ci'] : ['npm', 'ci']
  const shell = command === 'npm' && process.platform === 'win32'
  const { status } = spawnSync(command, [...args, '--loglevel=error'], { cwd: PEERS_FOLDER, stdio: 'inherit', shell })
  if (status !== 0) throw new Error('npm ci failed in bench/support/peers')
}

/** Installs the servers that a bench starts, as the tests do. */
export function installServers(): void {
  const script = join(import.meta.dirname, '../../scripts/setup-servers.mjs')
  if (spawnSync(process.execPath, [script], { stdio: 'inherit' }).status !== 0) throw new Error('a server is missing')
}

/**
 * Imports an installed peer. The caller gives the type, because the compiler must work without the package. `undefined` when
 * the peer is missing, because it could not be built for this Node, say.
 */
export async function importPeer<T>(name: string): Promise<T | undefined> {
  try {
    const path = createRequire(join(PEERS_FOLDER, 'package.json')).resolve(name)
    // A package of this name further up is another version.
    if (!path.startsWith(realpathSync(join(PEERS_FOLDER, 'node_modules')))) throw new Error('it is not installed')
    return (await import(pathToFileURL(path).href)) as T
  } catch (error) {
    console.log(`bench/support/peers: going on without ${name}: ${error instanceof Error ? error.message : error}`)
    return undefined
  }
}

/** As `importPeer`, for a peer without which a bench means nothing. */
export async function requirePeer<T>(name: string): Promise<T> {
  return (await importPeer<T>(name)) ?? assert.fail(`the bench needs ${name}`)
}

function isInstalled(): boolean {
  const installed = readPackages('node_modules/.package-lock.json')
  if (installed === undefined) return false
  return Object.entries(readPackages('package-lock.json') ?? {}).every(
    ([path, { version, optional }]) =>
      path === '' || installed[path]?.version === version || (optional && installed[path] === undefined),
  )
}

function readPackages(file: string): Packages | undefined {
  const path = join(PEERS_FOLDER, file)
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')).packages : undefined
}
