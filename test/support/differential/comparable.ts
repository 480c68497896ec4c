import { inspect, isDeepStrictEqual } from 'node:util'
import { MillraceError } from 'millrace'

/** In the order of a message's life. */
const INSTANTS = ['enqueuedAt', 'claimedAt', 'dueAt', 'deadAt', 'leaseExpiresAt']
/** Each backend has its own. */
const OWN = new Set([...INSTANTS, 'token', 'fence', 'leaseMs', 'nextDueMs', 'until', 'endedAt'])
/** These depend on the time, so only their presence must be equal. */
const TIMED = new Set(['ms', 'ttlLeftMs', 'expiresAt', 'outageSince', 'since', 'probeAt'])

/** Returns the parts of an answer that must be equal on all backends. Of instants, only the order must be. */
export function comparable(value: unknown): unknown {
  if (value instanceof Uint8Array) return Buffer.from(value).toString('latin1')
  if (value instanceof MillraceError) {
    const { limit, key } = value as { limit?: unknown; key?: unknown }
    return { error: value.name, limit, key }
  }
  if (value instanceof Error) throw value
  if (Array.isArray(value)) return value.map(comparable)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(([name, field]) => !OWN.has(name) && !isNothing(field))
  const instants = instantsOf(value as Record<string, unknown>)
  return {
    ...Object.fromEntries(entries.map(([name, field]) => [name, TIMED.has(name) || comparable(field)])),
    ...instants,
  }
}

function isNothing(field: unknown): boolean {
  return field === undefined || (typeof field === 'object' && field !== null && Object.keys(field).length === 0)
}

function instantsOf(value: Record<string, unknown>): { readonly instants?: readonly string[] } {
  const names = INSTANTS.filter((name) => value[name] !== undefined)
  return names.length === 0 ? {} : { instants: names.toSorted((a, b) => Number(value[a]) - Number(value[b])) }
}

/** Describes the first difference between two values. */
export function firstDifference(one: unknown, other: unknown, path = ''): string {
  const [fields, otherFields] = [fieldsOf(one), fieldsOf(other)]
  const name = Object.keys({ ...fields, ...otherFields }).find(
    (key) => !isDeepStrictEqual(fields[key], otherFields[key]),
  )
  if (name !== undefined) return firstDifference(fields[name], otherFields[name], `${path}.${name}`)
  return `${path || 'the answer'}: ${inspect(one)} and ${inspect(other)}`
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? { ...value } : {}
}
