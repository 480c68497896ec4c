/**
 * Prepares one etcd transaction. It runs as many pending queue operations as fit into a transaction, against cached
 * etcd values, and records their reads and writes in a `Plan`. `Store` calls `planOperations`, and then sends that plan
 * to etcd.
 */
import type { Caller } from '../../contract/driver/caller.ts'
import type { Operation } from '../backend/store-driver.ts'
import { doWhatIsDue } from '../lifecycle/upkeep.ts'
import { EtcdQueue } from './etcd-queue.ts'
import type { Plan } from './plan.ts'
import { Keys } from './records.ts'

// etcd accepts requests of up to 1.5 MiB. The difference is left for keys and protocol overhead.
/** The maximum size of one etcd transaction. A larger request causes a `LimitError`. @limit etcd */
export const MAX_TXN_BYTES = 1_450_000

export interface PendingOperation {
  readonly operation: Operation<unknown>
  readonly caller: Caller | undefined
  /**
   * Set only for a claim. It returns whether the consumer now wants to replace this claim with a larger one: see
   * `ClaimRequest`.
   */
  readonly isOutgrown: (() => boolean) | undefined
  readonly resolve: (value: never) => void
  readonly reject: (error: unknown) => void
}

export interface Planned {
  readonly plan: Plan
  /** The queue of the operations. */
  readonly queue: EtcdQueue
  /** Whether the transaction stores new messages, in this queue or in another. */
  readonly hasArrivals: boolean
  /**
   * Whether it is harmless if etcd applies the transaction late, after an outage. That is the case if the transaction
   * makes no new claim, and has no operation whose caller could abort it.
   */
  readonly mayArriveLate: boolean
  /** One function for each operation in the transaction. Each resolves or rejects that operation's promise. */
  readonly answers: readonly (() => void)[]
}

/**
 * Runs the operations against the cached values until the transaction is full. Each operation sees the changes of the
 * previous ones.
 *
 * Each operation first processes whatever is due in the queue, such as elapsed delays. If that work and the first
 * operation do not fit into one transaction together, the transaction contains only that work.
 */
export function planOperations(
  keys: Keys,
  operations: readonly PendingOperation[],
  newPlan: () => Plan,
  txnNumber: number,
): Planned {
  const plan = newPlan()
  const queues = new Map<string, EtcdQueue>()
  const open = (name: string): EtcdQueue => {
    const queue = queues.get(name) ?? new EtcdQueue(name === keys.queue ? keys : new Keys(name), plan, open)
    queues.set(name, queue)
    return queue
  }
  const queue = open(keys.queue)
  const answers: (() => void)[] = []
  if (operations.length === 0) doWhatIsDue(queue)
  for (const pending of operations) {
    answers.push(runOperation(pending, queue))
    if (queue.isFull || plan.removal) break
  }
  if (plan.removal && answers.length > 1)
    return planOperations(keys, operations.slice(0, answers.length - 1), newPlan, txnNumber)
  for (const each of queues.values()) each.finish(each === queue ? txnNumber : undefined)
  if (plan.bytes > MAX_TXN_BYTES && answers.length > 0) {
    const shorter = planOperations(keys, operations.slice(0, answers.length - 1), newPlan, txnNumber)
    // If the operation is too large even on its own, keep it in the transaction, so that it fails now. If it were
    // postponed, new due work could keep pushing it back forever.
    const fitsAlone = plan.bytes - shorter.plan.bytes <= MAX_TXN_BYTES
    if (shorter.answers.length > 0 || fitsAlone) return shorter
  }
  const hasArrivals = [...queues.values()].some((each) => each.hasArrivals)
  const mayArriveLate = isSafeWhenLate(queue, operations.slice(0, answers.length))
  return { plan, queue, hasArrivals, mayArriveLate, answers }
}

function isSafeWhenLate({ claims }: EtcdQueue, planned: readonly PendingOperation[]): boolean {
  return claims.granted === 0 && !planned.some(({ caller }) => caller)
}

/** Runs one operation. Returns a function that settles its promise, to be called once the transaction has succeeded. */
function runOperation({ operation, resolve, reject }: PendingOperation, queue: EtcdQueue): () => void {
  try {
    const value = operation(queue)
    return () => resolve(value as never)
  } catch (error) {
    return () => reject(error)
  }
}
