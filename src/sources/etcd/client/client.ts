/**
 * Sends transactions, leases and watches to etcd through the package `etcd3`.
 *
 *   cluster.ts      chooses the member and the deadline of each call
 *   member.ts       logs in at one member
 *   silence.ts      holds repeats back while no member answers
 *   options.ts      takes over a few of the user's options
 *   watch.ts        keeps one watch on a member that answers
 *   nesting.ts      fits many gets, puts and deletes into one transaction
 *   errors.ts       tells a refusal that lasts from an outage
 *   proto-files.ts  lets the package load in a bundle
 */
import type { Etcd3, ICompare, IKeyValue, IOptions, IRequestOp } from 'etcd3'
import type { Clock } from '../../../contract/runtime/clock.ts'
import { Cluster } from './cluster.ts'
import type { CallOptions } from './member.ts'
import { flattened, nested } from './nesting.ts'
import { Watch } from './watch.ts'

export interface Get {
  readonly get: string
  /** The first key after the range. Without it, `get` is one key. */
  readonly end?: string
  /** Reads from here. The caller knows that the range has nothing before it, which spares etcd a walk. */
  readonly from?: string
  /** Reads only to before here, which spares etcd a walk too. The rest of the range stays unknown. */
  readonly until?: string | undefined
  readonly limit?: number
  /** The rows come without their values. */
  readonly keysOnly?: boolean
  /** Counts the keys between `from` and this one instead. `get` is then only a name for the result. */
  readonly countTo?: string
  /** The size of the value, if the caller knows that it is large. The call gets more time. */
  readonly bytes?: number
}

export type Op =
  | Get
  | { readonly put: string; readonly value: Buffer; readonly lease?: string }
  | { readonly delete: string; readonly end?: string }

export function isGet(op: Op): op is Get {
  return 'get' in op
}

/** The revision of the last change of a key. 0 if the key is absent. */
export type Compare = readonly [key: string, revision: number]

export interface KeyValue {
  readonly key: string
  readonly value: Buffer
  readonly revision: number
}

export interface TxnReply {
  readonly succeeded: boolean
  readonly revision: number
  /** The rows that each `Op` has read, in the order of the request. A put or a delete has none. */
  readonly found: readonly (readonly KeyValue[])[]
}

export interface WatchListener {
  /** The watch runs. Changes before this moment were not reported. */
  onStart(): void
  onChange(changed: KeyValue, isPut: boolean): void
  /** The watch has ended, and the caller did not stop it. */
  onEnd(error: Error): void
}

/** etcd began the term of the lease after `sentAt`, an instant of the client's clock. */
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

  /** Whether a call that repeats an unanswered one must wait. */
  get holdsRepeats(): boolean {
    return this.#cluster.silence.holdsRepeats
  }

  /**
   * Sends a transaction. After a `BackendUnavailableError`, etcd may have stored it or not. One with puts is sent only once,
   * because only the caller can tell whether a repeat has failed on its own first try.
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
        // A count comes back as one row, whose value is the number.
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

  /** Resolves to `undefined` if the lease has ended. With `maxDeadlineMs` it tries only once. */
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
    // The spread comes last, because an object that begins with one can be slow.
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

/** Each renewal has a stream of its own, because an open stream keeps a program from ending. */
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
