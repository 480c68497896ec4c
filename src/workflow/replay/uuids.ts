/**
 * Chooses the seeds of `run.uuid()`, so that each step gets the same UUID after `workflow.retry()` as before. Decision
 * 0091 has the reasons.
 *
 * Before any retry, a UUID's seed is a counter: 0 for the first `run.uuid()` call, 1 for the second, and so on. After a
 * retry, the function may take another path, and make more or fewer calls. In this example, the numbers are seeds, and
 * a plain counter would give Bob's payment the idempotency key that Eve's payment has used:
 *
 *     first pass    0, pay Ada ✓   check Bob ✗                1, pay Eve ✓
 *     second pass   0, pay Ada ✓   check Bob ✓, new, pay Bob   1, pay Eve
 *
 * So after a retry, a `run.uuid()` call is identified by its call site and its *owner*: the next step with side effects
 * that the function calls. The owner is still unknown when `run.uuid()` must return, so the seed is guessed from the
 * step whose result resumed the function. If the guess turns out to be wrong, `runs/resume.ts` re-executes the function
 * with the corrected seeds, before any step begins.
 */
import { type CallSite, isSameCallSite } from './stack.ts'

interface Draw {
  /** The number of draws before this one in its pass. */
  readonly index: number
  readonly site: CallSite
  /** The name of the step whose end has led to the draw. */
  readonly cause: string
  /** The draw of an earlier pass that has the same cause and call site. */
  readonly guess: Draw | undefined
  seed: string
  /** The name of the owner, without its number. */
  owner?: string
  /** How many UUIDs were drawn together at this call site, as in `rows.map(() => run.uuid())`. */
  size?: number
  /** The function has awaited something between the draw and its owner, so the owner may belong to a parallel path. */
  isDetached?: boolean
}

export class Uuids {
  readonly draws: Draw[] = []
  /** The function has received a UUID that turned out to be wrong, so this replay must be discarded. */
  hasGuessedWrong = false
  /** A list of UUIDs has a different length than before the retry, so none of its UUIDs could be matched. */
  isInDoubt = false
  readonly #settled: readonly Draw[]
  /** The passes before this one that have begun steps after their failure. */
  readonly #earlier: readonly Uuids[]
  /** The draws of those passes that this pass has not matched, by their causes and by their owners. */
  readonly #unmatched = new Map<string, Set<Draw>>()
  readonly #ownerless: Draw[] = []

  /**
   * `earlier` has the UUIDs of earlier passes, and is empty if seeds are simply counted. `settled` has the corrected
   * draws from a replay of this pass that guessed wrong.
   */
  constructor(earlier: readonly Uuids[], settled: readonly Draw[] = []) {
    this.#settled = settled
    this.#earlier = earlier
    const latestBySeed = new Map(earlier.flatMap(({ draws }) => draws).map((draw) => [draw.seed, draw]))
    for (const draw of latestBySeed.values()) this.#offer(draw)
  }

  /** Returns the seed of the next UUID. */
  draw(site: CallSite, cause = ''): string {
    const index = this.draws.length
    const guess = this.#take(keysOf({ cause })[0], site)
    const seed = this.#settled[index]?.owner === undefined ? this.#seedOf(index, guess) : this.#settled[index].seed
    const draw = { index, site, cause, guess, seed }
    this.draws.push(draw)
    this.#ownerless.push(draw)
    return seed
  }

  /**
   * Assigns the draws since the last step call to `owner`, and checks their guesses. `owner` is empty at the end of the
   * function. A step that `repeats` may have the same name in every iteration of a loop, so only the cause can identify
   * its draws.
   */
  assignTo(owner: string, cause = '', repeats = false): void {
    const originOf = (draw: Draw): string => [draw.cause, ...draw.site.map(({ at }) => at)].join()
    for (const list of Map.groupBy(this.#ownerless.splice(0), originOf).values())
      for (const draw of list)
        this.#check(Object.assign(draw, { owner, size: list.length, isDetached: draw.cause !== cause }), repeats)
  }

  #check(draw: Draw, repeats: boolean): void {
    const { index, site, guess, owner, size } = draw
    if (guess?.size === size && (guess?.isDetached || guess?.owner === owner)) return
    if (guess) this.#offer(guess)
    this.isInDoubt ||= guess !== undefined && guess.size !== size
    const seed = this.#seedOf(index, repeats ? undefined : this.#take(keysOf(draw)[1], site))
    // A seed is corrected only once, so that the replays come to an end even if the function's path depends on its UUIDs.
    if (seed === draw.seed || this.#settled[index]?.owner !== undefined) return
    draw.seed = seed
    this.hasGuessedWrong = true
  }

  /**
   * Returns the seed of the matched draw, or else a new seed. A new seed is the plain count unless an earlier pass has
   * used that count, because a worker of 0.19.0 only counts.
   */
  #seedOf(index: number, match: Draw | undefined): string {
    const isTaken = this.#earlier.some(({ draws }) => index < draws.length)
    return match?.seed ?? (isTaken ? `${index}.${this.#earlier.length}` : `${index}`)
  }

  #offer(draw: Draw): void {
    for (const key of keysOf(draw)) this.#unmatched.getOrInsertComputed(key, () => new Set()).add(draw)
  }

  #take(key: string, site: CallSite): Draw | undefined {
    const candidates = this.#unmatched.get(key)?.values()
    const found = candidates?.find((each) => isSameCallSite(each.site, site))
    if (found) for (const each of keysOf(found)) this.#unmatched.get(each)?.delete(found)
    return found
  }
}

function keysOf({ cause, owner, size }: Pick<Draw, 'cause' | 'owner' | 'size'>): [byCause: string, byOwner: string] {
  return [`after ${cause}`, `${size} for ${owner}`]
}
