/**
 * Defines `OldStore`, the interface that each backend's conversion implements for `upgrade()`, and the check for names
 * that have since become reserved.
 *
 * Queue names that start with `@topic/` and ids that start with `@request/` are now reserved. An old message with such
 * a name blocks the upgrade. The stored result of a finished message with such an id is dropped, because no API call
 * could read it.
 */
import { BackendError, describeValue } from '../contract/errors/errors.ts'
import { topicOf } from '../contract/reserved/names.ts'

export interface FoundQueue {
  readonly name: string
  readonly messages: number
  readonly outcomes: number
  /** The id of one of the queue's messages that is now reserved, if there is any. */
  readonly reservedId?: string | undefined
}

export interface Found {
  readonly from: number
  readonly to: number
  readonly queues: readonly FoundQueue[]
}

/** The result of one batch that the store has committed. */
export interface ConvertedBatch {
  readonly queue: string
  /** The number of messages and outcomes that the batch has processed. */
  readonly done: number
  readonly renamed: number
}

export interface OldStore {
  /**
   * Finds the old queues without changing anything. Resolves to `undefined` if the whole store is in the current
   * format.
   */
  inspect(): Promise<Found | undefined>
  /**
   * Converts the queues batch by batch. The caller may stop after any batch, and a later call resumes from the state of
   * the store.
   */
  convert(queues: readonly FoundQueue[], signal: AbortSignal): AsyncIterable<ConvertedBatch>
}

export function isReserved(queue: string): boolean {
  return topicOf(queue) !== undefined
}

export function checkNames(queues: readonly FoundQueue[]): void {
  for (const { name, messages, reservedId } of queues) {
    if (isReserved(name) && messages > 0) throw blocked(name, 'a name that begins with @topic/', 'all its messages')
    if (reservedId !== undefined) {
      throw blocked(name, `the id ${describeValue(reservedId)}`, 'each message whose id begins with @request/')
    }
  }
}

function blocked(queue: string, name: string, messages: string): BackendError {
  return new BackendError(
    `cannot upgrade queue ${describeValue(queue)}: ${name} is reserved now. Nothing was changed. ` +
      `Use Millrace 0.1.0 to process or purge ${messages}, dead letters too, and upgrade again`,
  )
}
