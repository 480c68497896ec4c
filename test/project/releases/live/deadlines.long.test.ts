/** The last release shares a queue with today's code, and each ends the messages whose deadlines the other has begun. */
import { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { served } from '../../../support/http/client.ts'
import { upTo } from '../../../support/pipelines.ts'
import { startStores } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { until } from '../../../support/wait.ts'
import { Process } from './process.ts'

const { empty } = await startStores({ withPostgres: true })
const HOUR_MS = 3_600_000
const OUTAGE = { kind: 'requeue', countAttempt: false, isWait: true, outage: { ms: 0, calls: 1 } }
const FAILURE = { kind: 'requeue', countAttempt: true }

function share(kind, options = {}) {
  const store = empty(kind)
  const backend = store.backend()
  const [today, old] = [new Queue('q', { backend, ...options }), new Process(NEWEST, store)]
  /** Lets the release end the next message, if there is one. Resolves to its id. */
  async function endByOld(end: object): Promise<string | undefined> {
    const request = { max: 1, leaseMs: HOUR_MS, take: false, consumer: 'old' }
    const [claim] = (await old.ask('drive', 'q', 'claim', request)).claims
    if (claim) await old.ask('drive', 'q', 'settle', [{ ...end, id: claim.id, token: claim.token }])
    return claim?.id
  }
  return { today, old, endByOld, backend }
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
    await today.enqueue('code', { id: 'a', ttlMs: HOUR_MS / 12 })
    for (const _ of upTo(12)) await endByOld({ ...FAILURE, delayMs: 0 })
    const { call, receive } = await served(today)
    // The wait after attempt 13 is 55 to 68 minutes, and shrinks to a sixteenth at most.
    expect((await call('fail', { token: (await receive()).token })).body).toEqual({ state: 'dead' })
    expect(await today.get('a')).toMatchObject({ state: 'dead' })
    await old.ask('call', 'q', 'retry', 'a')
    expect(await endByOld({ kind: 'ack' })).toBe('a')
  })

  it('that release still does a message whose dead letter the store has left to a worker', async () => {
    const { today, endByOld, backend } = share(kind, { maxDeliveries: 1 })
    await today.enqueue('code', { id: 'a' })
    const driver = backend.open('q', { async close() {} })
    const request = { max: 1, leaseMs: 1, take: false, consumer: 'dead', makesDeadLetters: true }
    await driver.claim({ ...request, token: { session: 'dead', seq: 1, floor: 1 } }).finally(() => driver.close())
    await until('the lease ends', async () => (await today.stats()).ready === 1)
    expect(await endByOld({ kind: 'ack' })).toBe('a')
  })

  it.each([
    [undefined, { dead: 1 }],
    ['dead-letter', { dead: 1 }],
    ['drop', { expiredTotal: 1 }],
  ])('whenExpired: %s outlasts a retry and an outage in that release', async (whenExpired, expected) => {
    const { today, endByOld } = share(kind, { whenExpired })
    // The old process must have started before the time to live begins.
    await endByOld({ kind: 'ack' })
    await today.enqueue('code', { id: 'a', ttlMs: 3_000 })
    await endByOld({ ...FAILURE, delayMs: 0 })
    await endByOld({ ...OUTAGE, delayMs: HOUR_MS })
    await until('the message expires', async () => (await today.stats()).delayed === 0)
    expect(await today.stats()).toMatchObject(expected)
  })

  it('that release requeues and does a message that has expired in an outage', async () => {
    const { today, old, endByOld } = share(kind)
    // The old process must have started before the time to live begins.
    await endByOld({ kind: 'ack' })
    await today.enqueue('code', { id: 'a', ttlMs: 3_000 })
    await endByOld({ ...OUTAGE, delayMs: HOUR_MS })
    await until('the message expires', async () => (await today.stats()).delayed === 0)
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
