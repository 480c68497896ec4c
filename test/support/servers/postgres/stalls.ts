/** Keeps a stall of the machine from ending a call to PostgreSQL. */
import { afterAll, beforeAll } from 'vitest'
import { Session } from '../../../../src/sources/postgres/connection/session.ts'
import { ignoreStalls } from '../../steady-clock.ts'

const LIMITS_OF_SILENCE = /(SET LOCAL (?:idle_in_transaction_session_timeout|tcp_user_timeout) =) \d+/g

/**
 * As `ignoreStalls`, and also lifts the limit after which the server ends a client that is silent in a transaction. The server
 * measures that limit in real time. A file that tests the limit calls `ignoreStalls` instead.
 */
export function ignorePostgresStalls(): void {
  const { query } = Session.prototype
  ignoreStalls()
  beforeAll(() => {
    Session.prototype.query = function (text, ...others) {
      return query.call(this, text.startsWith('BEGIN') ? text.replace(LIMITS_OF_SILENCE, '$1 0') : text, ...others)
    }
  })
  afterAll(() => {
    Session.prototype.query = query
  })
}
