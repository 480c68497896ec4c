import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import type { Ageing, Paged } from '../../../src/contract/driver/driver.ts'
import { conserved } from '../../../src/testing/conserved.ts'
import { scaled } from '../../support/scale.ts'
import { infoOf, numberIn } from '../../support/servers/redis-info.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { message } from '../../support/sources/memory/harness.ts'
import {
  backendOn,
  Client,
  endLeases,
  freshServer,
  inspect,
  queueOn,
  skipBeside,
} from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const HOUR_MS = 3_600_000
/** The most messages of one sweep. */
const SWEEP_LIMIT = 256

function names(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `m${index}`)
}

/** Enqueues in batches, so that messages differ in their time of arrival. */
async function fill(
  queue: Client,
  ids: readonly string[],
  priorityOf: (index: number) => number = () => 0,
): Promise<void> {
  for (let from = 0; from < ids.length; from += 1_000) {
    const batch = ids.slice(from, from + 1_000)
    await queue.enqueue(...batch.map((id, index) => ({ id, priority: priorityOf(from + index) })))
  }
}

async function pages<T>(page: (after?: string) => PromiseLike<Paged<T>>, between: () => unknown): Promise<T[]> {
  const found: T[] = []
  for (let after: string | undefined; ;) {
    const { items, next } = await page(after)
    found.push(...items)
    if (next === undefined) return found
    after = next
    await between()
  }
}

describe('a listing of two thousand messages', () => {
  it('is complete, in order and without repeats', async () => {
    const queue = new Client(backendOn(server.url))
    const ids = names(2_000)
    await fill(queue, ids)
    const shown: string[] = []
    const reader = queueOn(backendOn(server.url), {}, queue.name)
    for await (const { id } of reader.peek({ state: 'ready' })) shown.push(id)
    expect(shown).toEqual(ids)
  })

  it('misses and repeats no message that stays, while others leave and arrive', async () => {
    const queue = new Client(backendOn(server.url))
    const ids = names(2_000)
    await fill(queue, ids)
    const gone = new Set<string>()
    const shown = await pages(
      (after) => queue.driver.list('ready', { limit: 97, ...(after !== undefined && { after }) }),
      async () => {
        const claims = await queue.claim(30)
        for (const { id } of claims) gone.add(id)
        await queue.ack(...claims)
        // Also cancels the message at the cursor, and one behind it.
        for (const id of [`m${gone.size * 3}`, `m${1_999 - gone.size}`])
          if ((await queue.driver.cancel(id, queue.token())) === 'cancelled') gone.add(id)
      },
    )
    const listed = shown.map(({ id }) => id)
    expect(new Set(listed).size).toBe(listed.length)
    expect(listed).toEqual(ids.filter((id) => listed.includes(id)))
    const stayed = ids.filter((id) => !gone.has(id))
    const seen = new Set(listed)
    expect(stayed.filter((id) => !seen.has(id))).toEqual([])
    expect(gone.size).toBeGreaterThan(400)
  })

  it('of dead letters misses and repeats nothing either', async () => {
    const queue = new Client(backendOn(server.url))
    const ids = names(2_000)
    await fill(queue, ids)
    for (let left = 2_000; left > 0; left -= 500) await queue.deadLetter(...(await queue.claim(500)))
    const all = await pages(
      (after) => queue.driver.deadLetters({ limit: 499, ...(after !== undefined && { after }) }),
      () => undefined,
    )
    expect(all.map(({ id }) => id)).toEqual(ids)
    const gone = new Set<string>()
    let page = 0
    const shown = await pages(
      (after) => queue.driver.deadLetters({ limit: 100, ...(after !== undefined && { after }) }),
      async () => {
        page += 1
        const chosen = [`m${100 * page - 1}`, `m${100 * page}`, `m${1_999 - page}`, `m${page}`]
        const purged = await queue.driver.purgeDead(chosen, queue.token())
        for (const [index, id] of chosen.entries()) if (purged[index]) gone.add(id)
      },
    )
    const seen = shown.map(({ id }) => id)
    expect(new Set(seen).size).toBe(seen.length)
    const known = new Set(seen)
    expect(ids.filter((id) => !gone.has(id) && !known.has(id))).toEqual([])
    expect(seen).toEqual(ids.filter((id) => known.has(id)))
  })
})

