/**
 * Chooses the member and the deadline of each call.
 *
 * All calls go to one member until it fails, and then to the next. So a member that is down costs one deadline, and not one
 * in every few calls.
 */
import type { Etcd3, IOptions } from 'etcd3'
import type { Clock } from '../../../contract/runtime/clock.ts'
import { asBackendError, isLasting, isTimeout, isUnconnected } from './errors.ts'
import { Member, type Send } from './member.ts'
import { optionsOfMembers } from './options.ts'
import { Silence } from './silence.ts'

const DEADLINE_MS = 2_000
/** The deadline when there is another member to try. */
const SHORT_DEADLINE_MS = 600
/** A call gets time to move its bytes at 4 Mbit/s. */
const BYTES_PER_MS = 500
/** Each timeout doubles the deadlines, up to this factor. The network may be slower, or the reply larger than expected. */
const MAX_STRETCH = 64
/** A connection takes a few round trips. A longer wait would delay the next try, and the end of a program that has given up. */
const MAX_CONNECT_MS = 2_400
/** The deadlines are short again after this time without a timeout. An answer proves nothing, because its call may be smaller. */
const STRETCHED_MS = 10_000

interface Terms {
  /** The size of the request and of the expected reply. */
  readonly bytes?: number
  /** The caller repeats the call by itself, so it gets only one try. */
  readonly isOnce?: boolean
  readonly maxDeadlineMs?: number
}

export class Cluster {
  readonly clock: Clock
  readonly silence: Silence
  readonly #name: string
  readonly #members: readonly Member[]
  readonly #deadlineMs: number
  /** Begins at random, so that the processes spread over the members. */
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
   * Sends a call until a member answers. Tries each member, and a single one twice: its connection may have been cut while it was
   * idle. Rejects with `BackendError` after a refusal that lasts, and otherwise with `BackendUnavailableError`.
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

  /** Sends the next calls to the next member. */
  leaveMember(): void {
    if (this.#members.length === 1) return
    this.#memberIndex += 1
    for (const listener of [...this.#onLeave]) listener()
  }

  /** Returns the function that removes the listener. */
  onLeave(listener: () => void): () => void {
    this.#onLeave.add(listener)
    return () => void this.#onLeave.delete(listener)
  }

  /** gRPC gives the reason only in the first error after each try to connect. The next errors get the same reason. */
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
      // Calls that fail together leave their member once. Otherwise they would come round to it again.
      if (!isLasting(error) && memberIndex === this.#memberIndex) this.leaveMember()
      throw error
    }
  }

  /** Doubles the factor of the failed call. So calls that time out together count once. */
  #onTimeout(error: unknown, stretch: number): void {
    this.#stretch = Math.min(2 * stretch, isUnconnected(error) ? MAX_CONNECT_MS / this.#deadlineMs : MAX_STRETCH)
    this.#timedOutAt = this.clock.now()
  }
}
