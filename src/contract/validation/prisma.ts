/**
 * Whether a transaction object comes from Prisma 8. It has a `query` member like a `pg` client, but that does not take
 * SQL, so it needs special handling. The check looks for `raw.sql`, because in Prisma 7, `raw` alone could be the name
 * of a model.
 */
export function isPrisma8<Tag>(transaction: object): transaction is { raw: { sql: Tag } } {
  return typeof (transaction as { raw?: { sql?: unknown } } | undefined)?.raw?.sql === 'function'
}
