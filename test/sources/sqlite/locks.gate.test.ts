/** Another connection holds the lock of the file. Requests wait and then reject, and never report an empty queue. */

import { BackendUnavailableError, ClosedError } from 'millrace'
import { faultyBackend } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { pathOf } from '../../../src/sources/sqlite/database.ts'
import { eventsOf } from '../../support/events.ts'
import { LOCKS } from '../../support/sources/sqlite/locked-file/shop.ts'
import {
  backendOn,
  clientOn,
  connect,
  expectWhole,
  freshPath,
  lock,
  queueOn,
} from '../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { tick, until, withoutTimers } from '../../support/wait.ts'
import { databaseInStoppedTime } from './clocks.ts'

it('an enqueue that aborts behind a lock is not stored, and its neighbours keep their order', async () => {
  const [path, stop] = [freshPath(), new AbortController()]
  const queue = queueOn(backendOn(path))
  await queue.stats()
  const holder = lock(path)
  const ended = Promise.allSettled([
    queue.enqueue('a'),
    queue.enqueue('late', { signal: stop.signal }),
    queue.enqueue('b'),
  ])
  await tick()
  stop.abort()
  holder.release()
  await ended
  expect([await queue.tryTake(), await queue.tryTake(), await queue.tryTake()]).toEqual(['a', 'b', undefined])
})

it('a read that waits for a lock rejects when its backend closes', async () => {
  const path = freshPath()
  const earlier = backendOn(path)
  await queueOn(earlier).enqueue('a')
  await earlier.close()
  const unlock = LOCKS['a closing connection'](path)
  const backend = backendOn(path)
  const reading = Promise.allSettled([backend.queues()])
  await tick()
  await backend.close()
  unlock()
  expect(await reading).toEqual([{ status: 'rejected', reason: expect.any(ClosedError) }])
})

describe('a lock that is held for longer than busyTimeoutMs', () => {
  ignoreStalls()

  it('makes every verb reject as unavailable, and loses nothing', async () => {
    const path = freshPath()
    const client = clientOn(path, { busyTimeoutMs: 40 })
    await client.enqueue('a', 'b', 'c')
    const held = await client.one()
    const holder = lock(path)
    const { driver } = client
    const request = { max: 1, leaseMs: 1_000, take: false, consumer: 'c' }
    const answers = await Promise.allSettled([
      client.enqueue('d'),
      driver.claim({ ...request, token: client.token() }),
      client.ack(held),
      driver.renew([{ id: held.id, token: held.token, leaseMs: 1_000 }]),
      driver.stats(),
      driver.list('ready', { limit: 5 }),
      driver.deadLetters({ limit: 5 }),
      driver.outcome('a', false),
      driver.cancel('b', client.token()),
      driver.purge(['ready'], 5, client.token()),
      driver.sweep(5),
      driver.settings({}),
      driver.pause(),
      driver.requeueDead(['a'], client.token()),
    ])
    for (const answer of answers) {
      expect(answer.status).toBe('rejected')
      expect((answer as PromiseRejectedResult).reason).toBeInstanceOf(BackendUnavailableError)
    }
    holder.release()
    expect(await client.stats()).toMatchObject({ ready: 2, claimed: 1, paused: false, enqueuedTotal: 3 })
    expect(await client.ack(held)).toBe('acked')
    expect((await client.claim(9)).map(({ id }) => id)).toEqual(['b', 'c'])
    expectWhole(connect(path))
  })

  it('makes reads reject too, even without other requests', async () => {
    const path = freshPath()
    const client = clientOn(path, { busyTimeoutMs: 10 })
    await client.stats()
    const holder = lock(path)
    const { driver } = client
    const reads: (() => PromiseLike<unknown>)[] = [
      () => driver.stats(),
      () => client.claim(),
      () => driver.list('claimed', { limit: 5 }),
      () => driver.deadLetters({ limit: 5 }),
      () => driver.outcome('a', false),
      () => driver.sweep(5),
    ]
    for (const read of reads) await expect(read()).rejects.toBeInstanceOf(BackendUnavailableError)
    holder.release()
    expect(await client.claim()).toEqual([])
  })

  it('lets a rejected request be repeated with its token, and runs it once', async () => {
    const path = freshPath()
    const client = clientOn(path, { busyTimeoutMs: 20 })
    await client.enqueue('a')
    const token = client.token()
    const claim = async () => client.driver.claim({ token, max: 1, leaseMs: 3_600_000, take: false, consumer: 'c' })
    const holder = lock(path)
    await expect(claim()).rejects.toThrow('is locked by another connection')
    await expect(claim()).rejects.toThrow('is locked by another connection')
    holder.release()
    const { claims } = await claim()
    expect(claims.map(({ id, deliveryCount }) => [id, deliveryCount])).toEqual([['a', 1]])
    expect(await claim()).toEqual(expect.objectContaining({ claims }))
    expect(await client.stats()).toMatchObject({ ready: 0, claimed: 1 })
  })

  it('makes a receive with a timeout reject, and never reports an empty queue', async () => {
    const path = freshPath()
    const queue = queueOn(backendOn(path, { busyTimeoutMs: 30 }))
    await queue.enqueue('a')
    const holder = lock(path)
    await expect(queue.receive({ timeoutMs: 100 })).rejects.toBeInstanceOf(BackendUnavailableError)
    await expect(queue.take({ timeoutMs: 100 })).rejects.toBeInstanceOf(BackendUnavailableError)
    holder.release()
    expect((await queue.tryReceive())?.attempt).toBe(1)
  })

  it('does not delay the timeout or the abort of a receive', async () => {
    const path = freshPath()
    const queue = queueOn(backendOn(path, { busyTimeoutMs: 3_600_000 }))
    await queue.enqueue('a')
    const holder = lock(path)
    await expect(queue.receive({ timeoutMs: 50 })).rejects.toThrow('it has not answered yet')
    await withoutTimers(async () => {
      const abort = new AbortController()
      const aborted = queue.receive({ signal: abort.signal })
      abort.abort()
      await expect(aborted).rejects.toThrow(/cancelled/)
      const source = queue.source()
      source.subscribe()
      expect(await source.stop()).toEqual({ released: 0, settledDuringGrace: 0, abandoned: 0 })
    })
    holder.release()
    const delivery = await queue.tryReceive()
    expect([delivery?.attempt, delivery?.deliveryCount]).toEqual([1, 1])
  })

  it('lets a source report that it is down and up again, and then deliver', async () => {
    const path = freshPath()
    const queue = queueOn(backendOn(path, { busyTimeoutMs: 30 }))
    await queue.enqueue('a')
    const holder = lock(path)
    const source = queue.source()
    const events = eventsOf(source)
    const payloads: string[] = []
    source.subscribe((delivery) => {
      payloads.push(delivery.payload)
      void delivery.ack()
    })
    await until('the stream is down', () => events.some(({ type }) => type === 'reconnecting'))
    holder.release()
    await until('the message came', () => payloads.length > 0)
    expect(payloads).toEqual(['a'])
    expect(events.map(({ type }) => type)).toContain('reconnected')
    expect(await source.stop()).toMatchObject({ abandoned: 0 })
  })

  it('lets a close settle', async () => {
    const path = freshPath()
    const backend = faultyBackend(backendOn(path, { busyTimeoutMs: 30 }))
    const queue = queueOn(backend)
    await queue.enqueue('a')
    const source = queue.source()
    const iterator = source[Symbol.asyncIterator]()
    await iterator.next()
    const holder = lock(path)
    const closing = queue.close({ graceMs: 50 })
    await until('the release is repeated', () => backend.calls.filter((verb) => verb === 'settle').length > 1)
    holder.release()
    expect(await closing).toMatchObject({ abandoned: 0 })
    expect(await queueOn(backendOn(path)).stats()).toMatchObject({ ready: 1, claimed: 0 })
  })

  it('lets the first use of a file create it later', async () => {
    const path = freshPath()
    const other = connect(path)
    other.exec('BEGIN EXCLUSIVE')
    const client = clientOn(path, { busyTimeoutMs: 30 })
    await expect(client.enqueue('a')).rejects.toBeInstanceOf(BackendUnavailableError)
    await expect(client.stats()).rejects.toBeInstanceOf(BackendUnavailableError)
    other.exec('COMMIT')
    await client.enqueue('b')
    expect(await client.stats()).toMatchObject({ ready: 1, enqueuedTotal: 1 })
  })
})

