/**
 * The share of this process in one key of a shared limit.
 *
 * A value needs a turn to pass the operator. Turns only set the pace, so they may be booked ahead and used late. A call needs a permit,
 * which is booked just in time and ends soon. So a frozen or dead worker can neither exceed the limit nor block it.
 */
import type { Wish } from '../../contract/bookings.js'
import type { Quota } from '../../engine/work/rate-charges.js'
import { burstMsOf, msOf, type RateGate, type Terms } from '../../engine/work/rate-window.js'
import { Booker } from './booker.js'
import { GROUP_SIZE, type Grouping, groupingOf } from './groups.js'
import type { LimitStore } from './limit-store.js'
import { chunkOf, marginMsOf, Permits, slackMsOf, sliceMsOf } from './permits.js'

/** The store gives out no later turns, because those of a worker that stops are lost. */
const TURN_WITHIN_MS = 2_000

export class SharedQuota implements Quota {
  readonly passes: RateGate
  readonly calls: RateGate
  readonly passesAsCalls: RateGate
  readonly #booker: Booker
  readonly #permits: Permits
  /** `left` is the cost that the last turn still covers. */
  #turn = { left: 0, from: 0, epoch: 0, waitMs: 0, grouping: 'nothing' as Grouping }
  #freeLanes = 0
  /** When the next turn would be due if this process were alone. */
  #dueAt = Number.NEGATIVE_INFINITY

  constructor(
    readonly terms: Terms,
    readonly store: LimitStore,
    key: string | undefined,
    readonly mayGroup: boolean,
  ) {
    const untilTurn = (cost: number, now: number): number => this.#msUntilTurn(cost, now)
    const untilPermit = (cost: number, now: number): number => this.#permits.delayMs(cost, now, this.calls.line.size)
    const untilBoth = (cost: number, now: number): number => untilTurn(cost, now) || untilPermit(cost, now)
    // A key's value waits for its permit too. In a lane, it would block other keys.
    this.passes = gateOf(key === undefined ? untilTurn : untilBoth, (cost, now) => this.#useTurn(cost, now))
    this.calls = gateOf(untilPermit, (cost, now) => this.#permits.use(cost, now))
    this.passesAsCalls = gateOf(untilBoth, (cost, now) => {
      this.passes.add(cost, now)
      this.calls.add(cost, now)
    })
    this.#booker = new Booker(store, key, [this.calls, this.passes, this.passesAsCalls])
    this.#permits = new Permits(terms, this.#booker, key === undefined ? undefined : store.validity)
  }

  get coolsUntil(): number {
    return this.#booker.coolsUntil
  }

  dueAt(now: number): number {
    return Math.max(this.#dueAt - this.#slackMs, now - burstMsOf(this.terms) - this.#slackMs)
  }

  onDemand(freeLanes: number): void {
    this.#freeLanes = freeLanes
  }

  coolDown(ms: number, now: number): void {
    this.#booker.coolDown(ms, now)
  }

  isIdle(now: number): boolean {
    return this.#booker.isIdle(now)
  }

  get #slackMs(): number {
    return slackMsOf(this.terms, this.store)
  }

  #msUntilTurn(cost: number, now: number): number {
    const { left, from, epoch, waitMs } = this.#turn
    const dueAt = this.#turn.grouping === 'nothing' ? from : Math.max(from, this.dueAt(now))
    if (cost <= left && epoch === this.#booker.epoch) return Math.max(0, dueAt - now)
    const { limit, perMs } = this.terms
    const sliceMs = sliceMsOf(this.terms, this.store)
    const grouping = this.mayGroup ? groupingOf(this.terms, { sliceMs, waitMs, freeLanes: this.#freeLanes }) : 'nothing'
    const sharesPermit = grouping === 'turn-and-permit'
    const chunk = chunkOf(cost, grouping === 'nothing' ? sliceMs / msOf(this.terms, 1) : GROUP_SIZE)
    const spanMs = sharesPermit ? this.#permits.offsetMsOf(chunk - cost) + this.store.tripMs : 0
    const wish: Wish = {
      kind: 'turn',
      limit,
      perMs,
      cost: Math.max(0, chunk - left) * (1 + (marginMsOf(this.terms) + spanMs) / perMs),
      withinMs: TURN_WITHIN_MS,
      // A group spends the slack on its own calls.
      catchUpMs: burstMsOf(this.terms) + (sharesPermit ? 0 : this.#slackMs),
    }
    return this.#booker.ask(
      'turn',
      () => wish,
      ({ sentAt, waitMs }, epoch) => {
        this.#turn = { left: chunk, from: sentAt + waitMs, epoch, waitMs, grouping }
      },
    )
  }

  #useTurn(cost: number, now: number): void {
    const { left, grouping } = this.#turn
    if (grouping === 'turn-and-permit' && left === GROUP_SIZE) this.#permits.expectGroup()
    this.#turn.left -= cost
    this.#dueAt = Math.max(this.#dueAt, now - burstMsOf(this.terms)) + msOf(this.terms, cost)
  }
}

function gateOf(delayMs: RateGate['delayMs'], add: RateGate['add']): RateGate {
  return { line: new Set(), delayMs, add }
}
