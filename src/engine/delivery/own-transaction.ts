/**
 * Implements enqueues and acks inside the user's own database transaction, so that they commit together with the user's
 * writes. The `…In` functions are for synchronous transactions, and the `…Within` functions for asynchronous ones.
 * `Queue` and `DeliveryHandle` call them.
 */

import type { Settlement } from '../../contract/api/delivery.ts'
import type { Enqueued, Entry } from '../../contract/api/queue.ts'
import type {
  AsyncTransactions,
  NewMessage,
  OwnTransaction,
  PendingAck,
  QueueDriver,
  SettleCommand,
  SqlTransaction,
} from '../../contract/driver/driver.ts'
import { InvalidOptionError, UnsettledError, UnsupportedError } from '../../contract/errors/errors.ts'
import { isPrisma8 } from '../../contract/validation/prisma.ts'
import { AckWatch } from '../claim/ack-watch.ts'
import { ackCommand } from '../claim/ack-with.ts'
import { ACK, forClaim, withNotes } from '../claim/commands.ts'
import type { StoreClaim } from '../claim/store-claim.ts'
import { passAtOnce, withHeaders } from '../store/enqueue-hooks.ts'
import { prepare } from '../store/messages.ts'
import type { AnyQueue, OpenQueue } from '../store/open-queue.ts'
import { encodeResultBy } from '../store/stored-result.ts'
import type { AnyDelivery } from './delivery.ts'
import { fail } from './failure/settle.ts'

export function enqueueIn<T>(queue: OpenQueue<T>, connection: object, entry: Entry<unknown>): Enqueued {
  const verbs = verbsOf(queue.driver, queue.backend.name, connection)
  if (!queue.isReady) queue.adoptSettings(verbs.settings(connection, queue.proposedSettings))
  const message = prepare(queue, entry)
  if (message instanceof Promise) {
    message.catch(() => {})
    throw notAtOnce(queue.options)
  }
  const store = (messages: NewMessage[]): Enqueued => {
    const [status = 'enqueued'] = verbs.enqueue(connection, messages)
    return { id: message.id, status }
  }
  if (!queue.hooks.enqueue) return store([message])
  return passAtOnce(queue, entry, (passed) => store(withHeaders([message], passed)))
}

export function ackIn(held: StoreClaim, connection: object, value: unknown): Settlement {
  const { claim, queue } = held
  const result = value === undefined ? undefined : encodeResultBy(queue, value)
  if (result instanceof Promise) {
    result.catch(() => {})
    throw new InvalidOptionError('QueueOptions.resultCodec', queue.codecOfResults, 'a codec that encodes synchronously')
  }
  const verbs = verbsOf(queue.driver, queue.backend.name, connection)
  const command = forClaim({ kind: 'ack', ...(result && { result }) }, claim)
  return held.settleInTransaction(() => verbs.settle(connection, withNotes(command, held.lease)))
}

export async function ackWithin(
  held: StoreClaim,
  delivery: AnyDelivery,
  transaction: SqlTransaction,
  result: unknown,
): Promise<Settlement> {
  const verbs = asyncVerbsOf(held.queue, transaction)
  const ack = result === undefined ? ACK : ackCommand(held, result)
  const send = async (): Promise<PendingAck | undefined> => {
    const command = forClaim(typeof ack === 'function' ? await ack() : ack, held.claim)
    return verbs.ack(transaction, withNotes(command, held.lease) as SettleCommand & { kind: 'ack' })
  }
  const failAttempt = (): Promise<Settlement> =>
    fail(delivery, new UnsettledError(delivery.id, 'the transaction of its ackWithin() was rolled back'))
  if (held.ackWatch?.isOpen) await held.ackWatch.checkVia(transaction)
  return held.settleWithin(() => new AckWatch(held, send(), failAttempt))
}

export function asyncVerbsOf(
  { driver, backend }: Pick<AnyQueue, 'driver' | 'backend'>,
  transaction: SqlTransaction,
): AsyncTransactions {
  if (!driver.asyncTransactions) throw unsupported(driver, backend.name, 'asyncTransactions')
  if (typeof transaction?.query === 'function' && !isPrisma8(transaction)) return driver.asyncTransactions
  const expected =
    'a client of pg, or the result of fromDrizzle, fromKnex, fromKysely or fromPrisma of millrace/postgres'
  throw new InvalidOptionError('transaction', transaction, expected)
}

/** Returns the driver's methods for an asynchronous transaction. Throws unless they include `cancel`. */
export function changesWithin<T>(queue: OpenQueue<T>, transaction: SqlTransaction): Required<AsyncTransactions> {
  queue.assertUsable()
  const verbs = asyncVerbsOf(queue, transaction)
  if (!verbs.cancel) throw new UnsupportedError(queue.backend.name, 'cancels in a transaction')
  return verbs as Required<AsyncTransactions>
}

/**
 * Returns the driver's methods for a synchronous transaction, and throws unless they include `cancel`. If the queue's
 * settings are not loaded yet, loads them inside that transaction.
 */
export function changesIn<T>(queue: OpenQueue<T>, connection: object): Required<OwnTransaction> {
  queue.assertUsable()
  const verbs = verbsOf(queue.driver, queue.backend.name, connection)
  if (!verbs.cancel) throw new UnsupportedError(queue.backend.name, 'cancels in a transaction')
  if (!queue.isReady) queue.adoptSettings(verbs.settings(connection, queue.proposedSettings))
  return verbs as Required<OwnTransaction>
}

/**
 * Builds the error for an unsupported kind of transaction. If the backend supports the other kind, the error names
 * those methods.
 */
function unsupported(driver: QueueDriver, backend: string, feature: string): UnsupportedError {
  const others = driver.ownTransaction
    ? 'enqueueIn() and ackIn(), and the other methods that end in In'
    : driver.asyncTransactions && 'enqueueWithin() and ackWithin(), and the other methods that end in Within'
  return new UnsupportedError(
    backend,
    feature,
    others && `the ${backend} backend does not support ${feature}: it has ${others}`,
  )
}

export function notAtOnce({
  schema,
  codec,
}: {
  readonly schema?: unknown
  readonly codec?: unknown
}): InvalidOptionError {
  if (!schema) return new InvalidOptionError('QueueOptions.codec', codec, 'a codec that encodes synchronously')
  return new InvalidOptionError(
    'QueueOptions.schema',
    schema,
    `a schema that validates synchronously${codec ? ', with a synchronous codec' : ''}`,
  )
}

function verbsOf(driver: QueueDriver, backend: string, connection: object): OwnTransaction {
  if (driver.ownTransaction === undefined) throw unsupported(driver, backend, 'ownTransactions')
  if (typeof connection !== 'object' || connection === null)
    throw new InvalidOptionError('connection', connection, 'a connection of the backend')
  return driver.ownTransaction
}
