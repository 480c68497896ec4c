/**
 * Stores the state of one `rateLimit` that several processes share, for `EtcdDriver.book`, with which workers reserve
 * capacity. A limit can be split by key, such as by tenant. Each of those keys has one etcd value, which is updated by
 * compare-and-swap.
 *
 * `lifecycle/bookings.ts` has the algorithm, and `clocks.ts` converts timestamps between the clocks of the processes.
 */
import type { BookReply, BookRequest } from '../../../contract/driver/bookings.ts'
import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import { type Clock, sleep } from '../../../contract/runtime/clock.ts'
import { sharedNow } from '../../backend/store-clock.ts'
import { type Booked, book, isRead } from '../../lifecycle/bookings.ts'
import type { EtcdClient, KeyValue } from '../client/client.ts'
import { isLeaseGone } from '../client/errors.ts'
import { decode, encode, limitKeyOf } from '../records.ts'
import { type Clocks, type LimitRecord, MAX_SKEW_MS } from './clocks.ts'

const MAX_REMEMBERED = 1_000
/**
 * The maximum number of compare-and-swap tries. The first try uses a cached value, so it fails whenever another process
 * has written since our last request. Only later failures indicate a real race.
 */
const MAX_TRIES = 10
const MAX_PAUSE_MS = 100
/** The longest lease that etcd grants. */
const MAX_LEASE_S = 9_000_000_000

/** The requests for one key that share a transaction. */
interface Batch {
  readonly requests: BookRequest[]
  readonly replies: Promise<readonly BookReply[]>
  isSent: boolean
}

export class EtcdBookings {
  readonly name: string
  readonly client: () => EtcdClient
  readonly clock: Clock
  readonly clocks: Clocks
  #lease: { readonly id: Promise<string>; readonly endsAt: number } | undefined
  readonly #known = new Map<string, KeyValue | undefined>()
  /**
   * For each key of the rate limit, the latest batch of requests. A batch waits for the previous one, because
   * concurrent writes to the same etcd key would conflict.
   */
  readonly #batches = new Map<string, Batch>()

  constructor(name: string, client: () => EtcdClient, clock: Clock, clocks: Clocks) {
    this.name = name
    this.client = client
    this.clock = clock
    this.clocks = clocks
  }

  async book(key: string, request: BookRequest): Promise<BookReply> {
    const latest = this.#batches.get(key)
    const batch = latest && !latest.isSent ? latest : this.#batchAfter(latest, key)
    const index = batch.requests.push(request) - 1
    return (await batch.replies)[index] as BookReply
  }

  #batchAfter(before: Batch | undefined, key: string): Batch {
    const send = async (): Promise<readonly BookReply[]> => {
      batch.isSent = true
      try {
        return await this.#send(limitKeyOf(this.name, key), batch.requests)
      } finally {
        if (this.#batches.get(key) === batch) this.#batches.delete(key)
      }
    }
    const batch: Batch = { requests: [], replies: Promise.resolve(before?.replies).then(send, send), isSent: false }
    this.#batches.set(key, batch)
    return batch
  }

  async #send(key: string, requests: readonly BookRequest[]): Promise<readonly BookReply[]> {
    if (this.#known.size > MAX_REMEMBERED) this.#known.clear()
    if (requests.every(isRead)) return this.#read(key, requests)
    for (let tries = 1; tries <= MAX_TRIES; tries += 1) {
      const sentAt = this.clock.now()
      const replies = await this.#tryToWrite(key, requests).catch((error) => {
        this.#lease = undefined
        if (!isLeaseGone(error)) throw error
      })
      if (replies) return replies
      // A random pause separates the competing processes. But during a pause, the value that the failed try has just
      // read goes stale. So pause only after every second try.
      const pauseMs = Math.min(tries * (this.clock.now() - sentAt), MAX_PAUSE_MS)
      if (tries % 2 === 0) await sleep(this.clock, pauseMs * this.clock.random())
    }
    throw new BackendUnavailableError(`other processes have changed a shared limit on etcd ${MAX_TRIES} times in a row`)
  }

  /**
   * Answers requests that only read the limit's state. They grant nothing, so no safety margin for clock differences is
   * added. That margin would make an elapsed cooldown appear to be still active.
   */
  async #read(key: string, requests: readonly BookRequest[]): Promise<readonly BookReply[]> {
    const { found } = await this.client().txn([], [{ get: key }], [])
    this.#known.set(key, found[0]?.[0])
    return this.#apply(found[0]?.[0], requests, 0).replies
  }

  /**
   * Tries one compare-and-swap of a rate limit's state. Resolves to `undefined` if another process has changed that
   * state. The current state is then cached for the next try.
   */
  async #tryToWrite(key: string, requests: readonly BookRequest[]): Promise<readonly BookReply[] | undefined> {
    const stored = this.#known.get(key)
    const { replies, value, keepMs } = this.#apply(stored, requests, MAX_SKEW_MS)
    const put = { put: key, value, lease: await this.#leaseFor(keepMs) }
    const { succeeded, revision, found } = await this.client().txn(
      [[key, stored?.revision ?? 0]],
      [put],
      [{ get: key }],
    )
    this.#known.set(key, succeeded ? { key, value, revision } : found[0]?.[0])
    return succeeded ? replies : undefined
  }

  #apply(
    stored: KeyValue | undefined,
    requests: readonly BookRequest[],
    skewMs: number,
  ): { readonly replies: readonly BookReply[]; readonly value: Buffer; readonly keepMs: number } {
    const now = sharedNow(this.clock)
    const { state, toRecord } = this.clocks.convert(stored && decode<LimitRecord>(stored.value).value, now, skewMs)
    const steps: Booked[] = []
    for (const request of requests) steps.push(book(steps.at(-1)?.state ?? state, now, request))
    const last = steps.at(-1) as Booked
    return { replies: steps.map(({ reply }) => reply), value: encode(toRecord(last)), keepMs: last.expiresAt - now }
  }

  /**
   * Returns an etcd lease that lasts at least `ms`, with which etcd deletes a rate limit's state once it is idle. A new
   * lease is granted for twice that time, so that many writes can share it.
   */
  #leaseFor(ms: number): Promise<string> {
    const now = this.clock.now()
    if (!this.#lease || this.#lease.endsAt < now + ms) {
      const granting = this.client().grant(Math.min(Math.ceil((2 * ms) / 1_000), MAX_LEASE_S))
      this.#lease = { id: granting.then(({ id }) => id), endsAt: now + 2 * ms }
    }
    return this.#lease.id
  }
}
