/**
 * What this process knows of a queue between two plans, so that most plans need no read.
 *
 *   onRead     takes over what etcd has answered
 *   onCommit   takes over what our own transaction has written
 *   onChange   keeps a change of another process, which the watch shows, until `applyChanges`
 *
 * The replica may be behind etcd. That is safe, because each transaction compares the heads, and one that fails reads
 * the present values.
 */
import type { Get, KeyValue, TxnReply } from './client.js'
import { Known, type Plan } from './plan.js'
import { type ClaimRow, decode, type HeadNews, type HolderRecord, type Keys } from './records.js'

const MOST_HEADS = 20

export class Replica {
  known = new Known()
  /** The heads of this queue and of those that it forwards to. Most likely the next steps need them again. */
  readonly #heads: Set<string>
  /** The keys of the messages that this process has claimed. No other process changes them without changing our record. */
  #claimed: readonly string[] | undefined
  #changes: { readonly head: KeyValue; readonly news: HeadNews }[] = []

  constructor(
    readonly keys: Keys,
    readonly holder: string,
  ) {
    this.#heads = new Set([keys.head])
  }

  /** The key under which this process stores its claims. */
  get ownRecord(): string {
    return this.keys.holders + this.holder
  }

  /** `undefined` if this process has no record, or has not read it. */
  get ownClaims(): readonly ClaimRow[] | undefined {
    const stored = this.known.value(this.ownRecord)
    return stored && decode<HolderRecord>(stored).value.claims
  }

  forget(): void {
    this.known = new Known()
    // Another process may have settled our claims. It can then change their messages, and the watch does not show that.
    this.#claimed = undefined
  }

  onRead(gets: readonly Get[], found: TxnReply['found']): void {
    for (const [index, get] of gets.entries()) this.known.update(get, found[index] ?? [])
  }

  /** `claimed` are the ids of all messages that this process holds after the transaction. */
  onCommit({ heads, writes }: Plan, claimed: Iterable<string>, revision: number): void {
    if (this.#heads.size > MOST_HEADS) this.#heads.clear()
    for (const head of heads) this.#heads.add(head)
    this.#claimed = [...claimed].map((id) => this.keys.message(id))
    this.#applyWrites(writes, revision)
  }

  onChange(head: KeyValue, news: HeadNews): void {
    if (news.by !== this.holder) this.#changes.push({ head, news })
  }

  /**
   * Applies the changes of other processes, and skips those that do not follow the revision that we know. Must not be
   * called while a transaction is under way, because its plan rests on the old values.
   */
  applyChanges(): void {
    const changes = this.#changes
    this.#changes = []
    for (const { head, news } of changes) {
      const { key, value, revision } = head
      if (!news.rows || news.after !== this.known.revisionOf(key)) continue
      const writes = new Map<string, Buffer | undefined>([[key, value]])
      for (const [row, stored] of news.rows) {
        writes.set(row, stored === undefined ? undefined : Buffer.from(stored, 'base64'))
      }
      this.#applyWrites(writes, revision)
    }
  }

  /** Keeps only what the next plan will need: the heads, our claims and their messages, and the ready messages. */
  #applyWrites(writes: ReadonlyMap<string, Buffer | undefined>, revision: number): void {
    this.#claimed ??= (this.ownClaims ?? []).map(({ id }) => this.keys.message(id))
    const lasting = [this.ownRecord, ...this.#heads, ...this.#claimed]
    this.known = this.known.withWrites(writes, revision, lasting, this.keys.rows('ready'))
  }
}
