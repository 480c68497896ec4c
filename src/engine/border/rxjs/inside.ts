/** Finds what the operators of one box wait for: a promise, an inner Observable or anything else that a value has begun. */
import type { Subscription } from 'rxjs'
import { isSubscriber } from '../../async/subscriber.ts'
import { finalizersOf, joined, type Link, mayKeepValues } from './links.ts'
import { fed, isWait, markFed, markWired } from './wiring.ts'

export class Inside {
  readonly output: Link
  readonly boxes: { has(output: Link): boolean }
  /** The last subscriber before each `share` and each user's operator. A search from the output does not get there. */
  hiddenRoots: Set<Link> | undefined
  /** From the output of the operator that has called `handle` last, to the output of the box. */
  handleChain: readonly Link[] | undefined
  /** What the inner operators of a row waited for after its latest value. Later output does not prove that they are empty. */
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
   * Whether the latest value has begun a promise or an inner Observable, in a box of one operator. That is the newest subscriber of
   * its output. A search would pass the input of each group, for each value.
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

  /** Finds a wait that `counts`, at these outputs, or else at those of all operators on the way of the values. */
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
