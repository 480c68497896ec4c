/** A network that cuts, delays or swallows data, while queues are at work. */

import pg from 'pg'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { Database } from '../../../src/sources/postgres/connection/database.ts'
import { Target } from '../../../src/sources/postgres/connection/target.ts'
import { HandClock } from '../../support/hand-clock.ts'
import { expectStats } from '../../support/queues.ts'
import { postgresUrl, startPostgres } from '../../support/servers/postgres/server.ts'
import { startRelay } from '../../support/servers/relay.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { POSTGRES } from '../../support/sources/postgres/operating/outage-store.ts'
import { expectToWork, Rig } from '../../support/sources/postgres/operating/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import { describeNetworkOutages } from './network.real-time.ts'

ignoreStalls()

const server = await startPostgres()
afterAll(() => server.stop())

describeNetworkOutages(POSTGRES, server)

it('loses and doubles nothing when answers are cut off while two clients work', async () => {
  const rig = new Rig(onTestFinished)
  let [writes, cuts] = [0, 0]
  const network = await rig.use(
    startTcpProxy(server.port, () => {
      let isDoomed = false
      return {
        requests: (chunk) => {
          isDoomed ||= /\.store\(|COMMIT; SELECT/.test(chunk.toString('latin1')) && ++writes % 4 === 0 && cuts < 12
        },
        replies: (chunk) => {
          if (isDoomed) cuts += 1
          return { passed: isDoomed ? [] : [chunk], cut: isDoomed }
        },
      }
    }),
  )
  await expectToWork(rig.client(postgresUrl(network)), rig.client(postgresUrl(network)))
  expect(cuts).toBeGreaterThan(2)
})

it.each([
  ['small', '2s', 0],
  ['large', '4s', 1_000_000],
])(
  'a client that freezes in a %s call under the lock only delays the others, and gets %s next',
  async (_, limit, bytes) => {
    const rig = new Rig(onTestFinished)
    const queue = rig.client(server.url)
    await queue.enqueue('a')
    const clock = new HandClock()
    const target = new Target(pg, server.url, 'target', clock)
    const frozen = new Database(target, target, rig.schema, expect.fail)
    onTestFinished(() => frozen.close())
    const holding = frozen.transaction(async (session) => {
      clock.advance(2_000)
      await session.selectLocked('find_receipt', JSON.stringify({ queue: queue.name }).padEnd(bytes))
      await queue.enqueue('b')
    })
    await expect(holding).rejects.toThrow('idle-in-transaction timeout')
    await expectStats(queue, { ready: 2 })
    expect(await frozen.transaction((session) => session.query('SHOW idle_in_transaction_session_timeout'))).toEqual([
      limit,
    ])
  },
)

it('the search for a lost answer has freed the lock when its result arrives', async () => {
  const rig = new Rig(onTestFinished)
  const locks: unknown[][] = []
  let losesAnswer = false
  const pool = rig.pool({ connectionString: server.url }).on('connect', (client) => {
    const query = client.query.bind(client)
    client.query = async (statement) => {
      const answer = await query(statement)
      if (/[.]find_receipt[(]/.test(statement.text)) {
        losesAnswer = false
        locks.push(
          await server.query(`SELECT FROM pg_locks WHERE locktype = 'advisory' AND pid = $1`, [client.processID]),
        )
      }
      if (losesAnswer && /^CALL/.test(statement.text)) throw new Error('Connection terminated unexpectedly')
      return answer
    }
  })
  const queue = rig.client(pool)
  await queue.enqueue('a')
  losesAnswer = true
  expect(await queue.enqueue('b', { id: 'b' })).toMatchObject({ status: 'enqueued' })
  expect(locks).toEqual([[]])
})

it('a loop of receive() opens one connection for hints', async () => {
  const rig = new Rig(onTestFinished)
  const relay = await rig.use(startRelay(server.port))
  const queue = rig.queue(rig.backend(server.url, { listenUrl: postgresUrl(relay) }))
  // The first call creates the schema, which may take longer than a short `receive` waits.
  await queue.stats()
  for (const _ of [1, 2, 3]) await queue.receive({ timeoutMs: 20 })
  await until('it listens', () => relay.subscribers === 1)
  expect(relay.made).toBe(1)
})
