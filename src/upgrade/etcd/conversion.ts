/**
 * Converts one etcd queue from format 1 to the current format. `store.ts` runs a `Conversion` for each old queue. The
 * *head* is the etcd key with the queue's format version and counters. In format 1, each value starts with a digit that
 * names its format, and each consumer has a *session record* with its claims. The phases are:
 *
 *     lock      sets the head's version to 1, and the digit of `w/meta` to 2, which locks out old and new processes
 *     freeze    sets the digit of each old session record to 2, because an old process's ack only compares that record
 *     convert   replaces the values of the messages, a batch of ids per transaction
 *     clean     deletes the old index
 *     restore   re-lists the current-format messages that an old process has dropped
 *     unlock    sets the head's version to the current format
 *
 * An interrupted conversion can be resumed. The old index is unchanged until all ids are converted, so a second run
 * finds the same list, and skips the ids whose value is already new. Each batch compares and rewrites the head, so only
 * one upgrade can make progress at a time.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { UnsupportedError } from '../../contract/errors/errors.ts'
import { DEFAULT_SETTINGS, type SharedSettings } from '../../contract/settings/settings.ts'
import type { EtcdClient, KeyValue, Op } from '../../sources/etcd/client/client.ts'
import {
  decode,
  decodeHolder,
  decodeMessage,
  encodeHead,
  type Head,
  isCurrentVersion,
  type Keys,
  LIMITED_VERSION,
  OLD_VERSION,
  VERSION,
  versionError,
} from '../../sources/etcd/records.ts'
import { noChanges } from '../../sources/lifecycle/changes.ts'
import { newCounters } from '../../sources/lifecycle/counters.ts'
import { Batch } from './batch.ts'
import { frozen, isFrozen, isOld, type Listed, listAll, type Meta, parse, SIGNALS } from './old-format.ts'
import { readIndex, readKeys, readRange } from './reading.ts'

/** One transaction converts at most `MAX_IDS` ids and `MAX_BYTES` bytes. A single id may exceed the byte limit. */
const MAX_IDS = 200
const MAX_BYTES = 500_000
/** The first batch is small, because the size of the values is not known yet. */
const FIRST_IDS = 8

const FIRST_PATIENCE_MS = 5_000
const POLL_MS = 100

/**
 * The error text for a queue that already has claim limits. It is rejected because the conversion does not add messages
 * to the per-key lists.
 */
const HAS_LIMITS = 'also has keys of format 1. Turn perKey, rate and limits.maxClaimed off until the upgrade has ended'

const NEW_HEAD: Head = {
  ...{ v: VERSION, numbers: newCounters(), named: {}, isPaused: false },
  ...{ dueAt: null, forgetAt: null, pagesEndAfter: 0, highestReused: 0 },
}

class LockTaken extends Error {}

export class Conversion {
  readonly client: EtcdClient
  readonly keys: Keys
  #head = NEW_HEAD
  #revision = 0

  constructor(client: EtcdClient, keys: Keys) {
    this.client = client
    this.keys = keys
  }

  /** Runs the conversion. After each transaction, it yields the number of ids that it has processed. */
  async *run(): AsyncGenerator<number> {
    for (let patienceMs = FIRST_PATIENCE_MS; await this.#lock(); patienceMs *= 2) {
      try {
        return yield* this.#runLocked()
      } catch (error) {
        if (!(error instanceof LockTaken)) throw error
        yield* this.#waitForOther(patienceMs)
      }
    }
  }