/** Checks that the ready messages are listed in the order of this ageing. Returns their ids. */
async function expectOrder(queue: Client, ageing: Ageing | null): Promise<string[]> {
  const shown = await pages(
    (after) => queue.driver.list('ready', { limit: 1_000, ...(after !== undefined && { after }) }),
    () => undefined,
  )
  const placeOf = ({ priority, enqueuedAt }: (typeof shown)[number]) =>
    ageing === null ? priority : enqueuedAt + priority * ageing.stepMs
  const numberOf = ({ id }: (typeof shown)[number]) => Number(id.slice(1))
  const expected = shown.toSorted((one, other) => placeOf(one) - placeOf(other) || numberOf(one) - numberOf(other))
  expect(shown.map(({ id }) => id)).toEqual(expected.map(({ id }) => id))
  return shown.map(({ id }) => id)
}

describe('a change of the ageing with five thousand ready messages', () => {
  const AGEING = { stepMs: 3, cap: 65_535 }

  it('loses and repeats none while consumers claim, and the new order is right', async () => {
    const queue = new Client(backendOn(server.url))
    const redis = inspect(server)
    const rivals = [1, 2, 3].map(() => new Client(backendOn(server.url), queue.name))
    const ids = names(5_000)
    await fill(queue, ids, (index) => index % 5)
    const changing = { on: true }
    const taken: string[] = []
    const claiming = rivals.map(async (rival) => {
      while (changing.on) {
        const claims = await rival.claim(3)
        taken.push(...claims.map(({ id }) => id))
        await rival.ack(...claims)
      }
    })
    for (const ageing of [AGEING, null, { stepMs: HOUR_MS, cap: 2 }, AGEING]) await queue.driver.configure({ ageing })
    changing.on = false
    await Promise.all(claiming)
    expect(taken.length).toBeGreaterThan(0)
    const left = await expectOrder(queue, AGEING)
    expect([...left, ...taken].toSorted()).toEqual(ids.toSorted())
    expect(conserved(await queue.stats())).toBe(true)
    expect(await queue.drain(500)).toEqual(left)
    expect(
      await redis.exists(...['ready', 'arrivals', 'claimed'].map((each) => `millrace:{${queue.name}}:${each}`)),
    ).toBe(0)
  })

  it('is refused and changes nothing if it would block the server for long', async () => {
    const queue = new Client(backendOn(server.url))
    const ids = names(20_001)
    for (let from = 0; from < ids.length; from += 10_000) await queue.enqueue(...ids.slice(from, from + 10_000))
    await expect(queue.driver.configure({ ageing: AGEING, maxDeliveries: 9 })).rejects.toMatchObject({
      name: 'UnsupportedError',
      feature: 'ageing',
    })
    expect(await queue.driver.settings({})).toMatchObject({ ageing: null, maxDeliveries: 25 })
    expect((await queue.claim(2)).map(({ id }) => id)).toEqual(['m0', 'm1'])
    await queue.driver.configure({ ageing: AGEING })
  })
})

