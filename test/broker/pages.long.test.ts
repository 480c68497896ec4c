import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { writePrograms } from '../support/examples/document-code.ts'

const COMPILER = fileURLToPath(new URL('../../node_modules/typescript/bin/tsc', import.meta.url))
const PAGES = ['nats', 'rabbitmq', 'sqs']

// In one run, because each run of the compiler checks the whole library again.
const { folder, programs } = writePrograms(
  PAGES.map((page) => `docs/manual/${page}.md`),
  { withBrokers: true },
)

it('compiles the programs of the pages on brokers', async () => {
  expect(programs.map(({ name }) => name)).toEqual(expect.arrayContaining(PAGES.map((page) => `${page}-1`)))
  const compiling = promisify(execFile)(process.execPath, [COMPILER, '-p', folder])
  expect((await compiling.catch((error) => ({ stdout: `${error}${error.stdout}` }))).stdout).toBe('')
})
