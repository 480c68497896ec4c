/**
 * Describes the progress of a message that an operator such as `flatMapPayload` has split into *parts*, for example one
 * for each row of a file. The CLI, the dashboard and the findings share this text.
 */
import type { StoredMessage } from '../contract/driver/driver.ts'
import { partsIn } from '../engine/store/stored-cursor.ts'
import { partsProgressIn } from '../engine/store/stored-wait.ts'
import { amount, count } from './words.ts'

/**
 * Returns a text such as `8,000 parts done, 3 set aside`. A resumable split counts across attempts. Any other split has
 * a count only while its message is claimed.
 */
export function describeParts({ progress, cursor }: Pick<StoredMessage, 'progress' | 'cursor'>): string | undefined {
  const kept = partsIn(cursor)
  const counted = partsProgressIn(progress)
  if (!kept && !counted) return undefined
  const setAside = kept?.setAside ?? 0
  const done = count(Math.max(kept?.finished ?? 0, counted?.partsDone ?? 0) - setAside, 'part')
  return setAside > 0 ? `${done} done, ${amount(setAside)} set aside` : `${done} done`
}
