/** The promises that a source keeps on each real broker. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import { BackendError, collect, consume, mergeMap, pipe } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { brokerConformance } from 'millrace/testing'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { REAL_CLOCK } from '../../src/contract/runtime/clock.ts'
import { numbers, type Rig, type RigQueue } from '../support/broker/rigs/rig.ts'
import { Child } from '../support/child.ts'
import { FROM_SOURCES } from '../support/entry-files.ts'
import { scaled } from '../support/scale.ts'
import type { BrokerServer } from '../support/servers/brokers.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { gate, until } from '../support/wait.ts'
import { expectNoLostDelivery, INTERRUPTIONS, MESSAGES } from './interruptions.ts'
import { sendOdd } from './rigs/odd-messages.ts'

export const SHORT_LEASE_MS = 3_000
/** No test lasts as long, so a claim that is left never comes back. */
export const LONG_LEASE_MS = 600_000
const WORKER = fileURLToPath(new URL('children/worker.ts', import.meta.url))

type Filled = (name: string, count: number, leaseMs?: number) => Promise<RigQueue>

/** For tests that block the event loop. `ignoreStalls()` would hide the block from the adapter, so they get the real clock. */
export function describeBlocked(title: string, body: () => void): void {
  const real = { now: REAL_CLOCK.now, setTimeout }
  function use({ now, setTimeout }: typeof real): void {
    REAL_CLOCK.now = now
    globalThis.setTimeout = setTimeout
  }
  describe(title, () => {
    beforeAll(() => {
      const steady = { now: REAL_CLOCK.now, setTimeout }
      use(real)
      return () => use(steady)
    })
    body()
  })
}

export async function startForFile(rig: Rig): Promise<{ server: BrokerServer; filled: Filled }> {
  ignoreStalls()
  const server = await rig.start()
  afterAll(() => server.stop())
  const filled: Filled = async (name, count, leaseMs = LONG_LEASE_MS) => {
    const queue = await rig.open(server.port, name, leaseMs)
    onTestFinished(() => queue.close())
    await queue.send(numbers(count))
    return queue
  }
  return { server, filled }
}

/** `kinds` are the first words of the names of queues, by which a rig chooses their type. */
export async function keepsPromises(
  rig: Rig,
  kinds = ['plain'],
  stops = 20,
): Promise<{ filled: Filled; port: number }> {
  const { server, filled } = await startForFile(rig)

  for (const kind of kinds) {
    brokerConformance({
      name: `${rig.name}, ${kind}`,
      describe: (title, body) => (title.endsWith('blocked') ? describeBlocked : describe)(title, body),
      it: it.concurrent,
      leaseMs: SHORT_LEASE_MS,
      server: { port: server.port },
      oddMessages: true,
      blockMs: 3_000,
      async open(leaseMs, port = server.port) {
        const name = `${kind}-${randomUUID()}`
        const queue = await rig.open(port, name, leaseMs)
        return {
          ...queue,
          send: (body) => queue.send([body]),
          sendOdd: (message) => sendOdd(queue, port, name, message),
        }
      },
    })
  }

  it.each(kinds)(
    'stops at random instants leave no claim in a %s queue, and each message is done once',
    async (kind) => {
      const instants = await fc.sample(fc.noBias(fc.nat(30)), { seed: 1, numRuns: scaled(stops) })
      const count = 25 * instants.length
      const queue = await filled(`${kind}-stops`, count)
      const done: number[] = []
      let released = 0
      for (const [round, ms] of instants.entries()) {
        const firstDone = gate()
        const source = brokerSource<number>('stops', queue.broker, { leaseMs: LONG_LEASE_MS, maxDeliveries: 1 })
        const working = consume(
          source,
          ({ payload, signal }) =>
            sleep(payload % 12, payload, { signal }).then(() => {
              done.push(payload)
              firstDone.open()
            }),
          { concurrency: 6 },
        )
        // A slow broker delivers nothing within these instants. So some instants count from the first result.
        if (round % 4 === 0 && done.length < count / 2) await firstDone.promise
        await sleep(ms)
        released += (await source.stop()).released
        expect(await working).toMatchObject({ abandoned: 0, deadLettered: 0 })
      }
      expect(done.length * released).toBeGreaterThan(0)
      await expect.poll(queue.left).toBe(count - done.length)
      await finish(queue, count, done, LONG_LEASE_MS)
      expect(done).toHaveLength(count)
    },
  )

  outlastsCrashes(rig, server, filled)

  it.concurrent.for(INTERRUPTIONS)('loses no delivery of a staged message to $name', async (interruption, context) => {
    const queue = await rig.open(server.port, `${kinds.at(-1)}-${randomUUID()}`, LONG_LEASE_MS)
    context.onTestFinished(() => queue.close())
    await queue.send(numbers(MESSAGES))
    await expectNoLostDelivery(brokerSource('staged', queue.broker, { leaseMs: LONG_LEASE_MS }), interruption)
  })

  it('passes headers on', async () => {
    const source = brokerSource('headers', (await filled('headers', 1)).broker, { until: 'empty' })
    expect(
      await collect(
        pipe(
          source,
          mergeMap(({ headers }) => headers['from'], 2),
        ),
      ),
    ).toEqual(['test'])
  })

  it('ends with a BackendError if the queue does not exist', async () => {
    const { missing } = await filled('other', 0)
    await expect(consume(brokerSource('missing', missing), () => {})).rejects.toThrow(BackendError)
  })

  return { filled, port: server.port }
}

