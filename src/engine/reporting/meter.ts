/**
 * Adds up where the time of one step of a pipeline goes. A meter exists only while a sink has `onReport`.
 */
import type { Clock } from '../../contract/clock.js'
import type { StepReport } from '../../contract/report.js'

/** The state of a lane. `'settling'`: the store has not confirmed the settlement yet. A lane in none of these states waits for input. */
export type LaneState = 'working' | 'settling' | 'heldUp' | 'limited'

/** `'ordering'`: a lane is held up, because an earlier call has no result yet. */
type Counts = Record<LaneState | 'lanes' | 'ordering', number>

export interface Subject extends Pick<StepReport, 'name' | 'kind'> {
  /** For a limit: what the user can do about it. */
  readonly remedy?: string
  /** The limit holds messages back until others have ended. So a slow step makes it look busy too. */
  readonly waitsForLaterSteps?: boolean
}

/** The figures of a step since its last reading. */
export interface Reading {
  readonly meter: Meter
  readonly step: StepReport
  /** The part of `step.waiting` in which the lanes wait for an ack. */
  readonly settling: number
  /** The part of `step.heldUp` in which results wait for those of earlier calls. */
  readonly ordering: number
  /** How full its batches were, from 0 to 1. A lane that works on half a batch could do twice as much. */
  readonly fill: number
  /** For a source: the share of the time since its stop. */
  readonly stopped: number
}

export class Meter {
  /** For a source or a stage: the stage or the handler whose lanes request its messages. */
  feeds: Meter | undefined
  #hasEnded = false
  #stoppedAt = Number.POSITIVE_INFINITY
  readonly #clock: Clock
  /** How many lanes are in each state now. */
  readonly #lanes: Counts = noCounts()
  /** The milliseconds of all lanes in each state. */
  #spent: Counts = noCounts()
  #spentUntil: number
  readonly #onlyLane = new LaneTimer(this)
  /** The calls of an ordered stage, from the oldest one that has no result yet. */
  readonly #inOrder: { hasResult: boolean }[] = []
  #finished = 0
  #batches = { count: 0, fill: 0 }

  constructor(
    readonly subject: Subject,
    clock: Clock,
  ) {
    this.#clock = clock
    this.#spentUntil = clock.now()
    this.#lanes.lanes = 1
  }

  get hasEnded(): boolean {
    return this.#hasEnded
  }

  /** The source claims no more. */
  onStop(): void {
    this.#stoppedAt = this.#clock.now()
  }

  /** The next report is the last with this step. */
  end(): void {
    this.#hasEnded = true
  }

  setLanes(lanes: number): void {
    this.#addUp()
    this.#lanes.lanes = lanes
  }

  /** Returns the timer of one lane, which waits for input. */
  lane(): LaneTimer {
    return new LaneTimer(this)
  }

  /** For a source or a limit, which has only one lane. */
  enter(state: LaneState | undefined): void {
    this.#onlyLane.enter(state)
  }

  move(from: LaneState | undefined, to: LaneState | undefined): void {
    this.#addUp()
    if (from) this.#lanes[from] -= 1
    if (to) this.#lanes[to] += 1
  }

  /** A call of an ordered stage begins. Returns the function to call at its first result, and at its end. */
  beginInOrder(): () => void {
    const call = { hasResult: false }
    this.#inOrder.push(call)
    return () => {
      if (call.hasResult) return
      this.#addUp()
      call.hasResult = true
      while (this.#inOrder[0]?.hasResult) this.#inOrder.shift()
      this.#lanes.ordering = this.#inOrder.filter(({ hasResult }) => hasResult).length
    }
  }

  onFinished(count: number): void {
    this.#finished += count
  }

  onBatch(fill: number): void {
    this.#batches.count += 1
    this.#batches.fill += fill
  }

  /** Returns the figures of the last `ms` milliseconds, and begins anew. */
  read(ms: number): Reading {
    this.#addUp()
    const { name, kind } = this.subject
    const spent = this.#spent
    // After the concurrency has dropped, more handlers may run than there are lanes.
    const all = Math.max(spent.lanes, spent.working + spent.heldUp + spent.limited)
    const shareOf = (state: keyof Counts): number => (all > 0 ? spent[state] / all : 0)
    const [working, heldUp, limited] = [shareOf('working'), shareOf('heldUp'), all > 0 ? shareOf('limited') : 1]
    const waiting = Math.max(0, 1 - working - heldUp - limited)
    const perSecond = (1_000 * this.#finished) / ms
    const fill = this.#batches.count > 0 ? this.#batches.fill / this.#batches.count : 1
    const settling = Math.min(waiting, shareOf('settling'))
    const ordering = Math.min(heldUp, shareOf('ordering'))
    this.#spent = noCounts()
    this.#finished = 0
    this.#batches = { count: 0, fill: 0 }
    const step = { name, kind, lanes: spent.lanes / ms, perSecond, working, waiting, heldUp, limited }
    return {
      meter: this,
      step,
      settling,
      ordering,
      fill,
      stopped: Math.max(0, this.#spentUntil - this.#stoppedAt) / ms,
    }
  }

  #addUp(): void {
    const now = this.#clock.now()
    const ms = now - this.#spentUntil
    const [spent, lanes] = [this.#spent, this.#lanes]
    this.#spentUntil = now
    spent.lanes += lanes.lanes * ms
    spent.working += lanes.working * ms
    spent.settling += lanes.settling * ms
    spent.heldUp += lanes.heldUp * ms
    spent.limited += lanes.limited * ms
    spent.ordering += lanes.ordering * ms
  }
}

export class LaneTimer {
  #state: LaneState | undefined
  #hasEnded = false

  constructor(readonly meter: Meter) {}

  /** With `undefined`, the lane waits for input. */
  enter(state: LaneState | undefined): void {
    if (state === this.#state || this.#hasEnded) return
    this.meter.move(this.#state, state)
    this.#state = state
  }

  /** A function that was given up may still call `enter`, which then counts for nothing. */
  end(finished: number): void {
    this.enter(undefined)
    this.#hasEnded = true
    this.meter.onFinished(finished)
  }
}

function noCounts(): Counts {
  return { lanes: 0, working: 0, settling: 0, heldUp: 0, limited: 0, ordering: 0 }
}
