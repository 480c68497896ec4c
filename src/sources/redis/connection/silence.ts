/**
 * Notices that a connection has gone silent. A network can fail without closing a connection, and then a command would
 * wait for its reply for ever. In a cluster it watches each node by itself, so that a frozen one does not stop the others.
 *
 * It counts checks, and does not measure the time. So the time in which this process was busy does not count as silence.
 *
 * The timer of this watch keeps the process alive while a reply is pending. The sockets do not.
 */
import { Alarm, type Clock } from '../../../contract/runtime/clock.ts'
import type { Argument, RedisClient } from '../client.ts'

/** How long a connection may be silent while replies are pending. Doubles with each cut in a row. */
const SILENCE_LIMIT_MS = 2_000
const MAX_SILENCE_LIMIT_MS = 30_000
const CHECK_MS = 500
/** The assumed speed of a request, because the socket does not say how much it has sent. Halves with each cut. */
const BYTES_PER_MS = 1_000
const MIN_BYTES_PER_MS = 10
/** How long a cut lowers that speed. A reply does not restore it, because small requests pass a slow link in time. */
const SLOW_LINK_MS = 600_000

interface Silence {
  readonly bytesRead: number
  readonly ms: number
}

export class SilenceWatch {
  readonly clock: Clock
  readonly clients: () => readonly RedisClient[]
  readonly cut: (client: RedisClient, error: Error) => void
  /** The function that rejects each pending reply, and the arguments of its request. */
  readonly #pending = new Map<(error: Error) => void, readonly Argument[]>()
  /** The clients that owed a reply at the last check. */
  #silences = new Map<RedisClient, Silence>()
  #limitMs = SILENCE_LIMIT_MS
  #bytesPerMs = BYTES_PER_MS
  #cutAt = 0
  /** Is set while any reply is pending. All replies share it. */
  readonly #alarm: Alarm

  /** `clients` returns one client for each socket. Calls `cut` with one that has been silent for too long. */
  constructor(clock: Clock, clients: () => readonly RedisClient[], cut: (client: RedisClient, error: Error) => void) {
    this.clock = clock
    this.clients = clients
    this.cut = cut
    this.#alarm = new Alarm(clock, () => this.#check())
  }

  /** Settles with the reply to a request with these arguments, or by `rejectAll`. */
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
    // `clear` allocates a new table, even for an empty map.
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

  /** How long it may take to send the largest pending request. The server answers each as soon as it has it. */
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

/** The commands for a node that is still connecting are not in its queue yet. The timeout of the connection covers them. */
function owesReply({ commandQueue }: RedisClient): boolean {
  return (commandQueue?.length ?? 0) > 0
}

function sizeOf(args: readonly Argument[]): number {
  return args.reduce<number>((sum, arg) => sum + (typeof arg === 'number' ? 0 : Buffer.byteLength(arg)), 0)
}
