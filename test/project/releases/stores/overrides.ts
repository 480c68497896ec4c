/** What a release has left in `live/children/fill-overrides.js`. On PostgreSQL, 0.16.0 has obeyed the code instead of the operator. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { all, workOff } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { LARGE_RESULT, OVERRIDDEN } from '../live/children/fill-overrides.js'

export function testOverrides(written: Written, kind: Kind, release: string): void {
  /** Restarts the code, which declares what it has always declared. */
  async function restarted(name: string) {
    const backend = (await written(`${release}-overrides`, kind)).backend()
    return new Queue(name, { backend, ...OVERRIDDEN[name]?.[0] })
  }

  it('lifted bounds delete no dead letter', async () => {
    const queue = await restarted('lifted-dead')
    for (let next = await queue.tryReceive(); next; next = await queue.tryReceive()) await next.deadLetter('broken')
    expect(await all(queue.deadLetters)).toHaveLength(5)
  })

  it.skipIf(kind === 'etcd')('a lifted bound deletes no finished message', async () => {
    const queue = await restarted('lifted-history')
    await workOff(queue)
    expect((await all(queue.peek({ state: 'finished' }))).length).toBeGreaterThanOrEqual(5)
  })

  it('a lifted bound refuses no message of a key', async () => {
    const queue = await restarted('lifted-key')
    for (const payload of [6, 7, 8]) await queue.enqueue(payload, { key: 'k' })
    expect(await workOff(queue)).toHaveLength(8)
  })

  it.each([
    ['lifted-rate', 5],
    ['lowered-rate', 1],
    ['raised-key-rate', 2],
  ])('the queue %s starts %d more messages', async (name, starts) => {
    expect(await workOff(await restarted(name))).toHaveLength(starts)
  })

  it('the counts, the retries and a large result are whole', async () => {
    const queue = await restarted('counted')
    expect(await queue.stats()).toMatchObject({ failedTotal: 2, endedRetriesTotal: 1, pausesTotal: 1, dead: 1 })
    expect(await all(queue.retries)).toMatchObject([{ id: 'waits' }])
    expect(await queue.outcome('large')).toEqual({ state: 'done', result: LARGE_RESULT })
  })
}
