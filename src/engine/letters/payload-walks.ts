/**
 * Compares two payloads field by field. A payload may be large or deep, so no walk recurses.
 */
import { isDeepStrictEqual } from 'node:util'

type Container = Readonly<Record<string | symbol, unknown>>

/** A value in one payload, and its `twin` at the same path in the other. */
interface Spot {
  readonly path: string
  readonly place: string
  readonly value: unknown
  readonly twin: unknown
}

/**
 * Like `isDeepStrictEqual`, but a field that is `undefined` may be absent, as in `json()`. And -0 equals 0.
 * It also compares the results of `toJSON`, which show the private fields that a codec may write.
 */
export function isAlike(first: unknown, second: unknown): boolean {
  // An object may occur at several paths, with another twin at each.
  const twins = new Map<unknown, Set<unknown>>()
  const open = [[first, second]]
  // The loop also visits the pairs that it adds.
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
  // A `toJSON` may add a field that is new at each call, such as a time. Only the other fields show a change.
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

/** Returns the path of the first of the `differingLeaves` that fits. */
export function findLeaf(
  payload: unknown,
  other: unknown,
  fits: (place: string, value: unknown) => boolean,
): string | undefined {
  for (const { path, place, value } of differingLeaves(payload, other)) if (fits(place, value)) return path
  return undefined
}

/**
 * Lists the leaves of `payload` that `other` does not have at their path. A leaf is a value without fields or items. Its
 * place is its path without the indexes.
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

/** Adds the fields or items that may differ from those of the twin. The first ends up on top. */
function addChildren(open: Spot[], { path, place, twin }: Spot, parent: Container): void {
  const [isList, others] = [Array.isArray(parent), isContainer(twin) ? twin : undefined]
  for (const name of Object.keys(parent).reverse()) {
    if (parent[name] === others?.[name]) continue
    const step = isList ? `[${name}]` : `.${name}`
    open.push({ path: path + step, place: place + (isList ? '[]' : step), value: parent[name], twin: others?.[name] })
  }
}

/** An instance of a user's class counts, but no `Date`, `Map` or `Uint8Array`. */
function isContainer(value: unknown): value is Container {
  if (typeof value !== 'object') return false
  return Array.isArray(value) || Object.prototype.toString.call(value) === '[object Object]'
}
