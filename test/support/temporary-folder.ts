/** The global set-up of Vitest: gives the tests of a run one folder for temporary files, which goes with the run. */
import { spawn } from 'node:child_process'
import { chmodSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Waits for a line. The pipe closes without one when Vitest is killed, and its workers may then write for a while. */
const REMOVE = 'read -r _ || { rm -rf "$1"; sleep 60; }; rm -rf "$1"'

export function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-tests-'))
  // Some tests run programs as another user.
  chmodSync(folder, 0o755)
  process.env['TMPDIR'] = folder
  const guard = spawn('sh', ['-c', REMOVE, 'sh', folder], { stdio: ['pipe', 'ignore', 'ignore'], detached: true })
  guard.unref()
  return () => void guard.stdin.end('\n')
}
