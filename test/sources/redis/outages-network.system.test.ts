import { afterAll, describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/events.js'
import { expectStats } from '../../support/queues.js'
import { within } from '../../support/real-time.js'
import { startRedis } from '../../support/servers/redis-server.js'
import { startRelay } from '../../support/servers/relay.js'
import { connects } from '../../support/traffic.js'
import { until } from '../../support/wait.js'
import { describeNetworkOutages, expectWorkDespiteRefusals } from '../outages/network.system.js'
import { REDIS } from './outage-store.js'
import { Rig, startLiar, urlOf } from './rig.js'

const server = await startRedis()
afterAll(() => server.stop())

describeNetworkOutages(REDIS, server)

describe.concurrent('a half-open connection', () => {
  it('for hints is found and replaced, the queue is read again, and a poll finds the messages until then', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const relay = await rig.use(startRelay(server.port))
    const backend = rig.backend(urlOf(relay))
    const queue = rig.queue(backend)
    const producer = rig.queue(rig.backend(server.url), {}, queue.name)
    const source = queue.source()
    const events = eventsOf(source)
    const seen = new Map<string, number>()
    source.subscribe((delivery) => {
      seen.set(delivery.id, performance.now())
      void delivery.ack()
    })
    const latency = async (id: string, withinMs: number) => {
      const sentAt = performance.now()
      await producer.enqueue(id, { id })
      await within(withinMs, `${id} has come`, () => seen.has(id))
      return (seen.get(id) ?? 0) - sentAt
    }
    await until('it listens', () => relay.subscribers === 1)
    await latency('first', 2_500)
    // Hints announce these, not the poll. It comes every 2 s, so it can find at most one of three in a row.
    const heard = [await latency('h1', 2_500), await latency('h2', 2_500), await latency('h3', 2_500)]
    expect(Math.min(...heard)).toBeLessThan(500)
    const made = relay.made
    expect(relay.deafen(({ subscribes }) => subscribes)).toBe(1)
    // The poll finds it, long before the silence of the connection is noticed.
    await latency('unheard', 3_500)
    await within(14_000, 'it has noticed', () => events.some(({ type }) => type === 'reconnected'))
    expect(relay.made - made).toBeLessThanOrEqual(2)
    await until('it listens again', () => relay.subscribers === 1)
    const again = [await latency('a1', 2_500), await latency('a2', 2_500), await latency('a3', 2_500)]
    expect(Math.min(...again)).toBeLessThan(500)
    expect(connects(events)).toEqual(['reconnecting', 'reconnected'])
    await source.stop()
    await expectStats(producer, { ackedTotal: 8, ready: 0, claimed: 0 })
  })
})

/** Error replies of servers that are unavailable. */
const REFUSALS = [
  'LOADING Redis is loading the dataset in memory',
  "READONLY You can't write against a read only replica. script: 4b5e, on @user_script:1.",
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
  "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
  'CLUSTERDOWN The cluster is down',
  'TRYAGAIN Multiple keys request during rehashing of slot',
  'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.',
  'NOREPLICAS Not enough good replicas to write.',
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk.",
]

async function workedThrough(rig: Rig, refusal: string): Promise<void> {
  const liar = await rig.use(startLiar(server.port))
  await expectWorkDespiteRefusals(rig.queue(rig.backend(liar.url)), (times) => {
    liar.lie(`-${refusal}`, times)
    return liar
  })
}

describe.concurrent('a server that is unavailable for a while', () => {
  it.for(REFUSALS)('gets the request again after %s', async (refusal, { onTestFinished }) => {
    await workedThrough(new Rig(onTestFinished), refusal)
  })

  it('gets the request again, also if version 6.2 reports the error of a command in a script', async ({
    onTestFinished,
  }) => {
    const refusal =
      'ERR Error running script (call to f_0123456789abcdef): @user_script:1: @user_script: 1: ' +
      "-READONLY You can't write against a read only replica. "
    await workedThrough(new Rig(onTestFinished), refusal)
  })
})
