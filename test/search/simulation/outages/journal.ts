/** What a play has shown to its user: the calls, the warnings, the stops, and what is in the store at the end. */
import { world } from '../world.ts'
import type { Item } from './scenario.ts'

export interface Call {
  readonly kind: 'paid' | 'failed' | 'saved'
  readonly atMs: number
  readonly item: Item
  /** The step of the call, or the answer to it. */
  readonly detail: string
}

export class Journal {
  /** A call for a batch stands here once for each member. */
  readonly calls: Call[] = []
  readonly outageWarnings: string[] = []
  readonly warningsOfNode: string[] = []
  readonly deadLetters: { readonly item: Item; readonly atMs: number }[] = []
  readonly setAside: { readonly item: Item; readonly atMs: number }[] = []
  /** The messages that are still in the queue at the end. */
  readonly left: Item[] = []
  /** For each time that all workers had stopped, how many messages were claimed. */
  readonly claimsAfterStops: number[] = []
  /** How long each of these stops took. */
  readonly stopsMs: number[] = []
  readonly crashes: string[] = []
  /** Only a replay needs these texts, so they are made when it asks. */
  readonly #lines: (() => string)[] = []

  onCall(kind: Call['kind'], items: readonly Item[], detail = ''): void {
    for (const item of items) this.calls.push({ kind, atMs: world.elapsedMs, item, detail })
    this.note(() => `${kind} ${items.map(nameOf).join(' ')} ${detail}`)
  }

  note(text: () => string): void {
    const { elapsedMs, current } = world
    this.#lines.push(() => `${(elapsedMs / 1_000).toFixed(3)} ${current.name}: ${text()}`)
  }

  lines(): string[] {
    return this.#lines.map((line) => line())
  }
}

export function idOf({ n }: Item): string {
  return `m${n}`
}

export function nameOf(item: Item): string {
  return item.row === undefined ? idOf(item) : `${idOf(item)}.${item.row}`
}
