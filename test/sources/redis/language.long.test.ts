/** Lua compares texts by the language of the server, and not by their bytes. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { backendOn, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

async function englishServer() {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-locale-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  execFileSync('localedef', ['-i', 'en_US', '-f', 'UTF-8', join(folder, 'en_US.UTF-8')])
  vi.stubEnv('LOCPATH', folder)
  vi.stubEnv('LC_ALL', 'en_US.UTF-8')
  return freshServer().finally(() => vi.unstubAllEnvs())
}

describe.runIf(existsSync('/usr/share/i18n/locales/en_US'))('a server that sorts texts in English', () => {
  it('drops the oldest messages of a full queue, whatever their priorities', async () => {
    const server = await englishServer()
    expect(await inspect(server).eval("return 'a' < 'B'", 0)).toBe(1)
    const queue = queueOn(backendOn(server.url), { limits: { maxLength: 256, whenFull: 'dropOldest' } })
    const entries = Array.from({ length: 256 }, (_, priority) => ({ payload: `${priority}`, priority }))
    await queue.enqueueAll(entries)
    await queue.enqueueAll(Array.from({ length: 100 }, () => ({ payload: 'new', priority: 256 })))
    const left: unknown[] = []
    for await (const { priority } of queue.peek({ state: 'ready' })) if (priority < 256) left.push(priority)
    expect(left).toEqual(entries.slice(100).map(({ priority }) => priority))
  })
})
