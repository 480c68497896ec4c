import type { RedisOptions } from 'ioredis'
import { until } from '../wait.ts'
import { untilFollowing, withoutLag } from './redis-replica.ts'
import { type RedisServer, startRedis } from './redis-server.ts'

const HOST = '127.0.0.1'
const NAME = 'millrace'

/**
 * Makes sentinels faster. By default they ask for the state every 10 s and greet each other every 2 s. They also do
 * nothing for 30 s after a delay of their own, which is common on a busy machine.
 */
const PACE = { 'info-period': 500, 'publish-period': 200, 'ask-period': 100, 'tilt-period': 1_000 }

/** No stall of the machine reaches these limits. */
const PATIENT = { 'down-after-milliseconds': 600_000, 'failover-timeout': 600_000 }
/**
 * For a test that waits for a limit. A sentinel may connect to a new master only after a second. With less patience it would take
 * that one for dead too. After a failed failover, the next begins after twice the timeout.
 */
const IMPATIENT = { 'down-after-milliseconds': 1_500, 'failover-timeout': 2_000 }

export interface RedisSentinelOptions {
  /** The number of sentinels. Most of them must agree that the master is down. Default 1. */
  readonly sentinels?: number
  /** How long the master may be silent before a sentinel counts it as dead. Default: so long that no stall causes a failover. */
  readonly downAfterMs?: number
  /** Both servers keep their data and their role through a restart. */
  readonly appendOnly?: boolean
}

/** A master with a replica, watched by sentinels. */
export interface RedisSentinel {
  /** For ioredis: `new Redis(sentinel.options)`. */
  readonly options: RedisOptions
  readonly sentinels: readonly RedisServer[]
  /** The server that is the master since the last failover. */
  readonly master: RedisServer
  /** The other one: the replica, or the master that died. */
  readonly replica: RedisServer
  /** Kills or freezes the master. Fulfils when the replica is the new master, and all sentinels know it. */
  failover(how?: 'kill' | 'freeze'): Promise<void>
  /**
   * Asks a sentinel for a failover. Fulfils when the former master is a replica in touch with the new one.
   *
   * A sentinel also promotes a replica that lags, which loses writes. So this replica has all writes from before the announcement.
   */
  switchOver(leader: RedisServer): Promise<void>
  /** Makes the replica refuse its promotion, so that a failover begins and fails. */
  refusePromotion(): Promise<void>
  /** Fulfils when the replica is promoted, for instance after `beginFailover`. */
  promoted(): Promise<void>
  /** Starts the server that died. Fulfils when it is a replica in touch with the master. */
  rejoin(): Promise<void>
  /** Fulfils when the former master is a replica in touch with the master, for instance after the test has thawed it. */
  rejoined(): Promise<void>
  stop(): Promise<void>
}

/** Starts a master, a replica and sentinels. Fulfils when they know of each other, so that a failover can come. */
export async function startSentinel(options: RedisSentinelOptions = {}): Promise<RedisSentinel> {
  const { sentinels: count = 1, appendOnly = false } = options
  const started: RedisServer[] = []
  const stop = async () => {
    await Promise.all(started.map((server) => server.stop()))
  }
  const start = async (...args: Parameters<typeof startRedis>) => {
    const server = await startRedis(...args)
    started.push(server)
    return server
  }
  try {
    // By default the master waits 5 s for more replicas before it sends its data.
    const shared = { args: ['--repl-diskless-sync-delay', '0'], appendOnly }
    // A sentinel makes each server write its new role into its configuration file, if it has one.
    const first = await start({ ...shared, ...(appendOnly && { config: '' }) })
    const master = [HOST, String(first.port)]
    const second = await start(
      appendOnly
        ? { ...shared, config: `replicaof ${master.join(' ')}\n` }
        : { args: [...shared.args, '--replicaof', ...master] },
    )
    // The sentinels start after the replica, so that they find it with their first request.
    await untilFollowing(second, first)
    const config = configFor(first, options)
    const sentinels = await Promise.all(Array.from({ length: count }, () => start({ config, args: ['--sentinel'] })))
    await Promise.all(sentinels.map(hurry))
    await until('the sentinels know of all', () => allSee(sentinels))
    return watched(first, second, sentinels, stop)
  } catch (error) {
    await stop()
    throw error
  }
}

/**
 * Keeps these sentinels from undoing the failover of another one, until `hurry`. A sentinel demotes a promoted replica again if no
 * leader has announced it within four periods of greetings. The leader would then wait for that replica for ever.
 */
export async function holdBack(sentinels: readonly RedisServer[]): Promise<void> {
  await Promise.all(sentinels.map((sentinel) => setPace(sentinel, { 'publish-period': 60_000 })))
}

/** Asks a sentinel for a failover until it agrees. A sentinel refuses while its picture of the replica is out of date. */
export function beginFailover(leader: RedisServer): Promise<void> {
  const agrees = async () => (await leader.command('SENTINEL', 'FAILOVER', NAME).catch(() => {})) === 'OK'
  return until('the failover begins', agrees)
}

