/** The global set-up of Vitest: gives the tests of a run one folder for temporary files, which goes with the run. */
import { spawn } from 'node:child_process'
import { chmodSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'

/** Waits for a line. The pipe closes without one when Vitest is killed, and its workers may then write for a while. */
const REMOVE = 'read -r _ || { rm -rf "$1"; sleep 60; }; rm -rf "$1"'

const PREFIX = 'millrace-tests-'

export function setup(): (() => void) | undefined {
  // Some tests start Vitest themselves. In nested folders the path of Chromium's socket would be too long.
  if (basename(tmpdir()).startsWith(PREFIX)) return
  const folder = mkdtempSync(join(tmpdir(), PREFIX))
  // Some tests run programs as another user.
  chmodSync(folder, 0o755)
  process.env['TMPDIR'] = folder
  const guard = spawn('sh', ['-c', REMOVE, 'sh', folder], { stdio: ['pipe', 'ignore', 'ignore'], detached: true })
  guard.unref()
  return () => void guard.stdin.end('\n')
}
