/**
 * Watches one queue on etcd, and wakes its consumers when something happens. The wake-up events are called *hints*.
 * `EtcdBackend` creates one instance per open queue.
 *
 * The watch also keeps the queue's `Store` up to date. It reports three kinds of event:
 *
 * - The queue's *head* key, which every change to the queue rewrites, has changed. The cache is updated, and the
 *   consumers are woken if the change concerns them.
 * - A key that marks a live lease was deleted. So a process's lease has expired, and its messages must return to the
 *   queue.
 * - The list of processes that wait to write has changed. So it may now be this process's turn.
 *
 * Events are lost while the watch is down, so the consumers read the queue again each time the watch starts.
 */
import { Observable, type Subscriber } from 'rxjs'
import type { Hint, LeaseState } from '../../contract/driver/driver.ts'
import { type Clock, every, type Timer } from '../../contract/runtime/clock.ts'
import { HintBoard } from '../backend/hint-board.ts'
import { sharedNow } from '../backend/store-clock.ts'
import { ClaimOrder } from './claim-order.ts'
import type { EtcdClient, KeyValue } from './client/client.ts'
import { decodeHead, endOf } from './records.ts'
import type { Store } from './store.ts'

const RESTART_MS = 500
/**
 * A process without consumers starts a temporary etcd watch while it competes with other writers. This is how often it
 * checks whether that watch is still needed. The interval is short, because an open watch keeps the process from
 * exiting.
 */
const BRIEF_WATCH_MS = 1_000

export class EtcdHints {
  readonly client: () => EtcdClient
  readonly store: Store
  readonly clock: Clock
  readonly board = new HintBoard()
  readonly stream: Observable<Hint>
  #listeners = 0
  /**
   * The etcd revision at which the queue was last removed. A removal also deletes the keys that mark live leases, which
   * normally signals that a lease has expired. Those events must be ignored, because the leases are still alive and may
   * have new claims.
   */
  #removalRevision: number | undefined
  /** `undefined` until the watch has started or failed. */
  #isWatching: boolean | undefined
  readonly #order: ClaimOrder
  #wakeTimer: Timer | undefined
  #stopWatch: (() => void) | undefined
  #restartTimer: Timer | undefined

  constructor(client: () => EtcdClient, store: Store, clock: Clock) {
    this.client = client
    this.store = store
    this.clock = clock
    this.#order = new ClaimOrder(store.holder, clock)
    this.stream = new Observable((listener) => this.#join(listener))
  }

  onLeaseState(state: LeaseState): void {
    this.board.hints.next({ kind: 'lease', state })
    // One of our leases has expired. An `'up'` event makes the consumers check which of their claims are still valid.
    if (state === 'expired' && this.#isWatching) this.board.hints.next({ kind: 'up' })
  }

  /**
   * Starts a temporary etcd watch in a process without consumers. Competing processes take turns to write, and only a
   * watch shows this process when the others have written. The watch stops once the process no longer competes.
   */
  watchBriefly(): void {
    if (this.#listeners > 0) return
    const watch = this.stream.subscribe()
    const endIfAlone = () => {
      if (this.store.isCompeting) return
      timer.stop()
      watch.unsubscribe()
    }
    const timer = every(this.clock, BRIEF_WATCH_MS, endIfAlone, { unref: true })
  }

  #join(listener: Subscriber<Hint>): () => void {
    const subscription = this.board.hints.subscribe(listener)
    this.#listeners += 1
    if (this.#isWatching) listener.next({ kind: 'up' })
    if (this.#listeners === 1) this.#watch()
    return () => {
      subscription.unsubscribe()
      this.#listeners -= 1
      if (this.#listeners === 0) this.stop()
    }
  }

  #watch(): void {
    const { watched } = this.store.keys
    this.#stopWatch = this.client().watch(watched, endOf(watched), {
      onStart: () => {
        this.#isWatching = true
        this.store.recoverSoon()
        this.store.waitList.isWatched = true
        this.board.hints.next({ kind: 'up' })
      },
      onChange: (changed, isPut) => this.#onChange(changed, isPut),
      onEnd: (error) => {
        this.#restartTimer = this.clock.after(RESTART_MS, () => this.#watch(), { unref: true })
        const wasDown = this.#isWatching === false
        this.store.waitList.isWatched = false
        this.#isWatching = false
        if (!wasDown) this.board.hints.next({ kind: 'down', error })
      },
    })
  }

  stop(): void {
    this.#restartTimer?.stop()
    this.#cancelWake()
    this.#stopWatch?.()
    this.store.waitList.isWatched = false
    this.#isWatching = undefined
  }

  #onChange({ key, value, revision }: KeyValue, isPut: boolean): void {
    const { head, markers, waitList } = this.store.keys
    if (key === head && isPut) this.#publish({ key, value, revision })
    else if (key === head) this.#removalRevision = revision
    else if (key.startsWith(waitList)) this.store.waitList.onChange(key, revision)
    else if (key.startsWith(markers) && !isPut && revision !== this.#removalRevision)
      this.store.onLeaseGone(key.slice(markers.length))
  }

  #publish(head: KeyValue): void {
    try {
      const { value, changes } = decodeHead(head.value, this.store.keys)
      const { ready, fence } = value.numbers
      this.store.onChange(head, changes)
      this.#order.update(changes.by, fence)
      this.board.publish({ ...changes, isReady: false }, sharedNow(this.clock))
      if (ready === 0) this.#cancelWake()
      else if (changes.isReady) this.#wakeInTurn(this.#order.turnsToWait(ready) * this.store.waitList.turnMs)
    } catch {
      // The queue's head (the etcd value with its counters and settings) cannot be decoded, for example because a newer
      // release has written it. Wake the consumers, so that their next claim reports the error.
      this.board.hints.next({ kind: 'ready' })
    }
  }

  /** Wakes our consumers after a delay in which other processes may claim the message. */
  #wakeInTurn(delayMs: number): void {
    const wake = () => {
      this.#cancelWake()
      this.board.hints.next({ kind: 'ready' })
    }
    if (delayMs === 0) wake()
    else this.#wakeTimer ??= this.clock.after(delayMs, wake, { unref: true })
  }

  #cancelWake(): void {
    this.#wakeTimer?.stop()
    this.#wakeTimer = undefined
  }
}
