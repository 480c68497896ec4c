/**
 * Listens to the sentinels, so that no request goes to a master that they are replacing.
 *
 *     steady ──a sentinel leads a failover──▶ failing over ──it promotes a replica, or gives up──▶ steady
 *
 * After `SENTINEL FAILOVER` the old master takes writes for some ten seconds, and all of them are lost. `+switch-master` comes
 * about a second after the replica has stopped following. Only the leader's first event comes before that.
 *
 * No timer connects to a lost sentinel again. The next request does, so an idle process can end.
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
/** How long requests wait for the end of a failover. Its leader may have died. */
const FAILOVER_MS = 5_000
/** The least time between two rounds of connecting to lost sentinels. */
const RETRY_MS = 1_000
/** A discovered sentinel is forgotten after so many failed connections in a row. Its machine may be gone for good. */
const MAX_FAILURES = 100
/** The sentinels are silent for months. TCP's probes keep firewalls from forgetting the connection, and find a dead one. */
const KEEP_ALIVE_MS = 10_000
const NEVER = Number.POSITIVE_INFINITY

interface Sentinel {
  readonly address: Partial<SentinelAddress>
  readonly isDiscovered: boolean
  failures: number
  client?: RedisClient | undefined
  /** Fulfils when the sentinel has answered on this connection. */
  answered?: Promise<unknown>
  /** The master that it has named last. */
  master?: string | undefined
}

export class Sentinels {
  readonly options: () => RedisOptions
  readonly copy: (timeouts: Timeouts, own: object) => RedisClient
  readonly clock: Clock
  /** `'unheard'`: a sentinel has refused the subscription. */
  readonly events = new Subject<'failing-over' | 'moved' | 'unheard'>()
  /** In the order in which a client asks them. */
  #known: Sentinel[]
  /** The master of the last failover. Each sentinel announces it. */
  #announced: string | undefined
  #failover: { readonly ended: Promise<void>; readonly end: () => void } | undefined
  #catchingUp: Promise<void> | undefined
  /** `NEVER` while each sentinel has a connection. */
  #retryAt = 0

  constructor(options: () => RedisOptions, copy: (timeouts: Timeouts, own: object) => RedisClient, clock: Clock) {
    this.options = options
    this.copy = copy
    this.clock = clock
    this.#known = (options().sentinels ?? []).map((address) => ({ address, isDiscovered: false, failures: 0 }))
  }

  /** Fulfils when one sentinel has answered, and no failover is under way. Rejects when all sentinels have failed. */
  async steady(timeouts: Timeouts): Promise<void> {
    this.#listen(timeouts)
    await this.#firstAnswer()
    while (this.#failover) await this.#failover.ended
  }

  /**
   * Connects to the sentinels that have no connection. If all were lost, a failover may have passed unheard. A reply then
   * waits for a sentinel's answer, but only for a moment, because the master works without them.
   */
  async confirm<T>(reply: Promise<T>, timeouts: Timeouts): Promise<T> {
    if (this.#retryAt !== NEVER && this.clock.now() >= this.#retryAt) {
      const mayHaveMissed =
        this.#known.every(({ client }) => !client) && this.#known.some(({ failures }) => failures === 1)
      this.#listen(timeouts)
      if (mayHaveMissed) this.#catchingUp = this.#catchUp(timeouts)
    }
    const [value] = await Promise.all([reply, this.#catchingUp])
    // After a stall, a reply of the old master may be read before an older event. The second tick reads all sockets again.
    await this.clock.yieldToEventLoop()
    await this.clock.yieldToEventLoop()
    return value
  }

  connectToMaster(timeouts: Timeouts): RedisClient {
    // A sentinel that has not answered may be frozen.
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
      // A socket that connects holds the process.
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
      // After a wrong password the sentinel may still answer, as to its default user.
      .then(() => failure && Promise.reject(failure))
    sentinel.answered.catch(() => {})
  }

  async #greet(sentinel: Sentinel, client: RedisClient, timeouts: Timeouts): Promise<void> {
    const { name = '', updateSentinels } = this.options()
    // Sent together, so that no failover falls between the answer and the subscription.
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
    // The master may have changed while this sentinel had no connection.
    if (address !== (sentinel.master ?? address)) this.#onMoved(sentinel, address)
    sentinel.master = address
    for (const other of others as Buffer[][]) {
      const fields = other.map(String)
      const field = (key: string) => fields[fields.indexOf(key) + 1] ?? ''
      // A sentinel that has just started or restarted is only `disconnected`, and no later event would name it.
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
   * The texts are `master NAME HOST PORT`, `KIND ID HOST PORT @ NAME HOST PORT` for another server of that master, and for a
   * switch `NAME HOST PORT NEW_HOST NEW_PORT`.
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
    // The other sentinels may still name the old master.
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
