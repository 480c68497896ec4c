/** A waiting consumer gets hints: at once from its own process, and soon from another backend. */
import type { Backend } from 'millrace'
import { describe, expect, it } from 'vitest'
import type { Hint } from '../../../src/contract/driver/driver.ts'
import { backendOn, Client, clientOn, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'
import { tick, until } from '../../support/wait.ts'
import { stepClock } from './clocks.ts'

/** Records the hints that a client gets from now on. */
function hintsOf(client: Client): Hint[] {
  const hints: Hint[] = []
  client.driver.arrivals().subscribe((hint) => hints.push(hint))
  return hints
}

/** Records hints as {@link hintsOf} does, but skips those about earlier changes. */
async function listening(client: Client): Promise<Hint[]> {
  const hints = hintsOf(client)
  await client.stats()
  await until('the first look', () => hints.length > 0)
  hints.length = 0
  return hints
}

async function pair(): Promise<{ backend: Backend; here: Client; beside: Client; elsewhere: Client }> {
  const path = freshPath()
  const backend = backendOn(path)
  const here = new Client(backend)
  await here.enqueue('first')
  await here.ack(await here.one())
  return { backend, here, beside: new Client(backend), elsewhere: clientOn(path) }
}

describe('in one process', () => {
  it('a consumer gets the message in the tick of its enqueue or the next one, without reading the file', async () => {
    const { here, beside } = await pair()
    const hints = await listening(here)
    await beside.enqueue('a')
    expect(hints).toEqual([{ kind: 'ready' }])
  })

  it('a wait ends within a few ticks of the event loop', async () => {
    const { backend } = await pair()
    const waiter = queueOn(backend)
    await waiter.stats()
    const received = waiter.receive()
    await waiter.stats()
    await queueOn(backend).enqueue('a')
    let ticks = 0
    let done = false
    void received.then(() => {
      done = true
    })
    while (!done && ticks < 50) {
      await tick()
      ticks += 1
    }
    expect(ticks).toBeLessThan(10)
    expect((await received)?.payload).toBe('a')
  })
})

describe('through another backend', () => {
  const changes: [string, (client: Client) => Promise<unknown>][] = [
    ['an enqueue', (client) => client.enqueue('a')],
    ['a delayed enqueue', (client) => client.enqueue({ id: 'a', delayMs: 60_000 })],
    ['one that will expire', (client) => client.enqueue({ id: 'a', ttlMs: 60_000 })],
    ['a resume', async (client) => client.driver.resume()],
    ['a change of the settings', async (client) => client.driver.configure({ maxDeliveries: 9 })],
  ]
  it.each(changes)('%s sends one hint', async (_, change) => {
    const { here, elsewhere } = await pair()
    const hints = await listening(here)
    await change(elsewhere)
    await until('a hint has come', () => hints.length > 0)
    expect(hints).toEqual([{ kind: 'ready' }])
  })

  const returns: [string, (client: Client) => Promise<unknown>][] = [
    ['a requeue', async (client) => client.requeue(await client.one())],
    ['a requeue with a delay', async (client) => client.requeue(await client.one(), 1_000)],
    ['a release', async (client) => client.settle({ ...(await client.one()), kind: 'release', delivered: false })],
    [
      'a dead letter that comes back',
      async (client) => {
        await client.deadLetter(await client.one())
        await client.driver.requeueDead(['a'], client.token())
      },
    ],
    ['a shorter lease', async (client) => client.driver.renew([{ ...(await client.one()), leaseMs: 500 }])],
  ]
  it.each(returns)('%s sends a hint', async (_, change) => {
    const { here, elsewhere } = await pair()
    await elsewhere.enqueue('a')
    const hints = await listening(here)
    await change(elsewhere)
    await until('a hint has come', () => hints.some(({ kind }) => kind === 'ready'))
  })

  it('claims and acks send no hint, because they wake no consumer', async () => {
    const { here, elsewhere } = await pair()
    await elsewhere.enqueue('a', 'b')
    const hints = await listening(here)
    await elsewhere.ack(await elsewhere.one())
    await elsewhere.one()
    await elsewhere.enqueue('mark')
    await until('the hint for the mark has come', () => hints.length > 0)
    expect(hints).toEqual([{ kind: 'ready' }])
  })

  it('a cancel and an outcome send hints with their ids', async () => {
    const { here, elsewhere } = await pair()
    await here.enqueue('a', 'b')
    const [a, b] = await here.claim(2)
    const hints = await listening(here)
    await elsewhere.driver.cancel('a', elsewhere.token())
    await until('the hint for the cancel has come', () => hints.some(({ kind }) => kind === 'cancel'))
    expect(hints).toContainEqual({ kind: 'cancel', id: 'a' })
    expect(await here.driver.outcome('b', true)).toEqual({ state: 'pending' })
    if (a && b) await elsewhere.ack(b)
    await until('the hint for the outcome has come', () => hints.some(({ kind }) => kind === 'outcome'))
    expect(hints).toContainEqual({ kind: 'outcome', id: 'b' })
  })

  it('hints go only to their own queue in a file with many', async () => {
    const path = freshPath()
    const backend = backendOn(path)
    const elsewhere = backendOn(path)
    const mine = ['p', 'q', 'r'].map((name) => new Client(backend, name))
    for (const client of mine) await client.enqueue('first')
    const hints = await Promise.all(mine.map(listening))
    await new Client(elsewhere, 'q').enqueue('a')
    await until('q gets a hint', () => (hints[1]?.length ?? 0) > 0)
    expect(hints).toEqual([[], [{ kind: 'ready' }], []])
  })

  it('a wait ends when the lease of another consumer expires, even if that consumer came later', async () => {
    const { backend, elsewhere } = await pair()
    const waiter = queueOn(backend)
    const received = waiter.receive()
    await waiter.stats()
    // In two transactions, the waiter could claim the message between them.
    const clock = stepClock(0)
    const claiming = [elsewhere.enqueue({ id: 'a', bytes: Buffer.from('"a"') }), elsewhere.claim(1, { leaseMs: 120 })]
    await Promise.all(claiming)
    clock[Symbol.dispose]()
    const delivery = await received
    expect(delivery?.id).toBe('a')
    expect(delivery?.attempt).toBe(2)
  })

  it('hints also come over a new connection, which counts the changes of others from the start', async () => {
    const { backend, here, beside, elsewhere } = await pair()
    const first = await listening(here)
    await elsewhere.enqueue('a')
    await until('the first hint has come', () => first.length > 0)
    // The backend closes the connection with its last driver.
    await Promise.all([here.driver.close(), beside.driver.close()])
    const again = new Client(backend)
    const hints = hintsOf(again)
    await again.stats()
    hints.length = 0
    await elsewhere.enqueue('b')
    await until('the second hint has come', () => hints.some(({ kind }) => kind === 'ready'))
  })
})
