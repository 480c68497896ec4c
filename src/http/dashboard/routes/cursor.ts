/**
 * Encodes the position in a listing as the opaque `after` cursor that HTTP clients see. It holds no server state, so
 * any server of the same store accepts it.
 *
 * It has a checksum, because a driver might misread a damaged cursor, or the cursor of another listing, as a valid
 * position.
 */
import { hash } from 'node:crypto'
import { Refusal } from '../../errors.ts'

/**
 * Encodes `position`. `listing` identifies the queue and the kind of listing, and `decodeCursor` must get the same
 * value.
 */
export function encodeCursor(listing: unknown, position: unknown): string {
  const text = Buffer.from(JSON.stringify(position)).toString('base64url')
  return `${text}.${hash('sha256', JSON.stringify([listing, text]), 'base64url').slice(0, 8)}`
}

export function decodeCursor<Position>(listing: unknown, cursor: string): Position {
  try {
    const position = JSON.parse(Buffer.from(cursor.split('.')[0] as string, 'base64url').toString())
    if (encodeCursor(listing, position) === cursor) return position
  } catch {
    // Fall through, so that all invalid page tokens get the same error.
  }
  throw new Refusal(
    'INVALID_OPTION',
    'after must be the cursor from the previous response to the same request, whole and unchanged',
  )
}
