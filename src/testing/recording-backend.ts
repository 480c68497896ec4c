/**
 * A memory backend that records the life of every claim in frames of virtual time, and answers with the latencies of a test.
 */
import { Observable, type SchedulerLike, Subject, type Subscription } from 'rxjs'
import type {
  Backend,
  BackendOwner,
  Claim,
  QueueDriver,
  Renewal,
  RenewResult,
  SettleCommand,
  SettleResult,
} from '../contract/driver/driver.ts'
import { BackendUnavailableError } from '../contract/errors/errors.ts'
import type { Upkeep } from '../contract/runtime/clock.ts'
import { settledAs } from '../engine/claim/commands.ts'
import type { MemoryBackend } from '../sources/memory/backend.ts'
import { type Call, type Verb, wrappedDriver } from './faulty-backend.ts'
import { type CallTiming, type Latencies, timingOf } from './latency.ts'

/** The life of a claim in the form of `expectSubscriptions`: from its grant to its end in the store. */
export interface ClaimWindow {
  subscribedFrame: number
  unsubscribedFrame: number
}

/** Called twice for each call of the driver: before the store runs it, and before it answers. */
export type CallListener = (phase: 'before' | 'after', verb: Verb) => void

type LiveWindow = ClaimWindow & { token: string; leaseTimer: Subscription }

/** Records how the claims of one queue ended. */
export class ClaimRecord {
  readonly acks = new Subject<string>()
  readonly requeues = new Subject<string>()
  readonly dead = new Subject<string>()
  readonly released = new Subject<string>()
  /** Emits how many claims the store holds, now and whenever that changes. */
  readonly held: Observable<number>
  onStep: CallListener | undefined
  /** Called when the store has changed. */
  onChange: (() => void) | undefined

  readonly #scheduler: SchedulerLike
  readonly #windows = new Map<string, ClaimWindow[]>()
  readonly #live = new Map<string, LiveWindow>()
  /** The tokens of all claims so far. They show that an answer is a repeated one. */
  readonly #tokens = new Set<string>()
  readonly #heldChanges = new Subject<number>()

