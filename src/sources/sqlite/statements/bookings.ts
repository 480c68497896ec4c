/**
 * Stores the state of each `rateLimit` that several workers share, with one SQLite row for each key of a limit. When a
 * worker reserves capacity, `SqliteDriver.book` calls `bookIn`, which applies the algorithm of `lifecycle/bookings.ts`
 * to that row.
 */
import type { BookReply, BookRequest } from '../../../contract/driver/bookings.ts'
import { book, EXPIRED_PER_REQUEST, isRead } from '../../lifecycle/bookings.ts'
import type { SqliteQueue } from './sqlite-queue.ts'

const READ = 'SELECT state FROM millrace_bookings WHERE name = ? AND key = ? AND expiresAt > ?'
const WRITE = 'REPLACE INTO millrace_bookings (name, key, expiresAt, state) VALUES (?, ?, ?, ?)'
const DELETE_EXPIRED = `DELETE FROM millrace_bookings
  WHERE rowid IN (SELECT rowid FROM millrace_bookings WHERE expiresAt <= ? LIMIT ${EXPIRED_PER_REQUEST})`

export function bookIn({ name, now, statements }: SqliteQueue, key: string, request: BookRequest): BookReply {
  const row = statements.of(READ).get(name, key, now) as { readonly state: string } | undefined
  const { state, expiresAt, reply } = book(row && JSON.parse(row.state), now, request)
  if (isRead(request)) return reply
  statements.of(WRITE).run(name, key, expiresAt, JSON.stringify(state))
  statements.of(DELETE_EXPIRED).run(now)
  return reply
}
