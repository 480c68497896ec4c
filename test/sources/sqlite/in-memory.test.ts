/** A database in memory that the caller has opened, and its only connection. */

import { BackendError } from 'millrace'
import { describe, expect, it } from 'vitest'
import { isOpenDatabase } from '../../../src/sources/sqlite/database.ts'
import { backendOn, clientOn, connect, expectWhole, firstValue, queueOn } from '../../support/sources/sqlite/rig.ts'
import { tick } from '../../support/wait.ts'

describe('a database in memory', () => {
  it('is shared with the caller, and never used inside its transactions', async () => {
    const database = connect(':memory:')
    const client = clientOn(database)
    await client.enqueue('a')
    database.exec('CREATE TABLE mine (a); BEGIN; INSERT INTO mine VALUES (1)')
    const asked = client.enqueue('b')
    let ticks = 0
    while (ticks < 20) {
      await new Promise((resolve) => setImmediate(resolve))
      ticks += 1
    }
    expect(firstValue(database, 'SELECT count(*) FROM millrace_messages')).toBe(1)
    database.exec('ROLLBACK')
    expect(await asked).toEqual(['enqueued'])
    expect(firstValue(database, 'SELECT count(*) FROM mine')).toBe(0)
    expect((await client.claim(9)).map(({ id }) => id)).toEqual(['a', 'b'])
    expectWhole(database)
  })

  it('gets its tables after a transaction of the caller, which may be rolled back', async () => {
    const database = connect(':memory:')
    database.exec('BEGIN')
    const enqueuing = clientOn(database).enqueue('a')
    await tick()
    database.exec('ROLLBACK')
    expect(await enqueuing).toEqual(['enqueued'])
  })

  it('that has no room for the result of one ack stores the other acks of its request', async () => {
    const database = connect(':memory:')
    const client = clientOn(database)
    await client.enqueue('large', 'plain')
    const [large, plain] = [await client.one(), await client.one()]
    database.exec(`PRAGMA max_page_count = ${firstValue(database, 'PRAGMA page_count')}`)
    const acks = [
      { ...large, kind: 'ack', result: new Uint8Array(60_000) },
      { ...plain, kind: 'ack' },
    ] as const
    expect(await client.driver.settle(acks, client.token())).toEqual([
      { state: 'refused', error: expect.any(BackendError) },
      { state: 'acked' },
    ])
  })

  it('is unavailable while the caller is in a transaction, and then works again', async () => {
    const database = connect(':memory:')
    const client = clientOn(database, { busyTimeoutMs: 20 })
    await client.enqueue('a')
    database.exec('BEGIN')
    await expect(client.claim()).rejects.toMatchObject({ code: 'ERR_MILLRACE_BACKEND_UNAVAILABLE' })
    database.exec('COMMIT')
    expect(await client.claim()).toHaveLength(1)
  })

  it('makes calls reject if the caller has closed it, and is not closed with the backend', async () => {
    const database = connect(':memory:')
    const backend = backendOn(database)
    const queue = queueOn(backend)
    await queue.enqueue('a')
    database.close()
    await expect(queue.stats()).rejects.toBeInstanceOf(BackendError)
    await expect(queue.tryReceive()).rejects.toBeInstanceOf(BackendError)
    const other = connect(':memory:')
    await clientOn(other).backend.close()
    expect(isOpenDatabase(other)).toBe(true)
  })

  it('shows the same queues to two backends, also after one has closed', async () => {
    const database = connect(':memory:')
    const one = clientOn(database)
    await one.enqueue('a')
    const claim = await one.one()
    await one.backend.close()
    const two = clientOn(database)
    expect(await two.stats()).toMatchObject({ claimed: 1 })
    expect(await two.ack(claim)).toBe('acked')
  })

  it('lives as long as the backend that has created it, also without a queue', async () => {
    const backend = backendOn(':memory:')
    await using first = queueOn(backend)
    await first.enqueue('a')
    await first.close()
    expect((await queueOn(backend).tryReceive())?.payload).toBe('a')
    expect(await queueOn(backendOn(':memory:')).size()).toBe(0)
  })
})
