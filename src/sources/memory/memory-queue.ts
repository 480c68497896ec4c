import { hasLines } from '../../contract/checks.js'
import { DEFAULT_SETTINGS, type SharedSettings } from '../../contract/settings.js'
import { HintBoard } from '../backend/hint-board.js'
import { type Message, NEVER, type State } from '../lifecycle/message.js'
import { newNumbers } from '../lifecycle/numbers.js'
import { byArrival, type Listed, placeOf, positionIn } from '../lifecycle/order.js'
import { QueueStore } from '../lifecycle/queue-store.js'
import { MemoryLines } from './memory-lines.js'
import { SortedList } from './sorted-list.js'

/** The other queues of the backend, as one of them sees them. */
export interface QueueHost {
  /** The instant of the present step. */
  readonly time: number
  /** Returns a queue that the present step may change. */
  enter(name: string): MemoryQueue
  groupsOf(topic: string): Iterable<string>
  onConfigured(queue: MemoryQueue): void
  remove(queue: MemoryQueue): void
}

/** One queue in memory. The rules change the stored messages directly. */
export class MemoryQueue extends QueueStore {
  readonly numbers = newNumbers()
  isPaused = false
  /** When an ephemeral queue is deleted, unless it is used before. */
  goneAt = NEVER

  readonly #byId = new Map<string, Message>()
  readonly #lists = {
    ready: new SortedList(byPlace),
    delayed: new SortedList(byDueAt),
    claimed: new SortedList(byFence),
    dead: new SortedList(byEnding),
    ended: new SortedList(byEnding),
  } satisfies Record<Listed | 'ended', SortedList<Message>>
  /** The ready messages by arrival, whatever their priorities. */
  readonly #arrivals = new SortedList(byArrival)
  /** All messages with a `dueAt`. */
  readonly #due = new SortedList(byDueAt)
  readonly #lines = new MemoryLines(byPlace)

  constructor(
    readonly name: string,
    readonly host: QueueHost,
    readonly board = new HintBoard(),
  ) {
    super()
  }

  get now(): number {
    return Math.floor(this.host.time)
  }

  override get nowRoundedUp(): number {
    return Math.ceil(this.host.time)
  }

  override get lines(): MemoryLines | undefined {
    return hasLines(this.named) ? this.#lines : undefined
  }

  /** Whether a new queue of the same name would do as well. */
  get isBlank(): boolean {
    return (
      this.settings === DEFAULT_SETTINGS && this.numbers.enqueued === 0 && !this.isPaused && !this.board.hints.observed
    )
  }

  get idleMs(): number {
    return this.named.ephemeral?.idleMs ?? NEVER
  }

  other(name: string): MemoryQueue {
    return this.host.enter(name)
  }

  override groups(): Iterable<string> {
    return this.host.groupsOf(this.name)
  }

  override remove(): void {
    this.host.remove(this)
  }

  /** The idle time begins after the last delay, lease or time to live. */
  override onUse(): void {
    if (this.named.ephemeral) this.goneAt = Math.max(this.now, this.#due.last?.dueAt ?? 0) + this.idleMs
  }

  list(state: Listed, limit: number, after?: readonly number[]): readonly Message[] {
    const isBehind = after && ((message: Message) => isAfter(positionIn(state, message), after))
    return this.#lists[state].first(limit, isBehind)
  }

  countAhead(message: Message): number {
    return this.lines?.countAhead(message) ?? this.#lists.ready.countBefore(message)
  }

  oldestReady(): Message | undefined {
    return this.#arrivals.head
  }

  nextDue(): Message | undefined {
    return this.#due.head
  }

  forgetOutcomes(limit: number): void {
    for (let left = limit; left > 0; left -= 1) {
      const oldest = this.#lists.ended.head
      if (!oldest || !this.isForgotten(oldest)) return
      this.forget(oldest)
    }
  }

  configure(changes: Partial<SharedSettings>): void {
    const { ageing, perKey, rate } = changes
    const isOrderChanged = ageing !== undefined || perKey !== undefined || rate !== undefined
    const ready = isOrderChanged ? this.list('ready', this.numbers.ready) : []
    for (const message of ready) this.detach(message)
    this.useSettings({ ...this.named, ...changes })
    for (const message of ready) {
      Object.assign(message, placeOf(message.priority, message.arrivedAt, this.settings.ageing))
      this.attach(message)
    }
    this.host.onConfigured(this)
  }

  read(id: string): Message | undefined {
    return this.#byId.get(id)
  }

  protected insert(message: Message): void {
    this.#byId.set(message.id, message)
    this.attach(message)
  }

  protected delete(message: Message): void {
    this.#byId.delete(message.id)
  }

  protected detach(message: Message): void {
    this.#lists[listOf(message.state)].remove(message)
    if (message.state === 'ready') {
      this.#arrivals.remove(message)
      this.lines?.remove(message)
    }
    if (message.dueAt !== NEVER) this.#due.remove(message)
  }

  protected attach(message: Message): void {
    this.#lists[listOf(message.state)].insert(message)
    if (message.state === 'ready') {
      this.#arrivals.insert(message)
      this.lines?.add(message)
    }
    if (message.dueAt !== NEVER) this.#due.insert(message)
  }
}

function byPlace(a: Message, b: Message): number {
  return a.rank - b.rank || a.place - b.place || a.arrival - b.arrival
}

function byDueAt(a: Message, b: Message): number {
  return a.dueAt - b.dueAt || a.arrival - b.arrival
}

function byEnding(a: Message, b: Message): number {
  return (a.ending?.number ?? 0) - (b.ending?.number ?? 0)
}

function byFence(a: Message, b: Message): number {
  return (a.claim?.fence ?? 0) - (b.claim?.fence ?? 0)
}

function isAfter(position: readonly number[], other: readonly number[]): boolean {
  const index = position.findIndex((value, at) => value !== other[at])
  return index !== -1 && (position[index] as number) > (other[index] as number)
}

function listOf(state: State): Listed | 'ended' {
  return state === 'ready' || state === 'delayed' || state === 'claimed' || state === 'dead' ? state : 'ended'
}
