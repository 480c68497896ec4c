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
   * The last subscriber before each `share` and each hand-written operator. A search from the box's output cannot reach
   * them.
   */
  hiddenRoots: Set<Link> | undefined
  /** The chain of subscribers from the output of the operator that last called `handle` to the output of the box. */
  handleChain: readonly Link[] | undefined
  /**
   * What each inner operator of a composed box was waiting for after the latest value. Later output does not prove that
   * those operators are empty.
   */
  #innerWaits: readonly (Subscription | undefined)[] = []

  /** `boxes` has the outputs at which another box begins. */
  constructor(output: Link, boxes: { has(output: Link): boolean }) {
    this.output = output
    this.boxes = boxes
  }

  get innerWait(): Subscription | undefined {
    return this.#innerWaits.find((wait) => wait && !wait.closed)
  }

  /**
   * Whether the latest value has started a promise or an inner Observable, for a box with a single operator. It checks
   * only the newest subscriber of the output, because a full search would visit the input of every group for each
   * value.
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
   * Returns a pending subscription for which `counts` is true. It searches `outputs`, or by default the outputs of all
   * operators that the values pass.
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
