/**
 * The `Topic` class, for publish/subscribe: each of a topic's consumer groups gets a copy of every message.
 *
 * In the store, the topic and each group are queues with reserved names (see `contract/reserved/names.ts`). This class
 * only enqueues into the topic's queue, and the store copies the message to the groups.
 */

import type {
  Enqueued,
  EnqueueOptions,
  GroupOptions,
  Input,
  QueueOptions,
  SourceOptions,
} from './contract/api/queue.ts'
import type { QueueSource } from './contract/api/source.ts'
import { BackendUnavailableError, ClosedError, describeValue, PipelineError } from './contract/errors/errors.ts'
import { NOTHING_RELEASED, type Released } from './contract/monitoring/events.ts'
import { topicQueue } from './contract/reserved/names.ts'
import { checkOptions } from './contract/validation/check-options.ts'
import * as rules from './contract/validation/known-options.ts'
import { checkNoOptions, checkNoUsualOptions } from './contract/validation/refuse-options.ts'
import { addUp } from './engine/observe/reporter.ts'
import { stopTogether } from './engine/store/closing.ts'
import { asDisposal } from './engine/store/disposal.ts'
import { OpenQueue, openQueueOf } from './engine/store/open-queue.ts'
import { WeakList } from './engine/store/weak-list.ts'
import { enqueue } from './queue/enqueue.ts'
import { Queue } from './queue.ts'

export type { GroupOptions }

export interface TopicSourceOptions extends SourceOptions {
  /** The name of the group. The consumers of one group share its messages. */
  readonly group: string
}

/**
 * A named publish/subscribe topic. Each consumer group is a queue that gets a copy of every published message. The
 * topic takes the options of a queue, and applies them to each group. All backends but etcd support topics.
 *
 * The constructor does no I/O. It throws `UnsupportedError` if the backend has no `features.topics`. The methods
 * validate their arguments and reject like the methods of a `Queue`.
 *
 * @example
 * ```ts
 * const orders = new Topic<Order>('orders', { backend })
 * void runWorker(pipe(orders.source({ group: 'mail' }), mergeMap(({ payload }) => sendMail(payload), 8)))
 * void runWorker(pipe(orders.source({ group: 'billing' }), mergeMap(({ payload }) => bill(payload), 8)))
 * await orders.publish({ sku: 'A-1' })
 * ```
 */
export class Topic<T = unknown, In = never> implements AsyncDisposable {
  readonly name: string
  readonly #queue: OpenQueue<T>
  readonly #groups = new WeakList<OpenQueue<T>>()
  readonly #optionsOfGroups = new Map<string, GroupOptions>()
  /**
   * The groups that this object has opened, but that may not exist in the store yet. `publish` waits until they exist,
   * so that they get the message.
   */
  readonly #unstoredGroups = new Set<OpenQueue<T>>()
  #closed: Promise<Released> | undefined

  constructor(name: string, options: QueueOptions<T, In>) {
    rules.name(name, 'topic name')
    rules.queueOptions(options, 'TopicOptions')
    this.name = name
    this.#queue = new OpenQueue(topicQueue(name), options as QueueOptions<T>, this)
  }

