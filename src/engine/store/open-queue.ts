/**
 * The state of one open queue object. All its consumers and calls share it: the driver, the session and the settings.
 *
 *     open ──close()──▶ closing ──its consumers have stopped──▶ closed
 *
 * While a queue is closing it takes no new consumers. Handlers may still enqueue into it until they have ended.
 */

import { checkRetention, checkSupport, isTransient, requireFeature } from '../../contract/checks.js'
import type { Codec } from '../../contract/codec.js'
import type { Backend, BackendOwner, Losses, QueueDriver, SharedSettings } from '../../contract/driver.js'
import { ClosedError, describeValue } from '../../contract/errors.js'
import { NOTHING_RELEASED, type Released, type SourceEvent } from '../../contract/events.js'
import { topicOf } from '../../contract/names.js'
import type { QueueOptions, SettingChanges } from '../../contract/queue.js'
import { type Clock, clockOf, waitAtMost } from '../async/clock.js'
import { addUp } from '../reporting/reporter.js'
import { Warnings } from '../reporting/warnings.js'
import { Hints } from './hints.js'
import { Session } from './session.js'
import { checkEphemeral, differences, proposalOf, settingsOf, storedCodec } from './settings.js'
import { Settlements } from './settlements.js'
import { StoreCall, type StoreCallOwner, type Verb } from './store-call.js'
import { WeakList } from './weak-list.js'

/** How long a call waits for the backend, unless it is a settlement. */
const CALL_BOUND_MS = 10_000
/** Another process may have changed settings that are older. */
const SETTINGS_AGE_MS = 5_000
/** How long a failed message waits for the settings before the known ones decide. */
const SETTINGS_BOUND_MS = 1_000
/** How long a driver may take to disconnect. */
const CLOSE_BOUND_MS = 1_000

/** The open queues of each backend. A backend that closes stops the consumers of all of them before it closes any. */
const openQueues = new WeakMap<Backend, WeakList<OpenQueue<never>>>()
/** Stops them once for each backend. Once for each queue would take long with many queues. */
const stoppedBackends = new WeakMap<Backend, Promise<unknown>>()

/** Closes the driver of a transient queue whose object the program has left without `close()`. */
const leftDrivers = new FinalizationRegistry<QueueDriver>((driver) => driver.close().catch(() => {}))

/** The state behind each `Queue` object. */
const openQueueOfQueue = new WeakMap<object, OpenQueue<never>>()

export function openQueueOf<T>(queue: object): OpenQueue<T> | undefined {
  return openQueueOfQueue.get(queue) as OpenQueue<T> | undefined
}

export class OpenQueue<T> implements StoreCallOwner {
  readonly backend: Backend
  readonly clock: Clock
  readonly driver: QueueDriver
  readonly session = new Session()
  readonly hints: Hints
  readonly settlements = new Settlements((verb, boundMs) => this.request(verb, boundMs))
  readonly warnings: Warnings
  /** The store's last answer. `undefined` before the first one. */
  settings: SharedSettings | undefined
  codec: Codec<T> | undefined
  /** The store has the settings of this process. Stays false after `enqueueIn`: the caller may still roll them back. */
  isReady = false
  isClosed = false
  /** The topic of a group. A new group takes the settings that its options leave out from there. */
  topic: Pick<OpenQueue<never>, 'ready' | 'settings'> | undefined
  /** For each key, the verb of the last call of `setPaused`, while any call waits for its answer. */
  readonly #pauseWishes = new Map<string | undefined, { verb: 'pause' | 'resume'; calls: number }>()
  #generation: number | undefined
  #settingsReadAt = Number.NEGATIVE_INFINITY
  #isClosing = false
  #ready: Promise<void> | undefined
  #configured = Promise.resolve()
  #stopped: Promise<Released> | undefined
  #closed: Promise<Released> | undefined

  constructor(
    readonly name: string,
    readonly options: QueueOptions<T>,
    owner: object,
  ) {
    checkSupport(options.backend, options)
    if (options.ephemeral) requireFeature(options.backend, 'ephemeral')
    if (topicOf(name)) requireFeature(options.backend, 'topics')
    this.backend = options.backend
    this.codec = options.codec
    this.clock = clockOf(this.backend.scheduler)
    this.warnings = new Warnings(name, this.clock, options.onWarning)
    this.driver = this.backend.open(name, OpenQueue.#ownerOf(new WeakRef(this)))
    if (isTransient(name, options)) leftDrivers.register(this, this.driver)
    this.hints = new Hints(this)
    const siblings = openQueues.get(this.backend) ?? new WeakList()
    openQueues.set(this.backend, siblings.add(this as unknown as OpenQueue<never>))
    openQueueOfQueue.set(owner, this as unknown as OpenQueue<never>)
  }

  /** Static, because a function that is made in the constructor could keep the queue from being collected. */
  static #ownerOf<T>(reference: WeakRef<OpenQueue<T>>): BackendOwner {
    return {
      async close() {
        const queue = reference.deref()
        if (queue) await queue.#closeWithBackend()
      },
    }
  }

