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

/** The numbers of ready and claimed files in the first picture after `text`. */
function drawnAfter(text: string, output: string) {
  const [, ready, claimed] = new RegExp(`${text}:\\n\\nready .* (\\d+)\\nclaimed .* (\\d+)$`, 'm').exec(output) ?? []
  return { ready: Number(ready), claimed: Number(claimed) }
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
      expect(output).not.toMatch(/Continuing|was killed|\(node:\d+\)/)
    }
  })

  it('draws how the claims return after Ctrl-C and after a kill, continues, and counts each file once', async () => {
    const folder = folderOf(500)

    const stopped = await startAndSignal(folder, 'SIGINT')
    expect(stopped.code).toBe(130)
    const [done = 0, dead, left = 0] = countsIn(stopped.output)
    expect(dead).toBe(1)
    expect(left).toBeGreaterThan(0)
    expect(done + left).toBe(500)
    expect(stopped.output).toMatch(/^Stopped\. [1-9]\d* claimed files went back to the queue:$/m)
    expect(drawnAfter('went back to the queue', stopped.output)).toEqual({ ready: left, claimed: 0 })

    const killed = await startAndSignal(folder, 'SIGKILL')
    expect(killed.output).toContain(`Continuing: ${done} files were done in earlier runs.`)

    const { code, output } = await startDemo(folder).ended
    expect(code).toBe(0)
    const { ready, claimed } = drawnAfter('files claimed', output)
    expect(claimed).toBeGreaterThan(0)
    expect(drawnAfter('went back to the queue', output)).toEqual({ ready: ready + claimed, claimed: 0 })
    expect(countsIn(output)).toEqual([500, 1, 0])
  })
})
