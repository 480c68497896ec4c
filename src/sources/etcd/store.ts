/**
 * Runs the steps of one queue in order, with as few transactions as possible.
 *
 * A step is a function that reads and changes the queue at once, as if it were in memory. So the store first runs the
 * steps on the values that it knows. Their reads and writes are the plan of one transaction:
 *
 *     wait for our turn to write  ◀───────────────────┐   writer-line.ts
 *        ▼                                            │
 *     run the steps on the known values               │   plan.ts, replica.ts
 *        ├── a value is unknown: read it ─────────────┤
 *        ├── a claim needs a lease: grant it ─────────┤   leases.ts
 *        ▼                                            │
 *     compare the heads and write, in one transaction │
 *        ├── a head has changed: read all values anew ┘
 *        ▼
 *     answer the steps
 *
 * Each queue has a head, a key that every change of the queue writes. The transaction compares the heads of the queues
 * in the plan. If they are as the plan has read them, everything else that it has read is unchanged too. A plan without
 * writes only compares the heads.
 *
 * Read next: `etcd-queue.ts`, the queue that the steps see, and `plan.ts`.
 */
import { randomBytes } from 'node:crypto'
import { setImmediate as endOfTurn, setTimeout as sleep } from 'node:timers/promises'
import type { LeaseState } from '../../contract/driver.js'
import { BackendError, BackendUnavailableError, ClosedError, describeValue, LimitError } from '../../contract/errors.js'
import type { Step } from '../backend/store-driver.js'
import { doWhatIsDue } from '../lifecycle/upkeep.js'
import { type EtcdClient, type Get, isGet, type KeyValue, type Op, type TxnReply } from './client.js'
import { isLeaseGone, isOutOfSpace } from './errors.js'
import { EtcdQueue } from './etcd-queue.js'
import { Leases } from './leases.js'
import { Plan } from './plan.js'
import { decode, type HeadNews, type HolderRecord, Keys } from './records.js'
import { Replica } from './replica.js'
import { WriterLine } from './writer-line.js'

/** etcd takes requests of 1.5 MiB. The rest is for keys and framing. */
const MOST_TXN_BYTES = 1_450_000
const MOST_TXN_STEPS = 500
/** Other processes may change the queue faster than this one reads it. After so many plans, reads need a turn too. */
const MOST_PLANS_WITHOUT_TURN = 4
/** How often a process looks for the claims of dead processes: without a watch, and with one that reports their end. */
const RECOVER_MS = 1_500
const RECOVER_WATCHED_MS = 10_000
const RECOVER_SPREAD_MS = 60
const FIRST_PAUSE_MS = 20
const LONGEST_PAUSE_MS = 1_000
/** A process without work leaves the line after this time, because others wait for it. */
const IDLE_IN_LINE_MS = 5
const LONGEST_TIMER_MS = 2 ** 31 - 1

interface PendingStep {
  readonly step: Step<unknown>
  readonly signal: AbortSignal | undefined
  readonly resolve: (value: never) => void
  readonly reject: (error: unknown) => void
}

/** A plan, the queues that it changes, and the functions that settle the promises of its steps. */
interface Planned {
  readonly plan: Plan
  readonly queues: ReadonlyMap<string, EtcdQueue>
  readonly answers: readonly (() => void)[]
}

export class Store {
  readonly keys: Keys
  readonly leases: Leases
  readonly line: WriterLine
  /** Names this process in its claims. */
  readonly holder = randomBytes(6).toString('hex')
  readonly #replica: Replica
  #pending: PendingStep[] = []
  #loop: Promise<void> | undefined
  #txnNumber = 0
  #recoveredAt = Number.NEGATIVE_INFINITY
  #sweepTimer: NodeJS.Timeout | undefined
  #isClosed = false
  /**
   * Why etcd did not answer the last transaction. An aborted step then rejects with this error. With the signal's
   * reason it would look as if the queue had been empty.
   */
  #outage: BackendUnavailableError | undefined

