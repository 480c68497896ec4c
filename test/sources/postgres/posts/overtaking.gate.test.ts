/** A process that also works the queue, while its own call waits for the lock. */
import { afterAll, expect, it, onTestFinished, vi } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import { Session } from '../../../../src/sources/postgres/connection/session.ts'
import { Executor } from '../../../../src/sources/postgres/operations/executor.ts'
import { withoutPoll } from '../../../support/rig.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { peeked, Stage } from '../../../support/sources/postgres/posts/stage.ts'
import { gate, tick, until } from '../../../support/wait.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

async function open(options = {}) {
  const rig = new Rig(onTestFinished)
  const queue = rig.queue(withoutPoll(rig.backend(server.url)), options, 'jobs')
  await queue.enqueue('first')
  return { rig, queue, stage: new Stage(server, rig) }
}

/** A call begins within two ticks, if no other holds it up. */
async function expectNoNewCall(): Promise<void> {
  const answer = vi.spyOn(Executor.prototype, 'answer')
  for (const _ of range(5)) await tick()
  expect(answer).not.toHaveBeenCalled()
  answer.mockRestore()
}

/** The ack of the first message waits for the lock, or behind a sweep that does. `release` lets the waiting call end. */
async function withWaitingAck(options = {}) {
  const { queue, stage } = await open(options)
  const answer = vi.spyOn(Executor.prototype, 'answer')
  const delivery = await queue.receive()
  const release = await stage.holdLock()
  await stage.waits(delivery.ack())
  const calls = answer.mock.results.map(({ value }) => value)
  answer.mockRestore()
  return { queue, release: () => Promise.all([release(), ...calls]) }
}

it('enqueues and counts while the claim of its worker waits, and the worker gets the messages in their order', async () => {
  const { queue, stage } = await open()
  const handled: string[] = []
  const stop = new AbortController()
  const working = queue.work(({ payload }) => void handled.push(payload), { signal: stop.signal })
  await until('the worker is idle', async () => (await stage.count('queue_states WHERE waiters IS NOT NULL')) > 0)
  await stage.whileLocked(async () => {
    await queue.enqueue('a')
    await stage.waits(gate().promise)
    await Promise.all(['b', 'c'].map((payload) => queue.enqueue(payload)))
    expect(await queue.stats()).toMatchObject({ ready: 3 })
  })
  await expect.poll(() => handled).toEqual(['first', 'a', 'b', 'c'])
  stop.abort()
  await working
})

it('enqueues while its ack waits, but counts only after the ack', async () => {
  const { queue, release } = await withWaitingAck()
  await queue.enqueue('a')
  const stats = queue.stats()
  await expectNoNewCall()
  await release()
  expect(await stats).toMatchObject({ ready: 1, claimed: 0, ackedTotal: 1 })
})

it('enqueues into a full queue after the ack that makes room', async () => {
  const { queue, release } = await withWaitingAck({ limits: { maxLength: 1 } })
  const enqueued = queue.enqueue('a')
  await expectNoNewCall()
  await release()
  expect(await enqueued).toMatchObject({ status: 'enqueued' })
})

it.each([
  ['tryReceive', (queue) => queue.tryReceive().then((delivery) => delivery?.payload), undefined],
  ['purge', (queue) => queue.purge({ state: 'ready' }), 0],
  ['peek', peeked, []],
])('an enqueue does not overtake an earlier %s', async (_, call, expected) => {
  const { queue, release } = await withWaitingAck()
  const earlier = call(queue)
  await expectNoNewCall()
  const enqueued = queue.enqueue('a')
  await expectNoNewCall()
  await release()
  expect(await earlier).toEqual(expected)
  await enqueued
})

it('a later call waits for an enqueue that has overtaken an ack', async () => {
  const { queue, release } = await withWaitingAck()
  const [isSent, held, { store }] = [gate(), gate(), Session.prototype]
  vi.spyOn(Session.prototype, 'store').mockImplementationOnce(async function (call) {
    isSent.open()
    await held.promise
    return store.call(this, call)
  })
  const enqueued = queue.enqueue('a')
  await isSent.promise
  await release()
  const received = queue.tryReceive()
  await expectNoNewCall()
  held.open()
  expect(await received).toMatchObject({ id: (await enqueued).id })
})

it('while the lock is busy, an enqueue does not travel with an ack', async () => {
  const { queue, stage } = await open()
  await queue.enqueue('second')
  const [first, second] = [await queue.receive(), await queue.receive()]
  const release = await stage.holdLock()
  const acked = first.ack()
  await stage.waits(acked)
  await queue.enqueue('a')
  await Promise.all([release(), acked])
  const releaseAgain = await stage.holdLock()
  const ackedNext = second.ack()
  await queue.enqueue('b')
  await Promise.all([releaseAgain(), ackedNext])
  expect(await stage.count('queue_states')).toBe(2)
})