  constructor(scheduler: SchedulerLike) {
    this.#scheduler = scheduler
    this.held = new Observable((subscriber) => {
      subscriber.next(this.#live.size)
      return this.#heldChanges.subscribe(subscriber)
    })
  }

  /** With `startAt`, the frame is not the time. */
  get #frame(): number {
    return (this.#scheduler as { frame?: number }).frame ?? this.#scheduler.now()
  }

  /** Returns the claims of a message, in order. The array grows during the test. */
  claimsOf(id: string): ClaimWindow[] {
    const windows = this.#windows.getOrInsert(id, [])
    return windows
  }

  granted(claims: readonly Claim[]): void {
    const fresh = claims.filter(({ token }) => !this.#tokens.has(token))
    if (fresh.length === 0) return
    for (const claim of fresh) {
      this.#tokens.add(claim.token)
      // The lease of the last claim may end in this frame, before its timer runs.
      this.#end(claim.id)
      const window: LiveWindow = {
        subscribedFrame: this.#frame,
        unsubscribedFrame: Number.POSITIVE_INFINITY,
        token: claim.token,
        leaseTimer: this.#endLeaseAt(claim.id, claim.leaseExpiresAt),
      }
      this.#live.set(claim.id, window)
      this.claimsOf(claim.id).push(window)
    }
    this.#heldChanges.next(this.#live.size)
    this.changed()
  }

  renewed({ id, token }: Renewal, { state, leaseExpiresAt }: RenewResult): void {
    const window = this.#live.get(id)
    if (window?.token !== token || state === 'stale') return
    window.leaseTimer.unsubscribe()
    window.leaseTimer = this.#endLeaseAt(id, leaseExpiresAt)
  }

  settled(command: SettleCommand, { state }: SettleResult): void {
    if (state === 'stale' || state === 'refused') return
    // A repeated settlement gets its first answer again, but its claim has ended before.
    if (this.#live.get(command.id)?.token !== command.token) return
    this.#end(command.id)
    // A move to another backend reaches the store as an ack.
    const end = settledAs(state, command)
    if (end === 'acked') this.acks.next(command.id)
    else if (end === 'dead-lettered') this.dead.next(command.id)
    else if (command.kind === 'release') this.released.next(command.id)
    else this.requeues.next(command.id)
    this.changed()
  }

  changed(): void {
    this.onChange?.()
  }

  /** Ends the claims that the store does not list any more, after a purge or a retry. */
  keepOnly(left: readonly { readonly id: string }[]): void {
    const listed = new Set(left.map(({ id }) => id))
    for (const id of [...this.#live.keys()]) if (!listed.has(id)) this.#end(id)
    this.changed()
  }

  /** Ends a claim when its lease ends. The store itself notices that only at its next call. */
  #endLeaseAt(id: string, expiresAt: number): Subscription {
    const end = (): void => {
      this.#end(id)
      this.changed()
    }
    return this.#scheduler.schedule<Upkeep>(end, expiresAt - this.#scheduler.now(), 'store')
  }

  #end(id: string): void {
    const window = this.#live.get(id)
    if (!window) return
    window.leaseTimer.unsubscribe()
    window.unsubscribedFrame = this.#frame
    this.#live.delete(id)
    this.#heldChanges.next(this.#live.size)
  }
}

/** Records an answer of the store to a request. */
type Notes = {
  readonly [V in Verb]?: (
    answer: Awaited<ReturnType<Required<QueueDriver>[V]>>,
    ...request: Parameters<Required<QueueDriver>[V]>
  ) => void
}

/** Wraps a memory backend in virtual time. */
export function recordingBackend(
  store: MemoryBackend,
  scheduler: SchedulerLike,
  record: ClaimRecord,
  latencies: Latencies = {},
): Backend {
  const made = new Map<Verb, number>()
  const claimedIn = (queue: string) => store.inspect(queue).messages.filter(({ state }) => state === 'claimed')
  const open = (queue: string, owner: BackendOwner) => {
    const notes: Notes = {
      enqueue: () => record.changed(),
      claim: ({ claims }) => record.granted(claims),
      settle: (results, commands) => {
        for (const [index, command] of commands.entries()) record.settled(command, results[index] as SettleResult)
      },
      renew: (results, renewals) => {
        for (const [index, renewal] of renewals.entries()) record.renewed(renewal, results[index] as RenewResult)
      },
      purge: () => record.keepOnly(claimedIn(queue)),
      retry: () => record.keepOnly(claimedIn(queue)),
    }
    const call: Call = (verb, run, request) => {
      const nth = made.get(verb) ?? 0
      made.set(verb, nth + 1)
      return travel(scheduler, timingOf(latencies[verb], nth), async () => {
        // The listener may cancel the consumer. So it must not run inside the call that sends the request.
        if (record.onStep) await undefined
        record.onStep?.('before', verb)
        const reply = run()
        record.onStep?.('after', verb)
        const answer = await reply
        const note = notes[verb] as ((...noted: unknown[]) => void) | undefined
        note?.(answer, ...request)
        return answer
      })
    }
    return wrappedDriver(store.open(queue, owner), call)
  }
  return {
    name: store.name,
    features: store.features,
    scheduler,
    open,
    queues: () => store.queues(),
    close: () => store.close(),
  }
}

/** Runs a call in the store and answers the caller, each in the frame of its timing. */
async function travel<T>(
  scheduler: SchedulerLike,
  { runsAt, endsAt, fails }: CallTiming,
  run: () => Promise<T>,
): Promise<T> {
  /** Waits for so many frames, or for ever without a number. */
  const frames = (count: number | undefined) =>
    new Promise<void>((resolve) => {
      if (count !== undefined) scheduler.schedule(() => resolve(), count)
    })
  const answer = runsAt === 0 ? run() : frames(runsAt).then(run)
  // If the answer is lost, nobody else handles its error.
  answer.catch(() => {})
  if (endsAt !== 0) await frames(endsAt)
  if (fails)
    throw new BackendUnavailableError('simulated failure, caused by a "#" in the "latencies" option of the test queue')
  return answer
}
