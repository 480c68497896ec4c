/** PostgreSQL and PgBouncer refuse to run as root. So where the tests run as root, these programs run as `nobody`. */
import { chownSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const NOBODY = 65_534
const IS_ROOT = process.getuid?.() === 0
const AS_NOBODY = ['setpriv', `--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups']

/** Returns the command and the arguments that run a program. The program writes English, because the tests read its log. */
export function unprivileged(program: string, ...args: readonly string[]): [string, string[]] {
  return ['env', ['LC_ALL=C', ...(IS_ROOT ? AS_NOBODY : []), program, ...args]]
}

/** Makes the user of the programs the owner of a file or a folder. */
export function handOver(path: string): string {
  if (IS_ROOT) chownSync(path, NOBODY, NOBODY)
  return path
}

export function unprivilegedFolder(): string {
  return handOver(mkdtempSync(join(tmpdir(), 'millrace-postgres-')))
}
