/**
 * Enqueues and acks inside the caller's own transaction.
 */
import type { Settlement } from '../../contract/delivery.js'
import type { NewMessage, OwnTransaction, QueueDriver } from '../../contract/driver.js'
import { InvalidOptionError, UnsupportedError } from '../../contract/errors.js'
import type { Enqueued, Entry } from '../../contract/queue.js'
import { passAtOnce, withHeaders } from '../store/enqueue-hooks.js'
import { prepare } from '../store/messages.js'
import type { OpenQueue } from '../store/open-queue.js'
import { forClaim, withLog } from './commands.js'
import type { HeldClaim } from './held-claim.js'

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

export function ackIn(held: HeldClaim, connection: object, result: Uint8Array | undefined): Settlement {
  const { claim, queue } = held
  const verbs = verbsOf(queue.driver, queue.backend.name, connection)
  const command = forClaim({ kind: 'ack', ...(result && { result }) }, claim, queue)
  return held.settleInTransaction(() => verbs.settle(connection, withLog(command, held.lease)))
}

function notAtOnce({ schema, codec }: { readonly schema?: unknown; readonly codec?: unknown }): InvalidOptionError {
  if (!schema) return new InvalidOptionError('QueueOptions.codec', codec, 'a codec that encodes at once')
  return new InvalidOptionError(
    'QueueOptions.schema',
    schema,
    `a schema that validates at once${codec ? ', as must the codec' : ''}`,
  )
}

function verbsOf(driver: QueueDriver, backend: string, connection: object): OwnTransaction {
  if (driver.ownTransaction === undefined) throw new UnsupportedError(backend, 'ownTransactions')
  if (typeof connection !== 'object' || connection === null)
    throw new InvalidOptionError('connection', connection, 'a connection of the backend')
  return driver.ownTransaction
}
