/** Runs the demo as users do: in a process of its own, which is stopped and killed. */
import { type ChildProcess, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { on, once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ROOT } from '../../support/package/run.ts'

/** Each takes some milliseconds, so that a signal comes long before the last one. */
function folderOf(count: number): string {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-demo-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (let index = 0; index < count; index += 1) {
    writeFileSync(join(folder, `${index}.js`), randomBytes(3_000).toString('hex'))
  }
  return folder
}

interface Run {
  readonly child: ChildProcess
  /** Its exit code, and what it has printed. */
  readonly ended: Promise<{ readonly code: number | null; readonly output: string }>
}

function startDemo(folder: string): Run {
  const child = spawn(process.execPath, ['demo/main.ts', folder], { cwd: ROOT })
  let output = ''
  onTestFinished(() => {
    child.kill('SIGKILL')
    const [, store = ''] = /The queue is (.*)$/m.exec(output) ?? []
    for (const suffix of ['', '-wal', '-shm']) rmSync(join(ROOT, `${store}${suffix}`), { force: true })
  })
  child.stdout.on('data', (text) => (output += text))
  child.stderr.on('data', (text) => (output += text))
  return { child, ended: once(child, 'close').then(([code]) => ({ code, output })) }
}

/** Sends a signal when the next tenth is done. */
async function startAndSignal(folder: string, signal: NodeJS.Signals) {
  const { child, ended } = startDemo(folder)
  for await (const [text] of on(child.stderr as NodeJS.ReadableStream, 'data')) if (/\d+ of \d+/.test(text)) break
  child.kill(signal)
  return ended
}

function countsIn(output: string): readonly number[] {
  return (/^(\d+) done, (\d+) dead, (\d+) left\.$/m.exec(output) ?? []).slice(1).map(Number)
}

describe.skipIf(process.platform === 'win32')('the demo', () => {
  it('handles every file, shows its steps and the poison message, and starts anew after that', async () => {
    const folder = folderOf(20)
    for (let run = 1; run <= 2; run += 1) {
      const { code, output } = await startDemo(folder).ended
      expect(code).toBe(0)
      expect(countsIn(output)).toEqual([20, 1, 0])
      expect(output).toMatch(/^read .* %.*\ncompress .* %.*\nadd up .* %/m)
      expect(output).toContain('Dead letter a-poison-message.js: in "read": Error: ENOENT')
      expect(output).not.toMatch(/Going on|\(node:\d+\)/)
    }
  })

  it('goes on after Ctrl-C and after a kill, and counts each file once', async () => {
    const folder = folderOf(500)

    const stopped = await startAndSignal(folder, 'SIGINT')
    expect(stopped.code).toBe(130)
    const [done = 0, dead, left = 0] = countsIn(stopped.output)
    expect(dead).toBe(1)
    expect(left).toBeGreaterThan(0)
    expect(done + left).toBe(500)
    expect(stopped.output).toMatch(/^Stopped\. [1-9]\d* claimed files went back to the queue, and 0 stay claimed\.$/m)

    const killed = await startAndSignal(folder, 'SIGKILL')
    expect(killed.output).toContain(`Going on: ${done} were done before.`)

    const { code, output } = await startDemo(folder).ended
    expect(code).toBe(0)
    expect(output).toMatch(/^\d+ files came back from a run that was killed\.$/m)
    expect(countsIn(output)).toEqual([500, 1, 0])
  })
})
