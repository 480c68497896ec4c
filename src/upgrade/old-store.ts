/**
 * The interface of each backend's conversion.
 *
 * Two kinds of names are reserved today: queues that begin with `@topic/`, and ids that begin with `@request/`. A message
 * under such a name blocks the upgrade. An outcome under such an id is left out, because no call can reach it.
 */
import { BackendError, describeValue } from '../contract/errors/errors.ts'
import { topicOf } from '../contract/reserved/names.ts'

export interface FoundQueue {
  readonly name: string
  readonly messages: number
  readonly outcomes: number
  /** The id of one of its messages that is reserved today, if there is one. */
  readonly reservedId?: string | undefined
}

export interface Found {
  readonly from: number
  readonly to: number
  readonly queues: readonly FoundQueue[]
}

/** One change that the store has confirmed. */
export interface ConvertedBatch {
  readonly queue: string
  /** How many messages and outcomes the batch has dealt with. */
  readonly done: number
  readonly renamed: number
}

export interface OldStore {
  /** Changes nothing. `undefined` if all of the store has today's format. */
  inspect(): Promise<Found | undefined>
  /** The caller may stop after any batch. The next call goes on from what the store holds. */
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
