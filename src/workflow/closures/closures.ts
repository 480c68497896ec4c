/**
 * Begins the closures of `run.do` that are due in one turn. The store always has the begin of an attempt before its closure runs.
 *
 * Quick closures run inside the turn: one checkpoint stores the end of one and the begin of the next. A checkpoint must follow
 * from a stored record, so a turn with other changes leaves them to the next turn.
 *
 * Slow closures run beside the turns, so that their run can take cancels and values. After a slow closure the next is most likely
 * slow too. The ack of the turn then stores its begin.
 *
 *   attempt.ts      one attempt
 *   group.ts        the attempts of one turn, and their lease
 *   updates.ts      writes their ends into the history
 *   checkpoints.ts  stores checkpoints, and finds them after a crash
 *   lanes.ts        bounds the runs with closures at work, and stops them
 */
import { LeaseLostError } from '../../contract/errors.js'
import type { Call } from '../replay/calls.js'
import { promisesSettled, type Replay } from '../replay/replay.js'
import type { Draft } from '../runs/draft.js'
import { refusalIfFull } from '../steps/begin.js'
import type { Step } from '../steps/step.js'
import { type AttemptPlan, usualDelayMs } from './attempt.js'
import { storeCheckpoint } from './checkpoints.js'
import { AttemptGroup } from './group.js'
import { onGroupReport, QUICK_MS } from './updates.js'

/** A turn begins closures for so long. Then the other messages of the run get through. */
const MAX_TURN_MS = 250
/** The pauses after which a run without a lane offers itself to all workers again. */
const FIRST_PAUSE_MS = 250
const MAX_PAUSE_MS = 30_000
/** A closure that has lost so many workers may be the cause. */
const SUSPECT_LOSSES = 2

export function dueClosures({ record, now }: Draft): Step[] {
  return record.error === undefined ? record.steps.filter(({ dueAt }) => dueAt !== undefined && dueAt <= now) : []
}

export class Closures {
  #group: AttemptGroup | undefined
  /** The store's clock minus the clock of this process. */
  readonly #offsetMs: number
  readonly #turnEndsAt: number

  constructor(readonly draft: Draft) {
    this.#offsetMs = draft.now - draft.host.records.queue.clock.now()
    this.#turnEndsAt = draft.now + MAX_TURN_MS
  }

  get haveRunInTurn(): boolean {
    return this.#group !== undefined
  }

  /** Begins the closures that are due, and waits for an end. Fulfils with whether the turn should go on. */
  async runInTurn(): Promise<boolean> {
    const { draft } = this
    const { record, host } = draft
    const isPlain = record.state === 'running' && !record.timers.replay && !draft.isCarrying
    if (draft.closuresBegin !== 'now' || !isPlain || draft.now >= Math.min(this.#turnEndsAt, draft.nextTimeout))
      return false
    const plans = this.#beginAttempts(dueClosures(draft))
    const group = this.#group
    if (!group || (plans.length === 0 && group.isIdle)) return false
    await storeCheckpoint(draft)
    for (const plan of plans) group.start(plan, host.lanes.stopReason)
    await group.whenAnyEnded(Math.min(QUICK_MS, draft.nextTimeout - draft.now))
    // Closures that end together share one checkpoint.
    if (plans.length > 1) await promisesSettled()
    const updates = group.takeUpdates()
    draft.now = Math.max(draft.now, Math.floor(host.records.queue.clock.now() + this.#offsetMs))
    onGroupReport(draft, { group: group.id, updates, isLast: false })
    return updates.some((update) => 'end' in update)
  }

  /** Decides where the closures that are still due begin, and gives a lease to those that outlive the turn. */
  leaveTurn(): void {
    const { draft } = this
    const { record, host, run } = draft
    const due = dueClosures(draft)
    const lastTry = record.timers.lane
    delete record.timers.lane
    let plans: AttemptPlan[] = []
    if (due.length > 0 && !host.lanes.stopReason && !draft.mustReplay) {
      const isSlow = draft.closuresBegin === 'beside' || record.steps.some(({ attempt, isUndo }) => attempt || isUndo)
      if (!host.lanes.hasRoom(run, due.some(isSuspect))) {
        record.timers.lane = draft.backOff(lastTry, FIRST_PAUSE_MS, MAX_PAUSE_MS)
        if (!due.some(isSuspect)) draft.whenStored(() => host.lanes.wakeLater(run))
      } else if (isSlow || lastTry) plans = this.#beginAttempts(due)
      else record.allowsCheckpoints = true
    }
    const group = this.#group
    if (!group) return
    if (plans.length === 0 && group.isIdle) return host.lanes.leave(group)
    draft.carry({ queue: host.records.name, message: group.firstLease() })
    draft.whenStored(() => void this.#outliveTurn(group, plans))
  }

  #beginAttempts(due: readonly Step[]): AttemptPlan[] {
    const { draft } = this
    const { host, turn, ids, run, record } = draft
    if (due.length === 0 || !host.lanes.hasRoom(run, due.some(isSuspect))) return []
    this.#group ??= this.#openGroup(due.some(isSuspect))
    const group = this.#group.id
    const replay = draft.replay as Replay
    const shared = { host, replay, delivery: turn.delivery, graceMs: host.lanes.options.graceMs }
    return due.flatMap((step) => {
      const refusal = refusalIfFull(draft, step)
      if (refusal) {
        draft.endStep(step, refusal)
        record.timers.replay = draft.timerIn(0)
        return []
      }
      const plan = {
        ...shared,
        call: replay.callOf(step) as Call,
        id: `${ids.reportPrefix(step)}0`,
        attempt: (step.attempt ?? 0) + 1,
      }
      draft.append({ type: 'attempted', name: step.name, running: { group, delayMs: usualDelayMs(plan) } })
      return plan
    })
  }

  #openGroup(hasSuspect: boolean): AttemptGroup {
    const { host, turn, record, run } = this.draft
    const group = new AttemptGroup(host.records, turn.delivery, record)
    host.lanes.enter(group, hasSuspect)
    turn.stored.catch(() => {
      group.abort(new LeaseLostError(run, 'taken'), 0)
      host.lanes.leave(group)
    })
    return group
  }

  async #outliveTurn(group: AttemptGroup, plans: readonly AttemptPlan[]): Promise<void> {
    const { host, turn, run } = this.draft
    const { lanes } = host
    for (const plan of plans)
      group.start(plan, group.isLeaseOver ? new LeaseLostError(run, 'expired') : lanes.stopReason)
    try {
      await group.follow(lanes.signal)
    } catch (error) {
      group.abort(new LeaseLostError(run, 'expired'), 0)
      if (!lanes.signal.aborted) turn.delivery.held.reporter.onError(error)
    } finally {
      lanes.leave(group)
    }
  }
}

function isSuspect({ lost = 0 }: Step): boolean {
  return lost >= SUSPECT_LOSSES
}
