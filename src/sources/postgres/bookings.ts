/**
 * The verb `book`. It is the only one that needs revision 4 of the schema.
 */
import type { BookReply, BookRequest } from '../../contract/bookings.js'
import { BackendError } from '../../contract/errors.js'
import type { Database } from './connection/database.js'
import { isBadSetUp } from './connection/errors.js'
import { toText } from './working-set/rows.js'

const FIRST_REVISION = 4
/** At a stricter level, which may be the default of the role, a request would fail whenever it has waited for another. */
const READ_COMMITTED = 'SET TRANSACTION ISOLATION LEVEL READ COMMITTED;'

export async function book(database: Database, name: string, key: string, request: BookRequest): Promise<BookReply> {
  if (request.wish) database.allowMigration()
  const json = JSON.stringify({ ...request, name: toText(name), key })
  try {
    const [reply] = await database.use((session) =>
      session.query(`${READ_COMMITTED} SELECT ${database.schema}.book(${session.literalOf(json)})`),
    )
    return JSON.parse(reply as string)
  } catch (cause) {
    if (!isBadSetUp(cause) || database.revision === 0 || database.revision >= FIRST_REVISION) throw cause
    const advice = 'Run the SQL of postgresSchema() in your migrations'
    throw new BackendError(`the schema ${database.schemaName} is too old for a shared rateLimit. ${advice}`, { cause })
  }
}
