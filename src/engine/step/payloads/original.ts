/**
 * Takes a deep snapshot (a "record") of a payload before user code gets it. The snapshot can later detect changes to
 * the payload, and build a copy without them. `inputs.ts` uses this before it repeats a failed call.
 *
 * Several payloads may share an inner object. A shared object must not be copied, because writes to the copy would be
 * invisible to the other payloads. So only the objects that a payload *owns* are copied: those that no other payload
 * holds as directly. Say an order is split into the payloads `{ order, line }`. Each of them owns its line, and all
 * share the order.
 */
import { EventEmitter } from 'node:events'
import type { HeldClaim } from '../../claim/held-claim.ts'
import { pathOf } from '../../claim/place.ts'
import { noteCopies } from './copied-parts.ts'
import { type Fields, fieldsOf, hasFields, isData, isSame, isStream } from './fields.ts'
import { canRebuild, rebuild, withReferrers } from './rebuild.ts'
import { writeBack } from './write-back.ts'

/** The size of a record is its number of names and values, plus this much for each inner object. */
const OBJECT_SIZE = 8
/**
 * The size limit of a cheap record, about 30 rows. Such a record costs about as much as the engine's other work on a
 * call.
 */
export const SMALL_RECORD = 600
/** The size limit of a large record, about 10,000 rows. */
export const LARGE_RECORD = 200_000
/** A record also watches up to this many shared objects, each up to this size, in order to warn if they change. */
const MAX_SHARED_SIZE = 50

interface Owner {
  /**
   * Identifies the owning message or part. Each record creates its own holder object, and uses it to recognise the
   * objects that it has already visited.
   */
  readonly holder: { readonly path: string }
  readonly depth: number
}

/** The owner of each recorded object. `'large'` marks a shared object that has too many fields to watch. */
const owners = new WeakMap<object, Owner | 'shared' | 'large'>()

/**
 * - `'changed'`: one of the payload's own objects has changed.
 * - `'unknown'`: the payload holds a stream, which a call may have read.
 * - `'shared'`: only an object that other payloads share has changed.
 */
export type PayloadState = 'unchanged' | 'changed' | 'unknown' | 'shared'

interface CopyOptions {
  /** The claim of which the payload is a part. */
  readonly whole: HeldClaim | undefined
  /** Also copies instances of classes. An ORM may know an entity by its identity, so that is a last resort. */
  readonly withInstances: boolean
  /** A call may still write to the payload, so the copy also replaces the unchanged data. */
  readonly isInUse?: boolean
}

interface Copy {
  /** The recorded payload itself, if nothing could be replaced. */
  readonly payload: object
  /** False if the copy still holds a changed object or a stream. */
  readonly isExact: boolean
}

/** A snapshot of the fields of one object. The snapshot of a payload also holds the snapshots of its inner objects. */
export class Original {
  readonly object: object
  public fields: Fields
  readonly parent?: Original | undefined
  readonly depth: number
  readonly isInInstance: boolean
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

  private constructor(object: object, fields: Fields, parent?: Original, depth = 0, isInInstance = false) {
    this.object = object
    this.fields = fields
    this.parent = parent
    this.depth = depth
    this.isInInstance = isInInstance
  }

  get state(): PayloadState {
    const owned = this.#owned()
    if ([...owned].some((each) => each.#hasChanged)) return 'changed'
    if ([...owned].some(({ object }) => isStream(object))) return 'unknown'
    return this.#inner?.records.some((each) => !owned.has(each) && each.#hasChanged) ? 'shared' : 'unchanged'
  }

  get hasChangedInnerData(): boolean {
    return [...this.#owned()].some((each) => each !== this && each.#isData && each.#hasChanged)
  }

  /**
   * Marks the inner objects as shared. Call it before a release: if the next delivery's payload contains one of them,
   * that object outlives deliveries, and must not be copied.
   */
  disown(): void {
    for (const each of this.#owned()) if (each !== this) owners.set(each.object, 'shared')
  }

  /**
   * Builds a copy of the payload as it was recorded. Only changed objects, and the objects that refer to them, are
   * replaced. So if only the price of `{ price, user }` has changed, the copy has the same `user` object.
   */
  copy({ whole, withInstances, isInUse = false }: CopyOptions): Copy {
    const owned = [...this.#owned()]
    const copyable = this.#copyable(withInstances)
    const stale = owned.filter((each) => each.#hasChanged || (isInUse && (each.#isData || each === this)))
    const replaced = withReferrers(
      stale.filter((each) => copyable.has(each)),
      [...copyable],
    )
    const copies = rebuild(replaced)
    noteCopies(whole, copies)
    return {
      payload: copies.get(this.object) ?? this.object,
      isExact: owned.every((each) => copyable.has(each) || !(each.#hasChanged || isStream(each.object))),
    }
  }

  /**
   * Returns the records of the changed objects that cannot be copied. Returns none if the payload contains a stream or
   * an `EventEmitter`, such as a connection, whose fields reflect external state.
   */
  changesWithoutCopy(): Original[] {
    const owned = [...this.#owned()]
    if (owned.some(({ object }) => isStream(object) || object instanceof EventEmitter)) return []
    const copyable = this.#copyable(true)
    return owned.filter((each) => !copyable.has(each) && each.#hasChanged)
  }

  undoChange(): void {
    writeBack(this.object, this.fields)
  }

  acceptChange(): void {
    this.fields = fieldsOf(this.object) as Fields
  }

  #copyable(withInstances: boolean): Set<Original> {
    const copyable = new Set<Original>()
    for (const each of this.#owned()) {
      const isReached = !each.parent || copyable.has(each.parent)
      if (isReached && (withInstances || each.#isData) && canRebuild(each.object)) copyable.add(each)
    }
    return copyable
  }

  get #isData(): boolean {
    return !this.isInInstance && isData(this.object)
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
      const isInInstance = !parent.#isData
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

/**
 * Returns the inner objects to record. Class instances inside another instance are skipped, because the client of a
 * service refers to most objects of its process.
 */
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

/**
 * Whether the message or part at `path` owns the object. A part also owns the objects of its message, and a message
 * owns the objects of its parts.
 */
function owns(path: string, object: object): boolean {
  const owner = owners.get(object)
  return typeof owner === 'object' && (path.startsWith(owner.holder.path) || owner.holder.path.startsWith(path))
}

function sharedFieldsOf(object: object): Fields | undefined {
  if (owners.get(object) !== 'shared') return undefined
  return fieldsOf(object, MAX_SHARED_SIZE) ?? void owners.set(object, 'large')
}
