/** Releases that have no keys, cursors or shared limits on etcd, beside today's code. */
import { Queue } from 'millrace'
import { describe, expect, it, onTestFinished } from 'vitest'
import { askLimit } from '../../../../src/diagnosis/shared-limit.js'
import { endLeases } from '../../../support/end-leases.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { SAME_FORMAT, TODAY } from '../../../support/releases/versions.js'
import { ofMethod, startEtcdProxy } from '../../../support/servers/etcd-proxy.js'
import { ignoreStalls } from '../../../support/steady-clock.js'
import { Process } from './process.js'

ignoreStalls()

const LAST_WITHOUT_KEYS = 'd4b738d4'
const { empty } = await startStores()

describe.each([SAME_FORMAT[0], LAST_WITHOUT_KEYS])('a process of %s', (release) => {
  it('refuses a queue with keys, and finds all messages when the keys are off again', async () => {
    const store = empty('etcd')
    const [old, queue] = [new Process(release, store), new Queue('q', { backend: store.backend() })]
    for (const id of ['a1', 'a2', 'b1']) await old.ask('call', 'q', 'enqueue', id, { id, key: id[0] })
    expect(await old.ask('hold', 'q')).toBe('a1')
    await queue.configure({ perKey: { concurrency: 1 } })
    await queue.enqueue('b2', { key: 'b' })

    const refusal = { code: 'ERR_MILLRACE_STORE_VERSION', message: expect.stringContaining('version 5') }
    await expect(old.ask('call', 'q', 'enqueue', 'late')).rejects.toMatchObject(refusal)
    await expect(old.ask('hold', 'q')).rejects.toMatchObject(refusal)
    await expect(old.ask('call', 'q', 'purge')).rejects.toMatchObject(refusal)
    expect(await queue.stats()).toMatchObject({ ready: 3, claimed: 1, limited: 1 })

    await old.kill()
    await endLeases(store.url)
    const worker = new Queue('q', { backend: store.backend() })
    await (await worker.tryReceive()).release()
    await worker.configure({ perKey: null })
    const { q } = await new Process(release, store).ask('takeAll')
    expect(q.taken.map(({ payload }) => payload)).toEqual(['a1', 'a2', 'b1', 'b2'])
  })

  it('keeps the limits of a key, in a queue whose keys take no turns', async () => {
    const store = empty('etcd')
    const [old, queue] = [new Process(release, store), new Queue('q', { backend: store.backend() })]
    await queue.setKeyLimits('a', { rateLimits: { api: 100 } })
    await old.ask('call', 'q', 'enqueue', 'x', { key: 'a' })
    expect((await old.ask('takeAll')).q.taken).toHaveLength(1)
    expect(await queue.keyLimits('a')).toEqual({ rateLimits: { api: 100 } })
  })

  it('does not take a shared limit for a queue', async () => {
    const store = empty('etcd')
    await askLimit(store.backend(), 'api', undefined, { cooldownMs: 60_000 })
    expect(await new Process(release, store).ask('takeAll')).toEqual({})
  })
})

it(`a message keeps its cursor through a claim of ${LAST_WITHOUT_KEYS}`, async () => {
  const store = empty('etcd')
  const [old, queue] = [new Process(LAST_WITHOUT_KEYS, store), new Queue('q', { backend: store.backend() })]
  await queue.enqueue('file', { id: 'file' })
  const first = await queue.tryReceive()
  await first.advance({ row: 7 })
  await first.release()
  await old.ask('bury', 'q')
  await queue.deadLetters.requeue('file')
  expect((await queue.tryReceive()).cursor).toEqual({ row: 7 })
})

it(`a queue without keys sends no more transactions than on ${LAST_WITHOUT_KEYS}`, async () => {
  async function countOn(release: string): Promise<number> {
    const { port, pathname } = new URL(empty('etcd').url)
    const proxy = await startEtcdProxy(Number(port))
    onTestFinished(() => proxy.stop())
    const process = new Process(release, { url: `etcd://127.0.0.1:${proxy.port}${pathname}` })
    await process.ask('addMany', 'q', 'm', 60)
    await process.ask('call', 'q', 'enqueue', 'x'.repeat(20_000), { key: 'a' })
    await process.ask('bury', 'q')
    expect((await process.ask('takeAll')).q.taken).toHaveLength(60)
    // The repeat after a timeout has the bytes of its first try.
    return new Set(proxy.calls.filter(ofMethod('KV/Txn')).map(({ request }) => request.toString('latin1'))).size
  }
  expect(await countOn(TODAY)).toBeLessThanOrEqual(await countOn(LAST_WITHOUT_KEYS))
})