describe('a lock that is held for a moment', () => {
  it('is waited for without blocking the event loop', async () => {
    const path = freshPath()
    const client = clientOn(path)
    await client.enqueue('a')
    const holder = lock(path)
    const claiming = client.claim()
    for (let ticks = 0; ticks < 10; ticks += 1) await tick()
    expect(await Promise.race([claiming, 'waits'])).toBe('waits')
    holder.release()
    expect((await claiming).map(({ id }) => id)).toEqual(['a'])
  })

  it('delays a renewal, which still comes in time', async () => {
    const database = databaseInStoppedTime()
    const queue = queueOn(backendOn(database), { leaseMs: 7_000 })
    await queue.enqueue('a')
    const delivery = await queue.receive()
    const leased = delivery.leaseExpiresAt
    const holder = lock(pathOf(database))
    // The first renewal is due after a third of the lease.
    await vi.advanceTimersByTimeAsync(3_000)
    await tick()
    expect(delivery.leaseExpiresAt).toBe(leased)
    holder.release()
    // Requests run in order, so this one comes after the renewal.
    await queue.size()
    expect(delivery.leaseExpiresAt).toBeGreaterThan(leased)
    await vi.advanceTimersByTimeAsync(4_500)
    expect(delivery.signal.aborted).toBe(false)
    expect(await queueOn(backendOn(database)).tryReceive()).toBeUndefined()
    expect(await delivery.ack()).toBe('settled')
  })

  it('also delays a request that reads first and then writes', async () => {
    const path = freshPath()
    const one = clientOn(path)
    const two = clientOn(path)
    await one.enqueue(...Array.from({ length: 60 }, (_, index) => `${index}`))
    const reader = connect(path)
    reader.exec('BEGIN')
    reader.prepare('SELECT count(*) FROM millrace_messages').get()
    const granted = await Promise.all(Array.from({ length: 20 }, (_, index) => (index % 2 === 0 ? one : two).claim(3)))
    const ids = granted.flat().map(({ id }) => Number(id))
    expect(ids.sort((a, b) => a - b)).toEqual(Array.from({ length: 60 }, (_, index) => index))
    expect(new Set(granted.flat().map(({ fence }) => fence)).size).toBe(60)
    reader.exec('COMMIT')
    expectWhole(reader)
  })
})
