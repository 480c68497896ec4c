/** Surroundings that differ from those of most tests: a host that sleeps, faults that pass, an old SQLite, a long reader. */
import { statSync } from 'node:fs'
import type Database from 'better-sqlite3'
import { BackendError, consume, type QueueOptions } from 'millrace'
import type { SqliteBackendOptions } from 'millrace/sqlite'
import { describe, expect, it } from 'vitest'
import { backendOn, clientOn, connect, firstValue, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'
import { gate } from '../../support/wait.ts'
import { databaseWith } from './clocks.ts'

const HOUR_MS = 3_600_000

function watched(database: Database.Database, options: Partial<QueueOptions<string>> = {}) {
  const warnings: string[] = []
  return {
    warnings,
    queue: queueOn(backendOn(database), { ...options, onWarning: ({ code }) => void warnings.push(code) }),
  }
}

describe('after the host has slept for eight hours', () => {
  /** The clock of the host goes on during a sleep, and timers do not. `sleep` waits until the consumer is idle. */
  function sleepy(options: Partial<QueueOptions<string>> = {}) {
    let sleptMs = 0
    const unixepoch = () => (Date.now() + sleptMs) / 1_000
    const { queue } = watched(databaseWith({ unixepoch }), options)
    async function sleep() {
      // Requests run in order, and a new consumer claims twice.
      for (let round = 0; round < 3; round += 1) await queue.size()
      sleptMs = 8 * HOUR_MS
    }
    return { queue, sleep }
  }

  it('a waiting consumer gets a message with a delay of one', async () => {
    const { queue, sleep } = sleepy()
    await queue.enqueue('a', { delayMs: HOUR_MS })
    const received = queue.receive()
    await sleep()
    expect((await received)?.payload).toBe('a')
  })

  it('a rate of one message an hour lets the next one start, and the lease of the first still holds', async () => {
    const { queue, sleep } = sleepy({ rate: { limit: 1, perMs: HOUR_MS } })
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    const first = await queue.receive()
    const received = queue.receive()
    await sleep()
    expect((await received)?.payload).toBe('b')
    expect(await first.ack()).toBe('settled')
  })

  it('a caller who waits for an outcome learns that the time to live has ended', async () => {
    const { queue, sleep } = sleepy()
    const { id } = await queue.enqueue('a', { ttlMs: HOUR_MS })
    const outcome = queue.outcome(id)
    await sleep()
    expect(await outcome).toMatchObject({ state: 'expired' })
  })
})

describe('a running worker', () => {
  /** Starts a worker. Then each transaction of its backend fails with the code, until the test deletes that. */
  async function failingWorker(code: string) {
    const fault: { code?: string } = {}
    const unixepoch = () => {
      if (fault.code) throw Object.assign(new Error('as the test wishes'), fault)
      return Date.now() / 1_000
    }
    const owner = databaseWith({ unixepoch })
    const { queue } = watched(owner)
    const [first, second, refused] = [gate(), gate(), gate()]
    const source = queue.source()
    source.events.subscribe(({ type }) => type === 'reconnecting' && refused.open())
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    const ended = consume(source, async (delivery) => {
      await delivery.ack()
      if (delivery.payload === 'b') return second.open()
      fault.code = code
      first.open()
    })
    // The close at the end of the test rejects it.
    ended.catch(() => {})
    await first.promise
    return { queue, fault, ended, refused: refused.promise, handled: second.promise }
  }

  const PASSING = ['FULL', 'IOERR_WRITE', 'NOMEM', 'CANTOPEN', 'PROTOCOL', 'READONLY_RECOVERY', 'INTERRUPT', 'SCHEMA']
  it.each(PASSING)('waits out SQLITE_%s', async (code) => {
    const { fault, ended, refused, handled } = await failingWorker(`SQLITE_${code}`)
    await Promise.race([refused, ended])
    delete fault.code
    await Promise.race([handled, ended])
    expect(await Promise.race([ended, 'running'])).toBe('running')
  })

  it('does not make a single try wait for a full disk', async () => {
    const { queue, refused } = await failingWorker('SQLITE_FULL')
    await refused
    await expect(queue.tryReceive()).rejects.toThrow(BackendError)
  })

  it.each(['CORRUPT', 'NOTADB', 'READONLY', 'ERROR'])('ends for SQLITE_%s', async (code) => {
    await expect((await failingWorker(`SQLITE_${code}`)).ended).rejects.toThrow(BackendError)
  })
})

describe('the first use of a file', () => {
  const VERSIONS = { '3.44.5': 1, '3.44.6': 0, '3.47.2': 1, '3.50.7': 0, '3.51.2': 1, '3.51.3': 0, '3.53.0': 0 }
  it.each(Object.entries(VERSIONS))(
    'on SQLite %s warns %d times that a commit may get lost',
    async (version, count) => {
      const { queue, warnings } = watched(databaseWith({ sqlite_version: () => version }))
      await queue.enqueue('a')
      expect(warnings).toEqual(Array(count).fill('MILLRACE_SQLITE_VERSION'))
    },
  )

  it.each([
    ['full', 1],
    ['normal', 0],
  ] as const)('with durability %s sets fullfsync to %d', async (durability, expected) => {
    const connections: Database.Database[] = []
    await clientOn(databaseWith({}, connections), { durability } satisfies SqliteBackendOptions).stats()
    expect(firstValue(connections[1] as Database.Database, 'PRAGMA fullfsync')).toBe(expected)
  })
})

it('a long reader lets the log grow, with a warning, and the log shrinks when the reader has ended', async () => {
  const path = freshPath()
  const reader = connect(path)
  const { queue, warnings } = watched(reader)
  await queue.size()
  reader.exec('BEGIN; SELECT * FROM millrace_meta')
  for (let count = 0; count < 50; count += 1) await queue.enqueue('x'.repeat(900_000))
  expect(warnings).toEqual(['MILLRACE_SQLITE_LONG_READER'])
  reader.exec('COMMIT')
  await queue.enqueue('a')
  expect(statSync(`${path}-wal`).size).toBeLessThan(1_000_000)
})
