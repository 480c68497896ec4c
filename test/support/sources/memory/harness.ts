import { type SchedulerLike, VirtualTimeScheduler } from 'rxjs'
import type {
  Backend,
  Claim,
  ClaimRequest,
  Hint,
  NewMessage,
  QueueDriver,
  QueueStats,
  SettleCommand,
  SettleResult,
  SettleState,
} from '../../../../src/contract/driver/driver.ts'
import { memoryBackend } from '../../../../src/sources/memory/index.ts'

/** A clock that only the test advances. */
export class HandClock {
  time = 1_000_000
  readonly scheduler: SchedulerLike

  constructor() {
    const timers = new VirtualTimeScheduler()
    this.scheduler = {
      now: () => this.time,
      schedule: (work, delay, state) => timers.schedule(work as never, delay, state as never),
    }
  }
}

let sessions = 0

/** A driver whose methods fill in tokens and defaults. */
export class Rig {
  readonly clock: HandClock
  readonly backend: Backend
  readonly driver: QueueDriver
  readonly session = `session-${++sessions}`
  seq = 0

  constructor(options: { queue?: string; beside?: Rig } = {}) {
    this.clock = options.beside?.clock ?? new HandClock()
    this.backend = options.beside?.backend ?? memoryBackend({ scheduler: this.clock.scheduler })
    this.driver = this.backend.open(options.queue ?? 'q', { close: () => this.driver.close() })
  }

  token() {
    this.seq += 1
    return { session: this.session, seq: this.seq, floor: this.seq }
  }

  put(...messages: (string | Partial<NewMessage>)[]) {
    return this.driver.enqueue(messages.map(message), this.token())
  }

  async claim(max = 1, request: Partial<ClaimRequest> = {}): Promise<readonly Claim[]> {
    return (await this.claimReply(max, request)).claims
  }

  claimReply(max = 1, request: Partial<ClaimRequest> = {}) {
    return this.driver.claim({ token: this.token(), max, leaseMs: 1_000, take: false, consumer: 'c', ...request })
  }

  /** Claims one message that must be there. */
  async one(request: Partial<ClaimRequest> = {}): Promise<Claim> {
    const [claim] = await this.claim(1, request)
    if (claim === undefined) throw new Error('nothing was ready')
    return claim
  }

  settle(...commands: SettleCommand[]): Promise<readonly SettleResult[]> {
    return this.driver.settle(commands, this.token())
  }

  ack(claim: Claim, more: object = {}) {
    return this.#end({ kind: 'ack', id: claim.id, token: claim.token, ...more })
  }

  requeue(claim: Claim, more: { delayMs?: number; countAttempt?: boolean; reason?: string } = {}) {
    const command = { delayMs: 0, countAttempt: true, ...more }
    return this.#end({ kind: 'requeue', id: claim.id, token: claim.token, ...command })
  }

  release(claim: Claim, delivered = false) {
    return this.#end({ kind: 'release', id: claim.id, token: claim.token, delivered })
  }

  deadLetter(claim: Claim, reason = 'bad', more: object = {}) {
    return this.#end({ kind: 'dead-letter', id: claim.id, token: claim.token, reason, ...more })
  }

  stats(): Promise<QueueStats> {
    return this.driver.stats()
  }

  async dead() {
    return (await this.driver.deadLetters({ limit: 100 })).items
  }

  outcome(id: string, watch = false) {
    return this.driver.outcome(id, watch)
  }

  configure(changes: Parameters<QueueDriver['configure']>[0]) {
    return this.driver.configure(changes)
  }

  /** Claims and acks all ready messages. Returns their ids in order. */
  async drain(): Promise<string[]> {
    const ids: string[] = []
    for (let claims = await this.claim(7); claims.length > 0; claims = await this.claim(7)) {
      for (const claim of claims) {
        ids.push(claim.id)
        await this.ack(claim)
      }
    }
    return ids
  }

  hints(): Hint[] {
    const seen: Hint[] = []
    this.driver.arrivals().subscribe((hint) => seen.push(hint))
    return seen
  }

  pass(ms: number): void {
    this.clock.time += ms
  }

  async #end(command: SettleCommand): Promise<SettleState | undefined> {
    return (await this.settle(command))[0]?.state
  }
}

/** Makes a message with defaults. A string is its id. */
export function message(fields: string | Partial<NewMessage>): NewMessage {
  const given = typeof fields === 'string' ? { id: fields } : fields
  return { id: 'm', bytes: new Uint8Array([1, 2, 3]), priority: 0, delayMs: 0, ...given }
}

export const LIMITS = {
  maxLength: null,
  maxBytes: null,
  maxPayloadBytes: 1_048_576,
  whenFull: 'reject',
  maxClaimed: null,
} as const
