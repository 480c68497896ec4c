/**
 * The backend behind a `TestQueue` (`test-queue.ts`). It wraps a memory backend, delays each call by the test's
 * simulated latencies, and records in which frames each claim starts and ends, so that marble tests can assert on
 * claims.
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

/**
 * For how long a message was claimed in a marble test: the frame (virtual millisecond) in which the store granted the
 * claim, and the frame in which the claim ended. It has the shape of an RxJS subscription log, so you can pass it to
 * `expectSubscriptions`.
 */
export interface ClaimWindow {
  subscribedFrame: number
  unsubscribedFrame: number
}

/** Called twice for each driver call: before the store runs it, and afterwards, before the response is returned. */
export type CallListener = (phase: 'before' | 'after', verb: Verb) => void

type LiveWindow = ClaimWindow & { token: string; leaseTimer: Subscription }

/** Records the claims of one queue, and emits how each one was settled. */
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
  /** The tokens of all claims so far, used to ignore a repeated response to a retried claim request. */
  readonly #tokens = new Set<string>()
  readonly #heldChanges = new Subject<number>()

  constructor(scheduler: SchedulerLike) {
    this.#scheduler = scheduler
    this.held = new Observable((subscriber) => {
      subscriber.next(this.#live.size)
      return this.#heldChanges.subscribe(subscriber)
    })
  }

  /** The current frame. It differs from `scheduler.now()` if the test has a `startAt`. */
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
      // Close the message's previous claim, whose lease may expire in this same frame, before its timer has run.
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
    // Ignore a retried settlement. The store repeats its first result, but the claim has already ended.
    if (this.#live.get(command.id)?.token !== command.token) return
    this.#end(command.id)
    // Use `settledAs`, because a dead letter that is moved to another backend reaches this store as an ack.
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

  /** After a `purge` or `retry` call, closes the claims of all messages that the store no longer lists as claimed. */
  keepOnly(left: readonly { readonly id: string }[]): void {
    const listed = new Set(left.map(({ id }) => id))
    for (const id of [...this.#live.keys()]) if (!listed.has(id)) this.#end(id)
    this.changed()
  }

  /**
   * Schedules the end of a claim for when its lease expires. The store itself notices the expiry only at its next call.
   */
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

/** For each driver method, a function that records the store's response to a call. */
type Notes = {
  readonly [V in Verb]?: (
    answer: Awaited<ReturnType<Required<QueueDriver>[V]>>,
    ...request: Parameters<Required<QueueDriver>[V]>
  ) => void
}

/**
 * Wraps a memory backend, so that its calls take the given `latencies` in virtual time, and its claims are logged in
 * `record`.
 */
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
        // Yield first, because the listener may shut down the consumer, and must not do so synchronously inside the
        // consumer's own call.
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

/**
 * Simulates the network for one call: runs it in the store after `runsAt` frames, and responds or fails after `endsAt`
 * frames.
 */
async function travel<T>(
  scheduler: SchedulerLike,
  { runsAt, endsAt, fails }: CallTiming,
  run: () => Promise<T>,
): Promise<T> {
  /** Resolves after `count` frames, or never if `count` is `undefined`. */
  const frames = (count: number | undefined) =>
    new Promise<void>((resolve) => {
      if (count !== undefined) scheduler.schedule(() => resolve(), count)
    })
  const answer = runsAt === 0 ? run() : frames(runsAt).then(run)
  // Prevent an unhandled rejection, because the caller never awaits a response that is simulated as lost.
  answer.catch(() => {})
  if (endsAt !== 0) await frames(endsAt)
  if (fails)
    throw new BackendUnavailableError('simulated failure, caused by a "#" in the "latencies" option of the test queue')
  return answer
}
