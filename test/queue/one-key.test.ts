/** `purge` and `resume` for one key. The conformance suite has the part of each store. */
import { InvalidOptionError, UnsupportedError } from 'millrace'
import { expect, it } from 'vitest'
import { HOUR_MS, outage } from '../../src/testing/conformance/driver/outage-marks.js'
import { range } from '../../src/testing/conformance/wait.js'
import { DriverClient } from '../support/driver-client.js'
import { expectStats, memoryQueue, queueOn } from '../support/queues.js'

it.each([undefined, null, '', 7])('a purge refuses the key %j, and deletes nothing', async (key) => {
  const { queue } = memoryQueue()
  await queue.enqueue('a')
  await expect(queue.purge({ key: key as string })).rejects.toThrow(InvalidOptionError)
  await expectStats(queue, { ready: 1 })
})

it('a driver of an earlier release refuses to purge a key, and still resumes one', async () => {
  const { backend } = memoryQueue()
  const open: typeof backend.open = (name, owner) => {
    const { purgeKey: _, endOutageWaits: __, ...driver } = backend.open(name, owner)
    return driver
  }
  const queue = queueOn({ ...backend, open }, { perKey: {} })
  await queue.enqueue('a', { key: 'a' })
  await queue.pause({ key: 'a' })
  await expect(queue.purge({ key: 'a' })).rejects.toThrow(UnsupportedError)
  await queue.resume({ key: 'a' })
  await expectStats(queue, { ready: 1, limited: 0 })
})

it('a resume ends all waits of its key, and none of another', async () => {
  const { queue, backend } = memoryQueue({ perKey: {} })
  await queue.enqueueAll(range(600).map((n) => ({ payload: 'a', key: n % 2 ? 'back' : 'gone' })))
  const worker = new DriverClient(backend, queue.name)
  const end = outage(HOUR_MS, 1, 1, { error: 'refused', isNew: true, probeMs: HOUR_MS })
  const claims = await worker.claim(600)
  await worker.driver.settle(
    claims.map(({ id, token }) => ({ ...end, id, token })),
    worker.token(),
  )
  await queue.resume({ key: 'back' })
  await expectStats(queue, { ready: 300, delayed: 300, limited: 0 })
  expect(await worker.claim(600)).toMatchObject([{ key: 'back' }])
})
