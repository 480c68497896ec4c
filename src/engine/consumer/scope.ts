/**
 * The consumers behind one sink, one loop or one subscription. A stop reaches all of them, and a summary counts all of them.
 *
 * A consumer belongs to the sink that its values reach. `scopeOf` in `flow/rxjs.ts` finds that sink.
 */
import { type Failure, NOTHING_RELEASED, type Summary } from '../../contract/events.js'
import type { StopBounds } from '../../contract/source.js'
import type { ClaimThrottle } from './throttles.js'

export interface StopOptions {
  readonly drainMs?: number | undefined
  readonly graceMs?: number | undefined
  /** Why the consumer stops. It becomes the `cause` of the error that signals abort with. */
  readonly reason?: unknown
  /** Makes the error that waiting readers get. Default: they get the end of the stream. */
  readonly error?: ((cancelled: Error) => unknown) | undefined
}

/** A consumer, as its scope sees it. */
export interface ScopeMember {
  readonly isOpen: boolean
  readonly summary: Summary
  readonly closed: Promise<unknown>
  stop(options: StopOptions): Promise<unknown>
  /** `wake()` makes it claim again, and so find out whether its queue is still empty. */
  readonly claimLoop: { wake(): void }
  /** User code has passed a message on without settling it. It may have forgotten to. */
  expectSettlement(): void
}

export interface ScopeOptions extends StopBounds {
  /** Stops all consumers when all their queues are empty. */
  readonly untilEmpty?: boolean
  readonly onFailure?: ((failure: Failure) => void) | undefined
}

export const NOTHING_DONE: Summary = { acked: 0, requeued: 0, deadLettered: 0, lost: 0, ...NOTHING_RELEASED }

/** Adds up summaries, number by number. */
export function addUp<N extends string>(nothing: Record<N, number>, accounts: readonly Record<N, number>[]) {
  const sum = { ...nothing }
  for (const name of Object.keys(sum) as N[]) for (const account of accounts) sum[name] += account[name]
  return sum
}

/** What all parts of a scope share. */
class Shared {
  readonly members = new Set<ScopeMember>()
  /** Members whose last claim found their queue empty, with the value of `endings` when they sent it. */
  readonly foundEmpty = new Map<ScopeMember, number>()
  endings = 0
  isStopped = false
}

export class Scope {
  readonly #shared: Shared

  constructor(
    readonly options: ScopeOptions = {},
    /** The consumers ask these before each claim. The gate nearest to the source comes first. */
    readonly gates: readonly ClaimThrottle[] = [],
    shared = new Shared(),
    /** How many lanes take the messages of the consumers side by side, and need no order. */
    readonly lanes = 1,
  ) {
    this.#shared = shared
  }

  /** Returns the part of this scope whose consumers stand behind a gate. */
  behind(gate: ClaimThrottle): Scope {
    return new Scope(this.options, [gate, ...this.gates], this.#shared)
  }

  /** Returns the part of this scope whose consumers feed so many lanes. */
  feeding(lanes: number): Scope {
    return new Scope(this.options, this.gates, this.#shared, lanes)
  }

  /** Rises when a delivery has ended. Its handler may have enqueued into a queue of the flow that was found empty before. */
  get endings(): number {
    return this.#shared.endings
  }

  /** Consumers that operators such as `concat` and `repeat` start from now on claim nothing. */
  get isStopped(): boolean {
    return this.#shared.isStopped
  }

  adopt(member: ScopeMember): void {
    this.#shared.members.add(member)
  }

  stop(options: StopOptions): void {
    this.#shared.isStopped = true
    for (const member of this.#shared.members) void member.stop(options)
  }

  onDeliveryEnded(): void {
    this.#shared.endings += 1
  }

  /** Fulfils when no consumer holds a message any more. */
  async closed(): Promise<void> {
    await Promise.all([...this.#shared.members].map(({ closed }) => closed))
  }

  expectSettlement(): void {
    for (const member of this.#shared.members) member.expectSettlement()
  }

  /** A member claims again, so its queue may have messages. */
  onClaiming(member: ScopeMember): void {
    this.#shared.foundEmpty.delete(member)
  }

  /**
   * A member has found its queue empty. Stops all members if all have, and no delivery has ended since they sent their claims.
   * Otherwise those that sent them before the last ending must claim again. Returns true when this member is one of them.
   */
  onEmpty(member: ScopeMember, endingsBefore: number): boolean {
    this.#shared.foundEmpty.set(member, endingsBefore)
    const open = [...this.#shared.members].filter(({ isOpen }) => isOpen)
    if (!open.every((each) => this.#shared.foundEmpty.has(each))) return false
    const early = open.filter((each) => this.#shared.foundEmpty.get(each) !== this.endings)
    if (early.length === 0) for (const each of open) void each.stop({})
    for (const each of early) if (each !== member) each.claimLoop.wake()
    return early.includes(member)
  }

  get summary(): Summary {
    const accounts = [...this.#shared.members].map(({ summary }) => summary)
    return addUp(NOTHING_DONE, accounts)
  }
}
