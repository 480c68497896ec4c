/**
 * Keeps the order of each key through the async functions without lanes that stand upstream of a `oneAtATime`.
 *
 * Their calls run side by side, and a quick result waits for the earlier calls of its key. That result counts towards the
 * look-ahead of `oneAtATime`, and gives up its request. So a slow call does not keep the lanes from other keys.
 * If its claim ends meanwhile, the result still travels on, to use up that request. Otherwise more calls would run than lanes exist.
 *
 * Other keys must not pay for this order. So results overtake if their key cannot be foreseen, or if they overfill the look-ahead or
 * keep a lane of a stage for long. `overtaking.ts` warns then.
 */

import { Alarm, type Clock } from '../../contract/runtime/clock.ts'
import { callSync } from '../../contract/validation/operator-arguments.ts'
import type { AnyDelivery } from '../../engine/delivery/delivery.ts'
import { canAffordCrash } from '../../engine/lanes/prefetch.ts'
import { WaitingRoom } from '../../engine/lanes/waiting-room.ts'
import type { KeyOrder } from '../../engine/source/demand.ts'
import { comparable, type KeyFinder } from './key.ts'
import { Overtaking } from './overtaking.ts'

/** Such a function has no timeout, so a call that hangs could block all keys for ever. With less, ordinary calls would lose their order. */
const MAX_BLOCKING_MS = 1_000

/** `undefined`: the delivery has ended. */
type Outcome<D> = D | undefined | Promise<D | undefined>

/** The results that wait upstream of one subscription of `oneAtATime`. */
export class EarlyResults implements KeyOrder {
  readonly keys: KeyFinder
  readonly onChange: () => void
  readonly overtaking = new Overtaking()
  /** The value of a wait ends that wait. */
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

  /** One of the messages cannot afford a crash. */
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
      // A filter may be about to drop the payloads that `by` cannot read.
      return undefined
    }
  }

  /** Says whether the results keep the lanes downstream of `oneAtATime` from other keys. */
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
  /** Fulfils when a result has left. If the delivery has ended instead, the turn before must be over too. */
  readonly over: Promise<void>
  isOver: boolean
}

/** One subscription of a function without lanes. */
export class InputOrder {
  readonly order: KeyOrder
  readonly feedsStage: boolean
  readonly #lastTurns = new Map<unknown, PendingResult>()

  /** If the function `feedsStage`, a waiting result cannot give up the request of that stage's lane. */
  constructor(order: KeyOrder, feedsStage: boolean) {
    this.order = order
    this.feedsStage = feedsStage
  }

  /** Call it in input order, with the outcome of each call. */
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
