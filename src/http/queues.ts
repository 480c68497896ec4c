/**
 * Finds the queues, topics and groups that clients name. Clients choose the names, so each collection here has a bound.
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

/** A group's queue object needs no `close()`, so the server can forget the oldest. */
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

/** The server needs the inside of a queue, which only its own copy of Millrace can reach. */
function refuseOtherCopy(value: unknown, field: string): void {
  if (isServed(value) || typeof (value as { source?: unknown } | undefined)?.source !== 'function') return
  throw new InvalidOptionError(field, value, 'a queue or a topic', fromOtherCopy(`a queue in ${field}`))
}

export function insideOf(queue: Queue | Topic): OpenQueue<unknown> {
  return openQueueOf(queue) as OpenQueue<unknown>
}

export class QueueFinder {
  readonly options: Pick<Required<HttpOptions>, 'queues' | 'maxQueues'>
  /** The objects that `queues` has given, by the name in the first request for each. */
  readonly #returned = new Map<string, WeakRef<OpenQueue<unknown>>>()
  /** The function may return one object for many names. */
  readonly #counted = new WeakSet<Queue | Topic>()

  constructor(options: Pick<Required<HttpOptions>, 'queues' | 'maxQueues'>) {
    this.options = options
  }

  /** Calls no function of the program, so it may run before `authorize`. */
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

  /** Throws for a name that the function must not get. */
  #admit(name: string): void {
    // The function may tidy a name up, and so make a reserved one of it.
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
  /** Each new queue object costs requests to the store. */
  readonly #groups = new WeakMap<Topic, Map<string, Queue>>()

  /**
   * Makes a new group only for a consumer of an ephemeral topic. Any other group that a client has invented or mistyped would
   * collect messages for ever.
   */
  async find(topic: Topic, name: string, consumes: boolean): Promise<Queue> {
    const groups = this.#groups.getOrInsertComputed(topic, () => new Map<string, Queue>())
    // Reads the store each time, because another process may have removed the group.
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

/** The dashboard opens a topic without its options. This read does not make the topic in the store. */
async function isEphemeral(topic: Topic): Promise<boolean> {
  const open = insideOf(topic)
  if (open.isEphemeral || open.isReady) return open.isEphemeral
  return Boolean((await open.request((driver) => driver.settings({}))).ephemeral)
}

async function hasGroup(topic: Topic, name: string): Promise<boolean> {
  const open = insideOf(topic)
  if (!open.isReady) {
    // `topic.groups()` would make the topic in the store.
    const stored = await open.request((driver) => driver.groups())
    if (stored.length === 0 && !open.isReady) return false
  }
  return (await topic.groups()).includes(name)
}
