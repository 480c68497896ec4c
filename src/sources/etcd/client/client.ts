/**
 * A thin client for etcd's transactions, leases and watches, built on the package `etcd3`. The rest of the etcd backend
 * makes all its gRPC calls through this class, which also applies the key prefix.
 *
 *   cluster.ts      chooses the cluster member (etcd server) and the deadline for each call
 *   member.ts       the connection to one member, with its authentication
 *   silence.ts      spaces out retries while no member responds
 *   options.ts      derives our gRPC options from the user's
 *   watch.ts        keeps a watch running on a member that responds
 *   nesting.ts      fits many gets, puts and deletes into one transaction
 *   errors.ts       distinguishes permanent errors from outages
 *   space.ts        reads the database's size and quota over HTTP
 *   proto-files.ts  lets `etcd3` load inside a bundle
 */
import type { Etcd3, ICompare, IKeyValue, IOptions, IRequestOp } from 'etcd3'
import type { Clock } from '../../../contract/runtime/clock.ts'
import { Cluster } from './cluster.ts'
import type { CallOptions } from './member.ts'
import { flattened, nested } from './nesting.ts'
import { Watch } from './watch.ts'

export interface Get {
  readonly get: string
  /** The exclusive end of a range read. Without it, `get` reads a single key. */
  readonly end?: string
  /**
   * Starts the read at this key, because the caller knows that the range has nothing before it. This spares etcd a scan
   * over deleted keys.
   */
  readonly from?: string
  /** Ends the read before this key, to keep etcd's scan short. The rest of the range remains unknown. */
  readonly until?: string | undefined
  readonly limit?: number
  /** Returns only the keys, without their values. */
  readonly keysOnly?: boolean
  /**
   * Makes the read return a count instead of values: the number of keys from `from` up to this key. `get` is then only
   * the name under which the count is cached.
   */
  readonly countTo?: string
  /** The expected size of the value, if it is known to be large. The call then gets a longer deadline. */
  readonly bytes?: number
}

export type Op =
  | Get
  | { readonly put: string; readonly value: Buffer; readonly lease?: string }
  | { readonly delete: string; readonly end?: string }

export function isGet(op: Op): op is Get {
  return 'get' in op
}

/**
 * A condition of a transaction: the key was last modified at this revision. Revision 0 means that the key does not
 * exist.
 */
export type Compare = readonly [key: string, revision: number]

export interface KeyValue {
  readonly key: string
  readonly value: Buffer
  readonly revision: number
}

export interface TxnReply {
  readonly succeeded: boolean
  readonly revision: number
  /**
   * For each operation of the transaction, in order, the keys and values that it has read. The list is empty for a put
   * or a delete.
   */
  readonly found: readonly (readonly KeyValue[])[]
}

export interface WatchListener {
  /** Called when the watch has started or restarted. Changes made before this moment may not have been reported. */
  onStart(): void
  onChange(changed: KeyValue, isPut: boolean): void
  /** Called when the watch has failed. It is not called if the caller stops the watch. */
  onEnd(error: Error): void
}

/**
 * A granted or renewed etcd lease. `sentAt` is when the request was sent, by the client's clock. etcd cannot have
 * started the lease's TTL earlier, so counting from `sentAt` never overestimates the remaining time.
 */
export interface LeaseTerm {
  readonly id: string
  readonly sentAt: number
}

export class EtcdClient {
  readonly options: IOptions
  readonly clock: Clock
  readonly #cluster: Cluster
  readonly #prefix: string

  constructor(connect: (options: IOptions) => Etcd3, options: IOptions, prefix: string, clock: Clock) {
    this.options = options
    this.clock = clock
    this.#cluster = new Cluster(connect, options, clock)
    this.#prefix = prefix
  }

  /** Whether retries must currently wait, because etcd has not responded for a while. See `silence.ts`. */
  get holdsRepeats(): boolean {
    return this.#cluster.silence.holdsRepeats
  }

