/**
 * Builds the error and the warning that a backend reports when it finds data in the format of an older release. Both
 * tell the user to run the upgrade, which is implemented in `src/upgrade`.
 */
import { StoreVersionError } from '../../contract/errors/errors.ts'
import type { BaseDriver } from './base-backend.ts'

const HOW_TO_UPGRADE =
  'call upgrade(backend) from millrace/upgrade, or run `npx millrace upgrade URL`. ' +
  'The URL must name the hashTag or prefix of your backend, if it has one: see `npx millrace upgrade --help`'

export function oldFormatError(store: string, version: number, supported: number): StoreVersionError {
  return new StoreVersionError(store, version, supported, `Stop the old processes, then ${HOW_TO_UPGRADE}`)
}

/**
 * Warns that a queue has old-format data in addition to its current data. This is not an error, because an error would
 * stop the queue's running workers.
 */
export function warnOfOldFormat({ backend, queue }: BaseDriver): void {
  const message =
    'the store also has data for this queue in the format of Millrace 0.1.0. Consumers do not get those messages until you upgrade them. ' +
    `Stop the processes that use the queue, then ${HOW_TO_UPGRADE}`
  backend.warn('MILLRACE_OLD_FORMAT', message, queue)
}
