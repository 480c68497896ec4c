/** Upgrades of stores that 6f59bc4 writes during the test, because they are too large to keep, or have live claims. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { consume, Queue } from 'millrace'
import { planUpgrade, upgrade } from 'millrace/upgrade'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { endLeases } from '../../../support/end-leases.ts'
import { payloadsOf } from '../../../support/releases/stores/expectations.ts'
import { KINDS, type Store, startStores } from '../../../support/releases/stores/stores.ts'
import { OLDEST, TODAY } from '../../../support/releases/versions.ts'
import { scaled } from '../../../support/scale.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { codeOf, Process } from './process.ts'
import { buildReleases } from './releases.ts'

ignoreStalls()

const { empty } = await startStores()
const { folder, remove } = await buildReleases([OLDEST])
afterAll(remove)

const COUNTS = { sqlite: scaled(10_000), redis: scaled(10_000), etcd: scaled(1_000) }
const KILLER = new URL('children/kill-upgrade.mjs', import.meta.url)

/** Runs `millrace upgrade` with these flags of Node. Fulfils with its exit code and its signal. */
function runUpgrade({ url }: Store, ...flags: string[]): Promise<unknown[]> {
  const command = [join(codeOf(TODAY), 'cli/main.js'), 'upgrade', url, '--yes']
  const child = spawn(process.execPath, [...flags, ...command], { stdio: 'ignore' })
  onTestFinished(() => void child.kill('SIGKILL'))
  return once(child, 'close')
}

describe.each(KINDS)('on %s', (kind) => {
  it(`${COUNTS[kind]} messages come through an upgrade that is killed three times, each once and in order`, async () => {
    const store = empty(kind)
    const old = new Process(OLDEST, store, folder)
    await old.ask('addMany', 'q', 'm', COUNTS[kind])
    await old.ask('call', 'q', 'close')
    await old.kill()
    for (const point of [0, 1, 2]) {
      expect(await runUpgrade(store, `--import=${KILLER}?kind=${kind}&point=${point}`)).toEqual([null, 'SIGKILL'])
      expect(await planUpgrade(store.backend())).toBeDefined()
    }
    expect(await runUpgrade(store)).toEqual([0, null])
    const delivered: string[] = []
    const source = new Queue<string>('q', { backend: store.backend() }).source({ until: 'idle' })
    await consume(source, ({ payload }) => void delivered.push(payload), { concurrency: 100 })
    expect(delivered).toHaveLength(COUNTS[kind])
    expect(delivered.filter((payload, index) => payload !== `m${index}`)).toEqual([])
  })

  it('an old process that still runs is refused, and changes nothing', async () => {
    const store = empty(kind)
    const old = new Process(OLDEST, store, folder)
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
    // The upgrade of SQLite keeps the claims.
    if (kind === 'sqlite') await endLeases(store.url)
    await expect.poll(() => queue.stats()).toMatchObject({ ready: 4, enqueuedTotal: 4, ackedTotal: 0, paused: false })
    expect(await payloadsOf(backend, 'q')).toEqual(['a', 'b', 'c', 'd'])
  })
})
