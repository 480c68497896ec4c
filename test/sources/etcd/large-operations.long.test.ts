/** Work that does not fit into one transaction goes on in the next ones, until all of it is done. */
import type { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import type { DriverClient } from '../../support/driver-client.ts'
import { expectStats } from '../../support/queues.ts'
import { revokeLeases } from '../../support/sources/etcd/rig.ts'
import { message } from '../../support/sources/memory/harness.ts'
import { until } from '../../support/wait.ts'
import { startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()

/** The largest payloads that each change of their message writes again. A hundred do not fit into one transaction. */
const LARGE = 'x'.repeat(16_000)
const COUNT = 100

async function filled(): Promise<Queue<string>> {
  const queue = rig.queue(rig.backend(server.url))
  for (const half of [COUNT / 2, COUNT / 2]) await queue.enqueueAll(new Array(half).fill({ payload: LARGE }))
  return queue
}

/** Lets another process claim all messages, and ends its lease. */
async function loseClaims(queue: Queue<string>): Promise<void> {
  expect(await rig.client(server.url, queue.name).claim(COUNT)).toHaveLength(COUNT)
  await revokeLeases(server)
}

describe('a hundred large messages', () => {
  it('of a dead process all return after one request', async () => {
    const queue = await filled()
    await loseClaims(queue)
    await rig.client(server.url, queue.name).stats()
    const readyKeys = `millrace/${queue.name}/r/`
    await until('all are ready', async () => (await server.gateway.count(readyKeys)) === COUNT)
  })

  it('that are due leave room for the largest enqueue', async () => {
    const queue = await filled()
    await loseClaims(queue)
    const client = rig.client(server.url, queue.name)
    const message = { id: 'largest', bytes: new Uint8Array(1_024 * 1_024), priority: 0, delayMs: 0 }
    expect(await client.driver.enqueue([message], client.token())).toEqual(['enqueued'])
  })

  it('that have expired do not make a claim fail', async () => {
    const client = rig.client(server.url, 'expired')
    const fields = { bytes: Buffer.from(LARGE), ttlMs: 1_000, whenExpired: 'dead-letter' } as const
    const batchOf = (name: string) => Array.from({ length: 80 }, (_, at) => message({ ...fields, id: name + at }))
    for (const name of ['a', 'b']) await client.driver.enqueue(batchOf(name), client.token())
    rig.clock.advance(fields.ttlMs)
    expect(await client.claim(200)).toEqual([])
    await until('all are dead', async () => (await client.stats()).dead === 160)
  })

  it('that are dead letters are all requeued', async () => {
    const queue = await filled()
    const deliveries = await Promise.all(Array.from({ length: COUNT }, () => queue.receive()))
    await Promise.all(deliveries.map((delivery) => delivery?.deadLetter('bad')))
    expect(await queue.deadLetters.requeueAll()).toBe(COUNT)
    await expectStats(queue, { ready: COUNT, dead: 0 })
  })
})

it('a request that is too large by itself is refused before the upkeep, of which there may always be more', async () => {
  const queue = await filled()
  await loseClaims(queue)
  const client = rig.client(server.url, queue.name)
  const tooLarge = client.driver.configure({ codec: 'x'.repeat(1_500_000) })
  await expect(tooLarge).rejects.toMatchObject({ name: 'LimitError' })
  expect(await server.gateway.count(`millrace/${queue.name}/r/`)).toBe(0)
})

it('the claims of many dead processes return, although their records exceed one request', async () => {
  const clients = Array.from({ length: 8 }, () => rig.client(server.url, 'crowded'))
  const [first] = clients as [DriverClient]
  for (let batch = 0; batch < 4; batch += 1) {
    const messages = Array.from({ length: 200 }, (_, at) => message(`${batch}-${at}`))
    await first.driver.enqueue(messages, first.token())
  }
  const request = { consumer: 'c'.repeat(3_000), leaseMs: 600_000 }
  // The oldest claims belong to all processes.
  for (const count of [1, 99]) for (const client of clients) await client.claim(count, request)
  await revokeLeases(server)
  const rescuer = rig.client(server.url, 'crowded')
  await until('all are ready', async () => (await rescuer.stats()).ready === 800)
})

it('the outcomes of more transactions than one step deletes are all deleted', async () => {
  const queue = rig.queue(rig.backend(server.url))
  await queue.enqueueAll(new Array(500).fill({ payload: 'x' }))
  await queue.enqueueAll(new Array(10).fill({ payload: 'x' }))
  while (await queue.tryTake());
  await queue.configure({ retention: { outcomesMs: 1 } })
  await rig.pass(2_000)
  const stored = () => queue.size().then(() => server.gateway.count(`millrace/${queue.name}/m/`))
  await until('no outcome is stored', async () => (await stored()) === 0)
})

it('a forward to many queues does not delete the old outcomes of all of them at once', async () => {
  const backend = rig.backend(server.url)
  const targets = Array.from({ length: 10 }, () => rig.queue(backend))
  for (const target of targets) {
    await target.enqueueAll(new Array(500).fill({ payload: 'x' }))
    const client = rig.client(server.url, target.name)
    const acks = (await client.claim(500)).map(({ id, token }) => ({ kind: 'ack', id, token }) as const)
    await client.driver.settle(acks, client.token())
    await client.driver.configure({ retention: { outcomesMs: 1, maxOutcomes: 0 } })
  }
  const client = rig.client(server.url, 'forwarding')
  await client.driver.enqueue([message({ id: 'a' })], client.token())
  const { id, token } = await client.one()
  const carry = targets.map(({ name }) => ({ queue: name, message: message({ id: 'b' }) }))
  expect(await client.driver.settle([{ kind: 'ack', id, token, carry }], client.token())).toEqual([
    { state: 'forwarded' },
  ])
})
