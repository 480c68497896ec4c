/** A transaction of Prisma 8 has a `query`, as a client of `pg` has, but that takes no SQL. In Prisma 7, `raw` may be the name of a model. */
export function isPrisma8<Tag>(transaction: object): transaction is { raw: { sql: Tag } } {
  return typeof (transaction as { raw?: { sql?: unknown } } | undefined)?.raw?.sql === 'function'
}
