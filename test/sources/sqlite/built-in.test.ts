import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Queue } from 'millrace'
import { type SqliteDatabase, sqliteBackend } from 'millrace/sqlite'
import { expect, it, onTestFinished } from 'vitest'

type Sqlite = new (path: string, options?: object) => SqliteDatabase
const builtIn = process.getBuiltinModule?.('node:sqlite') as { readonly DatabaseSync: Sqlite } | undefined

it.skipIf(!builtIn).each([':memory:', 'options.db'])(
  'the options of a connection to %s change no answer (node:sqlite)',
  async (name) => {
    const folder = mkdtempSync(join(tmpdir(), 'millrace-sqlite-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const options = { readBigInts: true, returnArrays: true, allowBareNamedParameters: false, timeout: 60_000 }
    const { DatabaseSync } = builtIn as NonNullable<typeof builtIn>
    const own = new DatabaseSync(name === ':memory:' ? name : join(folder, name), options)
    own.exec('PRAGMA reverse_unordered_selects = true')
    const queue = new Queue<string>('q', { backend: sqliteBackend(own) })
    await queue.enqueue('a')
    queue.enqueueIn(own, 'b')
    const delivery = await queue.receive()
    expect(() => delivery.ackIn(own)).toThrow('must be in an open transaction')
    own.exec('BEGIN')
    expect(delivery.ackIn(own)).toBe('settled')
    own.exec('COMMIT')
    expect(await queue.receive()).toMatchObject({ payload: 'b', attempt: 1 })
    expect(await queue.stats()).toMatchObject({ claimed: 1, ackedTotal: 1 })
    await queue.close({ graceMs: 0 })
    own.close()
  },
)