  /**
   * Stores a copy of the message in each group, atomically. If the topic has no groups, the message is dropped.
   *
   * Resolves, rejects and aborts like `queue.enqueue()`, but never rejects because a group is full. A full group drops
   * its oldest message or turns the new one into a dead letter, depending on its `limits.whenFull`. The status is
   * `'duplicate'` if the `id` is taken in all groups.
   *
   * A publish takes longer with more groups, because all backends but memory store a separate copy for each. Redis
   * serves no other command during that time.
   *
   * @example
   * ```ts
   * await orders.publish({ sku: 'A-1' }, { id: 'order-1' })
   * ```
   */
  async publish(payload: Input<T, In>, options?: EnqueueOptions): Promise<Enqueued> {
    const entry = { ...checkOptions(options, 'publish', rules.enqueueOptions), payload }
    const [enqueued] = await enqueue(this.#queue, [entry], {
      signal: entry.signal,
      storeGroups: this.#unstoredGroups.size > 0 ? () => this.#waitForGroups() : undefined,
    })
    return enqueued as Enqueued
  }

  /**
   * Returns a stream of a group's deliveries, and creates the group if it is new.
   *
   * A new group receives everything that this object publishes from now on. It receives the messages of other processes
   * only once it exists in the store. To wait for that, await `group()`.
   *
   * @example
   * ```ts
   * await runWorker(pipe(orders.source({ group: 'mail' }), mergeMap(sendMail, 8)))
   * ```
   */
  source(options: TopicSourceOptions): QueueSource<T> {
    const checked = checkOptions(options, 'source', { ...rules.sourceOptions, group: rules.name })
    rules.name(options?.group, 'source.group')
    const { group, ...rest } = checked
    return this.#open(group).source(rest)
  }

  /**
   * Creates a group if it is new, and resolves to its `Queue` once the group exists in the store. Closing this topic
   * also closes that queue.
   *
   * `options` override the topic's options for this group, including in later calls of `source()` and `group()`. Pass
   * them in every process that opens the group. Otherwise that process overwrites them with the topic's settings.
   *
   * @example
   * ```ts
   * const audit = await orders.group('audit', { limits: { maxLength: 1_000, whenFull: 'dropOldest' } })
   * await audit.deadLetters.requeueAll()
   * ```
   */
  async group(name: string, options?: GroupOptions): Promise<Queue<T, In>> {
    rules.name(name, 'group name')
    const checked = checkOptions(options, 'group', rules.groupOptions)
    const queue = this.#open(name, checked)
    if (checked) this.#optionsOfGroups.set(name, checked)
    await openQueueOf(queue)?.ready()
    return queue
  }

  /** Resolves to the sorted names of all groups of this topic, including groups that other processes have created. */
  groups(): Promise<string[]>
  async groups(given?: unknown, index?: unknown): Promise<string[]> {
    checkNoUsualOptions(given, 'groups', index)
    await this.#waitForGroups()
    const queues = await this.#queue.call((driver) => driver.groups())
    return queues.map((queue) => queue.slice(this.#queueName('').length)).sort()
  }

  /**
   * Deletes a group with its messages and dead letters, after closing the queues that this object has opened for it.
   * Resolves to whether the group existed.
   *
   * First stop the group's consumers in other processes. Otherwise they recreate the group, and emit a `gap` event.
   */
  removeGroup(name: string): Promise<boolean>
  async removeGroup(name: string, options?: unknown): Promise<boolean> {
    checkNoOptions(options, 'removeGroup')
    rules.name(name, 'group name')
    const queue = this.#queueName(name)
    await this.#waitForGroups()
    await Promise.all([...this.#groups].filter((group) => group.name === queue).map((group) => group.close()))
    this.#optionsOfGroups.delete(name)
    return this.#queue.calls.change((driver, token) => driver.removeGroup(queue, token))
  }

  /** Stops the consumers of this object and disconnects, as `queue.close()` does. The groups stay in the store. */
  async close(options: { readonly graceMs?: number } = {}): Promise<Released> {
    checkOptions(options, 'close', rules.closeOptions)
    this.#closed ??= this.#close(options.graceMs)
    return this.#closed
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await asDisposal([this.#queue, ...this.#groups], () => this.close())
  }

  /** @internal Throws a helpful error for users who guess this method name in code that is not type-checked. */
  subscribe(): never {
    throw new PipelineError(
      'Topic has no subscribe() method. Call await topic.group(name), which returns the queue of that group',
    )
  }

  /** Closes the groups first, because their handlers may still publish. */
  async #close(graceMs: number | undefined): Promise<Released> {
    const open = [...this.#groups].filter(({ isClosed }) => !isClosed)
    await stopTogether(open, graceMs)
    const released = await Promise.all(open.map((group) => group.close(graceMs)))
    await this.#queue.close()
    return addUp(NOTHING_RELEASED, released)
  }

  #open(name: string, options = this.#optionsOfGroups.get(name)): Queue<T, In> {
    if (this.#closed !== undefined) throw new ClosedError(`topic ${describeValue(this.name)}`)
    const queue = new Queue<T, In>(this.#queueName(name), { ...this.#queue.options, ...options })
    const group = openQueueOf<T>(queue) as OpenQueue<T>
    group.topic = this.#queue
    this.#groups.add(group)
    this.#unstoredGroups.add(group)
    // Create the group in the store now. A failure is ignored here, because the group's consumers and the next publish
    // try again, and report the error.
    group.agreement.start().then(
      () => this.#unstoredGroups.delete(group),
      () => {},
    )
    return queue
  }

  /**
   * Waits until the group exists in the store. Rejects only if the store is down: any other error concerns this group
   * alone, and must not fail a publish.
   */
  async #storeGroup(group: OpenQueue<T>): Promise<void> {
    await group.ready().catch((error) => {
      if (error instanceof BackendUnavailableError) throw error
    })
    this.#unstoredGroups.delete(group)
  }

  /** Resolves when all groups that were opened so far exist in the store. Returns `undefined` if they already do. */
  #waitForGroups(): Promise<unknown> | undefined {
    if (this.#unstoredGroups.size === 0) return undefined
    const wait = Promise.all([...this.#unstoredGroups].map((group) => this.#storeGroup(group)))
    // Prevent an unhandled rejection: a publish that fails immediately never awaits this promise.
    wait.catch(() => {})
    return wait
  }

  #queueName(group: string): string {
    return `${this.#queue.name}/${group}`
  }
}
