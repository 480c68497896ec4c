/**
 * Type-checked accessors for the values in a reply of the backend's Lua script. All decoders in this folder use them.
 * Strings arrive as buffers.
 *
 * Each function throws if a value has an unexpected type. `batcher.ts` converts that to a `BackendUnavailableError`, so
 * the engine retries the request.
 */

export type Reply = number | Buffer | null | readonly Reply[]

/**
 * The named fields of a reply. Lua's `true` arrives as 1, and `false` fields are left out: see `lua/store/wire.lua`.
 */
export type Fields = Readonly<Record<string, Reply | undefined>>

export function arrayIn(reply: Reply | undefined, length?: number): readonly Reply[] {
  if (Array.isArray(reply) && (length === undefined || reply.length === length)) return reply
  throw new TypeError(`an array${length === undefined ? '' : ` of ${length}`} was expected`)
}

export function fieldsIn(reply: Reply | undefined): Fields {
  const list = arrayIn(reply)
  const fields: Record<string, Reply | undefined> = {}
  for (let index = 0; index < list.length; index += 2) fields[textIn(list[index])] = list[index + 1]
  return fields
}

export function fieldIn(reply: Reply | undefined, name: string): Reply | undefined {
  return fieldsIn(reply)[name]
}

export function numberIn(reply: Reply | undefined): number {
  if (typeof reply === 'number') return reply
  throw new TypeError('a number was expected')
}

export function textIn(reply: Reply | undefined): string {
  return bytesIn(reply).toString()
}

export function bytesIn(reply: Reply | undefined): Buffer {
  if (Buffer.isBuffer(reply)) return reply
  throw new TypeError('a string was expected')
}
