/** Unpacks Debian's build of a server into a folder. Needs no root, runs no script of a package, and writes nothing into the system. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

/** apt gets lists of its own, because those of the system may be old or empty. It believes that nothing is installed. */
const aptSettings = (folder) => `
Dir::State::Lists "${folder}/lists";
Dir::State::Status "/dev/null";
Dir::Cache "${folder}";
Dir::Cache::PkgCache "packages.bin";
Dir::Log "${folder}";
Acquire::Languages "none";
#clear APT::Update;
`

/** Puts each server into `parent`, where `NAME/bin` then has its programs. Returns a line for each failure. */
export function unpackServers(servers, parent) {
  mkdirSync(parent, { recursive: true })
  const scratch = mkdtempSync(join(parent, 'unpacking-'))
  const apt = ['apt-get', '-qq', '--config-file', join(scratch, 'apt.conf')]
  mkdirSync(join(scratch, 'lists'))
  writeFileSync(join(scratch, 'apt.conf'), aptSettings(scratch))
  const failures = [
    // An update may fail for a list that no server needs.
    ...failuresOf(() => run(scratch, [...apt, 'update'])),
    ...servers.flatMap((server) =>
      failuresOf(() => {
        const draft = join(scratch, server.binary)
        unpack(server, draft, apt)
        // So neither an interrupted set-up nor a second one leaves half a server.
        renameSync(draft, join(parent, server.binary))
      }),
    ),
  ]
  rmSync(scratch, { recursive: true, force: true })
  return failures
}

function unpack({ binary, packages }, folder, apt) {
  mkdirSync(folder)
  run(folder, [...apt, 'download', ...packagesFor(packages, folder, apt)])
  for (const archive of readdirSync(folder)) {
    run(folder, ['dpkg-deb', '--extract', archive, '.'])
    rmSync(join(folder, archive))
  }
  writeLaunchers(binary, folder)
  run(folder, [join(folder, 'bin', binary), '--version'])
}

/** Lists the server's own packages, such as `redis-tools` for `redis-server`, and the libraries that this system lacks. */
function packagesFor(packages, folder, apt) {
  const [family] = packages[0].split('-')
  const plan = run(folder, [...apt, 'install', '--simulate', '--no-install-recommends', ...packages])
  const installed = run(folder, ['dpkg', '--get-selections']).match(/^[^\s:]+(?=\S*\s+(install|hold)$)/gm)
  return plan
    .match(/(?<=^Inst )\S+/gm)
    .filter((name) => name.startsWith(family) || (name.startsWith('lib') && !installed.includes(name)))
}

/** Gives the server, and each program beside it, a script in `bin` that names the unpacked libraries. */
function writeLaunchers(binary, folder) {
  const files = run(folder, ['find', '.', '!', '-type', 'd']).split('\n')
  const programs = dirname(files.find((file) => file.endsWith(`/bin/${binary}`)))
  const libraries = new Set(files.filter((file) => /\.so\.\d/.test(file)).map((file) => `$root/${dirname(file)}`))
  mkdirSync(join(folder, 'bin'), { recursive: true })
  for (const file of files.filter((each) => dirname(each) === programs)) {
    const launch = `LD_LIBRARY_PATH="${[...libraries].join(':')}" exec "$root/${file}" "$@"`
    writeFileSync(join(folder, 'bin', basename(file)), `#!/bin/sh\nroot=\${0%/bin/*}\n${launch}\n`, { mode: 0o755 })
  }
}

function failuresOf(step) {
  try {
    step()
    return []
  } catch (error) {
    return [error.stderr?.trim() || error.message]
  }
}

function run(cwd, [program, ...args]) {
  return execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' })
}
