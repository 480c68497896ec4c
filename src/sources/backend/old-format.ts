/**
 * The error and the warning for the format of an older release. `src/upgrade` converts such a store.
 */
import { StoreVersionError } from '../../contract/errors/errors.ts'
import type { BaseDriver } from './base-backend.ts'

const HOW_TO_UPGRADE =
  'call upgrade(backend) from millrace/upgrade, or run `npx millrace upgrade URL`. ' +
  'The URL must name the hashTag or prefix of your backend, if it has one: see `npx millrace upgrade --help`'

export function oldFormatError(store: string, version: number, supported: number): StoreVersionError {
  return new StoreVersionError(store, version, supported, `Stop the old processes, then ${HOW_TO_UPGRADE}`)
}

/** Warns of a queue that is in use, and has data of an older format too. A refusal would stop its workers. */
export function warnOfOldFormat({ backend, queue }: BaseDriver): void {
  const message =
    'the store also has data for this queue in the format of Millrace 0.1.0. Consumers do not get those messages until you upgrade them. ' +
    `Stop the processes that use the queue, then ${HOW_TO_UPGRADE}`
  backend.warn('MILLRACE_OLD_FORMAT', message, queue)
}
