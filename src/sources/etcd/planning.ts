/**
 * Decides which of the waiting operations go into the next transaction.
 */
import type { Caller } from '../../contract/driver/caller.ts'
import type { Operation } from '../backend/store-driver.ts'
import { doWhatIsDue } from '../lifecycle/upkeep.ts'
import { EtcdQueue } from './etcd-queue.ts'
import type { Plan } from './plan.ts'
import { Keys } from './records.ts'

// etcd takes requests of 1.5 MiB. The rest is for keys and framing.
/** The size of one transaction. A larger one causes a `LimitError`. @limit etcd */
export const MAX_TXN_BYTES = 1_450_000

export interface PendingOperation {
  readonly operation: Operation<unknown>
  readonly caller: Caller | undefined
  /** Only a claim has this: see `ClaimRequest`. */
  readonly isOutgrown: (() => boolean) | undefined
  readonly resolve: (value: never) => void
  readonly reject: (error: unknown) => void
}

export interface Planned {
  readonly plan: Plan
  /** The queue of the operations. */
  readonly queue: EtcdQueue
  /** Whether the plan stores new messages, in this queue or in another. */
  readonly hasArrivals: boolean
  /** The plan grants no claim, and has no operation whose caller could give up. */
  readonly mayArriveLate: boolean
  /** The functions that settle the promises of the operations in the plan. */
  readonly answers: readonly (() => void)[]
}

/**
 * Runs the operations on the known values until the transaction is full. Each sees the changes of those before it.
 *
 * Each operation begins with the upkeep of the queue. If the two do not fit into one transaction, the plan has only the upkeep.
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
    // An operation that is too large by itself must fail now. Otherwise it could wait for ever behind new upkeep.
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

/** Returns the function that settles the promise of the operation. */
function runOperation({ operation, resolve, reject }: PendingOperation, queue: EtcdQueue): () => void {
  try {
    const value = operation(queue)
    return () => resolve(value as never)
  } catch (error) {
    return () => reject(error)
  }
}
