/**
 * Compares two payloads field by field, to find out whether a codec, a schema or a user's correction has changed a dead
 * letter's payload. The traversals are iterative, because a deeply nested payload would overflow the stack.
 */
import { isDeepStrictEqual } from 'node:util'

type Container = Readonly<Record<string | symbol, unknown>>

/**
 * A value in one payload, and its `twin` at the same path in the other payload. `place` is `path` without array
 * indexes.
 */
interface Spot {
  readonly path: string
  readonly place: string
  readonly value: unknown
  readonly twin: unknown
}

/**
 * Like `isDeepStrictEqual`, except that an `undefined` field equals a missing one, as in `json()`, and -0 equals 0. It
 * also compares the results of `toJSON`, which can reveal private fields that a codec would write.
 */
export function isAlike(first: unknown, second: unknown): boolean {
  // Track visited pairs rather than objects, because one object may occur at several paths and be compared with a
  // different value at each.
  const twins = new Map<unknown, Set<unknown>>()
  const open = [[first, second]]
  // Iterating an array also visits the items that are pushed during the loop.
  for (const [one, other] of open) {
    if (one === other || twins.get(one)?.has(other)) continue
    if (!isContainer(one) || !isContainer(other)) {
      if (isDeepStrictEqual(one, other)) continue
      return false
    }
    if (!haveSameClassAndJson(one, other)) return false
    twins.getOrInsertComputed(one, () => new Set()).add(other)
    const names = [...namesIn(one), ...namesIn(other).filter((name) => !Object.hasOwn(one, name))]
    for (const name of names) open.push([one[name], other[name]])
  }
  return true
}

function haveSameClassAndJson(one: Container, other: Container): boolean {
  if (Object.getPrototypeOf(one) !== Object.getPrototypeOf(other)) return false
  const [json, twin] = [jsonOf(one), jsonOf(other)]
  if (isDeepStrictEqual(json, twin)) return true
  // `toJSON` may add a field that differs at each call, such as a timestamp. Ignore such fields.
  const varying = new Set(Array.from(differingLeaves(json, jsonOf(one)), ({ place }) => place))
  const isSteady = (place: string): boolean => !varying.has(place)
  return varying.size > 0 && !findLeaf(json, twin, isSteady) && !findLeaf(twin, json, isSteady)
}

function jsonOf(value: { readonly toJSON?: unknown }): unknown {
  return typeof value.toJSON === 'function' ? value.toJSON() : undefined
}

function namesIn(value: Container): (string | symbol)[] {
  const symbols = Object.getOwnPropertySymbols(value).filter((name) =>
    Object.prototype.propertyIsEnumerable.call(value, name),
  )
  return [...Object.keys(value), ...symbols, ...(Array.isArray(value) ? ['length'] : [])]
}

/**
 * Returns the path of the first leaf (a value without fields or items) of `payload` that differs from `other`, and for
 * which `fits` returns `true`.
 */
export function findLeaf(
  payload: unknown,
  other: unknown,
  fits: (place: string, value: unknown) => boolean,
): string | undefined {
  for (const { path, place, value } of differingLeaves(payload, other)) if (fits(place, value)) return path
  return undefined
}

/**
 * Yields the leaves (values without fields or items) of `payload` that differ from the value at the same path in
 * `other`.
 */
export function* differingLeaves(payload: unknown, other: unknown): Generator<Spot, undefined> {
  const seen = new Set<unknown>()
  const open: Spot[] = [{ path: 'payload', place: '', value: payload, twin: other }]
  for (let spot = open.pop(); spot; spot = open.pop()) {
    const { value, twin } = spot
    if (!isContainer(value)) {
      if (value !== undefined && !isDeepStrictEqual(value, twin)) yield spot
    } else if (!seen.has(value)) {
      seen.add(value)
      addChildren(open, spot, value)
    }
  }
}

/** Pushes the fields or items that may differ onto the stack `open`, in reverse, so that the first is visited first. */
function addChildren(open: Spot[], { path, place, twin }: Spot, parent: Container): void {
  const [isList, others] = [Array.isArray(parent), isContainer(twin) ? twin : undefined]
  for (const name of Object.keys(parent).reverse()) {
    if (parent[name] === others?.[name]) continue
    const step = isList ? `[${name}]` : `.${name}`
    open.push({ path: path + step, place: place + (isList ? '[]' : step), value: parent[name], twin: others?.[name] })
  }
}

/**
 * True for arrays, plain objects and instances of user classes. False for built-ins such as `Date`, `Map` or
 * `Uint8Array`.
 */
function isContainer(value: unknown): value is Container {
  if (typeof value !== 'object') return false
  return Array.isArray(value) || Object.prototype.toString.call(value) === '[object Object]'
}
