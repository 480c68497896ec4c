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
  /** How many times the function had called `run.uuid()` before this call, in the same execution. */
  readonly index: number
  readonly site: CallSite
  /** The name of the step whose result resumed the function just before this `run.uuid()` call. */
  readonly cause: string
  /** A `run.uuid()` call from before a retry that has the same `cause` and the same call site. */
  readonly guess: Draw | undefined
  seed: string
  /**
   * The name of the next step with side effects after this `run.uuid()` call, without a suffix such as `#2`. That step
   * is assumed to use the UUID.
   */
  owner?: string
  /** How many UUIDs were generated together at this call site, as in `rows.map(() => run.uuid())`. */
  size?: number
  /**
   * The function has awaited something between this `run.uuid()` call and the step in `owner`, so that step may belong
   * to a parallel branch that does not use the UUID.
   */
  isDetached?: boolean
}

export class Uuids {
  readonly draws: Draw[] = []
  /** The function has received a UUID that turned out to be wrong, so this replay must be discarded. */
  hasGuessedWrong = false
  /** A list of UUIDs has a different length than before the retry, so none of its UUIDs could be matched. */
  isInDoubt = false
  readonly #settled: readonly Draw[]
  /**
   * The UUIDs of the executions before each retry. Only executions that began further steps after their failure are
   * included.
   */
  readonly #earlier: readonly Uuids[]
  /**
   * The `run.uuid()` calls from before a retry that have no counterpart in this execution yet. They are indexed both by
   * the step before them and by the step that used them.
   */
  readonly #unmatched = new Map<string, Set<Draw>>()
  readonly #ownerless: Draw[] = []

  /**
   * `earlier` has the UUIDs from before each retry. If it is empty, the seeds are simply 0, 1, 2 and so on. If a
   * previous replay has given the function a wrong UUID, `settled` has the corrected `run.uuid()` calls from that
   * replay.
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
   * Records that the step `owner` uses the UUIDs that were generated since the last call of a step with side effects,
   * and checks whether they got the right seeds. `owner` is empty at the end of the function. A step that `repeats` may
   * have the same name in every iteration of a loop, so its UUIDs can only be identified by the step before them
   * (`cause`).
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
   * Returns the seed of `match`, the corresponding `run.uuid()` call from before a retry, or else a new seed. A new
   * seed is the call's index, unless that seed was already used before the retry. The index is preferred because a
   * worker of version 0.19.0 always uses it.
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
