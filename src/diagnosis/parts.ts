/**
 * Describes the progress of a message that an operator such as `flatMapPayload` has split into *parts*, for example one
 * for each row of a file. The CLI, the dashboard and the findings share this text.
 */
import type { StoredMessage } from '../contract/driver/driver.ts'
import { partsIn } from '../engine/store/stored-cursor.ts'
import { partsProgressIn } from '../engine/store/stored-wait.ts'
import { amount, count } from './words.ts'

/**
 * Describes the progress of a message that an operator such as `flatMapPayload` has split into rows (*parts*), as in
 * `8,000 parts done, 3 set aside`. If the operator saves its position in order to resume, the count covers all
 * attempts. Otherwise there is a count only while the message is claimed.
 */
export function describeParts({ progress, cursor }: Pick<StoredMessage, 'progress' | 'cursor'>): string | undefined {
  const kept = partsIn(cursor)
  const counted = partsProgressIn(progress)
  if (!kept && !counted) return undefined
  const setAside = kept?.setAside ?? 0
  const done = count(Math.max(kept?.finished ?? 0, counted?.partsDone ?? 0) - setAside, 'part')
  return setAside > 0 ? `${done} done, ${amount(setAside)} set aside` : `${done} done`
}
