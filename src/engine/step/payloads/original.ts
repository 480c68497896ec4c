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

/**
 * The size of a payload's snapshot is measured as its number of field names and values, plus this much for each inner
 * object.
 */
const OBJECT_SIZE = 8
/**
 * The size limit for a cheap snapshot of a payload, about 30 rows. Such a snapshot costs about as much as the engine's
 * other work on a call.
 */
export const SMALL_RECORD = 600
/** The size limit for a large snapshot of a payload, about 10,000 rows. */
export const LARGE_RECORD = 200_000
/**
 * A payload's snapshot also covers up to this many objects that it shares with other payloads, each up to this size.
 * They are never copied, but a change to them causes a warning.
 */
const MAX_SHARED_SIZE = 50

interface Owner {
  /**
   * Identifies the message, or the part of a split message, whose payload owns the object. Each snapshot creates its
   * own `holder`, and so can also recognise the objects that it has already visited.
   */
  readonly holder: { readonly path: string }
  readonly depth: number
}

/**
 * Maps each object in a snapshot to the payload that owns it. `'shared'` means that several payloads hold it equally
 * directly. `'large'` means that it is shared, and has too many fields to check for changes.
 */
const owners = new WeakMap<object, Owner | 'shared' | 'large'>()

/**
 * How a payload compares with its snapshot. Besides `'unchanged'`:
 *
 * - `'changed'`: one of the payload's own objects has changed.
 * - `'unknown'`: the payload holds a stream, which a call may have read.
 * - `'shared'`: only an object that other payloads share has changed.
 */
export type PayloadState = 'unchanged' | 'changed' | 'unknown' | 'shared'

interface CopyOptions {
  /** If the payload is one part of a split message, such as a row: the claim of that message. */
  readonly whole: HeldClaim | undefined
  /**
   * Whether class instances are copied too. That is a last resort, because an ORM may recognise an entity by its
   * identity.
   */
  readonly withInstances: boolean
  /**
   * `true` if a timed-out call is still running and may write to the payload. The objects that are unchanged so far are
   * then copied too.
   */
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
  /**
   * The snapshots of all inner objects, each after its parent. Only the snapshot of the payload's top-level object has
   * this list.
   */
  #inner: { readonly records: readonly Original[]; readonly path: string } | undefined

  /**
   * Takes a snapshot of a payload. Returns `undefined` if it would exceed `maxSize`. Pass `index` if the payload is a
   * row that is just being split off the message `held`, and has no claim of its own yet.
   */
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
   * Marks the payload's inner objects as shared, so that they are never copied. Call it before releasing the message.
   * Only a long-lived object, such as a cache, can appear again in the next delivery's payload, so the mark affects
   * only those.
   */
  disown(): void {
    for (const each of this.#owned()) if (each !== this) owners.set(each.object, 'shared')
  }

  /**
   * Builds a copy of the payload as it was recorded. Without `isInUse`, only changed objects, and the objects that
   * refer to them, are replaced. So if only the price of `{ price, user }` has changed, the copy has the same `user`
   * object.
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
   * Returns the snapshots of the changed objects that cannot be copied, so that the caller can undo the changes in
   * place. Returns none if the payload contains a stream or an `EventEmitter`, such as a connection, whose fields
   * reflect external state and must not be reset.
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
 * Returns the inner objects to include in a snapshot. A class instance inside another instance is skipped, because
 * following those references from, say, a database client would reach most objects of the process.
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
 * Whether the payload identified by `path` owns the object. If a message is split into parts, such as rows, a part
 * counts as owning the objects of its message, and the message as owning the objects of its parts.
 */
function owns(path: string, object: object): boolean {
  const owner = owners.get(object)
  return typeof owner === 'object' && (path.startsWith(owner.holder.path) || owner.holder.path.startsWith(path))
}

function sharedFieldsOf(object: object): Fields | undefined {
  if (owners.get(object) !== 'shared') return undefined
  return fieldsOf(object, MAX_SHARED_SIZE) ?? void owners.set(object, 'large')
}