  async *#runLocked(): AsyncGenerator<number> {
    yield 0
    while (!(await this.#freeze())) {}
    yield 0
    const index = await readIndex(this.client, this.keys)
    yield* this.#convert(listAll(index, this.keys, Boolean(this.#head.named.ageing)))
    for (let left = index; left.length > 0; left = await readIndex(this.client, this.keys)) yield* this.#clean(left)
    yield* this.#restore()
    const batch = this.#newBatch()
    for (const signal of SIGNALS) batch.delete(this.keys.root + signal)
    // Set both due times to 0, so that the first request checks for due messages and expired outcomes.
    await this.#commit(batch, { v: VERSION, dueAt: 0, forgetAt: 0 })
  }

  /**
   * Takes the upgrade lock, even from another upgrade, which may have been killed. Resolves to `false` if the queue
   * needs no upgrade.
   */
  async #lock(): Promise<boolean> {
    const { keys } = this
    for (;;) {
      const [head, meta] = await readKeys(this.client, [keys.head, keys.oldMeta])
      const present = this.#headIn(head)
      const hasBegun = meta !== undefined && isFrozen(meta.value)
      if (hasBegun && isCurrentVersion(present.v)) return false
      if (present.v >= LIMITED_VERSION) throw new UnsupportedError('etcd', 'upgrade', `${keys.root} ${HAS_LIMITS}`)
      const value = frozen(meta?.value)
      const locked = { ...(hasBegun ? present : withOldSettings(present, parse<Meta>(value))), v: OLD_VERSION }
      this.#revision = head?.revision ?? 0
      if (await this.#write(locked, [{ put: keys.oldMeta, value }], [keys.oldMeta, meta?.revision ?? 0])) return true
    }
  }

  /** Waits until the upgrade that holds the lock has finished, or has written nothing for `patienceMs`. */
  async *#waitForOther(patienceMs: number): AsyncGenerator<number> {
    for (let changedAt = performance.now(); performance.now() - changedAt < patienceMs; await sleep(POLL_MS)) {
      const [head] = await readKeys(this.client, [this.keys.head])
      if (!head || isCurrentVersion(this.#headIn(head).v)) return
      if (head.revision !== this.#revision) changedAt = performance.now()
      this.#revision = head.revision
      yield 0
    }
  }

  /**
   * Marks each old consumer's session record with an unknown format, so that old processes can no longer ack. Resolves
   * to `true` if all records were already marked. The caller repeats the call until then.
   */
  async #freeze(): Promise<boolean> {
    let isAll = true
    for await (const { key, value, revision } of readRange(this.client, this.keys.holders)) {
      if (!isOld(value) || isFrozen(value)) continue
      isAll = false
      await this.client.txn([[key, revision]], [{ put: key, value: frozen(value) }], [])
    }
    return isAll
  }

  async *#convert(all: readonly Listed[]): AsyncGenerator<number> {
    for (let from = 0, wanted = FIRST_IDS; from < all.length;) {
      const some = all.slice(from, from + wanted)
      const stored = await readKeys(
        this.client,
        some.map(({ id }) => this.keys.message(id)),
      )
      const batch = this.#newBatch()
      let count = 0
      for (const listed of some) {
        const value = stored[count]?.value
        if (count > 0 && batch.plan.bytes + (value?.length ?? 0) > MAX_BYTES) break
        if (isOld(value)) batch.convert(listed, value)
        count += 1
      }
      await this.#commit(batch)
      yield count
      from += count
      wanted = Math.min(2 * count, MAX_IDS)
    }
  }

  async *#clean(index: readonly KeyValue[]): AsyncGenerator<number> {
    for (let from = 0; from < index.length; from += MAX_IDS) {
      const batch = this.#newBatch()
      for (const { key, value } of index.slice(from, from + MAX_IDS)) batch.delete(key, value)
      await this.#commit(batch)
      yield 0
    }
  }

  /**
   * Restores the missing keys that list current-format messages under their state. A process of the old release deletes
   * any such key that it cannot parse, which happens in a queue that both releases have used.
   */
  async *#restore(): AsyncGenerator<number> {
    const { client, keys } = this
    const listed = new Set<string>()
    for (const list of ['ready', 'delayed'] as const) {
      for await (const { value } of readRange(client, keys.rows(list))) listed.add(decodeMessage(value).id)
    }
    if (listed.size >= this.#head.numbers.ready + this.#head.numbers.delayed) return
    for await (const { value } of readRange(client, keys.holders)) {
      for (const { id } of decodeHolder(value).claims) listed.add(id)
    }
    for await (const { value } of readRange(client, keys.message(''))) {
      const message = isOld(value) ? undefined : decodeMessage(value)
      if ((message?.state !== 'ready' && message?.state !== 'delayed') || listed.has(message.id)) continue
      const batch = this.#newBatch()
      batch.restore(message, message.state)
      await this.#commit(batch)
      yield 0
    }
  }

  #headIn(stored: KeyValue | undefined): Head {
    const head = stored ? decode<Head>(stored.value).value : NEW_HEAD
    if (!isCurrentVersion(head.v) && head.v !== OLD_VERSION) throw versionError(this.keys, head.v)
    return head
  }

  #newBatch(): Batch {
    return new Batch(this.keys, this.#head)
  }

  async #commit(batch: Batch, changes: Partial<Head> = {}): Promise<void> {
    const head = { ...batch.finish(), ...changes }
    if (!(await this.#write(head, batch.plan.changes))) throw new LockTaken()
  }

  async #write(head: Head, ops: readonly Op[], ...compares: (readonly [string, number])[]): Promise<boolean> {
    const { keys } = this
    const changes = { ...noChanges(), front: keys.rows('ready'), by: '', after: this.#revision }
    const put = { put: keys.head, value: encodeHead(head, changes) }
    const { succeeded, revision } = await this.client.txn([[keys.head, this.#revision], ...compares], [...ops, put], [])
    if (succeeded) [this.#head, this.#revision] = [head, revision]
    return succeeded
  }
}

/**
 * Adds the old settings that the queue does not have yet. The old `ageing` is skipped if the queue already has ready
 * messages, because their sort keys would not match it.
 */
function withOldSettings(head: Head, { settings, paused }: Meta): Head {
  const { ageing, limits, ...others } = settings
  const old: Partial<SharedSettings> = {
    codec: DEFAULT_SETTINGS.codec,
    ...others,
    ...(limits && { limits: { ...limits, maxClaimed: null } }),
    ...(ageing !== undefined && head.numbers.ready === 0 && { ageing }),
  }
  return { ...head, named: { ...old, ...head.named }, isPaused: head.isPaused || paused }
}