/** Lets `count` leases end at once, and sweeps them. Returns the commands of one sweep, on average. */
async function commandsOfSweep(count: number): Promise<number> {
  const server = await freshServer()
  const redis = inspect(server)
  const queue = new Client(backendOn(server.url), 'q')
  await fill(queue, names(count))
  for (let left = count; left > 0;) left -= (await queue.claim(1_000, { leaseMs: HOUR_MS })).length
  // If the test waited for short leases, its own claims would sweep the first ones.
  await endLeases(server, 'q')
  const sweeps = count / SWEEP_LIMIT
  const before = infoOf(await redis.info())
  for (let sweep = 0; sweep < sweeps; sweep += 1)
    expect((await queue.driver.sweep(SWEEP_LIMIT)).moved).toBe(SWEEP_LIMIT)
  const after = infoOf(await redis.info())
  expect(await redis.info('commandstats')).not.toMatch(/cmdstat_(hgetall|keys|smembers|hvals|sort):/)
  const stats = await queue.stats()
  expect(stats).toMatchObject({ claimed: 0, ready: count })
  expect(conserved(stats)).toBe(true)
  const commands = numberIn(after, 'total_commands_processed') - numberIn(before, 'total_commands_processed')
  return commands / sweeps
}

describe('large numbers', () => {
  it('of repeated requests get their first answers, and the server does not fall silent over them', async () => {
    const { driver } = new Client(backendOn((await freshServer()).url))
    const enqueueAll = () =>
      Promise.all(
        names(15_000).map((id, index) => driver.enqueue([message({ id })], { session: 's', seq: index + 1, floor: 1 })),
      )
    const first = await enqueueAll()
    expect(await enqueueAll()).toEqual(first)
  })

  // One command can read a whole set. This count would not show that.
  it('of expired claims return in steps that take as many commands as those of a small number', async () => {
    const few = await commandsOfSweep(10 * SWEEP_LIMIT)
    expect(await commandsOfSweep(scaled(200) * SWEEP_LIMIT)).toBeLessThan(1.1 * few)
  })

  it('of delayed messages, one for each millisecond, cost an idle consumer few commands', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    const queue = new Client(backendOn(server.url), 'q')
    for (let from = 0; from < scaled(20_000); from += 10_000) {
      await queue.enqueue(
        ...Array.from({ length: 10_000 }, (_, index) => ({ id: `m${from + index}`, delayMs: HOUR_MS + from + index })),
      )
    }
    const consumer = queueOn(backendOn(server.url), {}, 'q')
    const subscription = consumer.source().subscribe()
    onTestFinished(() => subscription.unsubscribe())
    await until('it listens', async () => ((await redis.pubsub('CHANNELS', '*')) as string[]).length > 0)
    await redis.config('RESETSTAT')
    await skipBeside(server, 5_000)
    const calls = /cmdstat_evalsha:calls=(\d+)/.exec(await redis.info('commandstats'))?.[1] ?? 0
    expect(Number(calls)).toBeLessThan(12)
  })
})

describe('a client', () => {
  it('does not make an overload worse by repeating requests: a thousand queues at one moment', async () => {
    const fresh = await freshServer()
    const backend = backendOn(fresh.url)
    const queues = Array.from({ length: 1_000 }, () => queueOn(backend))
    const payloads = await Promise.all(
      queues.map(async (queue, index) => {
        await queue.enqueue(`${index}`)
        const delivery = await queue.receive()
        await delivery?.ack()
        return delivery?.payload
      }),
    )
    expect(payloads).toEqual(queues.map((_, index) => `${index}`))
    const calls = /cmdstat_evalsha:calls=(\d+)/.exec(await inspect(fresh).info('commandstats'))?.[1]
    expect(Number(calls)).toBeLessThan(6_000)
  })
})

describe('a server that has lost the settings of a queue, and refuses to take them again', () => {
  it('makes the call reject with that refusal', async () => {
    const fresh = await freshServer()
    const queue = queueOn(backendOn(fresh.url), { ageing: { stepMs: 5 } }, 'q')
    for (const _ of [1, 2, 3]) await queue.enqueueAll(new Array(7_000).fill({ payload: 'a' }))
    await inspect(fresh).del('millrace:{q}:queue')
    await expect(queue.enqueue('b')).rejects.toMatchObject({ name: 'UnsupportedError', feature: 'ageing' })
  })
})
