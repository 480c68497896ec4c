/**
 * Implements `queue.cancel()`, and its variants `cancelIn()` and `cancelWithin()`, which join the caller's SQLite or
 * PostgreSQL transaction. `Queue` and `Schedules` call it.
 */
import type { Cancel, CancelReply, ExpectedState, SqlTransaction } from '../contract/driver/driver.ts'
import { requireVerb } from '../contract/driver/whole-driver.ts'
import { InvalidOptionError } from '../contract/errors/errors.ts'
import { checkOptions } from '../contract/validation/check-options.ts'
import * as rules from '../contract/validation/known-options.ts'
import { changesIn, changesWithin } from '../engine/delivery/own-transaction.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { inOrder } from './enqueue-within.ts'

/** Options of `queue.cancel`. */
export interface CancelOptions {
  /**
   * Cancels the message only if it is in this state. The store checks the state and cancels atomically.
   *
   * `{ state: 'delayed' }` matches any waiting message, including a ready one, so it never cancels a running job. If
   * the job is running, and a newer message with its id is waiting behind it (`ifExists: 'again'`), only the newer
   * message is cancelled.
   *
   * If you also pass `at`, the message must still have that `dueAt` or `claimedAt`.
   */
  readonly expect?: ExpectedState | undefined
}

const NO_KEY =
  'takes the id of one message, and no key, because running handlers could keep enqueuing messages with that key. To cancel many jobs together, send them ' +
  'with run.map, and call workflow.cancel(id). To delete the waiting messages of a key, call purge({ key })'

/**
 * Validates the arguments of a cancel method, and builds the driver's request. `what` is the method's name, for error
 * messages.
 */
export function cancelOf(what: string, id: string, options: CancelOptions | undefined): Cancel {
  if (Object.hasOwn(Object(id), 'key') && !Object.hasOwn(Object(id), 'id'))
    throw new InvalidOptionError('id', id, 'a string', `${what} ${NO_KEY}`)
  rules.name(id, 'id')
  const expect = checkOptions(options, what, rules.retryOptions)?.expect
  return expect ? { id, expect: { state: expect.state, at: expect.at } } : { id }
}

export function cancel<T>(queue: OpenQueue<T>, { id, expect }: Cancel): Promise<CancelReply | 'changed'> {
  if (expect) requireVerb(queue.driver, 'cancelIfUnchanged', 'cancel({ expect })')
  return queue.calls.change(
    (driver, token) => (expect ? driver.cancelIfUnchanged(id, token, expect) : driver.cancel(id, token)),
    { subjects: [{ id }] },
  )
}

export function cancelIn<T>(queue: OpenQueue<T>, connection: object, asked: Cancel): CancelReply | 'changed' {
  return changesIn(queue, connection).cancel(connection, asked)
}

export function cancelWithin<T>(queue: OpenQueue<T>, transaction: SqlTransaction, cancels: readonly Cancel[]) {
  const verbs = changesWithin(queue, transaction)
  return inOrder(transaction, () => verbs.cancel(transaction, cancels, queue.proposedSettings))
}
