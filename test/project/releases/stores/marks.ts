/** The marks of outages and the records of failing keys, which a release has left in `live/children/fill-marks.js`, still hold. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { DriverClient } from '../../../support/driver-client.ts'
import { all, payloadsOf } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { WITH_KEY_LIMITS } from '../../../support/releases/versions.ts'
import { KEY_ERROR, OUTAGE } from '../live/children/fill-marks.js'

export function testMarks(written: Written, kind: Kind, release: string): void {
  async function open(name: string) {
    const backend = (await written(`${release}-marks`, kind)).backend()
    return { backend, queue: new Queue(name, { backend }), worker: new DriverClient(backend, name) }
  }

  it('a message keeps the start and the calls of its outage', async () => {
    const { queue, worker } = await open('marked')
    const [waits] = await all(queue.peek({ ids: ['waits'] }))
    expect(waits).toMatchObject({ state: 'delayed', attempt: 1 })
    expect((waits.enqueuedAt - waits.outageSince) / OUTAGE.ms).toBeCloseTo(1)
    const claims = await worker.claim(9)
    expect(claims).toMatchObject([{ id: 'due', attempt: 1, outage: { calls: OUTAGE.calls } }])
    expect(claims[0].outage.ms).toBeGreaterThan(OUTAGE.ms)
  })

  if (kind === 'etcd' && !WITH_KEY_LIMITS.includes(release)) return

  it('a marked message becomes a dead letter at the end of its time to live', async () => {
    const { backend, queue } = await open('marked')
    expect(await payloadsOf(backend, 'marked')).toEqual(['due'])
    expect(await queue.stats()).toMatchObject({ expiredTotal: 0, dead: 1, delayed: 1 })
  })

  it('a closed key gives no message, and an open key gives one probe', async () => {
    const { worker } = await open('keyed')
    const claims = await worker.claim(9)
    expect(claims.map(({ key, keyOutage }) => [key, keyOutage?.failures]).sort()).toEqual([
      ['healthy', undefined],
      ['open', 1],
    ])
  })

  it('an ack ends the record of an open key, and a resume frees the messages of a closed key', async () => {
    const { backend, queue, worker } = await open('keyed')
    expect((await payloadsOf(backend, 'keyed')).sort()).toEqual(['healthy 1', 'open 1', 'open 2'])
    const closed = { key: 'closed', error: KEY_ERROR, failures: 1, ready: 1, waiting: 1 }
    expect(await worker.driver.failingKeys(9)).toMatchObject({ keys: 1, items: [closed] })
    await queue.resume({ key: 'closed' })
    expect((await payloadsOf(backend, 'keyed')).sort()).toEqual(['closed 1', 'closed 2'])
    expect(await worker.driver.failingKeys(9)).toMatchObject({ keys: 0 })
  })

  it('a purge removes a failing key with its record', async () => {
    const { queue, worker } = await open('keyed')
    expect(await queue.purge({ key: 'closed' })).toBe(2)
    expect(await worker.driver.failingKeys(9)).toMatchObject({ keys: 1, items: [{ key: 'open' }] })
  })
}
