/**
 * Plans a quick call, and turns the server's reply into the answers of its steps. The last step may be a claim or a sweep, which the
 * server carries out.
 */
import { isTransient } from '../../../contract/checks.js'
import type { Claim, ClaimReply, RenewResult, SweepReply } from '../../../contract/driver.js'
import { WORKFLOW } from '../../../contract/names.js'
import type { StepKind } from '../../backend/store-driver.js'
import { claimOf } from '../../lifecycle/claiming.js'
import { UPKEEP_LIMIT } from '../../lifecycle/upkeep.js'
import { QuickCopy } from '../copy/quick-copy.js'
import { type Fields, type Row, toText } from '../copy/rows.js'
import type { Snapshot, Snapshots, Wants } from '../copy/snapshot.js'
import { Attempt, type Pending } from './attempt.js'
import type { Call, Stored } from './calls.js'

type ServersStep = Extract<StepKind, { readonly verb: 'claim' | 'sweep' }>

export function isServersStep(kind: StepKind | undefined): kind is ServersStep {
  return kind?.verb === 'claim' || kind?.verb === 'sweep'
}

export class QuickAttempt extends Attempt<QuickCopy> {
  readonly #last: ServersStep | undefined

  constructor(
    queue: string,
    snapshots: Snapshots,
    wanted: Map<string, Wants>,
    readonly steps: readonly Pick<Pending, 'step' | 'kind'>[],
  ) {
    super(queue, snapshots, wanted)
    this.runSteps(steps.filter(({ kind }) => !isServersStep(kind)))
    const next = steps[this.answers.length]?.kind
    if (isServersStep(next)) this.#last = next
  }

  /** A step that has thrown might answer otherwise if it saw the whole queue. */
  get needsExactCall(): boolean {
    const { exists, isPaused, settings, snapshot } = this.enter(this.queue)
    const isGated = isPaused || settings.rate !== null || snapshot.state.gate.restsUntil > this.now
    if (this.#last && (isGated || !exists)) return true
    return (
      this.answers.some((answer) => 'error' in answer) || [...this.copies.values()].some((copy) => copy.needsExactCall)
    )
  }

  toCall(): Call {
    const last = this.#last
    return {
      changes: [...this.copies.values()].map((copy) => copy.toChange()),
      max_moved: last?.verb === 'sweep' ? last.limit : UPKEEP_LIMIT,
      claim: last && this.#claimFields(last),
    }
  }

  /** The steps have renewed leases at a guessed time. This moves the leases and the answers to the server's time. */
  correctLeases(now: number): void {
    const copy = this.enter(this.queue)
    const lateMs = now - this.now
    for (const id of copy.renewed) {
      const message = copy.read(id)
      if (message?.claim) message.dueAt += lateMs
    }
    const correct = (result: RenewResult): RenewResult =>
      result.state === 'stale' ? result : { ...result, leaseExpiresAt: result.leaseExpiresAt + lateMs }
    for (const [index, answer] of this.answers.entries()) {
      if (this.steps[index]?.kind?.verb === 'renew' && 'value' in answer)
        this.answers[index] = { value: (answer.value as readonly RenewResult[]).map(correct) }
    }
  }

  /** Adds the answer of the claim or the sweep. `records` are those of the runs to which the claims belong. */
  answerLast(reply: Stored, claimed: readonly Row[], records: readonly Row[]): void {
    const { now, nextDueAt, moved = 0 } = reply
    const nextDue = typeof nextDueAt === 'number' && { nextDueMs: Math.max(0, nextDueAt - now) }
    if (this.#last?.verb === 'sweep') this.answers.push({ value: { moved, ...nextDue } satisfies SweepReply })
    if (this.#last?.verb !== 'claim') return
    const { explicitSettings, counters } = this.enter(this.queue)
    const heads = new Map<string | undefined, Uint8Array>(records.map(({ message }) => [message.id, message.bytes]))
    const claims = claimed.map(({ message }): Claim => {
      const head = message.key !== message.id && heads.get(message.key)
      return head ? { ...claimOf(message, now + 1), head } : claimOf(message, now + 1)
    })
    const losses = { missed: reply.missed ?? 0, generation: counters.generation }
    const value: ClaimReply = {
      claims,
      paused: false,
      ...nextDue,
      ...(reply.isHeldBack && { limited: true }),
      ...(isTransient(this.queue, explicitSettings) && { losses }),
    }
    this.answers.push({ value })
  }

  protected newCopy(queue: string, snapshot: Snapshot): QuickCopy {
    return new QuickCopy(queue, this, snapshot)
  }

  #claimFields(last: ServersStep): Fields {
    if (last.verb === 'sweep') return { max: 0 }
    const { max, leaseMs, take, consumer, token, leavesProcess } = last.request
    const { settings, explicitSettings } = this.enter(this.queue)
    return {
      max: Math.min(max, 2 ** 30),
      lease_ms: Math.min(Math.ceil(leaseMs), Number.MAX_SAFE_INTEGER),
      take,
      consumer: toText(consumer),
      secret: leavesProcess ? undefined : token.session,
      max_payload_bytes: settings.limits.maxPayloadBytes,
      takes_losses: isTransient(this.queue, explicitSettings) || undefined,
      with_records: this.queue.startsWith(WORKFLOW) || undefined,
    }
  }
}