/** A sentinel announces its failover at its next tick, when it leaves the first state. */
async function announceFailover(leader: RedisServer): Promise<void> {
  await beginFailover(leader)
  await until('the failover is announced', async () => (await stateOf(leader))?.['failover-state'] !== 'wait_start')
}

function watched(
  first: RedisServer,
  second: RedisServer,
  sentinels: readonly RedisServer[],
  stop: () => Promise<void>,
): RedisSentinel {
  let master = first
  let replica = second
  const promoted = async () => {
    await until('the replica is promoted', () => isMaster(replica, sentinels))
    const demoted = master
    master = replica
    replica = demoted
  }
  const setLimits = (limits: Partial<typeof PATIENT>) =>
    Promise.all(
      sentinels.map((sentinel) => sentinel.command('SENTINEL', 'SET', NAME, ...Object.entries(limits).flat())),
    )
  const rejoined = async () => {
    await untilFollowing(replica, master)
    await until('the sentinels know of all', () => allSee(sentinels))
  }
  return {
    options: {
      sentinels: sentinels.map(({ port }) => ({ host: HOST, port })),
      name: NAME,
      // For the clients of the tests. The defaults give up on a sentinel for seconds.
      sentinelRetryStrategy: () => 100,
      retryStrategy: () => 100,
    },
    sentinels,
    get master() {
      return master
    },
    get replica() {
      return replica
    },
    promoted,
    failover: async (how = 'kill') => {
      await master[how]()
      await setLimits(IMPATIENT)
      await promoted()
      await setLimits(PATIENT)
    },
    switchOver: async (leader) => {
      const others = sentinels.filter((sentinel) => sentinel !== leader)
      await holdBack(others)
      await withoutLag(replica, master, () => announceFailover(leader))
      await promoted()
      await Promise.all(others.map(hurry))
      await rejoined()
    },
    refusePromotion: async () => {
      await replica.command('ACL', 'SETUSER', 'default', '-slaveof', '-replicaof')
      await setLimits({ 'failover-timeout': IMPATIENT['failover-timeout'] })
    },
    rejoin: async () => {
      await replica.restart()
      await rejoined()
    },
    rejoined,
    stop,
  }
}

function configFor(master: RedisServer, options: RedisSentinelOptions): string {
  const { sentinels = 1, downAfterMs = PATIENT['down-after-milliseconds'] } = options
  return [
    `sentinel monitor ${NAME} ${HOST} ${master.port} ${Math.floor(sentinels / 2) + 1}`,
    `sentinel down-after-milliseconds ${NAME} ${downAfterMs}`,
    `sentinel failover-timeout ${NAME} ${PATIENT['failover-timeout']}`,
    '',
  ].join('\n')
}

function hurry(sentinel: RedisServer): Promise<void> {
  return setPace(sentinel, PACE)
}

async function setPace(sentinel: RedisServer, pace: Partial<typeof PACE>): Promise<void> {
  // Redis 6 rejects this. Its sentinels then take some seconds more.
  await sentinel.command('SENTINEL', 'DEBUG', ...Object.entries(pace).flat()).catch(() => {})
}

async function isMaster(server: RedisServer, sentinels: readonly RedisServer[]): Promise<boolean> {
  const info = String(await server.command('INFO', 'replication').catch(() => ''))
  if (!info.includes('role:master')) return false
  const states = await Promise.all(sentinels.filter(({ running }) => running).map(stateOf))
  // Sentinels name the new master before the failover is complete. A master that rejoins too early would stay a master.
  return states.every((state) => state?.['port'] === String(server.port) && state['flags'] === 'master')
}

async function stateOf(sentinel: RedisServer): Promise<Record<string, string> | undefined> {
  return fieldsOf([await sentinel.command('SENTINEL', 'MASTER', NAME).catch(() => [])])[0]
}

/** Returns whether every sentinel knows the others, and considers the replica fit for promotion. */
async function allSee(sentinels: readonly RedisServer[]): Promise<boolean> {
  const seen = await Promise.all(
    sentinels.map(async (sentinel) => {
      const state = await stateOf(sentinel)
      const replicas = fieldsOf((await sentinel.command('SENTINEL', 'REPLICAS', NAME).catch(() => [])) as unknown[])
      const fit = replicas.some((fields) => fields['flags'] === 'slave' && fields['master-link-status'] === 'ok')
      return fit && state?.['flags'] === 'master' && state['num-other-sentinels'] === String(sentinels.length - 1)
    }),
  )
  return seen.every(Boolean)
}

/** Sentinels answer with names and values in turn. */
function fieldsOf(replies: readonly unknown[]): Record<string, string>[] {
  return replies.map((reply) => {
    const flat = reply as string[]
    const pairs = flat.flatMap((name, index): [string, string][] => (index % 2 ? [] : [[name, flat[index + 1] ?? '']]))
    return Object.fromEntries(pairs)
  })
}
