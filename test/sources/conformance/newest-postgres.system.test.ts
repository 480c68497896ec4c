/** Runs the scenarios of `postgres.test.ts` on the newest PostgreSQL of conda-forge. Skipped where micromamba cannot install that. */
import { execFile } from 'node:child_process'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { it, vi } from 'vitest'
import { condaCommand } from '../../../scripts/programs.js'

const prefix = join(tmpdir(), 'newest-postgres')
const [command = '', ...args] = condaCommand(prefix, ['postgresql'])
const failure = await promisify(execFile)(command, args, { timeout: 300_000 }).then(() => undefined, String)

if (failure) it.skipIf(failure)(`the newest PostgreSQL is not at hand: ${failure}`, () => {})
else {
  vi.stubEnv('MILLRACE_POSTGRES_SERVER', join(prefix, 'bin/postgres'))
  await import('./postgres.test.js').finally(() => vi.unstubAllEnvs())
}
