/** The worker of the guide is killed during its work and started again, and loses no message. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { compilerSettings } from '../../support/examples/document-code.ts'

const folder = mkdtempSync(join(tmpdir(), 'millrace-guide-'))
afterAll(() => rmSync(folder, { recursive: true }))

const page = readFileSync(new URL('../../../docs/guide/2-life-of-a-message.md', import.meta.url), 'utf8')
const [, code = ''] = /^```js\n\/\/ kill-me\.mjs\n(.*?)^```$/ms.exec(page) ?? []
const file = join(folder, 'worker.ts')
writeFileSync(file, code)
writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(compilerSettings()))
const program = await bundled(pathToFileURL(file))

const sent: number[] = []

function startWorker(): ChildProcess {
  const child = spawn(process.execPath, [program], { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  child.stdout?.on('data', (text) => {
    sent.push(...[...String(text).matchAll(/sent mail (\d+)/g)].map(([, n]) => Number(n)))
    if (new Set(sent).size === 50 && !child.killed) child.kill('SIGINT')
  })
  return child
}

it('goes on where it was after a kill, and sends every mail', async () => {
  const killed = startWorker()
  await once(killed.stdout as NodeJS.ReadableStream, 'data')
  killed.kill('SIGKILL')
  await once(killed, 'close')
  expect(sent.length).toBeLessThan(50)

  const [exitCode] = await once(startWorker(), 'close')
  expect(exitCode).toBe(0)
  expect([...new Set(sent)].sort((a, b) => a - b)).toEqual(Array.from({ length: 50 }, (_, n) => n))
})
