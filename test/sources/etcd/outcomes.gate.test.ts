/** etcd deletes old outcomes by the page, mostly without reading them. It must never delete a newer message of the same id. */
import type { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { startRig } from '../../support/sources/etcd/rig.ts'

const { server, rig } = await startRig()

/** Acks new messages of these ids in one transaction, so that they share a page. */
async function endTogether(queue: Queue<string>, ...ids: string[]): Promise<void> {
  await queue.enqueueAll(ids.map((id) => ({ payload: 'old', id })))
  const deliveries = await Promise.all(ids.map(() => queue.tryReceive()))
  await Promise.all(deliveries.map((delivery) => delivery?.ack()))
}

/** Deletes the pages that have none of the last `maxOutcomes` outcomes. Returns the ids that are still stored. */
async function deletePages(queue: Queue<string>, maxOutcomes: number): Promise<string[]> {
  await queue.configure({ retention: { maxOutcomes } })
  await queue.size()
  const start = `millrace/${queue.name}/m/`
  return (await server.gateway.keys(start)).map((key) => key.slice(start.length))
}

it('an outcome keeps no large payload', async () => {
  const [queue] = rig.pair(server.url)
  const longValues = async () => (await server.gateway.keys(`millrace/${queue.name}/p/`)).length
  await queue.enqueue('x'.repeat(100_000), { id: 'a' })
  expect(await longValues()).toBe(1)
  await (await queue.tryReceive())?.ack()
  expect(await longValues()).toBe(0)
})

describe('the deletion of a page', () => {
  it('leaves a message that has taken one of its ids', async () => {
    const [queue, other] = rig.pair(server.url, { retention: { maxOutcomes: 1 } })
    await endTogether(queue, 'a', 'b')
    await other.enqueue('new', { id: 'a' })
    expect(await deletePages(queue, 0)).toEqual(['a'])
  })

  it('leaves a dead letter that has taken one of its ids', async () => {
    const [queue] = rig.pair(server.url, { retention: { maxOutcomes: 1 } })
    await endTogether(queue, 'a', 'b')
    await queue.enqueue('new', { id: 'a' })
    await (await queue.tryReceive())?.deadLetter('bad')
    expect(await deletePages(queue, 0)).toEqual(['a'])
  })

  it('leaves a message whose id stood in an earlier page too', async () => {
    const [queue] = rig.pair(server.url, { retention: { maxOutcomes: 1 } })
    await endTogether(queue, 'a', 'b')
    await endTogether(queue, 'a', 'c')
    await deletePages(queue, 1)
    await queue.enqueue('new', { id: 'a' })
    expect(await deletePages(queue, 0)).toEqual(['a'])
  })
})
