/** What a release has left in `live/children/fill-due-retries.js`. */
import { deadLetter, drain, mergeMap, pipe, Queue, retryLater } from 'millrace'
import { Schedules } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { all, payloadsOf } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { LIMITS } from '../live/children/fill-due-retries.js'

export function testDueRetries(written: Written, kind: Kind, release: string): void {
  const backendOf = async () => (await written(`${release}-due-retries`, kind)).backend()
  const open = async (name: string) => new Queue(name, { backend: await backendOf(), onWarning() {} })

  it('a retry that is due is listed, unless an operator has made it ready', async () => {
    const queue = await open('due')
    expect(await all(queue.retries)).toMatchObject([{ id: 'lost cause', state: 'ready' }])
    expect(await queue.retries.count()).toEqual({ count: 1, isPartial: false })
  })

  it('a key lists its delayed message', async () => {
    expect(await all((await open('due')).peek({ key: 'k', state: 'delayed' }))).toMatchObject([{ id: 'later' }])
  })

  it('a message that expires in an outage is a dead letter with its error, and frees its id', async () => {
    const queue = await open('expired')
    expect(await all(queue.deadLetters)).toMatchObject([{ reason: expect.stringContaining('Outage: 503') }])
    expect(await queue.enqueue('again', { id: 'a' })).toMatchObject({ status: 'enqueued' })
  })

  it("under a named 'drop' it leaves no letter", async () => {
    expect(await (await open('dropped')).stats()).toMatchObject({ expiredTotal: 1, dead: 0 })
  })

  it('a worker routes the letter of a crash in the last attempt, without a call', async () => {
    const backend = await backendOf()
    const [queue, to, calls] = [new Queue('crashed', { backend }), new Queue('routed', { backend }), []]
    const handler = mergeMap((job) => calls.push(job), 1)
    await drain(pipe(queue.source(), deadLetter({ to, all: true }), handler), { onFailure() {} })
    expect([calls, await to.tryTake()]).toEqual([[], 'crashed'])
  })

  it('a message that waits out an outage under forMs gets its next call', async () => {
    const queue = await open('limited')
    await queue.retry('a')
    const handler = mergeMap(() => {}, 1)
    expect(await drain(pipe(queue.source(), retryLater(LIMITS), handler))).toMatchObject({ acked: 1 })
  })

  if (kind !== 'postgres') return

  it('the cancels and the schedules of a committed transaction take effect', async () => {
    const backend = await backendOf()
    expect(await payloadsOf(backend, 'jobs')).toEqual(['spared', 'newer'])
    expect(await new Queue('jobs', { backend }).outcome('cancelled')).toMatchObject({ state: 'cancelled' })
    expect(await new Schedules('shop', { backend }).list()).toMatchObject([{ name: 'new' }])
  })
}
