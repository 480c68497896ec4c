/** The npm scripts that check the repository. As tests, they share the cores with the others and count in their summary. */
import { exec } from 'node:child_process'
import { promisify } from 'node:util'
import { it } from 'vitest'

it.each(['lint', 'types', 'unused'])('npm run %s', async (script) => {
  // Rejects unless the script exits with 0. The error quotes only stderr, so all output goes there.
  await promisify(exec)(`npm run --silent ${script} 1>&2`)
})
