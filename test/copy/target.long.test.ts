/** A copy knows its target, and the target knows whether it is whole. Both stores are SQLite files. */
import { Queue, Topic } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { faultyBackend } from 'millrace/testing'
import { describe, expect, it, onTestFinished } from 'vitest'
import { copyStore } from '../../src/copy/copy.ts'
import { millrace } from '../support/cli/in-process.ts'
import { DriverClient } from '../support/driver-client.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { openStores, refusal } from './stores.ts'

ignoreStalls()

it('a copy refuses the source under another spelling, and leaves its settings alone', async () => {
  const { folder, url, backend, queue } = await openStores()
  await queue.configure({ retention: { maxDead: 5, deadMs: 60_000 } })
  await queue.enqueueAll([{ payload: 1 }, { payload: 2 }])
  expect(await millrace('copy', url, `sqlite:${folder}/./x.db`)).toEqual(refusal('the same store'))
  await (await queue.receive())?.ack()
  expect(await millrace('copy', url, `file://${folder}/x.db`)).toEqual(refusal('the same store'))
  expect(await backend.queues()).toEqual(['q'])
  expect(await new DriverClient(backend, 'q').driver.exportQueue()).toMatchObject({
    paused: false,
    settings: { retention: { maxDead: 5, deadMs: 60_000 } },
  })
})

it('a copy onto its source that was killed leaves a source that can be copied', async () => {
  const { url, backend, queue, target, copy } = await openStores()
  await queue.enqueue('a')
  const same = faultyBackend(sqliteBackend(url))
  onTestFinished(() => same.close())
  const held = same.inject({ verb: 'settings', kind: 'hold-reply' })
  void copyStore(backend, same, () => {})
  await held.reached
  expect((await millrace('status', url)).out).not.toContain('[alarm]')
  expect(await copy()).toMatchObject({ code: 0 })
  expect(await target.queues()).toEqual(['q'])
})

it('a copy refuses a target that ends with the command', async () => {
  const { url, queue } = await openStores()
  await queue.enqueue('a')
  expect(await millrace('copy', url, 'sqlite::memory:')).toEqual(refusal('the target is in memory'))
})

it('a refused target keeps no mark and no pause', async () => {
  const { queue, target, copy } = await openStores()
  await queue.enqueue('ours')
  const theirs = new Queue('q', { backend: target })
  await theirs.enqueue('theirs')
  expect(await copy()).toEqual(refusal('has other messages'))
  expect([await target.queues(), await theirs.stats()]).toMatchObject([['q'], { paused: false }])
})

describe('a half target', () => {
  /** The copy stands still behind the first of two queues. */
  async function openHalf() {
    const stores = await openStores()
    await stores.queue.enqueue('a')
    await new Queue('second', { backend: stores.backend }).enqueue('b')
    const slow = faultyBackend(stores.target)
    const held = slow.inject({ verb: 'importMessages', kind: 'hold-reply', nth: 2 })
    void copyStore(stores.backend, slow, () => {})
    await held.reached
    return stores
  }

  it('shows in status and in a diagnosis, until a second start has finished the copy', async () => {
    const { to, target, copy } = await openHalf()
    const { out } = await millrace('status', to)
    expect(out).toMatch(/^\[alarm\] the store: A copy to this store has not finished\..*\n +Next: run .*millrace copy/m)
    expect(out).not.toContain('millrace resume')
    const second = new Queue('second', { backend: target })
    expect(await second.diagnose()).toMatchObject([{ code: 'paused', severity: 'alarm', isOfStore: true }])
    expect(await copy()).toMatchObject({ code: 0 })
    expect((await millrace('status', to)).out).not.toMatch(/copy|paused/)
    expect(await target.queues()).toEqual(['q', 'second'])
  })

  it('gives a worker no message but a warning, and lets it begin when the copy has finished', async () => {
    const { target, copy } = await openHalf()
    const warnings: string[] = []
    const queue = new Queue('q', { backend: target, onWarning: ({ code }) => warnings.push(code) })
    expect(await queue.tryReceive()).toBeUndefined()
    const taking = queue.take()
    await expect.poll(() => warnings).toEqual(['MILLRACE_UNFINISHED_COPY'])
    expect(await copy()).toMatchObject({ code: 0 })
    expect(await taking).toBe('a')
  })

  it('is no source for a copy', async () => {
    const { folder, to } = await openHalf()
    expect(await millrace('copy', to, `sqlite:${folder}/third.db`)).toEqual(
      refusal('a copy to the source has not finished'),
    )
  })
})

it('a topic without groups keeps its settings, and passes them to its first group', async () => {
  const { backend, queue, target, copy } = await openStores()
  await queue.remove()
  await new Topic('news', { backend, maxDeliveries: 9 }).publish('unheard')
  expect(await copy()).toMatchObject({ code: 0 })
  await new Topic('news', { backend: target }).group('mail')
  expect(await new DriverClient(target, '@topic/news/mail').driver.settings({})).toMatchObject({ maxDeliveries: 9 })
})
