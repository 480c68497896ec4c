/** Messages are in the order of their commits, whatever the clocks of the producers say. */
import { type Delivery, type Entry, MillraceError, mergeMap, pipe, type Queue, run } from 'millrace'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { seeded } from '../../../conformance/wait.ts'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { scaled } from '../../support/scale.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { Rig } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import type { ProducerMessage } from './children/producer.ts'
import { startHandRig } from './hand-rig.ts'

ignoreStalls()

const { server, rig } = await startHandRig()

const MINUTE_MS = 60_000
const program = await bundled(new URL('children/producer.ts', import.meta.url))

/** Names whose alphabetical order is the reverse of their numbers. */
function reversed(from: number, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `m${String(99_999 - from - index).padStart(5, '0')}`)
}

const entries = (ids: readonly string[]): Entry<string>[] => ids.map((id) => ({ payload: id, id }))

async function drained(queue: Queue<string>): Promise<string[]> {
  const ids: string[] = []
  const flow = pipe(
    queue.source({ until: 'empty' }),
    mergeMap(({ id }) => void ids.push(id), 50),
  )
  await run(flow)
  return ids
}

async function listed(queue: Queue<string>): Promise<string[]> {
  const ids: string[] = []
  for await (const { id } of queue.peek({ state: 'ready' })) ids.push(id)
  return ids
}

type Producing = (ids: readonly string[], delayMs?: number) => Promise<void>

/** Starts a producer whose clock is wrong by `offMs`. */
async function producer(queue: Queue<string>, offMs: number): Promise<Producing> {
  const child = new Child<ProducerMessage>(program, [server.url, queue.name, String(offMs)])
  const ready = await child.hear((message): message is Extract<ProducerMessage, { ready: true }> => 'ready' in message)
  expect(Math.abs(ready.now - Date.now() - offMs)).toBeLessThan(MINUTE_MS / 2)
  let count = 0
  return async (ids, delayMs = 0) => {
    count += 1
    const wanted = count
    child.tell(entries(ids).map((entry) => ({ ...entry, delayMs })))
    await child.hear((message) => 'enqueued' in message && message.enqueued === wanted)
  }
}

/** A request that changes which message is first. */
type Move = (queue: Queue<string>, next: () => string) => Promise<unknown>

const MOVES: readonly Move[] = [
  (queue, next) => queue.enqueue(next()),
  (queue, next) => queue.enqueue(next(), { priority: 3 }),
  (queue, next) => queue.enqueue(next(), { priority: 9 }),
  (queue, next) => queue.enqueueAll([5, 0, 7].map((priority) => ({ payload: next(), priority }))),
  async (queue) => (await queue.tryReceive())?.requeue(),
  async (queue) => (await queue.tryReceive())?.release(),
  async (queue) => {
    await (await queue.tryReceive())?.requeue({ delayMs: 1 })
    await rig.pass(1)
  },
  async (queue) => (await queue.tryReceive())?.deadLetter('no'),
  (queue) => queue.deadLetters.requeueAll(),
  async (queue) => (await queue.tryReceive())?.ack(),
]

describe('a consumer that remembers where the queue began', () => {
  const random = seeded(1)
  const any = <T>(all: readonly T[]) => all[Math.floor(random() * all.length)] as T
  let queues: readonly Queue<string>[]
  let held: Delivery<string>[]
  let count: number

  beforeEach(() => {
    const name = rig.queue(rig.backend(server.url)).name
    queues = [1, 2, 3].map(() => rig.queue(rig.backend(server.url), { maxDeliveries: 1_000 }, name))
    held = []
    count = 0
  })

  const next = () => {
    count += 1
    return String(count)
  }

  /** Changes the queue at random, as other clients would. */
  async function disorder(round: number): Promise<void> {
    if (round % 20 === 0) await any(queues).enqueueAll(entries([next(), next(), next(), next(), next()]))
    await any(MOVES)(any(queues), next)
    if (round % 3 === 0) await held.splice(Math.floor(random() * held.length), 1)[0]?.release()
  }

  async function keepOrAck(delivery: Delivery<string>): Promise<void> {
    if (random() < 0.5) held.push(delivery)
    else await delivery.ack()
  }

  it('gets the first message, whatever others add in front, claim and release in the meantime', async () => {
    const rounds = scaled(100)
    for (let round = 0; round < rounds; round += 1) {
      await disorder(round)
      // A listing always reads from the true beginning.
      const [first] = await listed(any(queues))
      const delivery = await any(queues).tryReceive()
      expect([round, delivery?.id]).toEqual([round, first])
      if (delivery) await keepOrAck(delivery)
    }
    expect(count).toBeGreaterThan(rounds / 4)
  })
})