  constructor(
    queue: string,
    readonly client: () => EtcdClient,
    onLeaseState: (state: LeaseState) => void,
    readonly watchBriefly: () => void,
  ) {
    this.keys = new Keys(queue)
    this.#replica = new Replica(this.keys, this.holder)
    this.leases = new Leases(() => this.#openClient(), onLeaseState)
    this.line = new WriterLine(this.keys, this.holder)
  }

  run<T>(step: Step<T>, signal?: AbortSignal): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      this.#pending.push({ step, signal, resolve, reject })
      this.#loop ??= this.#runAll()
    })
  }

  /** Whether steps wait while other processes write. */
  get isCompeting(): boolean {
    return this.#loop !== undefined && this.line.hasRivals
  }

  /** Makes the next step look for claims of dead processes. */
  recoverSoon(): void {
    this.#recoveredAt = Number.NEGATIVE_INFINITY
  }

  /** The watch shows a change of the queue. */
  onChange(head: KeyValue, news: HeadNews): void {
    this.#replica.onChange(head, news)
    if (!this.#loop) this.#replica.applyChanges()
  }

  /**
   * The watch shows that a lease has ended. If it was the lease of another process, its messages have to return. Every
   * watching process sees this at once, so each waits for a random time. The first one returns the messages.
   */
  onLeaseGone(lease: string): void {
    if (this.leases.isOwn(lease)) return this.leases.lose(lease)
    setTimeout(() => {
      if (this.#isClosed) return
      this.recoverSoon()
      this.#sweep()
    }, Math.random() * RECOVER_SPREAD_MS).unref()
  }

  /** Waits for the running steps, at most `boundMs`, and revokes the leases. */
  async close(boundMs: number): Promise<void> {
    clearTimeout(this.#sweepTimer)
    await Promise.race([this.#loop, sleep(boundMs, undefined, { ref: false })])
    this.#isClosed = true
    await Promise.all([this.#deleteRecord(), this.leases.close()])
  }

  /** Deletes the record of our claims if it is empty. */
  async #deleteRecord(): Promise<void> {
    const key = this.#replica.ownRecord
    const own = this.#replica.known.value(key)
    if (!own || this.#outage || decode<HolderRecord>(own).value.claims.length > 0) return
    const removals = [{ delete: key }, this.line.leaveOp]
    await this.client()
      .txn([[key, this.#replica.known.revisionOf(key)]], removals, [])
      .catch(() => {})
  }

  async #runAll(): Promise<void> {
    // Steps of the same turn of the event loop share a transaction.
    await endOfTurn()
    while (this.#pending.length > 0) {
      const steps = this.#pending.splice(0, MOST_TXN_STEPS)
      const remaining = await this.#runSome(steps)
      this.#pending.unshift(...remaining)
    }
    this.#loop = undefined
    this.#scheduleSweep()
    if (this.line.isInLine) setTimeout(() => this.#leaveLine(), IDLE_IN_LINE_MS).unref()
  }

  /** Runs and answers the first steps, as many as fit in one transaction. Returns the others. */
  async #runSome(steps: readonly PendingStep[]): Promise<readonly PendingStep[]> {
    const reads = new Map<string, Get>()
    let remaining = steps
    // etcd deletes a marker when its lease ends, and does not write the head.
    this.#replica.known.forget(this.keys.markers)
    const now = performance.now()
    const isRecovering = now > this.#recoveredAt + (this.line.isWatched ? RECOVER_WATCHED_MS : RECOVER_MS)
    if (isRecovering) this.#recoveredAt = now
    try {
      for (let plans = 1; ; plans += 1) {
        remaining = remaining.filter(({ signal, reject }) => !signal?.aborted || reject(this.#outage ?? signal.reason))
        if (remaining.length === 0) return []
        await this.line.awaitTurn()
        this.#replica.applyChanges()
        const planned = this.#plan(remaining, isRecovering)
        for (const [key, get] of planned.plan.reads) reads.set(key, get)
        if (!(await this.#apply(planned, reads, plans))) continue
        for (const answer of planned.answers) answer()
        return remaining.slice(planned.answers.length)
      }
    } catch (error) {
      return this.#onError(error, remaining)
    }
  }

  /** Fulfils with `false` if the steps must be planned again, with new values or with a new lease. */
  async #apply(planned: Planned, reads: ReadonlyMap<string, Get>, plans: number): Promise<boolean> {
    const { plan } = planned
    const [grantLease] = plan.leaseGrants
    if (grantLease) {
      await grantLease()
      return false
    }
    const isChange = plan.isComplete && plan.writes.size > 0
    return isChange ? this.#commit(planned, reads) : this.#read(plan, reads, plans)
  }

  /** Runs the steps on the known values until the transaction is full. Each sees the changes of those before it. */
  #plan(steps: readonly PendingStep[], isRecovering: boolean): Planned {
    const plan = new Plan(this.#replica.known, this.holder, this.leases, isRecovering, this.line.others)
    const queues = new Map<string, EtcdQueue>()
    const open = (name: string): EtcdQueue => {
      const queue = queues.get(name) ?? new EtcdQueue(name === this.keys.queue ? this.keys : new Keys(name), plan, open)
      queues.set(name, queue)
      return queue
    }
    const queue = open(this.keys.queue)
    const answers: (() => void)[] = []
    for (const { step, resolve, reject } of steps) {
      try {
        const value = step(queue)
        answers.push(() => resolve(value as never))
      } catch (error) {
        answers.push(() => reject(error))
      }
      if (plan.bytes > MOST_TXN_BYTES && answers.length > 1)
        return this.#plan(steps.slice(0, answers.length - 1), isRecovering)
      if (queue.isFull) break
    }
    for (const each of queues.values()) each.finish(each === queue ? this.#txnNumber + 1 : undefined)
    return { plan, queues, answers }
  }

  /**
   * Sends the writes of a plan. This is the only place that changes the queue. Fulfils with `false` after a conflict.
   *
   * A conflict may be with ourselves: etcd stored the first try, its answer was lost, and the second try failed on the
   * changed head. The number of the transaction in our own record tells the two apart.
   */
  async #commit(planned: Planned, reads: ReadonlyMap<string, Get>): Promise<boolean> {
    const { plan, queues } = planned
    if (plan.bytes > MOST_TXN_BYTES) throw new LimitError('etcd max-request-bytes', MOST_TXN_BYTES, plan.bytes)
    this.#txnNumber += 1
    const { line } = this
    const { changes } = plan
    const prefetches = [...plan.prefetches.values()]
    const again = [{ get: this.#replica.ownRecord }, ...reads.values()]
    const onCommit = [...changes, ...prefetches, ...line.opsOnCommit, line.readOp]
    const onConflict = [...again, ...line.opsOnConflict, line.readOp]
    const reply = await this.#send(plan, onCommit, onConflict).catch((error) => this.#onRefusal(error, planned))
    if (!reply) return false
    this.#updateLine(reply)
    if (reply.succeeded) {
      this.#replica.onCommit(plan, queues.get(this.keys.queue)?.claims.own.keys() ?? [], reply.revision)
      this.#replica.onRead(prefetches, reply.found.slice(changes.length))
      return true
    }
    this.#replica.forget()
    this.#replica.onRead(again, reply.found)
    const [own] = reply.found[0] ?? []
    return own !== undefined && decode<HolderRecord>(own.value).value.txnNumber === this.#txnNumber
  }

  /** Reads the values that a plan lacks. Fulfils with `true` if it lacked none and no head has changed. */
  async #read(plan: Plan, reads: ReadonlyMap<string, Get>, plans: number): Promise<boolean> {
    // The first plan rests on the replica, which may be behind. So even a complete plan compares the heads once.
    if (plan.isComplete && plans > 1 && !plan.hasAssumptions) return true
    const missing = plan.isComplete ? [] : plan.missing
    const again = [...reads.values()]
    const needsTurn = plans > MOST_PLANS_WITHOUT_TURN
    const onConflict = needsTurn ? [...again, ...this.line.opsOnConflict, this.line.readOp] : again
    // The first try may fail only because the connection was cut while it was idle.
    const reply = await this.#txn(plan, missing, onConflict).catch(() => this.#txn(plan, missing, onConflict))
    const { succeeded, found } = reply
    if (!succeeded && needsTurn) this.#updateLine(reply)
    if (!succeeded) this.#replica.forget()
    this.#replica.onRead(succeeded ? missing : again, found)
    return succeeded && plan.isComplete
  }

  #updateLine({ found, succeeded }: TxnReply): void {
    this.line.update(found.at(-1) ?? [], succeeded)
    if (this.line.hasRivals) this.watchBriefly()
  }

  /** Repeats a transaction until etcd answers. etcd stores it only once, because that changes the compared heads. */
  async #send(plan: Plan, onCommit: readonly Op[], onConflict: readonly Op[]): Promise<TxnReply> {
    for (let failures = 0; ; failures += 1) {
      try {
        return await this.#txn(plan, onCommit, onConflict)
      } catch (error) {
        if (!(error instanceof BackendUnavailableError)) {
          if (failures === 0) throw error
          // etcd refused this try, but it may have stored an earlier one. Then a head has changed.
          const reply = await this.#send(plan, [], onConflict.filter(isGet))
          if (reply.succeeded) throw error
          return reply
        }
        await this.#pause(failures, error)
      }
    }
  }

  async #pause(failures: number, cause: BackendUnavailableError): Promise<void> {
    await sleep(Math.min(FIRST_PAUSE_MS * 2 ** failures, LONGEST_PAUSE_MS) * (0.5 + Math.random() / 2))
    if (this.#isClosed) throw new BackendError('the queue was closed before etcd answered', { cause })
  }

  /** Returns if the steps can be planned again. Throws if etcd would refuse the next plan too. */
  #onRefusal(error: unknown, { plan, queues }: Planned): undefined {
    if (isLeaseGone(error)) {
      // The next plan takes another lease.
      for (const lease of plan.markers.values()) this.leases.lose(lease)
      return undefined
    }
    const isEnqueue = [...queues.values()].some((queue) => queue.hasArrivals)
    if (isEnqueue || !isOutOfSpace(error)) throw error
    // A producer gets the refusal. A consumer waits as in an outage, until there is space again.
    throw new BackendUnavailableError('etcd has no space left', { cause: error })
  }

  /** A closed queue must not connect again. */
  #openClient(): EtcdClient {
    if (this.#isClosed) throw new ClosedError(`queue ${describeValue(this.keys.queue)}`)
    return this.client()
  }

  async #txn(plan: Plan, success: readonly Op[], failure: readonly Op[]): Promise<TxnReply> {
    try {
      const sentAt = performance.now()
      const reply = await this.#openClient().txn(plan.compares, success, failure)
      this.line.recordDuration(performance.now() - sentAt)
      this.#outage = undefined
      return reply
    } catch (error) {
      if (error instanceof BackendUnavailableError) this.#outage = error
      throw error
    }
  }

  /** Rejects the steps that failed. Returns those that have to run again. */
  async #onError(error: unknown, steps: readonly PendingStep[]): Promise<readonly PendingStep[]> {
    this.#replica.forget()
    this.recoverSoon()
    if (steps.length === 1 || error instanceof BackendUnavailableError) {
      for (const { reject } of steps) reject(error)
      return []
    }
    // etcd refused the transaction because of one step. Run each alone, so that only this one fails.
    const remaining: PendingStep[] = []
    for (const step of steps) remaining.push(...(await this.#runSome([step])))
    return remaining
  }

  /** Leaves the line if no step has come in the meantime. */
  #leaveLine(): void {
    if (this.#loop || this.#isClosed || !this.line.isInLine) return
    this.line.update([], true)
    this.client()
      .txn([], [this.line.leaveOp], [])
      .catch(() => {})
  }

  /** Sets a timer for the end of our next claim. Otherwise its message would wait until a request comes. */
  #scheduleSweep(): void {
    clearTimeout(this.#sweepTimer)
    const own = this.#replica.known.value(this.#replica.ownRecord)
    const dueAt = Math.min(...(own ? decode<HolderRecord>(own).value.claims.map((claim) => claim.dueAt) : []))
    if (dueAt === Number.POSITIVE_INFINITY || this.#isClosed) return
    const ms = Math.max(1, dueAt - performance.timeOrigin - performance.now() + 1)
    this.#sweepTimer = setTimeout(() => this.#sweep(), Math.min(ms, LONGEST_TIMER_MS)).unref()
  }

  #sweep(): void {
    this.run((queue) => doWhatIsDue(queue)).catch(() => {})
  }
}
