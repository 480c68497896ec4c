/**
 * A topic: each of its groups gets every message.
 *
 * The topic and each group are queues with names of their own (`contract/reserved/names.ts`). The store does the fan-out.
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
 * A named topic on any backend but etcd. It takes the options of a queue, and they apply to each of its groups.
 *
 * The constructor does no I/O. It throws `UnsupportedError` if the backend has no `features.topics`. The methods refuse bad
 * arguments and reject as those of a `Queue` do.
 *
 * @example
 * ```ts
 * const orders = new Topic<Order>('orders', { backend })
 * void consume(orders.source({ group: 'mail' }), ({ payload }) => sendMail(payload))
 * void consume(orders.source({ group: 'billing' }), ({ payload }) => bill(payload))
 * await orders.publish({ sku: 'A-1' })
 * ```
 */
export class Topic<T = unknown, In = never> implements AsyncDisposable {
  readonly name: string
  readonly #queue: OpenQueue<T>
  readonly #groups = new WeakList<OpenQueue<T>>()
  readonly #optionsOfGroups = new Map<string, GroupOptions>()
  /** The groups that the store may not have yet. A publish waits for them. */
  readonly #unstoredGroups = new Set<OpenQueue<T>>()
  #closed: Promise<Released> | undefined

  constructor(name: string, options: QueueOptions<T, In>) {
    rules.name(name, 'topic name')
    rules.queueOptions(options, 'TopicOptions')
    this.name = name
    this.#queue = new OpenQueue(topicQueue(name), options as QueueOptions<T>, this)
  }

  /**
   * Stores a message in each group, in one atomic operation. Without a group, the message is dropped.
   *
   * Resolves, rejects and aborts as `queue.enqueue()` does, but never rejects because a group is full. Such a group drops its
   * oldest message or makes the new one a dead letter, as its `limits.whenFull` says. The status is `'duplicate'` if the
   * `id` is taken in all groups.
   *
   * The time of a publish grows with the number of groups, because all backends but memory store a copy for each. Redis serves
   * no other command meanwhile.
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
   * Returns a source of the deliveries of a group, and creates the group if it is new.
   *
   * A new group gets everything that this object publishes from now on. It gets the messages of other processes once the store has
   * the group: await `group()` to know when.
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
   * Creates a group if it is new, and resolves to its queue when the store has it. The queue closes with this topic.
   *
   * `options` override the topic's options, also in later calls of `source()` and `group()` for this group. Pass them in every
   * process that opens the group. Otherwise that process stores the topic's settings in the group.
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

  /** Resolves to the names of the groups of all processes, sorted. */
  groups(): Promise<string[]>
  async groups(given?: unknown, index?: unknown): Promise<string[]> {
    checkNoUsualOptions(given, 'groups', index)
    await this.#waitForGroups()
    const queues = await this.#queue.call((driver) => driver.groups())
    return queues.map((queue) => queue.slice(this.#queueName('').length)).sort()
  }

  /**
   * Closes the queues that this object has opened for a group. Then deletes the group with its messages and dead letters.
   *
   * Resolves to whether the group existed. Stop its consumers in other processes first. Otherwise they recreate the group,
   * and emit a `gap`.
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

  /** @internal Names the cure for a guess that no compiler has checked. */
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
    // After a failure its consumers and the next publish try again, and get the error.
    group.agreement.start().then(
      () => this.#unstoredGroups.delete(group),
      () => {},
    )
    return queue
  }

  /** Rejects while the store is down. Any other error concerns this group alone, and must not stop a publish. */
  async #storeGroup(group: OpenQueue<T>): Promise<void> {
    await group.ready().catch((error) => {
      if (error instanceof BackendUnavailableError) throw error
    })
    this.#unstoredGroups.delete(group)
  }

  /** Resolves when the store has all groups that were opened so far. `undefined` if it has them now. */
  #waitForGroups(): Promise<unknown> | undefined {
    if (this.#unstoredGroups.size === 0) return undefined
    const wait = Promise.all([...this.#unstoredGroups].map((group) => this.#storeGroup(group)))
    // A publish that is refused at once does not wait for it.
    wait.catch(() => {})
    return wait
  }

  #queueName(group: string): string {
    return `${this.#queue.name}/${group}`
  }
}