/** These tests allow a second delivery, so their leases may end at any time. */
export function outlastsCrashes(rig: Rig, server: BrokerServer, filled: Filled): void {
  it('loses no message when a worker is killed', async () => {
    const queue = await filled('kill', 60, SHORT_LEASE_MS)
    const args = [rig.name, `${server.port}`, 'kill', `${SHORT_LEASE_MS}`]
    const worker = new Child<number | 'hangs'>(WORKER, args, [process.execPath, FROM_SOURCES])
    await worker.hear((said) => said === 'hangs')
    await worker.kill()
    await finish(
      queue,
      60,
      worker.said.filter((said) => said !== 'hangs'),
      SHORT_LEASE_MS,
    )
  })

  it('goes on after a restart of the server, and loses no message', async () => {
    const queue = await filled('restart', 200, SHORT_LEASE_MS)
    const restarted = gate()
    let begun = 0
    await finish(queue, 200, [], SHORT_LEASE_MS, async () => {
      begun += 1
      if (begun === 50) void server.restart().then(restarted.open, restarted.fail)
      // These handlers ack with the receipts of the old server.
      await (begun > 46 && begun <= 50 ? restarted.promise : sleep(2))
    })
  })
}

/** Works until each message is done and the broker has none left. */
async function finish(
  queue: RigQueue,
  count: number,
  done: number[],
  leaseMs: number,
  work = async () => {},
): Promise<void> {
  const source = brokerSource<number>('rest', queue.broker, { leaseMs })
  const working = consume(source, ({ payload }) => work().then(() => done.push(payload)), { concurrency: 10 })
  const isDone = async () => new Set(done).size === count && (await queue.left()) === 0
  await Promise.race([working, until('all messages are done', isDone)])
  await source.stop()
  expect(new Set(done.map(String))).toEqual(new Set(numbers(count)))
}

/** For a broker with dead letters. */
export function givesUp(filled: Filled): void {
  it('makes a dead letter of a failure in delivery number maxDeliveries', async () => {
    const queue = await filled('dead', 1)
    const source = brokerSource('dead', queue.broker, { until: 'empty', maxDeliveries: 4 })
    expect(await consume(source, ({ requeue }) => requeue())).toMatchObject({ requeued: 3, deadLettered: 1 })
    expect(await queue.left()).toBe(0)
  })
}
