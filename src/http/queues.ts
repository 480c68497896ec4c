/**
 * Resolves the names in HTTP requests to the application's queues, topics and groups. Clients choose the names, so
 * every cache here has a size limit.
 */
import { unescape as percentDecode } from 'node:querystring'
import { fromOtherCopy } from '../contract/errors/error-base.ts'
import { describeValue, InvalidOptionError } from '../contract/errors/errors.ts'
import { isReserved } from '../contract/reserved/names.ts'
import { name as nameRule, type Rule } from '../contract/validation/check-options.ts'
import { type OpenQueue, openQueueOf } from '../engine/store/open-queue.ts'
import { Queue } from '../queue.ts'
import { Topic } from '../topic.ts'
import { Refusal } from './errors.ts'
import type { HttpOptions } from './options.ts'

/**
 * The maximum number of cached groups per topic. The oldest can simply be dropped, because a group's queue object needs
 * no `close()`.
 */
const MAX_KEPT_GROUPS = 1_000

export const queuesRule: Rule = (value, field) => {
  if (typeof value === 'function') return
  if (Array.isArray(value)) for (const each of value) refuseOtherCopy(each, field)
  const areQueues = Array.isArray(value) && value.every(isServed)
  if (!areQueues || new Set(value.map((each) => each.name)).size < value.length)
    throw new InvalidOptionError(field, value, 'a function, or an array of queues and topics with different names')
}

function isServed(value: unknown): value is Queue | Topic {
  return value instanceof Queue || value instanceof Topic
}

/**
 * Throws for a queue from another installed copy of Millrace, because the server needs internals that only the same
 * copy can access.
 */
function refuseOtherCopy(value: unknown, field: string): void {
  if (isServed(value) || typeof (value as { source?: unknown } | undefined)?.source !== 'function') return
  throw new InvalidOptionError(field, value, 'a queue or a topic', fromOtherCopy(`a queue in ${field}`))
}

export function insideOf(queue: Queue | Topic): OpenQueue<unknown> {
  return openQueueOf(queue) as OpenQueue<unknown>
}

export class QueueFinder {
  readonly options: Pick<Required<HttpOptions>, 'queues' | 'maxQueues'>
  /**
   * The queues that the `queues` function has returned, by the name in the first request for each. `maxQueues` limits
   * their number.
   */
  readonly #returned = new Map<string, WeakRef<OpenQueue<unknown>>>()
  /** The objects that are already in `#returned`. The `queues` function may return one object for many names. */
  readonly #counted = new WeakSet<Queue | Topic>()

  constructor(options: Pick<Required<HttpOptions>, 'queues' | 'maxQueues'>) {
    this.options = options
  }

  /** Finds a queue if `queues` is an array. It calls no application code, so it may run before `authorize`. */
  findInList(name: string): Queue | Topic | undefined {
    const { queues } = this.options
    return typeof queues === 'function' ? undefined : (queues.find((each) => each.name === name) as Queue | Topic)
  }

  async find(name: string): Promise<Queue | Topic> {
    nameRule(name, 'queue name')
    const { queues } = this.options
    if (typeof queues === 'function') this.#admit(name)
    const found = typeof queues === 'function' ? await queues(name) : this.findInList(name)
    refuseOtherCopy(found, 'serve.queues')
    if (!isServed(found)) throw new Refusal('NOT_FOUND', `this server has no queue ${describeValue(name)}`)
    if (!this.#counted.has(found)) this.#returned.set(name, new WeakRef(insideOf(found)))
    this.#counted.add(found)
    return found
  }

  /**
   * Throws for a name that must not be passed to the `queues` function: a reserved name, or a new name beyond
   * `maxQueues`.
   */
  #admit(name: string): void {
    // Normalise the name first, because the `queues` function may do the same, and so turn it into a reserved name.
    if (isReserved(percentDecode(name).normalize('NFKC').trim().toLowerCase()))
      throw new Refusal('FORBIDDEN', `Millrace reserves the name ${describeValue(name)}`)
    const { maxQueues } = this.options
    const returned = this.#returned
    if (returned.size < maxQueues || returned.has(name)) return
    for (const [each, queue] of returned) if (queue.deref()?.isClosed ?? true) returned.delete(each)
    if (returned.size >= maxQueues)
      throw new Refusal('TOO_MANY_QUEUES', `maxQueues is ${maxQueues}, and that many queues are open`)
  }
}

export class GroupFinder {
  /** The cached queue objects of each topic's groups. Creating such an object costs store requests. */
  readonly #groups = new WeakMap<Topic, Map<string, Queue>>()

  /**
   * Resolves to the queue of a topic's group. It creates a missing group only for a consumer of an ephemeral topic,
   * because a mistyped group of any other topic would collect messages forever.
   */
  async find(topic: Topic, name: string, consumes: boolean): Promise<Queue> {
    const groups = this.#groups.getOrInsertComputed(topic, () => new Map<string, Queue>())
    // Check the store on every request, because another process may have removed the group.
    if (!(consumes && (await isEphemeral(topic))) && !(await hasGroup(topic, name))) {
      const cure = consumes ? '. Create it with topic.group(), or make the topic ephemeral' : ''
      throw new Refusal('NOT_FOUND', `topic ${describeValue(topic.name)} has no such group${cure}`)
    }
    const kept = groups.get(name)
    if (kept && !insideOf(kept).isClosed) return kept
    const queue = await topic.group(name)
    const [oldest = ''] = groups.set(name, queue).keys()
    if (groups.size > MAX_KEPT_GROUPS) groups.delete(oldest)
    return queue
  }
}

/**
 * Whether a topic is ephemeral. It may have to read the store, because the dashboard opens topics without their
 * options. That read does not create the topic.
 */
async function isEphemeral(topic: Topic): Promise<boolean> {
  const open = insideOf(topic)
  if (open.isEphemeral || open.isReady) return open.isEphemeral
  return Boolean((await open.request((driver) => driver.settings({}))).ephemeral)
}

async function hasGroup(topic: Topic, name: string): Promise<boolean> {
  const open = insideOf(topic)
  if (!open.isReady) {
    // Ask the driver first, because `topic.groups()` would create the topic in the store.
    const stored = await open.request((driver) => driver.groups())
    if (stored.length === 0 && !open.isReady) return false
  }
  return (await topic.groups()).includes(name)
}
