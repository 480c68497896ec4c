/** The last release knows no deadline, and lets a retry keep one of the places of its key. It shares a queue with today's code. */
import { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { served } from '../../../support/http/client.js'
import { upTo } from '../../../support/pipelines.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { NEWEST } from '../../../support/releases/versions.js'
import { until } from '../../../support/wait.js'
import { Process } from './process.js'

const { empty } = await startStores({ withPostgres: true })
const HOUR_MS = 3_600_000
const FAILURE = { kind: 'requeue', countAttempt: true }

function share(kind, options = {}) {
  const store = empty(kind)
  const [today, old] = [new Queue('q', { backend: store.backend(), ...options }), new Process(NEWEST, store)]
  /** Lets the release end the next message, if there is one. Resolves to its id. */
  async function endByOld(end: object): Promise<string | undefined> {
    const request = { max: 1, leaseMs: HOUR_MS, take: false, consumer: 'old' }
    const [claim] = (await old.ask('drive', 'q', 'claim', request)).claims
    if (claim) await old.ask('drive', 'q', 'settle', [{ ...end, id: claim.id, token: claim.token }])
    return claim?.id
  }
  return { today, old, endByOld }
}

describe.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)('beside the last release on %s', (kind) => {
  it('a message whose ttlMs has run out in retries does not expire, and that release can still do it', async () => {
    const { today, endByOld } = share(kind)
    await today.enqueue('code', { id: 'a', ttlMs: HOUR_MS })
    await (await today.receive()).requeue({ delayMs: 2 * HOUR_MS })
    await today.retry('a')
    expect(await endByOld({ ...FAILURE, delayMs: 20 })).toBe('a')
    await until('the release has done it', async () => (await endByOld({ kind: 'ack' })) === 'a')
    expect(await today.stats()).toMatchObject({ ackedTotal: 1, expiredTotal: 0 })
  })

  it('an HTTP worker ends a message at its deadline, after failures in that release, which can requeue it', async () => {
    const { today, old, endByOld } = share(kind)
    await today.enqueue('code', { id: 'a', ttlMs: HOUR_MS })
    for (const _ of upTo(12)) await endByOld({ ...FAILURE, delayMs: 0 })
    const { call, receive } = await served(today)
    // The wait after attempt 13 is 55 to 68 minutes, so one of these two failures is the last.
    await call('fail', { token: (await receive()).token })
    if ((await today.retry('a', { expect: { state: 'delayed' } })) === 'promoted')
      expect((await call('fail', { token: (await receive()).token })).body).toEqual({ state: 'dead' })
    expect(await today.get('a')).toMatchObject({ state: 'dead' })
    await old.ask('call', 'q', 'retry', 'a')
    expect(await endByOld({ kind: 'ack' })).toBe('a')
  })

  it.skipIf(kind === 'etcd')('a key with several places loses no message, whoever fails or acks it', async () => {
    const { today, endByOld } = share(kind, { perKey: { concurrency: 2 } })
    await today.enqueueAll(upTo(8).map((payload) => ({ payload, key: 'k' })))
    for (const _ of upTo(4)) {
      await (await today.tryReceive())?.requeue({ delayMs: HOUR_MS })
      await endByOld({ ...FAILURE, delayMs: HOUR_MS })
    }
    expect((await today.retries.count()).count).toBe((await today.stats()).delayed)
    await today.retries.runAll()
    for (const _ of upTo(4)) await endByOld({ kind: 'ack' }).then(async () => (await today.tryReceive())?.ack())
    expect(await today.stats()).toMatchObject({ ackedTotal: 8, ready: 0, limited: 0 })
  })
})
