/** One worker after the other dies by `kill -9` at one of its first settlements, until the run has ended. */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { endLeases } from '../../support/end-leases.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { freshPath } from '../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { isBad, openImport, ROWS } from './children/import.ts'
import { CONCURRENCY, LETTERS, MAILS, openMailing } from './children/mailing.ts'

ignoreStalls()

const program = await bundled(new URL('children/mortal.ts', import.meta.url))
const importProgram = await bundled(new URL('children/mortal-import.ts', import.meta.url))
const MOMENTS = ['before', 'during', 'after']
const BACKENDS = { sqlite: sqliteBackend, redis: redisBackend, postgres: postgresBackend }

async function urlOf(kind: keyof typeof BACKENDS): Promise<string> {
  if (kind === 'sqlite') return `sqlite:${freshPath()}`
  const server = await (kind === 'redis' ? startRedis() : startPostgres())
  onTestFinished(() => server.stop())
  return server.url
}

it.each(['sqlite', 'redis', 'postgres'] as const)(
  'on %s, a bounded map sends each input once, and keeps its bound',
  async (kind) => {
    const url = await urlOf(kind)
    const backend = BACKENDS[kind](url)
    onTestFinished(() => backend.close())
    const { send, mailing } = openMailing(backend)
    await mailing.start(null, { id: 'r' })
    let [lives, isOver] = [0, false]
    const outcome = mailing.outcome('r').finally(() => (isOver = true))

    for (; !isOver; lives += 1) {
      const worker = new Child(program, [url, `${1 + (lives % 4)}`, MOMENTS[lives % 3]])
      await Promise.race([once(worker.process, 'close'), outcome])
      await worker.kill()
      for (const { sent, ended } of (await mailing.status('r')).steps)
        expect(sent - ended).toBeLessThanOrEqual(CONCURRENCY)
      await endLeases(url)
    }

    const inputs = [...MAILS, ...LETTERS]
    expect(await outcome).toEqual({ state: 'done', result: inputs.map((text) => text.trim()) })
    expect(await send.stats()).toMatchObject({ enqueuedTotal: inputs.length, ready: 0, dead: 0 })
    expect(lives).toBeGreaterThan(12)
  },
  200_000,
)

it.each(['sqlite', 'redis', 'postgres'] as const)(
  'on %s, a retry with step sends each failed input once, and repeats no finished input and no kept step',
  async (kind) => {
    const [url, file] = [await urlOf(kind), `${freshPath()}.effects`]
    const backend = BACKENDS[kind](url)
    onTestFinished(() => backend.close())
    const { save, imports, work } = openImport(backend, file)
    const firstDeploy = new AbortController()
    const working = work(false, firstDeploy.signal)
    await imports.start(null, { id: 'r' }).then(() => imports.outcome('r'))
    firstDeploy.abort()
    await Promise.all(working)
    writeFileSync(file, '')

    await imports.retry('r', { step: 'rows', repeat: ['report'] })
    let [lives, isOver] = [0, false]
    const outcome = imports.outcome('r').finally(() => (isOver = true))
    for (; !isOver; lives += 1) {
      // The retry deletes the old reports with calls of `cancel`, outside of any settlement.
      const verb = lives < 6 ? '^(cancel|settle)' : '^settle'
      const worker = new Child(importProgram, [url, file, verb, `${1 + (lives % 4)}`, MOMENTS[lives % 3]])
      await Promise.race([once(worker.process, 'close'), outcome])
      await worker.kill()
      await endLeases(url)
    }

    const badRows = ROWS.filter(isBad)
    expect(await outcome).toEqual({ state: 'done', result: '0 failed' })
    // A handler that was killed before its ack runs again, so an effect may appear more than once.
    const effects = new Set(readFileSync(file, 'utf8').trim().split('\n'))
    expect(effects).toEqual(new Set([...badRows.map((row) => `row ${row}`), 'report']))
    expect(await save.stats()).toMatchObject({ enqueuedTotal: ROWS.length + badRows.length, ready: 0, dead: 0 })
    expect(lives).toBeGreaterThan(3)
  },
  200_000,
)
