/**
 * Notices that a connection has gone silent. A network can fail without closing a connection, and then a command would
 * wait for its reply for ever.
 *
 * The timer of this watch keeps the process alive while a reply is pending. The client does not: see `letProcessEnd`.
 */
import type { RedisClient } from './client.js'

/** How long a connection may be silent while replies are pending. Doubles with each cut in a row. */
const SILENCE_LIMIT_MS = 2_000
const LONGEST_SILENCE_LIMIT_MS = 30_000
const CHECK_MS = 500
/** The slowest connection that still counts as working. */
const BYTES_PER_MS = 1_000

/** The pending replies of one node. */
interface Node {
  silentSince: number
  /** The function that rejects each pending reply, and the size of its request. */
  readonly pending: Map<(error: Error) => void, number>
}

export class SilenceWatch {
  /** By name, because one node of a cluster may be silent while the others are busy. */
  readonly #nodes = new Map<string, Node>()
  #limitMs = SILENCE_LIMIT_MS
  #timer: NodeJS.Timeout | undefined
  #bytesRead = 0

  /** Calls `cut` when replies are pending and the connection has been silent for too long. */
  constructor(
    readonly clientOf: () => RedisClient | undefined,
    readonly cut: () => void,
  ) {}

  /** Settles with the reply to a request of `bytes`. Rejects if the connection goes silent before. */
  watch<T>(reply: Promise<T>, node = '', bytes = 0): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#add(node, reject, bytes)
      reply.then(
        (value) => {
          this.#limitMs = SILENCE_LIMIT_MS
          this.#remove(node, reject)
          resolve(value)
        },
        (error) => {
          this.#remove(node, reject)
          reject(error)
        },
      )
    })
  }

  /** Rejects all pending replies. */
  rejectAll(error: Error): void {
    const pending = [...this.#nodes.values()].flatMap((node) => [...node.pending.keys()])
    this.#nodes.clear()
    this.#timer?.unref()
    for (const reject of pending) reject(error)
  }

  stop(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }

  #add(name: string, reject: (error: Error) => void, bytes: number): void {
    if (this.#nodes.size === 0) this.#timer?.ref()
    let node = this.#nodes.get(name)
    if (node === undefined) {
      node = { silentSince: performance.now(), pending: new Map() }
      this.#nodes.set(name, node)
    }
    node.pending.set(reject, bytes)
    // The timer runs on when all replies have come. That is far cheaper than one timer for each reply.
    if (this.#timer === undefined) this.#scheduleCheck()
  }

  #remove(name: string, reject: (error: Error) => void): void {
    const node = this.#nodes.get(name)
    if (!node?.pending.delete(reject)) return
    node.silentSince = performance.now()
    if (node.pending.size === 0) this.#nodes.delete(name)
    if (this.#nodes.size === 0) this.#timer?.unref()
  }

  #scheduleCheck(): void {
    const dueAt = performance.now() + CHECK_MS
    this.#timer = setTimeout(() => {
      this.#timer = undefined
      if (this.#nodes.size > 0) this.#check(performance.now() - dueAt)
    }, CHECK_MS)
  }

  /** `lateMs` does not count as silence: this process was busy, and has not read what came in the meantime. */
  #check(lateMs: number): void {
    const now = performance.now()
    const hasReceived = this.#hasReceived()
    let isSilent = false
    for (const node of this.#nodes.values()) {
      node.silentSince = hasReceived ? now : node.silentSince + Math.max(0, lateMs)
      isSilent ||= now - node.silentSince >= this.#limitMs + sendingMs(node)
    }
    if (isSilent) this.#cutConnection()
    else this.#scheduleCheck()
  }

  /** Whether bytes have come since the last check, as during a long reply. Always false for a cluster. */
  #hasReceived(): boolean {
    const bytesRead = this.clientOf()?.stream?.bytesRead ?? 0
    const hasReceived = bytesRead !== this.#bytesRead
    this.#bytesRead = bytesRead
    return hasReceived
  }

  #cutConnection(): void {
    const error = new Error(`no answer for ${this.#limitMs} ms`)
    this.#limitMs = Math.min(2 * this.#limitMs, LONGEST_SILENCE_LIMIT_MS)
    this.cut()
    this.rejectAll(error)
  }
}

/** How long it may take to send all pending requests. The socket does not say how much it has sent. */
function sendingMs({ pending }: Node): number {
  let sum = 0
  for (const bytes of pending.values()) sum += bytes
  return sum / BYTES_PER_MS
}
