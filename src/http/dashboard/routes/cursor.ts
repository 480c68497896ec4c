/**
 * The `after` of a listing, as clients see it. Any server of the store takes it.
 *
 * It has a checksum, because a driver may take a damaged cursor, or that of another listing, for a position in this one.
 */
import { hash } from 'node:crypto'
import { Refusal } from '../../errors.ts'

/** `listing` names the queue and the kind of listing. */
export function encodeCursor(listing: unknown, position: unknown): string {
  const text = Buffer.from(JSON.stringify(position)).toString('base64url')
  return `${text}.${hash('sha256', JSON.stringify([listing, text]), 'base64url').slice(0, 8)}`
}

export function decodeCursor<Position>(listing: unknown, cursor: string): Position {
  try {
    const position = JSON.parse(Buffer.from(cursor.split('.')[0] as string, 'base64url').toString())
    if (encodeCursor(listing, position) === cursor) return position
  } catch {
    // All bad cursors get the same error.
  }
  throw new Refusal(
    'INVALID_OPTION',
    'after must be the cursor from the previous response to the same request, whole and unchanged',
  )
}
