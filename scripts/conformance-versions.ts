/**
 * Runs the conformance suite on the oldest and the newest version of each server that `docs/manual/backends.md` supports,
 * and on versions with a known fault.
 *
 *     npm run conformance:versions             # all of them
 *     npm run conformance:versions -- valkey   # those whose name contains this text
 *
 * Needs `micromamba`, and for the newest etcd also Debian's `apt-get`. Installs each server into a temporary folder.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { condaCommand } from './programs.js'

/** Installs a server into an empty folder, and returns the path of its binary. */
type Install = (folder: string) => string

const SERVERS: Readonly<Record<string, Install>> = {
  'oldest postgres': fromConda('postgresql=13', 'postgres'),
  'newest postgres': fromConda('postgresql', 'postgres'),
  'oldest redis': fromConda('redis-server=6.2', 'redis-server'),
  // It writes a round Lua number with an exponent, and then refuses that text as an integer.
  'redis 7.2.4': fromConda('redis-server=7.2.4', 'redis-server'),
  'newest redis': fromConda('redis-server', 'redis-server'),
  'newest valkey': fromConda('valkey-server', 'valkey-server'),
  'oldest etcd': fromConda('etcd=3.4', 'etcd'),
  // conda-forge has no etcd after 3.4.
  'newest etcd': fromDebianStable('etcd-server', 'usr/bin/etcd'),
}

function run(cwd: string, [program = '', ...args]: readonly string[]): string {
  return execFileSync(program, args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] })
}

function fromConda(spec: string, binary: string): Install {
  return (folder) => {
    run(folder, condaCommand(join(folder, 'env'), [spec]))
    return join(folder, 'env/bin', binary)
  }
}

/** Unpacks a package from this system's mirror. apt gets lists of its own, so the system stays as it is. */
function fromDebianStable(name: string, binary: string): Install {
  return (folder) => {
    const ofDebian = ['indextargets', '--format', '$(REPO_URI)', 'Label: Debian']
    const [mirror] = run(folder, ['apt-get', ...ofDebian]).split('\n')
    writeFileSync(join(folder, 'sources.list'), `deb ${mirror} stable main\n`)
    for (const each of ['lists', 'empty']) mkdirSync(join(folder, each))
    const paths = {
      'Etc::SourceList': 'sources.list',
      'Etc::SourceParts': 'empty',
      'State::Lists': 'lists',
      Cache: '.',
    }
    const options = Object.entries(paths).map(([key, path]) => `-oDir::${key}=${join(folder, path)}`)
    const apt = ['apt-get', '-qq', ...options]
    run(folder, [...apt, 'update'])
    run(folder, [...apt, 'download', `${name}/stable`])
    run(folder, ['dpkg-deb', '--extract', ...readdirSync(folder).filter((file) => file.endsWith('.deb')), 'root'])
    return join(folder, 'root', binary)
  }
}

const [wanted = ''] = process.argv.slice(2)
const chosen = Object.entries(SERVERS).filter(([name]) => name.includes(wanted))
if (chosen.length === 0) throw new Error(`no server has "${wanted}" in its name: ${Object.keys(SERVERS).join(', ')}`)

const parent = mkdtempSync(join(tmpdir(), 'millrace-versions-'))
try {
  // The tests run PostgreSQL as another user if this one is root.
  chmodSync(parent, 0o755)
  const binaries = chosen.map(([name, install], index) => {
    console.log(`installing: ${name}`)
    const folder = join(parent, String(index))
    mkdirSync(folder)
    return install(folder)
  })
  process.exitCode =
    spawnSync(process.execPath, ['scripts/conformance.ts', ...binaries], { stdio: 'inherit' }).status ?? 1
} finally {
  rmSync(parent, { recursive: true, force: true })
}
