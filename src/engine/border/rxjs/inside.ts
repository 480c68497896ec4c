/**
 * Finds out whether an RxJS operator is still waiting for something that a value has started, such as a promise, a
 * timer or an inner Observable. RxJS has no API for that, so this file inspects the child subscriptions of the
 * operator's subscribers. `Box`, which tracks one operator from the outside, uses the answer to tell whether the
 * operator still holds a value.
 */
import type { Subscription } from 'rxjs'
import { isSubscriber } from '../../async/subscriber.ts'
import { finalizersOf, joined, type Link, mayKeepValues } from './links.ts'
import { fed, isWait, markFed, markWired } from './wiring.ts'

export class Inside {
  readonly output: Link
  readonly boxes: { has(output: Link): boolean }
  /**
   * Extra starting points for the search for pending work: the last subscriber before each `share` and each
   * hand-written operator. The search follows child subscriptions from the operator's output, and cannot cross those
   * two.
   */
  hiddenRoots: Set<Link> | undefined
  /**
   * The chain of subscribers from the RxJS operator that last called `handle` to this object's `output`. It may be
   * longer than one if several operators are composed into one.
   */
  handleChain: readonly Link[] | undefined
  /**
   * If several operators are composed into one: the subscription, such as a timer, for which each of them was waiting
   * after the latest value. While one is open, that operator may still hold a value, even if the composed operator has
   * emitted since.
   */
  #innerWaits: readonly (Subscription | undefined)[] = []

  /**
   * `boxes` contains the output subscribers of the other tracked operators. A search for pending work stops at them.
   */
  constructor(output: Link, boxes: { has(output: Link): boolean }) {
    this.output = output
    this.boxes = boxes
  }

  get innerWait(): Subscription | undefined {
    return this.#innerWaits.find((wait) => wait && !wait.closed)
  }

  /**
   * Whether the latest value has made the operator start a promise or an inner Observable. It checks only the newest
   * child subscriber of the output. A full search would be too slow after `groupBy`, where the output has one child for
   * each group.
   */
  get hasBegunWork(): boolean {
    if (this.hiddenRoots) return this.findWait(isSubscriber) !== undefined
    const newest = finalizersOf(this.output).findLast(isSubscriber)
    return newest !== undefined && isWait(newest)
  }

  onInput(links: readonly Link[]): void {
    for (const link of links) {
      const isRoot = joined.has(link) || (link === links.at(-1) && link !== this.output)
      if (!isRoot || this.hiddenRoots?.has(link)) continue
      this.hiddenRoots = (this.hiddenRoots ?? new Set()).add(link)
      link.add(() => this.hiddenRoots?.delete(link))
      markWired(link)
    }
  }

  afterValue(links: readonly Link[]): void {
    const outputs = links.slice(1, -1).filter((_, index) => mayKeepValues(links[index] as Link))
    this.#innerWaits = outputs.map((output) => finalizersOf(output).findLast(isWait))
  }

  onHandle(chain: readonly Link[]): void {
    if (chain[0] !== this.handleChain?.[0]) markFed(chain)
    this.handleChain = chain
  }

  /**
   * Returns a subscription that a value has started, that is still open, and for which `counts` returns `true`. It
   * searches the child subscriptions of `outputs`, which are by default the outputs of all operators composed into this
   * one.
   */
  findWait(counts: (wait: Subscription) => boolean, outputs = this.#outputs()): Subscription | undefined {
    for (const output of outputs) {
      const wait = finalizersOf(output).findLast((each): each is Subscription => isWait(each) && counts(each))
      if (wait) return wait
    }
    return undefined
  }

  *#outputs(): Iterable<Link> {
    const outputs = [this.output, ...(this.hiddenRoots ?? [])]
    for (const output of outputs) {
      yield output
      for (const input of finalizersOf(output) as Link[])
        if (fed.has(input) && !this.boxes.has(input)) outputs.push(input)
    }
  }
}
