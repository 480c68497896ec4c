/** The last release and today's code share a store, as in a rolling deploy and in a rollback. */
import { describe, expect, it } from 'vitest'
import { endLeases } from '../../../support/end-leases.ts'
import { KINDS, startStores } from '../../../support/releases/stores/stores.ts'
import { NEWEST, TODAY } from '../../../support/releases/versions.ts'
import { scaled } from '../../../support/scale.ts'
import { Process } from './process.ts'

const { empty } = await startStores({ withPostgres: true })

/** The ids count from 0, and a message dies if its id ends in 00. */
const COUNT = scaled(200)
const DEAD_OF_COUNT = COUNT / 100 - 1
const BOTH_WAYS = [
  [NEWEST, TODAY],
  [TODAY, NEWEST],
]

describe.each([...KINDS, 'postgres'] as const)('on %s', (kind) => {
  it.each(BOTH_WAYS)('workers of %s hand over to workers of %s, and each message ends once', async (from, to) => {
    const store = empty(kind)
    const [leaving, coming] = [new Process(from, store), new Process(to, store)]
    await leaving.ask('addMany', 'q', 'first-', COUNT)
    await leaving.ask('work', 'q')
    await coming.ask('work', 'q')
    let rounds = 0
    const haveBothWorked = async () => {
      rounds += 1
      await Promise.all([leaving, coming].map((each, index) => each.ask('addMany', 'q', `${rounds}-${index}-`, COUNT)))
      const handled = await Promise.all([leaving.ask('handled'), coming.ask('handled')])
      return handled.every(({ length }) => length > 0)
    }
    await expect.poll(haveBothWorked).toBe(true)
    const early = await leaving.ask('stop')
    await leaving.ask('addMany', 'q', 'last-', COUNT)
    const total = COUNT * (2 + 2 * rounds)
    const dead = DEAD_OF_COUNT * (total / COUNT)
    const ended = { ready: 0, delayed: 0, claimed: 0, dead, enqueuedTotal: total, ackedTotal: total - dead }
    await expect.poll(() => leaving.ask('call', 'q', 'stats')).toMatchObject(ended)
    const handled = [...early, ...(await coming.ask('stop'))]
    expect([handled.length, new Set(handled).size]).toEqual([total - dead, total - dead])
  })

  it('the tokens of an HTTP server of either release are good at one of the other', async () => {
    const store = empty(kind)
    const urls = await Promise.all(
      [NEWEST, TODAY].map((each) => new Process(each, store).ask('serve', ['there', 'back'])),
    )
    for (const [queue, [first, second]] of Object.entries({ there: urls, back: urls.toReversed() })) {
      const post = async (url: unknown, action: string, body: object) =>
        (await fetch(`${url}/queues/${queue}/${action}`, { method: 'POST', body: JSON.stringify(body) })).json()
      for (const [action, state] of Object.entries({ ack: 'acked', fail: 'delayed', release: 'ready' })) {
        await post(second, 'push', { payload: action })
        const { token } = await post(first, 'receive', {})
        if (action !== 'ack') expect(await post(second, 'extend', { token })).toMatchObject({ state: 'extended' })
        expect(await post(second, action, { token })).toEqual({ state })
      }
    }
  })

  it.each([NEWEST, TODAY])('a retry takes a message from a worker of %s', async (release) => {
    const store = empty(kind)
    const [worker, today] = [new Process(release, store), new Process(TODAY, store)]
    await today.ask('add', 'q', [['hung']])
    const aborted = worker.ask('holdUntilAborted', 'q')
    await expect.poll(() => today.ask('call', 'q', 'stats')).toMatchObject({ claimed: 1 })
    expect(await today.ask('call', 'q', 'retry', 'hung')).toBe('reclaimed')
    expect(await aborted).toBe('ERR_MILLRACE_LEASE_LOST')
    expect(await worker.ask('settle', 'ack')).toBe('stale')
    expect(await worker.ask('call', 'q', 'explain', 'hung')).toEqual({ state: 'ready', ahead: 0, attempt: 1 })
  })

  it.each(BOTH_WAYS)('a process of %s leaves every kind of message as %s expects it', async (writer, reader) => {
    const [foreign, own] = await Promise.all(
      [writer, reader].map(async (release) => {
        const store = empty(kind)
        const filling = new Process(release, store)
        if (kind !== 'etcd') await filling.ask('fillLimitsAndTopics')
        await filling.ask('fill')
        await filling.kill()
        // On etcd a claim keeps its long lease, also when its holder asks for a shorter one.
        if (kind === 'etcd') await endLeases(store.url)
        const reading = new Process(reader, store)
        // The leases, the short delay and the short time to live have ended.
        await expect.poll(() => reading.ask('call', 'kinds', 'stats')).toMatchObject({ claimed: 0, expiredTotal: 1 })
        await expect.poll(() => reading.ask('call', 'perishable', 'stats')).toMatchObject({ dead: 1 })
        return reading.ask('takeAll')
      }),
    )
    expect(own.kinds.taken).toHaveLength(11)
    expect(foreign).toEqual(own)
  })
})

it.each(BOTH_WAYS)('on etcd, tokens of %s stay good when %s changes or settles their claims', async (from, to) => {
  const store = empty('etcd')
  const [holder, other] = [new Process(from, store), new Process(to, store)]
  await holder.ask('addMany', 'q', 'm', 4)
  const request = { max: 4, leaseMs: 60_000, take: false, consumer: 'c', leavesProcess: true }
  const { claims } = await holder.ask('drive', 'q', 'claim', request)
  const acks = claims.map(({ id, token }: { id: string; token: string }) => ({ kind: 'ack', id, token }))
  expect(await other.ask('drive', 'q', 'renew', [{ ...acks[0], leaseMs: 90_000 }])).toMatchObject([
    { state: 'renewed' },
  ])
  await other.ask('call', 'q', 'cancel', acks[1].id)
  expect(await other.ask('drive', 'q', 'settle', acks.slice(3))).toEqual([{ state: 'acked' }])
  expect(await holder.ask('drive', 'q', 'settle', acks.slice(0, 3))).toEqual(new Array(3).fill({ state: 'acked' }))
})
