/** Fills the data folder of a new server. `initdb` takes seconds, so its result is kept, and later servers get a copy. */
import { execFile } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, statSync } from 'node:fs'
import { rename, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { unprivileged } from './unprivileged.ts'

const CACHE = fileURLToPath(new URL('../../../../node_modules/.cache/postgres', import.meta.url))
const INITDB = ['--username=postgres', '--auth=trust', '--no-sync', '--no-locale', '--encoding=UTF8']
const run = promisify(execFile)

export async function fillAsPrimary(folder: string, binary: string): Promise<void> {
  const { stdout: version } = await run(binary, ['--version'])
  const inputs = [version, statSync(binary).size, process.getuid?.(), ...INITDB].join()
  const kept = join(CACHE, createHash('sha256').update(inputs).digest('hex').slice(0, 16))
  if (existsSync(kept)) return copy(kept, folder)
  await run(...unprivileged(join(dirname(binary), 'initdb'), ...INITDB, folder), { cwd: folder })
  // Several processes may get here at once. The first rename wins, and no process sees half a copy.
  const draft = join(CACHE, randomUUID())
  mkdirSync(draft, { recursive: true })
  await copy(folder, draft)
  await rename(draft, kept).catch(() => rm(draft, { recursive: true }))
}

export async function fillAsStandby(folder: string, binary: string, primaryUrl: string): Promise<void> {
  const args = ['--dbname', primaryUrl, '--pgdata', folder, '--write-recovery-conf', '--checkpoint=fast', '--no-sync']
  await run(...unprivileged(join(dirname(binary), 'pg_basebackup'), ...args), { cwd: folder })
}

/** Unlike Node's `cp`, this keeps the owner. */
async function copy(from: string, to: string): Promise<void> {
  await run('cp', ['-Rp', `${from}/.`, to])
}
