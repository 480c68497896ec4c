/**
 * Subscribes to the events of the Redis sentinels, so that `Connection` sends no request to a master during a failover.
 *
 *     steady ──a sentinel leads a failover──▶ failing over ──it promotes a replica, or gives up──▶ steady
 *
 * After `SENTINEL FAILOVER`, the old master accepts writes for about ten seconds, and all of them are lost. The event
 * that clients usually wait for, `+switch-master`, is too late: it arrives about a second after the replica has stopped
 * replicating. Only `+elected-leader` arrives early enough, so requests pause from that event on.
 *
 * If the connection to a sentinel is lost, the next request reconnects it. There is no timer for that, so that an idle
 * process can exit.
 */
import type { RedisOptions, SentinelAddress } from 'ioredis'
import { Subject } from 'rxjs'
import { type Clock, sleep } from '../../../contract/runtime/clock.ts'
import { hangUp, type RedisClient } from '../client.ts'
import { isReplyError } from '../errors.ts'
import type { Timeouts } from './client-options.ts'

const CHANNELS = [
  '+elected-leader',
  '+promoted-slave',
  '+switch-master',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
  '+sentinel',
]
/** How long requests wait for a failover to finish at most, in case the sentinel that leads it has crashed. */
const FAILOVER_MS = 5_000
/** The minimum time between attempts to reconnect to lost sentinels. */
const RETRY_MS = 1_000
/**
 * A discovered sentinel is forgotten after this many failed connections in a row, because its machine may have been
 * removed.
 */
const MAX_FAILURES = 100
/**
 * A sentinel may send nothing for months. TCP keep-alive stops firewalls from dropping the connection, and detects a
 * dead one.
 */
const KEEP_ALIVE_MS = 10_000
const NEVER = Number.POSITIVE_INFINITY

interface Sentinel {
  readonly address: Partial<SentinelAddress>
  readonly isDiscovered: boolean
  failures: number
  client?: RedisClient | undefined
  /** Resolves when the sentinel has answered on the current connection. */
  answered?: Promise<unknown>
  /** The address of the master, as this sentinel last reported it. */
  master?: string | undefined
}

export class Sentinels {
  readonly options: () => RedisOptions
  readonly copy: (timeouts: Timeouts, own: object) => RedisClient
  readonly clock: Clock
  /**
   * Emits when a failover starts, when the master has changed, and (`'unheard'`) when a sentinel rejects the
   * subscription.
   */
  readonly events = new Subject<'failing-over' | 'moved' | 'unheard'>()
  /** The known sentinels, in the order in which a new client asks them for the master. */
  #known: Sentinel[]
  /** The new master of the last failover. Every sentinel announces it, so this filters out the duplicates. */
  #announced: string | undefined
  #failover: { readonly ended: Promise<void>; readonly end: () => void } | undefined
  #catchingUp: Promise<void> | undefined
  /** When to reconnect to lost sentinels. `NEVER` while all sentinels are connected. */
  #retryAt = 0

  constructor(options: () => RedisOptions, copy: (timeouts: Timeouts, own: object) => RedisClient, clock: Clock) {
    this.options = options
    this.copy = copy
    this.clock = clock
    this.#known = (options().sentinels ?? []).map((address) => ({ address, isDiscovered: false, failures: 0 }))
  }

