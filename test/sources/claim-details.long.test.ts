/**
 * The optional fields of the driver contract, which all our backends have: lost leases, a requested cancel, pauses, and heads.
 *
 * They are no part of the conformance suite, because a driver without them is still right.
 */
import { type Backend, Queue, RetryAfter } from 'millrace'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Claim, ClaimRequest, QueueDriver, RequestToken } from '../../src/contract/driver/driver.ts'
import { STORES } from '../support/differential/stores.ts'
import { until } from '../support/wait.ts'

const LONG_LEASE_MS = 60_000

let seq = 0

function token(): RequestToken {
  seq += 1
  return { session: 'details', seq, floor: 0 }
}

function claimRequest(leaseMs: number): ClaimRequest {
  return { token: token(), max: 1, leaseMs, take: false, consumer: 'test' }
}

async function claimOne(driver: QueueDriver, request = claimRequest(LONG_LEASE_MS)): Promise<Claim> {
  const { claims } = await driver.claim(request)
  expect(claims).toHaveLength(1)
  return claims[0] as Claim
}

async function fail(driver: QueueDriver, claim: Claim, reason: string): Promise<void> {
  const command = { kind: 'requeue', id: claim.id, token: claim.token, delayMs: 0, countAttempt: true, reason } as const
  await driver.settle([command], token())
}

describe.concurrent.each(Object.entries(STORES))('on %s', (_, start) => {
  let store: Awaited<ReturnType<typeof start>>
  let backend: Backend

  beforeAll(async () => {
    store = await start()
    backend = store.client()
  })
  afterAll(async () => {
    await backend.close()
    await store.stop()
  })

  async function queueWithOne(name: string): Promise<Queue<string>> {
    const queue = new Queue<string>(name, { backend, maxDeliveries: 4 })
    await queue.enqueue('payload', { id: 'one' })
    return queue
  }

  function driverOf({ name }: Queue<string>): QueueDriver {
    return backend.open(name, { close: async () => {} })
  }

  /** Claims the message through a client that then goes away, and waits until the message is back. */
  async function loseLease(queue: Queue<string>): Promise<Claim> {
    const client = store.client()
    const driver = client.open(queue.name, { close: async () => {} })
    const claim = await claimOne(driver, claimRequest(20))
    await driver.close()
    await until('the lease has ended', async () => (await queue.stats()).ready === 1)
    if (client !== backend) await client.close()
    return claim
  }

  it('a claim says how often its message has lost a lease, until it is requeued as a dead letter', async () => {
    const queue = await queueWithOne('lost')
    const driver = driverOf(queue)
    expect(await loseLease(queue)).not.toHaveProperty('lostLeases')
    const second = await claimOne(driver)
    expect(second).toMatchObject({ attempt: 2, lostLeases: 1 })
    await fail(driver, second, 'thrown')
    expect(await loseLease(queue)).toMatchObject({ attempt: 3, lostLeases: 1 })

    const request = claimRequest(LONG_LEASE_MS)
    const fourth = await claimOne(driver, request)
    expect(fourth).toMatchObject({ attempt: 4, lostLeases: 2 })
    expect(await claimOne(driver, request), 'the repeated request').toMatchObject({ lostLeases: 2 })

    await fail(driver, fourth, 'thrown')
    await driver.requeueDead(['one'], token())
    expect(await claimOne(driver)).not.toHaveProperty('lostLeases')
    await driver.close()
  })

  it.each([
    ['the lease lapsed on attempt 1 of 5', 1, 'as an earlier release wrote it'],
    ['the request has failed: the lease ended on attempt 5 of 5', undefined, 'which only quotes another message'],
  ])('the reason "%s" makes lostLeases %s, %s', async (reason, lostLeases) => {
    const driver = driverOf(await queueWithOne(`reason-${lostLeases}`))
    await fail(driver, await claimOne(driver), reason)
    expect((await claimOne(driver)).lostLeases).toBe(lostLeases)
    await driver.close()
  })

  it('explain and peek show that the cancel of a claimed message was requested', async () => {
    const queue = await queueWithOne('cancel')
    const driver = driverOf(queue)
    const claim = await claimOne(driver)
    async function shown(): Promise<readonly unknown[]> {
      const all: unknown[] = [await queue.explain('one')]
      for await (const message of queue.peek()) all.push(message)
      return all
    }
    const without = expect.not.objectContaining({ cancelRequested: expect.anything() })
    expect(await shown()).toEqual([without, without])

    expect(await queue.cancel('one')).toBe('cancelling')
    await driver.renew([{ id: 'one', token: claim.token, leaseMs: LONG_LEASE_MS }])
    const requested = { state: 'claimed', cancelRequested: true }
    expect(await shown()).toMatchObject([requested, requested])
    await driver.close()
  })

  it('finds the pause of a queue', async () => {
    const queue = await queueWithOne('paused')
    const driver = driverOf(queue)
    expect(await driver.findPauses(['a'])).toEqual({ isQueuePaused: false, areKeysPaused: [false] })
    await queue.pause()
    expect(await driver.findPauses([])).toEqual({ isQueuePaused: true, areKeysPaused: [] })
    await driver.close()
  })

  it('finds the pause of a key, and the cooldowns of a key and of a queue', async () => {
    // On etcd, only a queue with a limit cools down.
    const options = backend.features.optInLimits && { limits: { maxClaimed: 9 } }
    const [keyed, plain] = [new Queue('keyed', { backend, perKey: {} }), new Queue('cooling', { backend, ...options })]
    for (const queue of [keyed, plain]) {
      await queue.enqueue('payload', { key: 'cooling' })
      await (await queue.receive()).fail(new RetryAfter(LONG_LEASE_MS))
    }
    await keyed.pause({ key: 'paused' })
    const drivers = [keyed, plain].map(driverOf)
    expect(await Promise.all(drivers.map((driver) => driver.findPauses(['paused', 'open', 'cooling'])))).toEqual([
      { isQueuePaused: false, areKeysPaused: [true, false, true] },
      { isQueuePaused: true, areKeysPaused: [false, false, false] },
    ])
    await Promise.all(drivers.map((driver) => driver.close()))
  })

  it.each([
    ['@workflow/heads', 'run'],
    ['no @workflow/heads', undefined],
  ])('in the queue %s, the head of a claim is %s', async (name, expected) => {
    const driver = backend.open(name, { close: () => driver.close() })
    const message = (id: string, delayMs: number) => ({ id, key: 'run', bytes: Buffer.from(id), priority: 0, delayMs })
    await driver.settings({ codec: 'json' })
    await driver.enqueue([message('run', 3_600_000), message('report', 0)], token())
    const request = claimRequest(LONG_LEASE_MS)
    const { head } = await claimOne(driver, request)
    expect(head && Buffer.from(head).toString()).toBe(expected)
    expect(await claimOne(driver, request)).toMatchObject({ id: 'report' })
  })
})