  /** Throws if the queue is closing or closed. */
  assertOpen(): void {
    if (this.#isClosing) throw this.#closedError()
  }

  /** Sends a request whose time can still be limited. */
  send<R>(verb: Verb<R>, boundMs?: number): StoreCall<R> {
    return new StoreCall(this, (token) => verb(this.driver, token), boundMs)
  }

  /** Sends a request, and fulfils with the answer. Rejects with `BackendUnavailableError` when none comes in time. */
  request<R>(verb: Verb<R>, boundMs = CALL_BOUND_MS): Promise<R> {
    return this.isClosed ? Promise.reject(this.#closedError()) : this.send(verb, boundMs).answer
  }

  /** As `request`, but agrees on the settings first. */
  async call<R>(verb: Verb<R>): Promise<R> {
    if (!this.isReady) await this.ready()
    return this.request(verb)
  }

  /** Agrees on the shared settings with the store, once. After a failure, the next call tries again. */
  ready(): Promise<void> {
    this.#ready ??= this.#agree().catch((error) => {
      this.#ready = undefined
      throw error
    })
    return this.#ready
  }

  get proposedSettings(): Partial<SharedSettings> {
    return proposalOf(this.options, this.topic?.settings)
  }

  /** Takes over the stored settings. Throws if the stored `codec` or `ephemeral` differs from the one of this process. */
  adoptSettings(stored: SharedSettings): void {
    checkEphemeral(this.name, this.options, stored)
    this.codec = storedCodec(this.name, this.options.codec, stored)
    this.settings = stored
    this.#settingsReadAt = this.clock.now()
  }

  /** Reads the settings again if they are old. If the backend does not answer, the known ones stay. */
  async refreshSettings(): Promise<void> {
    const now = this.clock.now()
    if (now - this.#settingsReadAt < SETTINGS_AGE_MS) return
    // Set first, so that many failures at once read them once.
    this.#settingsReadAt = now
    this.settings = await this.request((driver) => driver.settings({}), SETTINGS_BOUND_MS).catch(() => this.settings)
  }

  /** Waits for the earlier calls. Otherwise this one could store the parts of a group as they were before them. */
  configure(changes: SettingChanges<T>): Promise<void> {
    checkSupport(this.backend, changes)
    const configuring = this.#configured.then(() => this.#configure(changes))
    this.#configured = configuring.catch(() => {})
    return configuring
  }

  /** Pauses or resumes the queue, or one key. Each try sends the latest wish. Otherwise a repeat could undo a later call. */
  async setPaused(verb: 'pause' | 'resume', key: string | undefined): Promise<void> {
    if (key !== undefined) requireFeature(this.backend, 'claimLimits')
    const wish = this.#pauseWishes.get(key) ?? { verb, calls: 0 }
    this.#pauseWishes.set(key, Object.assign(wish, { verb, calls: wish.calls + 1 }))
    try {
      await this.call((driver) => driver[wish.verb](key))
    } finally {
      wish.calls -= 1
      if (wish.calls === 0) this.#pauseWishes.delete(key)
    }
  }

  /** Emits a gap if the answer to a claim shows one. */
  reportLosses({ missed, generation }: Losses): void {
    const wasGone = generation !== (this.#generation ?? generation)
    this.#generation = generation
    if (wasGone || missed > 0) this.#emit({ type: 'gap', missed: wasGone ? undefined : missed })
  }

  /** Stops the consumers, then closes the driver. A second call gets the same answer. */
  close(graceMs?: number): Promise<Released> {
    this.#closed ??= this.#close(graceMs)
    return this.#closed
  }

  async #agree(): Promise<void> {
    if (this.topic) await this.topic.ready()
    const { generation, ...stored } = await this.request((driver) => driver.settings(this.proposedSettings))
    this.#generation = generation
    if (stored.ephemeral && !this.options.ephemeral) leftDrivers.register(this, this.driver)
    this.adoptSettings(stored)
    const changes = differences(this.options, stored)
    if (changes.length > 0) {
      this.adoptSettings(await this.request((driver) => driver.configure(settingsOf(this.options, stored))))
      for (const change of changes) this.#emit(change)
    }
    this.isReady = true
  }

  async #configure(changes: SettingChanges<T>): Promise<void> {
    await this.ready()
    checkRetention('retention', changes.retention, this.settings?.ephemeral)
    // `{}` reads the settings. Another process may have changed the parts of a group that `changes` leaves out.
    const stored = await this.request((driver) => driver.settings({}))
    this.settings = await this.request((driver) => driver.configure(settingsOf(changes, stored)))
    if (changes.codec) this.codec = changes.codec
  }

  #emit(event: SourceEvent): void {
    const isHeard = [...this.hints.members].map(({ events }) => events?.emit(event))
    if (!isHeard.includes(true)) this.warnings.warn(event)
  }

  async #close(graceMs?: number): Promise<Released> {
    const released = await this.#stopMembers(graceMs)
    this.isClosed = true
    this.hints.stop()
    // `close()` must fulfil although the backend is down.
    await waitAtMost(this.clock, CLOSE_BOUND_MS, this.driver.close())
    return released
  }

  /** A second call can only shorten the grace. It gets the counts of the first call, which found all members. */
  #stopMembers(graceMs?: number): Promise<Released> {
    this.#isClosing = true
    const error = () => this.#closedError()
    const stopping = [...this.hints.members].map((member) => member.stop({ graceMs, error }))
    this.#stopped ??= Promise.all(stopping).then((accounts) => addUp(NOTHING_RELEASED, accounts))
    return this.#stopped
  }

  /** Stops the consumers of all queues before it closes this one, because their handlers may still enqueue into it. */
  async #closeWithBackend(): Promise<void> {
    const { backend } = this
    const stopAll = () => Promise.all([...(openQueues.get(backend) ?? [])].map((queue) => queue.#stopMembers()))
    if (!stoppedBackends.has(backend)) stoppedBackends.set(backend, stopAll())
    await stoppedBackends.get(backend)
    await this.close()
  }

  #closedError(): ClosedError {
    return new ClosedError(`queue ${describeValue(this.name)}`)
  }
}
