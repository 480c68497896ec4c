import { type Backend, batch, consume, type Delivery, type Failure, mergeMap, pipe, Queue, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import type { End } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { served } from '../support/http/client.ts'
import { backendOn, connect, freshPath } from '../support/sources/sqlite/rig.ts'
import { DAY, inVirtualTime, on, until, type World } from '../support/workflow/world.ts'

type Way = (queue: Queue<number>, world: World) => Promise<unknown>

const done = (result: unknown) => ({ state: 'done', result })
const failed = (reason: string) => ({ state: 'failed', reason: expect.stringContaining(reason) })
const broken = () => Promise.reject(new Error('broken'))
const once = (queue: Queue<number>) => queue.source({ until: 'idle' })
const byHand =
  (settle: (delivery: Delivery<number>, world: World) => unknown): Way =>
  async (queue, world) =>
    settle((await queue.receive()) as Delivery<number>, world)
const moving =
  (backendOf: (world: World) => Backend): Way =>
  async (queue, world) => {
    const to = new Queue<number>('failed', { backend: backendOf(world) })
    const summary = await consume(once(queue), broken, { ...world.quiet, deadLetter: { to: to as never } })
    expect([await to.size(), summary]).toMatchObject([1, { acked: 0, deadLettered: 1 }])
  }

/** Lets a plain queue with one attempt do a step. No check comes for a day, so only a report can end it. */
async function endOf(world: World, way: Way): Promise<End | undefined> {
  const queue = new Queue<number>('plain', { backend: world.backend, maxDeliveries: 1 })
  const flow = world.flow<null, End[]>((steps) => steps.mapSettled('a', queue, [1]), { checkMs: DAY })
  await flow.start(null, { id: 'r' })
  await until(() => queue.size())
  await way(queue, world)
  const outcome = await flow.outcome('r', { timeoutMs: 20_000 })
  expect(await queue.stats()).toMatchObject({ dead: 0, ready: 0, claimed: 0 })
  return outcome.state === 'done' ? outcome.result[0] : undefined
}

describe('the run learns the end of a step', () => {
  const ways: Record<string, [Way, object]> = {
    consume: [(queue) => consume(once(queue), ({ payload }) => payload + 1), done(2)],
    'a second handler, after a retry has taken the step from the first': [
      async (queue) => {
        const first = (await queue.receive()) as Delivery<number>
        await queue.retry(first.id)
        await first.ack('first')
        await (await queue.receive())?.ack('second')
      },
      done('second'),
    ],
    'a loop': [
      async (queue) => {
        for await (const delivery of once(queue)) await delivery.ack('looped')
      },
      done('looped'),
    ],
    batch: [
      (queue) =>
        run(
          pipe(
            once(queue),
            batch({ size: 5, withinMs: 5 }),
            mergeMap(() => 'all', 1),
          ),
        ),
      done(undefined),
    ],
    take: [(queue) => queue.take(), done(undefined)],
    forward: [byHand((delivery, { task }) => delivery.forward(task(), 1)), done(undefined)],
    fail: [byHand((delivery) => delivery.fail('no')), failed('no')],
    'the last requeue': [byHand((delivery) => delivery.requeue()), failed('attempt 1 failed')],
    deadLetter: [byHand((delivery) => delivery.deadLetter('never')), failed('never')],
    'deadLetter({ to })': [moving(({ backend }) => backend), failed('broken')],
    'deadLetter({ to }) on another backend': [moving(() => memoryBackend()), failed('broken')],
  }
  for (const [name, [way, end]] of Object.entries(ways))
    it(`from ${name}`, () => inVirtualTime(async (world) => expect(await endOf(world, way)).toEqual(end)))

  it('from ackIn, but not from one that is rolled back', async () => {
    const path = freshPath()
    const way = byHand((delivery) => {
      const database = connect(path)
      database.exec('BEGIN IMMEDIATE')
      delivery.ackIn(database, 'rolled back')
      database.exec('ROLLBACK')
      database.transaction(() => delivery.ackIn(database, 'committed')).immediate()
    })
    await on(backendOn(path), async (world) => expect(await endOf(world, way)).toEqual(done('committed')))
  })

  it.each([
    ['ack', { result: { id: 7 } }, 'acked', done({ id: 7 })],
    ['fail', { reason: 'declined' }, 'dead', failed('declined')],
  ])('from the %s of an HTTP client', (action, body, state, end) => {
    const way: Way = async (queue) => {
      const { call, receive } = await served(queue)
      expect((await call(action, { token: (await receive()).token, ...body })).body).toEqual({ state })
    }
    return on(memoryBackend(), async (world) => expect(await endOf(world, way)).toEqual(end))
  })

  it('and the worker reports that no dead letter follows', () =>
    inVirtualTime(async (world) => {
      const failures: Failure[] = []
      await endOf(world, (queue) => consume(once(queue), broken, { onFailure: (each) => failures.push(each) }))
      expect(failures).toMatchObject([{ next: 'none' }])
    }))
})

describe('a stored message whose id looks like that of a step', () => {
  const ids = ['@step/mine', '@step/order/order-7/AAAAAAAAAAAAAAAA/charge/0']

  async function stored(backend: Backend): Promise<Queue<number>> {
    const queue = new Queue<number>('plain', { backend, maxDeliveries: 1 })
    const message = { bytes: Buffer.from('1'), priority: 0, delayMs: 0, headers: { trace: 't' } }
    await queue.size()
    const driver = backend.open('plain', { close: async () => {} })
    await driver.enqueue(
      ids.map((id) => ({ ...message, id })),
      { session: 'old', seq: 1, floor: 1 },
    )
    return queue
  }

  it('is acked without a report, and makes no workflow', () =>
    inVirtualTime(async ({ backend }) => {
      const queue = await stored(backend)
      await consume(once(queue), () => 'result')
      const resultError = expect.stringContaining('storeResult')
      expect(await queue.outcome(ids[1] as string)).toEqual({ ...done(undefined), resultError })
      expect([(await queue.stats()).ackedTotal, await backend.queues()]).toEqual([2, ['plain']])
    }))

  it('becomes an ordinary dead letter, also over HTTP', () =>
    on(memoryBackend(), async ({ backend }) => {
      const queue = await stored(backend)
      const { call, receive } = await served(queue)
      await (await queue.receive())?.fail('no')
      await call('fail', { token: (await receive()).token })
      expect([(await queue.stats()).dead, await backend.queues()]).toEqual([2, ['plain']])
    }))
})