  /**
   * Sends a transaction. After a `BackendUnavailableError`, it may or may not have been applied.
   *
   * A transaction with puts is not retried here. If the first try succeeded unnoticed, the retry would fail its
   * conditions and look like a conflict. Only the caller can tell those cases apart.
   */
  async txn(compare: readonly Compare[], success: readonly Op[], failure: readonly Op[]): Promise<TxnReply> {
    const request = {
      compare: compare.map(([key, revision]): ICompare => {
        return { key: this.#key(key), result: 'Equal', target: 'Mod', mod_revision: revision }
      }),
      success: nested(success.map((op) => this.#op(op))),
      failure: nested(failure.map((op) => this.#op(op))),
    }
    const terms = { bytes: bytesOf(success) + bytesOf(failure), isOnce: success.some((op) => 'put' in op) }
    const reply = await this.#cluster.call(({ kv }, options) => kv.txn(request, options), terms)
    return {
      succeeded: reply.succeeded,
      revision: Number(reply.header.revision),
      found: flattened(reply.responses).map(({ response_range }) => {
        const { kvs = [], count = '0' } = response_range ?? {}
        // For a read that only counts, return one key-value pair whose value is the count.
        if (kvs.length === 0 && count !== '0') return [{ key: '', value: Buffer.from(count), revision: 0 }]
        return kvs.map((kv) => this.#keyValue(kv))
      }),
    }
  }

  grant(ttlS: number): Promise<LeaseTerm> {
    return this.#cluster.call(async ({ leaseClient }, options) => {
      const sentAt = this.clock.now()
      return { id: (await leaseClient.leaseGrant({ TTL: ttlS }, options)).ID, sentAt }
    })
  }

  /**
   * Renews a lease. Resolves to `undefined` if the lease has expired. If `maxDeadlineMs` is given, the call is not
   * retried.
   */
  renew(id: string, maxDeadlineMs?: number): Promise<LeaseTerm | undefined> {
    const terms = maxDeadlineMs === undefined ? {} : { isOnce: true, maxDeadlineMs }
    return this.#cluster.call((client, options) => keepAlive(client, options, { id, sentAt: this.clock.now() }), terms)
  }

  async revoke(id: string): Promise<void> {
    await this.#cluster.call(({ leaseClient }, options) => leaseClient.leaseRevoke({ ID: id }, options))
  }

  /** Watches the keys from `prefix` to before `end`. Returns the function that stops the watch. */
  watch(prefix: string, end: string, { onStart, onChange, onEnd }: WatchListener): () => void {
    const range = { key: this.#key(prefix), range_end: this.#key(end) }
    const watch = new Watch(this.#cluster, range, {
      onStart,
      onEvent: ({ type, kv }) => onChange(this.#keyValue(kv), type === 'Put'),
      onEnd,
    })
    return () => watch.stop()
  }

  close(): void {
    this.#cluster.close()
  }

  #key(key: string): Buffer {
    return Buffer.from(this.#prefix + key)
  }

  #op(op: Op): IRequestOp {
    if ('put' in op) {
      return { request_put: { key: this.#key(op.put), value: op.value, ...(op.lease && { lease: op.lease }) } }
    }
    if ('delete' in op)
      return { request_delete_range: { key: this.#key(op.delete), ...(op.end && { range_end: this.#key(op.end) }) } }
    const { get, from = get, until: end = op.end, limit = 0, keysOnly = false, countTo } = op
    if (countTo !== undefined) {
      return { request_range: { key: this.#key(from), range_end: this.#key(countTo), count_only: true } }
    }
    // Keep the spread last, because an object literal that starts with a spread can be slow in V8.
    const rangeEnd = end !== undefined && { range_end: this.#key(end) }
    return { request_range: { key: this.#key(from), limit, keys_only: keysOnly, ...rangeEnd } }
  }

  #keyValue({ key, value, mod_revision }: IKeyValue): KeyValue {
    return { key: key.toString().slice(this.#prefix.length), value, revision: Number(mod_revision) }
  }
}

function bytesOf(ops: readonly Op[]): number {
  const sizeOf = (op: Op) => ('put' in op ? op.put.length + op.value.length : isGet(op) ? (op.bytes ?? 0) : 0)
  return ops.reduce((sum, op) => sum + sizeOf(op), 0)
}

/**
 * Renews a lease over a new stream, and closes that stream again. A stream that stayed open would keep the process from
 * exiting.
 */
async function keepAlive(
  { leaseClient }: Etcd3,
  options: CallOptions,
  term: LeaseTerm,
): Promise<LeaseTerm | undefined> {
  const stream = await leaseClient.leaseKeepAlive(options)
  return new Promise((resolve, reject) => {
    stream.on('data', ({ TTL }) => {
      stream.end()
      resolve(Number(TTL) > 0 ? term : undefined)
    })
    stream.on('error', reject)
    stream.on('status', () => reject(new Error('the stream of a lease ended')))
    stream.write({ ID: term.id })
  })
}
