/** PostgreSQL and PgBouncer refuse to run as root. So where the tests run as root, these programs run as `nobody`. */
import { execFileSync, spawnSync } from 'node:child_process'
import { chownSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { UNPACKED } from '../../../../scripts/programs.js'

const NOBODY = 65_534
const IS_ROOT = process.getuid?.() === 0
const AS_NOBODY = ['setpriv', `--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups']

/** Returns the command and the arguments that run a program. The program writes English, because the tests read its log. */
export function unprivileged(program: string, ...args: readonly string[]): [string, string[]] {
  return ['env', ['LC_ALL=C', ...(IS_ROOT ? AS_NOBODY : []), program, ...args]]
}

let copy: string | undefined

/** `nobody` cannot enter a clone below `/root`. So `nobody` then runs a copy of the unpacked server. */
export function reachable(binary: string): string {
  if (!binary.startsWith(UNPACKED) || spawnSync(...unprivileged('test', '-x', binary)).status === 0) return binary
  copy ??= copyOf(join(binary, '../..'))
  return join(copy, 'bin', basename(binary))
}

function copyOf(original: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-programs-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  execFileSync('cp', ['-R', `${original}/.`, folder])
  execFileSync('chmod', ['-R', 'a+rX', folder])
  return folder
}

/** Makes the user of the programs the owner of a file or a folder. */
export function handOver(path: string): string {
  if (IS_ROOT) chownSync(path, NOBODY, NOBODY)
  return path
}

export function unprivilegedFolder(): string {
  return handOver(mkdtempSync(join(tmpdir(), 'millrace-postgres-')))
}
