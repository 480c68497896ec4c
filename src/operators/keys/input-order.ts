/**
 * Keeps the messages of each key in order while they pass an async `filter`, or an async `mapPayload` without options,
 * on their way to `oneAtATime`. `transform/transform.ts` uses `InputOrder`, and `key-sequencer.ts` owns the
 * `EarlyResults`.
 *
 * Calls of such a function run concurrently, so a result that is ready early has to wait for the earlier calls of its
 * key. A waiting result counts towards the `lookAhead` buffer of `oneAtATime`, which can therefore request another
 * message. So one slow call does not keep other keys from the concurrency slots.
 *
 * If a waiting message is released or lost, its result is still passed on, to resolve the pending `next()` call.
 * Otherwise more calls would run than there are slots.
 *
 * Keeping this order must not delay other keys. So a result may overtake earlier calls if its key is not known yet, or
 * if it has overfilled the buffer or blocked a downstream concurrency slot for too long. `overtaking.ts` then warns.
 */

import { Alarm, type Clock } from '../../contract/runtime/clock.ts'
import { callSync } from '../../contract/validation/operator-arguments.ts'
import type { AnyDelivery } from '../../engine/delivery/delivery.ts'
import { canAffordCrash } from '../../engine/lanes/prefetch.ts'
import { WaitingRoom } from '../../engine/lanes/waiting-room.ts'
import type { KeyOrder } from '../../engine/source/demand.ts'
import { comparable, type KeyFinder } from './key.ts'
import { Overtaking } from './overtaking.ts'

/**
 * How long a finished result of an async `filter` or `mapPayload` may block other keys while it waits for an earlier
 * call of its own key. After that, it overtakes the slow call. Those functions have no timeout, so a hanging call could
 * otherwise block all keys forever. A shorter time would let ordinary calls lose their order.
 */
const MAX_BLOCKING_MS = 1_000

/**
 * The result of one call of the user's function. `undefined` if the delivery is not passed on, for example because a
 * filter has dropped it.
 */
type Outcome<D> = D | undefined | Promise<D | undefined>

/**
 * Tracks the results of async `filter` or `mapPayload` calls that wait upstream of one `oneAtATime` subscription,
 * because an earlier call with the same key is still running.
 */
export class EarlyResults implements KeyOrder {
  readonly keys: KeyFinder
  readonly onChange: () => void
  readonly overtaking = new Overtaking()
  /** The waiting results. Each entry's value is a function that ends its wait early. */
  readonly #waiting: WaitingRoom<() => void>
  readonly #alarm: Alarm
  #atRisk = 0
  #keptLanes = 0

  constructor(keys: KeyFinder, clock: Clock, onChange: () => void) {
    this.keys = keys
    this.onChange = onChange
    this.#waiting = new WaitingRoom(clock, { waitsFor: 'limit' })
    this.#alarm = new Alarm(clock, () => this.#waiting.first?.value())
  }

  get size(): number {
    return this.#waiting.size
  }

  /** True if a waiting message has too few attempts left to survive a crash of this worker. */
  get isAtRisk(): boolean {
    return this.#atRisk > 0
  }

  get readsPayload(): boolean {
    return this.keys.by !== undefined
  }

  watch(): (input: AnyDelivery, index: number) => void {
    return this.overtaking.watch()
  }

  foreseeKey(delivery: AnyDelivery): unknown {
    const { by } = this.keys
    if (!by) return delivery.key
    if (delivery.passage.failure) return undefined
    try {
      return comparable(callSync('by', by, delivery as never)) ?? undefined
    } catch {
      // Treat the key as unknown. The payload may be one that `by` cannot read, and that a filter is about to drop.
      return undefined
    }
  }

  /**
   * Starts or stops the `MAX_BLOCKING_MS` timer of the oldest waiting result. `isBlocking` is true if the waiting
   * results keep other keys from reaching free concurrency slots.
   */
  setBlocking(isBlocking: boolean): void {
    const { first } = this.#waiting
    if (first && (isBlocking || this.#keptLanes > 0)) this.#alarm.setTo(first.since + MAX_BLOCKING_MS, 0)
    else this.#alarm.stop()
  }

  async wait({ held }: AnyDelivery, turn: Promise<void>, keepsLane: boolean): Promise<void> {
    const overdue = Promise.withResolvers<void>()
    const wait = this.#waiting.add(overdue.resolve, [held])
    const risk = held.parent || canAffordCrash(held) ? 0 : 1
    this.#atRisk += risk
    this.#keptLanes += Number(keepsLane)
    this.onChange()
    await held.whileLive(Promise.race([turn, overdue.promise]))
    this.#atRisk -= risk
    this.#keptLanes -= Number(keepsLane)
    if (wait === this.#waiting.first) this.#alarm.stop()
    this.#waiting.remove(wait)
  }
}

interface PendingResult {
  /**
   * Resolves when the next result of the same key may be passed downstream. Usually that is when this result has been
   * passed on. If this delivery was dropped or is no longer claimed, the previous result must have been passed on too.
   */
  readonly over: Promise<void>
  isOver: boolean
}

/**
 * Holds back the results of one subscription of an async `filter` or `mapPayload`, so that each key stays in input
 * order.
 */
export class InputOrder {
  readonly order: KeyOrder
  readonly feedsStage: boolean
  readonly #lastTurns = new Map<unknown, PendingResult>()

  /**
   * `feedsStage` is true if a stage (an operator with its own concurrency) reads the results. Each waiting result then
   * occupies one of that stage's concurrency slots.
   */
  constructor(order: KeyOrder, feedsStage: boolean) {
    this.order = order
    this.feedsStage = feedsStage
  }

  /**
   * Returns `outcome`, delayed until the earlier results of the same key have left. Must be called for each input, in
   * input order.
   */
  keep<D extends AnyDelivery>(input: AnyDelivery, outcome: Outcome<D>): Outcome<D> {
    if (this.#lastTurns.size === 0 && !(outcome instanceof Promise)) return outcome
    const key = this.order.foreseeKey(input)
    if (key === undefined) return outcome
    const previous = this.#lastTurns.get(key)
    const leaving = this.#leaveAfter(previous, outcome)
    const over = leaving.then(async (result) => {
      await (result?.held.isHeld ? undefined : previous?.over)
      turn.isOver = true
      if (this.#lastTurns.get(key) === turn) this.#lastTurns.delete(key)
    })
    const turn: PendingResult = { over, isOver: false }
    this.#lastTurns.set(key, turn)
    return leaving
  }

  async #leaveAfter<D extends AnyDelivery>(
    previous: PendingResult | undefined,
    outcome: Outcome<D>,
  ): Promise<D | undefined> {
    const result = await outcome
    if (result && previous && !previous.isOver) await this.order.wait(result, previous.over, this.feedsStage)
    return result
  }
}
