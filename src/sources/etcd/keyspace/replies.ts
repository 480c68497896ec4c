import { timeoutOf } from '../../../contract/reserved/names.ts'
import { type Message, NEVER } from '../../lifecycle/message.ts'
import type { QueueStore } from '../../lifecycle/queue-store.ts'
import type { Plan } from '../plan.ts'
import { decode, encode, endOf, type Head, type Keys } from '../records.ts'

const FORGOTTEN_AT_ONCE = 20

/**
 * Tracks the replies to `request()` calls that their requesters have not read yet, so that `EtcdQueue` can delete them
 * after the request's timeout. Each reply has an entry in an index that is sorted by that time.
 */
export class Replies {
  readonly keys: Keys
  readonly plan: Plan
  #count: number
  #forgetAt: number

  constructor(keys: Keys, plan: Plan, head: Head | undefined) {
    this.keys = keys
    this.plan = plan
    this.#count = head?.replies?.count ?? 0
    this.#forgetAt = head?.replies?.forgetAt ?? NEVER
  }

  /** The field that is stored with the queue's counters, in its head key. */
  get state(): Pick<Head, 'replies'> {
    return this.#count === 0 ? {} : { replies: { count: this.#count, forgetAt: this.#forgetAt } }
  }

  add(reply: Message): void {
    this.#count += 1
    this.#forgetAt = Math.min(this.#forgetAt, forgetAtOf(reply))
    this.plan.put(this.#rowOf(reply), encode({ id: reply.id, forgetAt: forgetAtOf(reply) }))
  }

  delete(reply: Message): void {
    this.#count -= 1
    this.plan.delete(this.#rowOf(reply))
  }

  /**
   * Deletes up to `FORGOTTEN_AT_ONCE` replies that are past their timeout, for example because their requester was
   * killed.
   */
  forget(queue: QueueStore): void {
    if (this.#forgetAt > queue.now) return
    const start = this.keys.rows('replies')
    for (const { value } of this.plan.range(start, endOf(start), FORGOTTEN_AT_ONCE)) {
      const { id, forgetAt } = decode<{ id: string; forgetAt: number }>(value).value
      this.#forgetAt = forgetAt
      if (forgetAt > queue.now) return
      const reply = queue.read(id)
      if (reply) queue.forget(reply)
    }
  }

  #rowOf(reply: Message): string {
    return this.keys.row('replies', [forgetAtOf(reply), reply.ending?.number ?? 0])
  }
}

function forgetAtOf({ id, ending }: Message): number {
  return (ending?.at ?? 0) + timeoutOf(id)
}
