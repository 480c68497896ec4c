/**
 * Records a payload before user code gets it, and undoes the changes that the code makes in place.
 *
 * An object inside a payload may belong to other payloads too, and a restore would undo their work. So an object belongs to the message or
 * the part that holds it most directly. If parts look like `{ order, line }`, each owns its line, and they share the order.
 */
import { EventEmitter } from 'node:events'
import type { HeldClaim } from '../claims/held-claim.js'
import { pathOf } from '../claims/place.js'
import { blankOf, type Fields, fieldsOf, hasFields, isData, isSame, isStream, write } from './fields.js'

/** The size of a record is its number of names and values, plus this much for each inner object. */
const OBJECT_SIZE = 8
/** About 30 rows. Such a record costs about as much as the engine's other work on a call. */
export const SMALL_RECORD = 600
/** About 10,000 rows. */
export const LARGE_RECORD = 200_000
/** For a warning, a record also watches this many shared objects, up to this size. */
const MAX_SHARED_SIZE = 50

interface Owner {
  /** Each record makes its own holder, and so recognises the objects that it has visited. */
  readonly holder: { readonly path: string }
  readonly depth: number
}

/** `'large'`: it is shared, and even to count its fields takes long. */
const owners = new WeakMap<object, Owner | 'shared' | 'large'>()

/**
 * - `'changed'`: a change of the payload's own objects remains.
 * - `'foreign'`: an inner object has changed, and a restore may write only the top.
 * - `'shared'`: only an object that other payloads share remains changed.
 * - `'unknown'`: the payload holds a stream, which a call may have read. Or a call still uses the payload.
 */
export type PayloadState = 'unchanged' | 'restored' | 'shared' | 'changed' | 'foreign' | 'unknown'

/** How far a restore may write: nothing, the top level of the payload, also its inner data, or also its instances of classes. */
export type Reach = 'nothing' | 'top' | 'data' | 'instances'

/** The fields of one object at one instant. */
export class Original {
  /** The records of all inner objects, each after its parent. Only the record of a payload has them. */
  #inner: { readonly records: readonly Original[]; readonly path: string } | undefined

  /** Returns `undefined` if the record would exceed `maxSize`. `index` names a part of `held` that has no claim yet. */
  static of(payload: object, maxSize: number, held: HeldClaim, index?: number): Original | undefined {
    const fields = fieldsOf(payload, maxSize)
    if (!fields) return undefined
    const original = new Original(payload, fields)
    for (const value of fields)
      if (typeof value === 'object' && value !== null)
        return original.#recordInner(maxSize - fields.length, pathOf(held, index)) ? original : undefined
    return original
  }

  private constructor(
    readonly object: object,
    readonly fields: Fields,
    readonly parent?: Original,
    readonly depth = 0,
    /** An instance of a class may have private state that depends on its fields. So a restore writes there only as a last resort. */
    readonly isInInstance = false,
  ) {}

  restore(reach: Reach = 'data'): PayloadState {
    const owned = this.#owned()
    const objects = [...owned].map(({ object }) => object)
    const changed = [...owned].filter((each) => each.#hasChanged)
    // The fields of a connection mirror the world outside.
    const writesAll = reach === 'instances' && !objects.some((each) => each instanceof EventEmitter)
    const writable = changed.filter(({ object, isInInstance }) => writesAll || (!isInInstance && isData(object)))
    if (reach === 'top' && writable.some((each) => each !== this)) {
      // The message goes back now. If a later payload holds one of these objects, no stage has made that object anew.
      for (const object of objects.slice(1)) owners.set(object, 'shared')
      return 'foreign'
    }
    if (reach !== 'nothing') for (const { object, fields } of writable) write(object, fields)
    if (changed.some((each) => each.#hasChanged)) return 'changed'
    if (objects.some(isStream)) return 'unknown'
    if (changed.length > 0) return 'restored'
    return this.#inner?.records.some((each) => !owned.has(each) && each.#hasChanged) ? 'shared' : 'unchanged'
  }

  /** Builds the original anew, around the same shared objects. Returns `undefined` unless the payload owns only data. */
  copy(): object | undefined {
    const owned = [...this.#owned()]
    if (owned.some(({ object }) => !isData(object) || isStream(object))) return undefined
    const copies = new Map<unknown, object>(owned.map(({ object }) => [object, blankOf(object)]))
    const copyOf = (value: unknown): unknown => copies.get(value) ?? value
    for (const { object, fields } of owned) write(copyOf(object) as object, fields.map(copyOf))
    return copies.get(this.object)
  }

  #owned(): Set<Original> {
    const { records = [], path = '' } = this.#inner ?? {}
    const owned = new Set<Original>([this])
    for (const each of records) if (owned.has(each.parent as Original) && owns(path, each.object)) owned.add(each)
    return owned
  }

  get #hasChanged(): boolean {
    return !isSame(fieldsOf(this.object), this.fields)
  }

  #recordInner(maxSize: number, path: string): boolean {
    const records: Original[] = [this]
    const others: object[] = []
    const holder = { path }
    let room = maxSize
    tryClaim(this.object, { holder, depth: 0 })
    for (const parent of records) {
      const isInInstance = parent.isInInstance || !isData(parent.object)
      const owner = { holder, depth: parent.depth + 1 }
      for (const child of childrenOf(parent.fields, isInInstance)) {
        if (!tryClaim(child, owner)) {
          others.push(child)
          continue
        }
        const fields = fieldsOf(child, room)
        if (!fields) return false
        room -= OBJECT_SIZE + fields.length
        records.push(new Original(child, fields, parent, owner.depth, isInInstance))
      }
    }
    for (const object of others.slice(0, MAX_SHARED_SIZE)) {
      const fields = sharedFieldsOf(object)
      if (fields) records.push(new Original(object, fields))
    }
    this.#inner = { records: records.slice(1), path }
    return true
  }
}

/** A record follows no instance inside another, because the client of a service leads to most objects of its process. */
function childrenOf(fields: Fields, isInInstance: boolean): object[] {
  const children = fields.filter(hasFields)
  return isInInstance ? children.filter(isData) : children
}

function tryClaim(object: object, owner: Owner): boolean {
  const last = owners.get(object)
  if (typeof last === 'string' || last?.holder === owner.holder) return false
  const isOwn = !last || owner.depth < last.depth || owns(owner.holder.path, object)
  if (isOwn || owner.depth === last.depth) owners.set(object, isOwn ? owner : 'shared')
  return isOwn
}

/** A part takes over the objects of its message, and a message those of its parts. */
function owns(path: string, object: object): boolean {
  const owner = owners.get(object)
  return typeof owner === 'object' && (path.startsWith(owner.holder.path) || owner.holder.path.startsWith(path))
}

function sharedFieldsOf(object: object): Fields | undefined {
  if (owners.get(object) !== 'shared') return undefined
  return fieldsOf(object, MAX_SHARED_SIZE) ?? void owners.set(object, 'large')
}
