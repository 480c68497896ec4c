/**
 * Tracks all message sources in one execution of the pipeline that `cancelSweep` tests: the source that `cancelSweep`
 * passes to the user's callback (`given`), and any that the callback opens itself. `cancel-sweep.ts` uses it to observe
 * their events, and to stop them all.
 */

import { Subject } from 'rxjs'
import type { SourceOptions } from '../contract/api/queue.ts'
import type { QueueSource } from '../contract/api/source.ts'
import { NOTHING_RELEASED, type Released, type SourceEvent } from '../contract/monitoring/events.ts'
import type { Source } from '../engine/border/source.ts'
import { addUp } from '../engine/observe/reporter.ts'
import type { Consumer } from '../engine/source/consumer.ts'
import type { TestQueue } from './test-queue.ts'

export class SweptSources<T> {
  readonly given: QueueSource<T>
  /** The events of all sources. */
  readonly events = new Subject<SourceEvent>()
  readonly #all: Source<T>[] = []
  #hasGivenSpoken = false

  constructor(queue: TestQueue<T>, options: SourceOptions) {
    queue.onSource((source) => {
      this.#all.push(source as Source<T>)
      source.events.subscribe((event) => {
        this.#hasGivenSpoken ||= source === this.given
        this.events.next(event)
      })
    })
    this.given = queue.source(options)
  }

  get consumers(): Consumer<T>[] {
    return this.#all.flatMap(({ consumers }) => [...consumers])
  }

  /** True if the scenario reads only the `given` source, so that stopping that source releases all claims. */
  get isOnlyGivenRead(): boolean {
    return this.#all.length === 1 && (this.#hasGivenSpoken || this.consumers.length > 0)
  }

  stop(): Promise<Released> {
    if (this.#all.length === 1) return this.given.stop()
    return Promise.all(this.#all.map((source) => source.stop())).then((all) => addUp(NOTHING_RELEASED, all))
  }
}
