/**
 * Collects the writes for one transaction of an etcd upgrade: the converted messages in the current format, and the
 * queue's *head* (the etcd key with its format version and counters). `Conversion` creates one `Batch` per transaction.
 */
import { isRequest } from '../../contract/reserved/names.ts'
import { DEFAULT_SETTINGS } from '../../contract/settings/settings.ts'
import { Messages } from '../../sources/etcd/keyspace/messages.ts'
import { Known, Plan } from '../../sources/etcd/plan.ts'
import { type EndedPage, encode, type Head, type Keys } from '../../sources/etcd/records.ts'
import { type Counters, TOTALS } from '../../sources/lifecycle/counters.ts'
import { type Ending, type EndState, type Message, NEVER } from '../../sources/lifecycle/message.ts'
import { sortKeyOf } from '../../sources/lifecycle/order.ts'
import { endingOf, type Listed, messageOf, outcomeOf, parse, type Session } from './old-format.ts'

export class Batch {
  readonly keys: Keys
  readonly before: Head
  /**
   * A `Plan` normally describes a consumer's transaction. Here it only collects writes, so it gets placeholders for the
   * consumer and its leases.
   */
  readonly plan = new Plan(new Known(), '', undefined as never, false, 0, 0)
  readonly #counters: Counters
  readonly #messages: Messages
  readonly #ended: Message[] = []

  constructor(keys: Keys, before: Head) {
    this.keys = keys
    this.before = before
    this.#counters = { ...before.numbers }
    this.#messages = new Messages(keys, this.plan, before.numbers)
  }

  /** Replaces the old value of one message or outcome with its keys in the current format. */
  convert(listed: Listed, stored: Buffer): void {
    const { id } = listed
    this.plan.delete(this.keys.message(id))
    this.plan.delete(this.keys.payload(id))
    if (listed.state === 'ended') {
      const { state, ...ending } = endingOf(stored)
      this.#end(id, state, { ...ending, at: listed.at })
    } else if (listed.state === 'dead') {
      const ending = { ...listed.ending, number: ++this.#counters.deaths }
      this.#put(Object.assign(messageOf(listed.entry, stored, ending.at), { dueAt: NEVER, ending }), 'dead')
    } else if ('entry' in listed) this.#wait(messageOf(listed.entry, stored, listed.arrivedAt), listed.state)
    else {
      this.#counters[listed.state] += 1
      if (listed.state === 'cancelled') this.#end(id, 'cancelled', { at: Date.now() })
    }
  }

  /**
   * Deletes a key of the old format. If it is an old consumer's session record, that consumer's totals are added to the
   * queue's counters.
   */
  delete(key: string, value?: Buffer): void {
    this.plan.delete(key)
    if (!value || !key.startsWith(this.keys.holders)) return
    const { t } = parse<Session>(value)
    for (const [index, total] of TOTALS.entries()) this.#counters[total] += t[index] ?? 0
  }

  /**
   * Restores the key that lists a current-format message under its state. A process of the old release had deleted that
   * key, and counted the message as dropped.
   */
  restore(message: Message, state: 'ready' | 'delayed'): void {
    this.#messages.put(message, state)
    this.#counters.dropped = Math.max(0, this.#counters.dropped - 1)
  }

  /**
   * Adds the write for this batch's finished messages, and returns the new value of the queue's *head* (the key with
   * its counters).
   */
  finish(): Head {
    const [first, last] = [this.#ended[0]?.ending, this.#ended.at(-1)?.ending]
    if (first && last) {
      const page: EndedPage = {
        at: last.at,
        first: first.number,
        last: last.number,
        ids: this.#ended.map(({ id }) => id),
      }
      this.plan.put(this.keys.row('ended', [page.last]), encode(page))
    }
    return { ...this.before, numbers: this.#counters }
  }

  #wait(message: Message, state: 'ready' | 'delayed'): void {
    const counters = this.#counters
    counters.bytes += message.size
    if (state === 'delayed') message.dueAt = message.arrivedAt
    else {
      Object.assign(message, sortKeyOf(message.priority, message.arrivedAt, this.before.named.ageing ?? null))
      counters.readyBytes += message.size
      counters.latestArrivalAt = Math.max(counters.latestArrivalAt, message.arrivedAt)
    }
    this.#put(message, state)
  }

  #put(message: Message, state: 'ready' | 'delayed' | 'dead'): void {
    message.state = state
    message.arrival = ++this.#counters.arrivals
    this.#counters[state] += 1
    this.#messages.putPayload(message)
    this.#messages.put(message, state)
  }

  /** Stores an outcome. One that is past its retention is skipped, because it could push out a newer outcome. */
  #end(id: string, state: EndState, ending: Omit<Ending, 'number'>): void {
    const { outcomesMs } = this.before.named.retention ?? DEFAULT_SETTINGS.retention
    if (isRequest(id) || ending.at + outcomesMs <= Date.now()) return
    const outcome = outcomeOf(id, state, { ...ending, number: ++this.#counters.ends })
    this.#messages.putOutcome(outcome)
    this.#ended.push(outcome)
  }
}