describe('the order of a batch', () => {
  it.each([128, 129, 400])(
    'of %i messages is that of its arguments, between the older and the newer messages',
    async (size) => {
      const queue = rig.queue(rig.backend(server.url))
      const other = rig.queue(rig.backend(server.url), {}, queue.name)
      const before = reversed(0, 3)
      const batch = reversed(3, size)
      const after = reversed(3 + size, 1)
      for (const id of before) await other.enqueue(id, { id })
      const enqueued = await queue.enqueueAll(entries(batch))
      expect(enqueued.map(({ id }) => id)).toEqual(batch)
      for (const id of after) await other.enqueue(id, { id })
      const expected = [...before, ...batch, ...after]
      expect(await listed(other)).toEqual(expected)
      expect(await drained(queue)).toEqual(expected)
    },
  )

  it('is that of the calls, for many batches of one tick', async () => {
    const queue = rig.queue(rig.backend(server.url))
    const ids = reversed(0, 600)
    const calls: Promise<unknown>[] = []
    for (let from = 0; from < ids.length; from += 30) {
      const some = ids.slice(from, from + 30)
      calls.push(
        from % 60 === 0 ? queue.enqueueAll(entries(some)) : Promise.all(some.map((id) => queue.enqueue(id, { id }))),
      )
    }
    await Promise.all(calls)
    expect(await drained(queue)).toEqual(ids)
  })

  it('is kept if all of its messages become due at one instant', async () => {
    const queue = rig.queue(rig.backend(server.url))
    const ids = reversed(0, 140)
    await queue.enqueueAll(ids.map((id) => ({ payload: id, id, delayMs: 400 })))
    await rig.pass(400)
    const found: string[] = []
    for (let left = ids.length; left > 0; left -= 1) {
      const delivery = await queue.receive()
      found.push(delivery?.id ?? 'nothing')
      await delivery?.ack()
    }
    expect(found).toEqual(ids)
  })
})

describe('producers whose clocks differ by minutes', () => {
  it('keep the order of their calls. A delay is wrong by as much as the clock, and no message is stuck', async () => {
    const rig = new Rig(onTestFinished)
    const queue = rig.queue(rig.backend(server.url))
    const ours: Producing = (ids) => queue.enqueueAll(entries(ids)).then(() => {})
    const [late, early] = await Promise.all([producer(queue, 10 * MINUTE_MS), producer(queue, -10 * MINUTE_MS)])
    const expected: string[] = []
    for (let round = 0; round < 12; round += 1) {
      const ids = reversed(expected.length, 1 + (round % 4))
      await [late, early, ours][round % 3]?.(ids)
      expected.push(...ids)
    }
    expect(await listed(queue)).toEqual(expected)
    expect(await drained(queue)).toEqual(expected)

    await Promise.all(
      [late, early, ours].map(async (put, index) => {
        for (let count = 0; count < 20; count += 1) await put([`p${index}-${count}-a`, `p${index}-${count}-b`])
      }),
    )
    await expectOrderOfRevisions(queue.name, await listed(queue), 120)
    await drained(queue)

    await early(['overdue'], 5 * MINUTE_MS)
    // It is due in five minutes by the producer's clock, but was due five minutes ago by ours.
    expect((await queue.receive())?.id).toBe('overdue')
  })
})

