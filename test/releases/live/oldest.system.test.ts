/** Upgrades of stores that 6f59bc4 writes during the test. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { consume, Queue } from 'millrace'
import { planUpgrade, upgrade } from 'millrace/upgrade'
import { describe, expect, it, onTestFinished } from 'vitest'
import { until } from '../../support/wait.js'
import { payloadsOf } from '../stores/expectations.js'
import { KINDS, type Store, startStores } from '../stores/stores.js'
import { distOf, OLDEST, Process, TODAY } from './releases.js'

const { empty } = await startStores()

const COUNTS = { sqlite: 100_000, redis: 100_000, etcd: 10_000 }

function startCommand({ url }: Store) {
  const child = spawn(process.execPath, [join(distOf(TODAY), 'cli/main.js'), 'upgrade', url, '--yes'])
  onTestFinished(() => void child.kill('SIGKILL'))
  let progress = ''
  child.stderr.on('data', (chunk) => (progress += chunk))
  return { child, ended: once(child, 'close'), lines: () => progress.split('\n').length - 1 }
}

/** The upgrade of SQLite is one transaction, and reports nothing on the way. Its lock shows that it runs. */
function isLocked({ url }: Store): boolean {
  const database = new Database(url.slice('sqlite:'.length), { timeout: 0 })
  try {
    database.exec('BEGIN IMMEDIATE; ROLLBACK')
    return false
  } catch {
    return true
  } finally {
    database.close()
  }
}

describe.each(KINDS)('on %s', (kind) => {
  it(`${COUNTS[kind]} messages come through an upgrade that is killed three times, each once and in order`, async ({
    annotate,
  }) => {
    const store = empty(kind)
    const old = new Process(OLDEST, store)
    await old.ask('addMany', 'q', 'm', COUNTS[kind])
    await old.ask('call', 'q', 'close')
    await old.kill()
    for (const round of [1, 2, 3]) {
      const { child, ended, lines } = startCommand(store)
      let seenLocked = 0
      const isUnderWay = () => (kind === 'sqlite' ? isLocked(store) && ++seenLocked > round : lines() > 1 + round)
      await expect.poll(isUnderWay, { interval: 20 }).toBe(true)
      child.kill('SIGKILL')
      expect(await ended).toEqual([null, 'SIGKILL'])
      expect(await planUpgrade(store.backend())).toBeDefined()
    }
    const began = performance.now()
    expect(await startCommand(store).ended).toEqual([0, null])
    await annotate(`the last run took ${Math.round(performance.now() - began)} ms`)
    const delivered: string[] = []
    const source = new Queue<string>('q', { backend: store.backend() }).source({ until: 'idle' })
    await consume(source, ({ payload }) => void delivered.push(payload), { concurrency: 100 })
    expect(delivered).toHaveLength(COUNTS[kind])
    expect(delivered.filter((payload, index) => payload !== `m${index}`)).toEqual([])
  })

  it('an old process that still runs is refused, and changes nothing', async () => {
    const store = empty(kind)
    const old = new Process(OLDEST, store)
    await old.ask('add', 'q', [['a'], ['b'], ['c'], ['d']])
    for (const id of ['a', 'b']) expect(await old.ask('hold', 'q')).toBe(id)
    await upgrade(store.backend())
    const calls = [
      ['enqueue', 'x'],
      ['tryTake'],
      ['purge'],
      ['pause'],
      ['cancel', 'c'],
      ['configure', { maxDeliveries: 1 }],
    ]
    for (const method of ['ack', 'release']) expect(await old.ask('settle', method).catch(() => 'stale')).toBe('stale')
    for (const call of calls) {
      await expect(old.ask('call', 'q', ...call), call[0]).rejects.toMatchObject({ code: 'ERR_MILLRACE_STORE_VERSION' })
    }
    const backend = store.backend()
    const queue = new Queue('q', { backend })
    await expect.poll(() => queue.stats()).toMatchObject({ ready: 4, enqueuedTotal: 4, ackedTotal: 0, paused: false })
    expect(await payloadsOf(backend, 'q')).toEqual(['a', 'b', 'c', 'd'])
  })

  it('old workers and producers that run into the upgrade lose no confirmed message', async () => {
    const store = empty(kind)
    const [producer, worker] = [new Process(OLDEST, store), new Process(OLDEST, store)]
    await producer.ask('addMany', 'q', 'first-', 2_000)
    await worker.ask('work', 'q')
    const producing = producer.ask('addUntilRefused', 'q')
    await until('it works', async () => (await worker.ask('handled')).length > 0)
    await upgrade(store.backend())
    const confirmed = [...Array.from({ length: 2_000 }, (_, index) => `first-${index}`), ...(await producing)]
    await worker.ask('stop').catch(() => {})
    const ended = new Set(await worker.ask('handled'))
    const queue = new Queue('q', { backend: store.backend() })
    await consume(queue.source({ until: 'idle' }), ({ id }) => void ended.add(id), { concurrency: 100 })
    for await (const { id } of queue.deadLetters) ended.add(id)
    expect(confirmed.filter((id) => !ended.has(id))).toEqual([])
    const { enqueuedTotal, ackedTotal, dead } = await queue.stats()
    expect(ackedTotal + dead).toBe(enqueuedTotal)
  })
})
