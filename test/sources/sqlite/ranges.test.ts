/** Neighbouring rows are claimed and acked by one statement. The result must be that of one statement for each. */
import { describe, expect, it } from 'vitest'
import type { Claim } from '../../../src/contract/driver/driver.ts'
import {
  backendOn,
  Client,
  clientOn,
  connect,
  expectWhole,
  freshPath,
  queueOn,
} from '../../support/sources/sqlite/rig.ts'
import { until } from '../../support/wait.ts'

const IDS = ['a', 'b', 'c', 'd', 'e']

async function claimed(options: { leaseMs?: number } = {}) {
  const path = freshPath()
  const client = clientOn(path)
  await client.enqueue(...IDS.map((id, index) => ({ id, bytes: new Uint8Array(10 ** index) })))
  return { path, client, claims: await client.claim(5, options) }
}

async function ackAll(client: Client, claims: readonly Pick<Claim, 'id' | 'token'>[]): Promise<string[]> {
  const commands = claims.map(({ id, token }) => ({ kind: 'ack' as const, id, token }))
  return (await client.driver.settle(commands, client.token())).map(({ state }) => state)
}

describe('the claims of a range', () => {
  it('are stored as they were granted, also around the row of another queue and a second delivery', async () => {
    const { path, client, claims } = await claimed()
    await client.requeue(claims[4] as Claim)
    await client.enqueue('f', 'g')
    await new Client(client.backend, 'other').enqueue('x')
    await client.enqueue('h', 'i')
    const granted = [...claims.slice(0, 4), ...(await client.claim(9))]
    const sql = `SELECT id, token, fence, deliveryCount, dueAt AS leaseExpiresAt FROM millrace_messages
      WHERE state = 2 ORDER BY seq`
    expect(granted).toMatchObject(connect(path).prepare(sql).all() as object[])
    expectWhole(connect(path))
  })

  it('are not granted again in the same transaction', async () => {
    const client = clientOn(freshPath())
    await client.enqueue(...IDS)
    const replies = await Promise.all([client.claim(3), client.claim(3)])
    expect(replies.flat().map(({ id }) => id)).toEqual(IDS)
  })
})

describe('the acks of a range', () => {
  it('end all its messages, in their order', async () => {
    const { path, client, claims } = await claimed()
    expect(await ackAll(client, claims)).toEqual(IDS.map(() => 'acked'))
    expect(await ackAll(client, claims)).toEqual(IDS.map(() => 'stale'))
    const outcomes = connect(path).prepare('SELECT id, state, endNumber, bytes FROM millrace_messages ORDER BY seq')
    expect(outcomes.all()).toEqual(IDS.map((id, index) => ({ id, state: 4, endNumber: index + 1, bytes: null })))
    expectWhole(connect(path))
  })

  it.each([
    ['another size', ({ id, token }: Claim) => ({ id, token: `9${token}` })],
    ['another secret', ({ id, token }: Claim) => ({ id, token: token.replace('.', '.x') })],
    ['another id', ({ token }: Claim) => ({ id: 'x', token })],
  ])('do not end a message whose command has %s', async (_, change) => {
    const { path, client, claims } = await claimed()
    const states = await ackAll(client, claims.with(2, change(claims[2] as Claim) as Claim))
    expect(states).toEqual(['acked', 'acked', 'stale', 'acked', 'acked'])
    expectWhole(connect(path))
  })

  it('are stale after the lease', async () => {
    const { client, claims } = await claimed({ leaseMs: 1 })
    await until('the leases are over', () => Date.now() > (claims[0] as Claim).leaseExpiresAt)
    expect(await ackAll(client, claims)).toEqual(IDS.map(() => 'stale'))
  })
})

it('a read of a queue that does not exist makes none', async () => {
  const backend = backendOn(freshPath())
  await queueOn(backend).size()
  const { driver } = new Client(backend, 'missing')
  await Promise.all([driver.stats(), driver.explain('a'), driver.settings({})])
  expect(await backend.queues()).toEqual(['q'])
  await new Client(backend, 'missing').enqueue('a')
  expect(await driver.stats()).toMatchObject({ ready: 1 })
})
