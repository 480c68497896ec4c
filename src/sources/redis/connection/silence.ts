/**
 * A watchdog that tells `Connection` when the server has sent nothing for too long while replies are pending. A network
 * can fail without closing the socket, and a command would then wait for ever. In a cluster, each node is watched
 * separately, so that a frozen node does not affect the others.
 *
 * The silence is measured by counting the ticks of a timer, not by reading the clock. So if this process blocks its own
 * event loop, that time is not blamed on the server.
 *
 * The backend's command sockets are `unref`ed, so it is this timer that keeps the process alive while a reply is
 * pending.
 */
import { Alarm, type Clock } from '../../../contract/runtime/clock.ts'
import type { Argument, RedisClient } from '../client.ts'

/** How long a connection may be silent while replies are pending. The limit doubles after each consecutive timeout. */
const SILENCE_LIMIT_MS = 2_000
const MAX_SILENCE_LIMIT_MS = 30_000
const CHECK_MS = 500
/**
 * The assumed upload speed, from which a large request gets a longer timeout. It has to be assumed, because the socket
 * does not report how much it has really sent. The assumed speed halves after each timeout.
 */
const BYTES_PER_MS = 1_000
const MIN_BYTES_PER_MS = 10
/**
 * How long the assumed upload speed stays reduced after a timeout. A reply does not reset the speed, because small
 * requests succeed even on a slow network.
 */
const SLOW_LINK_MS = 600_000

interface Silence {
  readonly bytesRead: number
  readonly ms: number
}

export class SilenceWatch {
  readonly clock: Clock
  readonly clients: () => readonly RedisClient[]
  readonly cut: (client: RedisClient, error: Error) => void
  /** Maps the `reject` function of each pending request to the request's arguments. */
  readonly #pending = new Map<(error: Error) => void, readonly Argument[]>()
  /** The clients that were waiting for a reply at the last check, and how long each has been silent. */
  #silences = new Map<RedisClient, Silence>()
  #limitMs = SILENCE_LIMIT_MS
  #bytesPerMs = BYTES_PER_MS
  #cutAt = 0
  /** The timer of the next check. It runs while any reply is pending. */
  readonly #alarm: Alarm

  /** `clients` returns one client for each socket. `cut` is called with a client that has been silent for too long. */
  constructor(clock: Clock, clients: () => readonly RedisClient[], cut: (client: RedisClient, error: Error) => void) {
    this.clock = clock
    this.clients = clients
    this.cut = cut
    this.#alarm = new Alarm(clock, () => this.#check())
  }

  /** Watches a pending request. The result settles like `reply`, unless `rejectAll()` rejects it first. */
  watch<T>(reply: Promise<T>, args: readonly Argument[]): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#pending.set(reject, args).size === 1) this.#checkLater()
      reply.then(
        (value) => {
          this.#limitMs = SILENCE_LIMIT_MS
          this.#remove(reject)
          resolve(value)
        },
        (error) => {
          this.#remove(reject)
          reject(error)
        },
      )
    })
  }

  rejectAll(error: Error): void {
    this.#alarm.stop()
    this.#stopChecking()
    for (const reject of this.#pending.keys()) reject(error)
    this.#pending.clear()
  }

  #remove(reject: (error: Error) => void): void {
    if (this.#pending.delete(reject) && this.#pending.size === 0) this.#stopChecking()
  }

  #stopChecking(): void {
    this.#alarm.rest()
    // Check the size first, because `clear()` allocates a new hash table even for an empty map.
    if (this.#silences.size > 0) this.#silences.clear()
  }

  #checkLater(): void {
    this.#alarm.setTo(this.clock.now() + CHECK_MS)
  }

  #check(): void {
    const before = this.#silences
    this.#silences = new Map()
    this.#checkLater()
    for (const client of this.clients().filter(owesReply)) {
      const bytesRead = client.stream?.bytesRead ?? 0
      const last = before.get(client)
      const ms = last?.bytesRead === bytesRead ? last.ms + CHECK_MS : 0
      if (ms >= this.#limitMs && ms >= this.#limitMs + this.#sendingMs()) this.#cut(client, ms)
      else this.#silences.set(client, { bytesRead, ms })
    }
  }

  /**
   * Estimates how long the largest pending request takes to upload. The largest is enough, because the server answers
   * each request as soon as it has arrived.
   */
  #sendingMs(): number {
    if (this.clock.now() - this.#cutAt > SLOW_LINK_MS) this.#bytesPerMs = BYTES_PER_MS
    let largest = 0
    for (const args of this.#pending.values()) largest = Math.max(largest, sizeOf(args))
    return Math.floor(largest / this.#bytesPerMs / CHECK_MS) * CHECK_MS
  }

  #cut(client: RedisClient, silentMs: number): void {
    this.#limitMs = Math.min(2 * this.#limitMs, MAX_SILENCE_LIMIT_MS)
    this.#bytesPerMs = Math.max(this.#bytesPerMs / 2, MIN_BYTES_PER_MS)
    this.#cutAt = this.clock.now()
    this.cut(client, new Error(`no answer for ${silentMs} ms`))
  }
}

/**
 * Whether a client has sent commands that have no reply yet. Commands for a node that is still connecting do not count:
 * the connect timeout covers them.
 */
function owesReply({ commandQueue }: RedisClient): boolean {
  return (commandQueue?.length ?? 0) > 0
}

function sizeOf(args: readonly Argument[]): number {
  return args.reduce<number>((sum, arg) => sum + (typeof arg === 'number' ? 0 : Buffer.byteLength(arg)), 0)
}