  /** Resolves when at least one sentinel has answered and no failover is in progress. Rejects if all sentinels fail. */
  async steady(timeouts: Timeouts): Promise<void> {
    this.#listen(timeouts)
    await this.#firstAnswer()
    while (this.#failover) await this.#failover.ended
  }

  /**
   * Resolves with a reply from the master, but first gives any failover event a chance to arrive, so that a write to an
   * outgoing master is not reported as a success.
   *
   * It also reconnects to sentinels whose connection was lost. If all were lost, this process may have missed a
   * failover, so the reply waits until a sentinel answers. That wait has a short timeout, because the master also works
   * without sentinels.
   */
  async confirm<T>(reply: Promise<T>, timeouts: Timeouts): Promise<T> {
    if (this.#retryAt !== NEVER && this.clock.now() >= this.#retryAt) {
      const mayHaveMissed =
        this.#known.every(({ client }) => !client) && this.#known.some(({ failures }) => failures === 1)
      this.#listen(timeouts)
      if (mayHaveMissed) this.#catchingUp = this.#catchUp(timeouts)
    }
    const [value] = await Promise.all([reply, this.#catchingUp])
    // After the event loop was blocked, a reply from the old master may be read before an earlier failover event.
    // Yielding twice makes Node read all sockets again first.
    await this.clock.yieldToEventLoop()
    await this.clock.yieldToEventLoop()
    return value
  }

  connectToMaster(timeouts: Timeouts): RedisClient {
    // First ask the sentinels that have already answered, because the others may be frozen.
    const order = this.#known.toSorted((one, other) => Number(!one.master) - Number(!other.master))
    const client = this.copy(timeouts, { sentinels: order.map(({ address }) => address), updateSentinels: false })
    client.on('sentinelError', () => {
      const failed = order.shift()
      this.#known.sort((one, other) => Number(one === failed) - Number(other === failed))
    })
    return client
  }

  close(): void {
    for (const sentinel of this.#known) {
      hangUp(sentinel.client)
      sentinel.client = undefined
      sentinel.master = undefined
    }
    this.#announced = undefined
    this.#failover?.end()
  }

  #listen(timeouts: Timeouts): void {
    this.#retryAt = NEVER
    for (const sentinel of this.#known) if (!sentinel.client) this.#connect(sentinel, timeouts)
  }

  #firstAnswer(): Promise<unknown> {
    return Promise.any(this.#known.map(({ answered }) => answered)).catch((all: AggregateError) => {
      throw all.errors.find(isReplyError) ?? all
    })
  }

  async #catchUp({ askMs }: Timeouts): Promise<void> {
    await Promise.race([this.#firstAnswer().catch(() => {}), sleep(this.clock, askMs, { unref: true })])
    this.#catchingUp = undefined
  }

  #connect(sentinel: Sentinel, timeouts: Timeouts): void {
    const options = this.options()
    const client = this.copy(timeouts, {
      sentinels: null,
      path: undefined,
      host: sentinel.address.host,
      port: sentinel.address.port || 26_379,
      family: sentinel.address.family || options.family,
      db: 0,
      username: options.sentinelUsername,
      password: options.sentinelPassword,
      tls: options.sentinelTLS,
      keepAlive: KEEP_ALIVE_MS,
      // Keep this short, because a socket that is still connecting keeps the process alive.
      connectTimeout: timeouts.askMs,
      enableOfflineQueue: true,
    })
    const isCurrent = () => sentinel.client === client
    let failure: unknown
    client.on('connect', () => client.stream?.unref?.())
    client.on('error', (error) => (failure ??= error))
    client.on('end', () => isCurrent() && this.#onLost(sentinel))
    client.on('message', (channel, text) => isCurrent() && this.#onEvent(sentinel, String(channel), String(text)))
    sentinel.client = client
    sentinel.answered = this.#greet(sentinel, client, timeouts)
      .catch((error) => {
        failure ??= error
        hangUp(client)
      })
      // Fail if any error occurred, even if the sentinel answered: after a wrong password, it may answer as its default
      // user.
      .then(() => failure && Promise.reject(failure))
    sentinel.answered.catch(() => {})
  }

  async #greet(sentinel: Sentinel, client: RedisClient, timeouts: Timeouts): Promise<void> {
    const { name = '', updateSentinels } = this.options()
    // Send these commands together, so that no failover can happen unnoticed between the answer and the subscription.
    const [master, others, refusal] = await Promise.all([
      client.callBuffer('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name),
      updateSentinels ? client.callBuffer('SENTINEL', 'SENTINELS', name).catch(() => []) : [],
      client.subscribe(...CHANNELS).then(undefined, (error) => error),
    ])
    if (sentinel.client !== client) return
    if (!Array.isArray(master)) throw new Error('a sentinel does not monitor any master with the configured name')
    if (isReplyError(refusal)) this.events.next('unheard')
    sentinel.failures = 0
    const address = master.join(' ')
    // The master may have changed while this process was disconnected from the sentinel.
    if (address !== (sentinel.master ?? address)) this.#onMoved(sentinel, address)
    sentinel.master = address
    for (const other of others as Buffer[][]) {
      const fields = other.map(String)
      const field = (key: string) => fields[fields.indexOf(key) + 1] ?? ''
      // Skip only the sentinels that are down, and not those flagged `disconnected`. A sentinel that has just started
      // has that flag, and no later event would tell us about it.
      if (!field('flags').includes('s_down')) this.#discover(field('ip'), field('port'))
    }
    if (this.#retryAt === 0) this.#listen(timeouts)
  }

  #onLost(sentinel: Sentinel): void {
    sentinel.client = undefined
    sentinel.failures += 1
    if (sentinel.isDiscovered && sentinel.failures >= MAX_FAILURES) this.#known.splice(this.#known.indexOf(sentinel), 1)
    this.#retryAt = Math.min(this.#retryAt, this.clock.now() + (sentinel.failures > 1 ? RETRY_MS : 0))
  }

  /**
   * Handles a sentinel event. `text` has one of these formats:
   *
   * - `master NAME HOST PORT`, for an event about the master
   * - `KIND ID HOST PORT @ NAME HOST PORT`, for an event about a replica or a sentinel of that master
   * - `NAME HOST PORT NEW_HOST NEW_PORT`, for `+switch-master`
   */
  #onEvent(sentinel: Sentinel, channel: string, text: string): void {
    const words = text.split(' ')
    const isSwitch = channel === '+switch-master'
    if ((isSwitch ? words[0] : words.at(-3)) !== this.options().name) return
    const [host = '', port = ''] = words.slice(isSwitch ? 3 : 2)
    if (isSwitch || channel === '+promoted-slave') this.#onMoved(sentinel, `${host} ${port}`)
    else if (channel === '+elected-leader') this.#onFailover()
    else if (channel === '+sentinel') this.#discover(host, port)
    else this.#failover?.end()
  }

  #onFailover(): void {
    this.#failover?.end()
    let resolve = () => {}
    const ended = new Promise<void>((fulfil) => {
      resolve = fulfil
    })
    const end = () => {
      timer.stop()
      this.#failover = undefined
      resolve()
    }
    const timer = this.clock.after(FAILOVER_MS, end, { unref: true })
    this.#failover = { ended, end }
    this.events.next('failing-over')
  }

  #onMoved(sentinel: Sentinel, master: string): void {
    sentinel.master = master
    if (master === this.#announced) return
    this.#announced = master
    // Ask this sentinel first from now on, because the others may still report the old master.
    this.#known = [sentinel, ...this.#known.filter((each) => each !== sentinel)]
    this.events.next('moved')
    this.#failover?.end()
  }

  #discover(host: string, port: string): void {
    const { natMap, updateSentinels } = this.options()
    const key = `${host}:${port}`
    const address = (typeof natMap === 'function' ? natMap(key) : natMap?.[key]) ?? { host, port: Number(port) }
    const isKnown = this.#known.some((each) => each.address.host === address.host && each.address.port === address.port)
    if (isKnown || !updateSentinels) return
    this.#known.push({ address, isDiscovered: true, failures: 0 })
    this.#retryAt = 0
  }
}
