/** The last release shares a queue with a process that lists its retries. */
import { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { all } from '../../../support/releases/stores/expectations.ts'
import { startStores } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { Process } from './process.ts'

const { empty } = await startStores({ withPostgres: true })
const HOUR_MS = 3_600_000

describe.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)('beside the last release on %s', (kind) => {
  it('retries follows each failure and each ack of that release, and runAll hands it the messages', async () => {
    const store = empty(kind)
    const today = new Queue('q', { backend: store.backend() })
    const old = new Process(NEWEST, store)
    const listed = async () => (await all(today.retries)).map(({ id }) => id)
    async function endByOld(end: object) {
      const request = { max: 1, leaseMs: HOUR_MS, take: false, consumer: 'old' }
      const [{ id, token, attempt }] = (await old.ask('drive', 'q', 'claim', request)).claims
      await old.ask('drive', 'q', 'settle', [{ ...end, id, token }])
      return [id, attempt]
    }
    const failByOld = (hours: number) => endByOld({ kind: 'requeue', delayMs: hours * HOUR_MS, countAttempt: true })

    await today.enqueueAll(['a', 'b', 'c'].map((id) => ({ id, payload: id })))
    await today.enqueue('reminder', { delayMs: HOUR_MS })
    await (await today.receive()).requeue({ delayMs: 2 * HOUR_MS })
    expect(await listed()).toEqual(['a'])
    await failByOld(3)
    expect(await listed()).toEqual(['a', 'b'])
    await failByOld(4)
    await old.ask('call', 'q', 'retry', 'a')
    await endByOld({ kind: 'ack' })
    expect(await listed()).toEqual(['b', 'c'])

    expect(await today.retries.deadLetterAll(({ id }) => id === 'c')).toBe(1)
    expect(await today.retries.runAll()).toBe(1)
    expect(await endByOld({ kind: 'ack' })).toEqual(['b', 2])
    expect(await old.ask('call', 'q', 'stats')).toMatchObject({ ready: 0, delayed: 1, dead: 1 })
  })

  it('finds the due retries of that release, and gives up neither a cured message nor one that it holds', async () => {
    const store = empty(kind)
    const today = new Queue('q', { backend: store.backend() })
    const old = new Process(NEWEST, store)
    const claimByOld = async (max: number) =>
      (await old.ask('drive', 'q', 'claim', { max, leaseMs: HOUR_MS, take: false, consumer: 'old' })).claims
    const counted = async () => [(await today.retries.count()).count, (await all(today.retries)).length]

    await today.enqueueAll(['held', 'cured', 'lost cause'].map((id) => ({ id, payload: id })))
    for (const { id, token } of await claimByOld(3))
      await old.ask('drive', 'q', 'settle', [{ id, token, kind: 'requeue', delayMs: 1, countAttempt: true }])
    await expect.poll(() => old.ask('call', 'q', 'stats')).toMatchObject({ ready: 3 })
    expect(await counted()).toEqual([3, 3])
    expect(await today.retries.runAll(({ id }) => id === 'cured')).toBe(1)
    const [, { id, token }] = await claimByOld(2)
    await old.ask('drive', 'q', 'settle', [{ id, token, kind: 'release', delivered: true }])
    expect(await counted()).toEqual([1, 1])

    expect(await today.retries.deadLetterAll()).toBe(1)
    expect(await claimByOld(3)).toMatchObject([{ id: 'cured' }])
    expect(await old.ask('call', 'q', 'stats')).toMatchObject({ claimed: 2, dead: 1 })
  })
})
