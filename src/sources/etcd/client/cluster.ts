/**
 * Handles failover between the members (servers) of an etcd cluster, and sets the deadline of each gRPC call.
 * `EtcdClient` sends every call through it.
 *
 * All calls go to one member until it fails, and then to the next member. So a dead member causes only one timeout.
 * With load balancing, it would cause a timeout every few calls.
 */
import type { Etcd3, IOptions } from 'etcd3'
import type { Clock } from '../../../contract/runtime/clock.ts'
import { asBackendError, isLasting, isTimeout, isUnconnected } from './errors.ts'
import { Member, type Send } from './member.ts'
import { optionsOfMembers } from './options.ts'
import { Silence } from './silence.ts'

const DEADLINE_MS = 2_000
/** The deadline of a call if the cluster has another server to try. */
const SHORT_DEADLINE_MS = 600
/** The deadline of a call is extended by the time needed to transfer its bytes at 4 Mbit/s. */
const BYTES_PER_MS = 500
/**
 * Each timeout doubles the deadlines, up to this factor, in case the network is slower or the reply is larger than
 * expected.
 */
const MAX_STRETCH = 64
/**
 * The cap on a call's deadline, which doubles after timeouts, while there is no connection yet. Connecting takes only a
 * few round trips. A longer wait would only delay the next try, or the exit of a program that has stopped waiting.
 */
const MAX_CONNECT_MS = 2_400
/**
 * Deadlines that were doubled return to normal after this long without a timeout. A success does not reset them,
 * because the successful call may have been smaller than the one that timed out.
 */
const STRETCHED_MS = 10_000

interface Terms {
  /** The size of the request and of the expected reply. */
  readonly bytes?: number
  /** Try only once, because the caller handles retries itself. */
  readonly isOnce?: boolean
  readonly maxDeadlineMs?: number
}

export class Cluster {
  readonly clock: Clock
  readonly silence: Silence
  readonly #name: string
  readonly #members: readonly Member[]
  readonly #deadlineMs: number
  /**
   * The index of the etcd server that currently gets all calls. It starts at a random value, so that processes spread
   * across the servers.
   */
  #memberIndex: number
  readonly #onLeave = new Set<() => void>()
  #stretch = 1
  #timedOutAt = Number.NEGATIVE_INFINITY
  #lastOutage: Error | undefined

  constructor(connect: (options: IOptions) => Etcd3, options: IOptions, clock: Clock) {
    this.clock = clock
    this.silence = new Silence(clock)
    const members = optionsOfMembers(options)
    this.#members = members.map((own) => new Member(connect(own), options.auth))
    this.#name = `the etcd server at ${members.map(({ hosts }) => hosts.replace(/^\w+:\/\//, '')).join(' or ')}`
    this.#deadlineMs = members.length > 1 ? SHORT_DEADLINE_MS : DEADLINE_MS
    this.#memberIndex = Math.floor(clock.random() * members.length)
  }

  /**
   * Sends a call, and fails over from server to server until one responds. Each server is tried once. If there is only
   * one server, it is tried twice, because its connection may have been dropped while idle. With `terms.isOnce`, there
   * is only one try.
   *
   * Rejects with `BackendError` after a permanent error, and with `BackendUnavailableError` otherwise.
   */
  async call<T>(send: Send<T>, terms: Terms = {}): Promise<T> {
    for (let triesLeft = terms.isOnce ? 1 : Math.max(2, this.#members.length); ; triesLeft -= 1) {
      try {
        return await this.silence.observe(this.#try(send, terms))
      } catch (error) {
        const failure = this.asError(error)
        if (triesLeft === 1 || isLasting(error)) throw failure
      }
    }
  }

  /** Switches to the next etcd server for all further calls. */
  leaveMember(): void {
    if (this.#members.length === 1) return
    this.#memberIndex += 1
    for (const listener of [...this.#onLeave]) listener()
  }

  /**
   * Registers a listener that is called after each switch to another etcd server. Returns a function that removes the
   * listener.
   */
  onLeave(listener: () => void): () => void {
    this.#onLeave.add(listener)
    return () => void this.#onLeave.delete(listener)
  }

  /**
   * Converts an error to a Millrace error. gRPC names the cause of a connection failure only in the first error after
   * each attempt to connect. For the later errors, this returns that first error again.
   */
  asError(error: unknown): Error {
    if (isLasting(error)) return asBackendError(error, this.#name)
    const isSilent = String(error).includes('Last error: null')
    if (!isSilent || !this.#lastOutage) this.#lastOutage = asBackendError(error, this.#name)
    return this.#lastOutage
  }

  close(): void {
    for (const member of this.#members) member.close()
  }

  async #try<T>(send: Send<T>, { bytes = 0, maxDeadlineMs = Number.POSITIVE_INFINITY }: Terms): Promise<T> {
    const { length } = this.#members
    const memberIndex = this.#memberIndex
    const stretch = this.clock.now() < this.#timedOutAt + STRETCHED_MS ? this.#stretch : 1
    const ms = stretch * (this.#deadlineMs + Math.ceil(bytes / BYTES_PER_MS))
    try {
      return await (this.#members[memberIndex % length] as Member).send(send, Math.min(ms, maxDeadlineMs))
    } catch (error) {
      if (isTimeout(error) && ms <= maxDeadlineMs) this.#onTimeout(error, stretch)
      // Switch to the next server only if no other call has done so already. If each of several concurrent failures
      // switched, they could cycle back to the dead server.
      if (!isLasting(error) && memberIndex === this.#memberIndex) this.leaveMember()
      throw error
    }
  }

  /**
   * Lengthens the deadlines after a timeout. It doubles the factor that the failed call used, so concurrent timeouts
   * double it only once.
   */
  #onTimeout(error: unknown, stretch: number): void {
    this.#stretch = Math.min(2 * stretch, isUnconnected(error) ? MAX_CONNECT_MS / this.#deadlineMs : MAX_STRETCH)
    this.#timedOutAt = this.clock.now()
  }
}