/** Checks that messages, enqueued in pairs, are in the order of their transactions. */
async function expectOrderOfRevisions(name: string, ids: readonly string[], count: number): Promise<void> {
  expect(ids).toHaveLength(count)
  // The enqueueing transaction has created the key with the payload.
  const stored = await server.gateway.list(`millrace/${name}/`)
  const revisionOf = (id: string) =>
    stored.find(({ value }) => value.includes(id) && value.length < 400)?.createRevision ?? 0
  const revisions = ids.map(revisionOf)
  expect(revisions).toEqual(revisions.toSorted((one, other) => one - other))
  expect(new Set(revisions).size).toBeGreaterThan(30)
  expect(ids.filter((id) => id.endsWith('-a')).map((id) => ids.indexOf(id))).toEqual(
    ids.filter((id) => id.endsWith('-b')).map((id) => ids.indexOf(id) - 1),
  )
}

describe('the place of a message', () => {
  it('is kept by a release, also by another process, and by the end of a lease', async () => {
    const queue = rig.queue(rig.backend(server.url))
    const other = rig.queue(rig.backend(server.url), {}, queue.name)
    await queue.enqueueAll(entries(['a', 'b', 'c']))
    const a = await queue.receive()
    const b = await other.receive()
    await queue.enqueue('d', { id: 'd' })
    await a?.requeue()
    await b?.release()
    expect(await listed(other)).toEqual(['a', 'b', 'c', 'd'])
    expect(await other.tryReceive()).toMatchObject({ id: 'a', attempt: 2 })
    expect(await queue.tryReceive()).toMatchObject({ id: 'b', attempt: 1 })
  })

  it('is decided by priority and then by commit, also after a restart of the server', async () => {
    const rig = new Rig(onTestFinished)
    const own = await rig.use(startEtcd())
    const queue = rig.queue(rig.backend(own.url))
    for (const [id, priority] of [
      ['x', 9],
      ['y', 2],
      ['z', 9],
      ['w', 2],
    ] as const) {
      await queue.enqueue(id, { id, priority })
    }
    await own.restart()
    expect(await drained(queue)).toEqual(['y', 'w', 'x', 'z'])
  })

  it('gets better as the message ages, and no later message overtakes it after that', async () => {
    const queue = rig.queue(rig.backend(server.url), { ageing: { stepMs: 1 } })
    await queue.enqueue('old', { id: 'old', priority: 50 })
    await rig.pass(100)
    await queue.enqueue('new', { id: 'new', priority: 0 })
    await queue.enqueue('low', { id: 'low', priority: 5_000 })
    expect(await drained(queue)).toEqual(['old', 'new', 'low'])
  })
})

describe('new ageing', () => {
  it('orders messages for a process that knew the old order', async () => {
    const [queue, other] = rig.pair(server.url)
    await other.enqueue('old', { id: 'old', priority: 5 })
    await (await other.tryReceive())?.release()
    await queue.configure({ ageing: { stepMs: 1 } })
    // Five steps of priority are worth five milliseconds of age.
    await rig.pass(20)
    await queue.enqueue('new', { id: 'new' })
    expect([await other.tryTake(), await other.tryTake()]).toEqual(['old', 'new'])
  })

  it.each([
    ['many', 501, 1],
    ['large', 200, 10_000],
  ])('is refused and changes nothing if too %s messages would have to move', async (_, count, size) => {
    const [queue, other] = rig.pair(server.url)
    await queue.enqueue('old', { id: 'old', priority: 5 })
    const payload = 'x'.repeat(size)
    for (let left = count; left > 0; left -= 100)
      await queue.enqueueAll(Array.from({ length: Math.min(100, left) }, () => ({ payload, priority: 9 })))
    await expect(queue.configure({ ageing: { stepMs: 1 } })).rejects.toBeInstanceOf(MillraceError)
    await rig.pass(20)
    await other.enqueue('new', { id: 'new' })
    expect([await queue.tryTake(), await other.tryTake()]).toEqual(['new', 'old'])
    expect((await other.stats()).ready).toBe(count)
  })
})
