/**
 * Re-exports the Standard Schema interface, which validators such as Zod implement. It is the type of a queue's
 * `schema` option.
 */

export type { StandardSchemaV1 } from '@standard-schema/spec'
