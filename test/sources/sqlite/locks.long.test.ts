/** Another process holds the lock of the file for a long time. */

import { setTimeout as sleep } from 'node:timers/promises'
import { Queue } from 'millrace'
import { describe, expect, it, vi } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { backendOn, expectWhole, freshPath, lock, queueOn } from '../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { databaseInStoppedTime } from './clocks.ts'

const hold = await bundled(new URL('./children/hold.ts', import.meta.url))

describe('a process that holds the lock', () => {
  ignoreStalls()

  it('makes all requests wait in the meantime', async () => {
    const path = freshPath()
    const queue = queueOn(backendOn(path))
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    const held = await queue.receive()
    const holder = new Child<'held'>(hold, [path])
    await holder.hear()
    const answers = Promise.all([queue.enqueue('c'), held?.ack(), queue.tryReceive(), queue.stats()])
    expect(await Promise.race([answers, sleep(200, 'they wait')])).toBe('they wait')
    holder.tell('release')
    const [enqueued, acked, received, stats] = await answers
    expect(enqueued.status).toBe('enqueued')
    expect(acked).toBe('settled')
    expect(received?.payload).toBe('b')
    expect(stats.enqueuedTotal).toBe(3)
    await holder.end()
  })

  it('releases the lock when it is killed', async () => {
    const path = freshPath()
    const queue = queueOn(backendOn(path))
    await queue.enqueue('a')
    const holder = new Child<'held'>(hold, [path])
    await holder.hear()
    const received = queue.receive()
    await holder.kill()
    expect((await received)?.payload).toBe('a')
  })
})

describe('a lock that is never released', () => {
  /** Moves the stopped time until the promise settles. The pauses let the backend try for the lock. */
  async function passTimeFor<T>(promise: Promise<T>): Promise<T> {
    while ((await Promise.race([promise, sleep(25, 'waits')])) === 'waits') vi.advanceTimersByTime(250)
    return promise
  }

  it('makes every call reject in time, lets a close settle, and loses nothing', async () => {
    const database = databaseInStoppedTime()
    const backend = backendOn(database, { busyTimeoutMs: 500 })
    const queue = new Queue<string>('q', { backend })
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    const held = await queue.receive()
    const holder = lock(database.name)
    const began = Date.now()
    const answers = await passTimeFor(
      Promise.allSettled<unknown>([
        queue.enqueue('c'),
        queue.tryReceive(),
        queue.receive({ timeoutMs: 1_000 }),
        queue.stats(),
        queue.size(),
        queue.purge(),
        queue.outcome('a', { timeoutMs: 0 }),
        held?.ack(),
      ]),
    )
    const codes = answers.map((answer) => (answer.status === 'rejected' ? answer.reason.code : answer.value))
    expect(new Set(codes.slice(0, -1))).toEqual(new Set(['ERR_MILLRACE_BACKEND_UNAVAILABLE']))
    expect(codes.at(-1)).toBe('ERR_MILLRACE_SETTLEMENT_UNKNOWN')
    expect(Date.now() - began).toBeLessThan(17_000)
    const released = await passTimeFor(queue.close({ graceMs: 100 }))
    expect(released).toMatchObject({ abandoned: expect.any(Number) })
    await passTimeFor(backend.close())
    holder.release()
    const after = queueOn(backendOn(database))
    expect(await after.stats()).toMatchObject({ ready: 1, claimed: 1, enqueuedTotal: 2 })
    expectWhole(database)
  })
})
