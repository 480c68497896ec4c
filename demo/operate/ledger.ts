/**
 * The shop's own record of its messages. It shows at the end whether one was lost, or handled twice.
 */
import type { EnqueueOptions, Queue } from 'millrace'

const KEPT = ['ready', 'delayed', 'claimed', 'paused', 'limited', 'dead']

type Explaining = Pick<Queue, 'name' | 'explain'>

export interface Balance {
  readonly handled: number
  /** How often a handler has finished a message that was handled before. */
  readonly repeated: number
  readonly waiting: number
  /** Neither handled nor in its queue: purged or cancelled, say. */
  readonly lost: readonly string[]
}

export class Ledger {
  readonly #open = new Map<Explaining, Set<string>>()
  #handled = 0
  #repeated = 0

  async send<T>(queue: Queue<T>, payload: T, options: EnqueueOptions & { readonly id: string }): Promise<void> {
    this.#open.set(queue, (this.#open.get(queue) ?? new Set<string>()).add(options.id))
    await queue.enqueue(payload as never, options)
  }

  handled(queue: Explaining, id: string): void {
    const open = this.#open.get(queue)
    if (open?.delete(id)) this.#handled += 1
    else if (open) this.#repeated += 1
  }

  async balance(): Promise<Balance> {
    const lost: string[] = []
    let waiting = 0
    for (const [queue, ids] of this.#open)
      for (const id of ids) {
        if (KEPT.includes((await queue.explain(id)).state)) waiting += 1
        else lost.push(id)
      }
    return { handled: this.#handled, repeated: this.#repeated, waiting, lost }
  }
}
