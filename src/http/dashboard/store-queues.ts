/**
 * Opens and caches the queues and topics that dashboard requests name, whatever their codecs. Clients choose the names,
 * so `maxQueues` limits the cache.
 *
 * This class creates a missing queue only for `push`, `receive` and `stream`, because a producer or a worker may be the
 * first to start.
 */
import { json } from '../../contract/codecs/codec.ts'
import type { Backend, QueueDriver } from '../../contract/driver/driver.ts'
import { ClosedError, describeValue } from '../../contract/errors/errors.ts'
import { holdsRecords, isTopic, partsOfTopic, topicOf, topicQueue } from '../../contract/reserved/names.ts'
import { name as nameRule } from '../../contract/validation/check-options.ts'
import { anyCodec, exists, onDriver } from '../../diagnosis/open.ts'
import { Queue } from '../../queue.ts'
import { Topic } from '../../topic.ts'
import { Refusal } from '../errors.ts'
import type { HttpCall } from '../http-call.ts'
import { insideOf } from '../queues.ts'
import type { DashboardAction, DashboardOptions } from './options.ts'

/**
 * The queue, topic or group that a request refers to, normalised so that it does not depend on how the URL spells it.
 */
export interface Target {
  readonly queue: string
  readonly group: string | undefined
  /** The name in the store. A plain name without a group may still turn out to be a topic. */
  readonly name: string
  /** `true` if the path has a plain name without `@topic/`, which may mean a queue or a topic. */
  readonly isPlain: boolean
}

interface Entry {
  readonly opened: Queue | Topic
  users: number
  /**
   * Set on a topic if the store had no queue with the same name as the topic. The result is cached, because on Redis
   * looking up a missing name scans all keys.
   */
  hasPlainName?: true
}

export function targetOf(given: string, inQuery: string | undefined): Target {
  nameRule(given, 'queue name')
  if (holdsRecords(given))
    throw new Refusal(
      'FORBIDDEN',
      `${describeValue(given)} is not a queue. The routes of workflows and schedules show it`,
    )
  const parts = partsOfTopic(given)
  if (parts?.group !== undefined && inQuery !== undefined)
    throw new Refusal('INVALID_OPTION', 'query.group must be left out, because the path names a group')
  const [queue, group] = [parts?.topic ?? given, parts?.group ?? inQuery]
  if (parts) nameRule(queue, 'topic name')
  if (parts?.group !== undefined) nameRule(group, 'group name')
  const own = parts || group !== undefined ? topicQueue(queue) : queue
  return { queue, group, name: group === undefined ? own : `${own}/${group}`, isPlain: !parts }
}

/**
 * Returns the store names to try, in order. A plain name means a queue, or a topic if a group is given. The other
 * meaning is the fallback.
 */
function namesOf({ queue, name, isPlain }: Target): [meant: string] | [meant: string, other: string] {
  const topic = topicQueue(queue)
  if (!isPlain) return [topic]
  return name === queue ? [queue, topic] : [topic, queue]
}

/**
 * Whether a topic has any group (subscribed queue), which is the only sign in the store that the topic exists. On
 * SQLite it uses the list of queues, because any other request would upgrade an old file.
 */
async function hasGroups(backend: Backend, topic: string): Promise<boolean> {
  if (backend.features.upgradesOnUse) return (await backend.queues()).some((queue) => topicOf(queue) === topic)
  return (await onDriver(backend, topic, (driver) => driver.groups())).length > 0
}

export class StoreQueues {
  readonly options: Pick<DashboardOptions, 'backend' | 'middleware'> & { readonly maxQueues: number }
  /** The open queues and topics by their names in the store, least recently used first. */
  readonly #entries = new Map<string, Entry>()
  readonly #closing = new Set<Promise<unknown>>()
  #connection: QueueDriver | undefined
  #isClosed = false

  constructor(options: Pick<DashboardOptions, 'backend' | 'middleware'> & { readonly maxQueues: number }) {
    this.options = options
  }

  /**
   * Keeps one driver open. A backend disconnects when its last driver closes, so each request would otherwise
   * reconnect.
   */
  stayConnected(): void {
    this.#connection ??= this.options.backend.open('', { close: async () => this.#connection?.close() })
  }

  /**
   * Resolves to the queue or the topic, which stays open until the request has finished. With `checksStore`, it
   * bypasses the cache to check that the queue still exists, because another process may have removed it, and it never
   * creates the queue.
   */
  async find(target: Target, action: DashboardAction, httpCall: HttpCall, checksStore = false): Promise<Queue | Topic> {
    const creates = !checksStore && (action === 'push' || action === 'receive' || action === 'stream')
    // Drop a cached object that is closed, which happens when its queue is removed.
    const last = this.#entries.get(target.name)
    if (last && insideOf(last.opened).isClosed) this.#entries.delete(target.name)
    const kept = checksStore ? undefined : this.#findOpen(target, action === 'push', creates)
    const { name, codec } = kept === undefined ? await this.#findStored(target, creates) : { name: kept, codec: '' }
    const entry = this.#entries.get(name) ?? this.#open(name, codec, creates)
    if (entry.opened instanceof Topic && target.name === target.queue) entry.hasPlainName = true
    this.#entries.delete(name)
    this.#entries.set(name, entry)
    entry.users += 1
    void httpCall.finished.then(() => {
      entry.users -= 1
      // Do not cache a queue that was never opened because the request was refused. Another process may still create it
      // with a different codec.
      if (entry.users === 0 && !insideOf(entry.opened).isReady) this.#forget(name, entry)
    })
    return entry.opened
  }

  async close(): Promise<void> {
    this.#isClosed = true
    for (const [name, entry] of this.#entries) this.#forget(name, entry)
    await Promise.allSettled([...this.#closing, this.#connection?.close()])
  }

  #findOpen(target: Target, isPush: boolean, creates: boolean): string | undefined {
    const [meant, other] = namesOf(target)
    const entry = this.#entries.get(meant)
    const open = entry && insideOf(entry.opened)
    // Reuse an ephemeral queue only if this request may create it. The store may have deleted it, and the object would
    // recreate it.
    if (open?.isReady && (creates || !open.settings?.ephemeral)) return meant
    return isPush && other && this.#entries.get(other)?.hasPlainName ? other : undefined
  }

  async #findStored(target: Target, creates: boolean): Promise<{ name: string; codec: string }> {
    const { backend } = this.options
    const withCodec = async (name: string) => {
      return { name, codec: (await onDriver(backend, name, (driver) => driver.settings({}))).codec }
    }
    const names = namesOf(target)
    for (const name of names) if (await (isTopic(name) ? hasGroups : exists)(backend, name)) return withCodec(name)
    // A topic without groups may already have a codec, so read it. Skip that read for a queue, because on SQLite it
    // would register the name even if the push is then refused.
    if (creates) return isTopic(names[0]) ? withCodec(names[0]) : { name: names[0], codec: 'json' }
    const kind = target.name === target.queue ? 'queue' : 'topic'
    throw new Refusal('NOT_FOUND', `the store has no ${kind} ${describeValue(target.queue)}`)
  }

  #open(name: string, codec: string, mayCreate: boolean): Entry {
    if (this.#isClosed) throw new ClosedError('the dashboard')
    this.#makeRoom()
    const { backend, middleware = [] } = this.options
    const options = { backend, middleware, codec: codec === 'json' ? json() : anyCodec(codec) }
    const topic = partsOfTopic(name)?.topic
    const opened = topic === undefined ? new Queue(name, options) : new Topic(topic, options)
    insideOf(opened).mayCreate = mayCreate
    return { opened, users: 0 }
  }

  /**
   * Closes the least recently used idle queue if the cache is full. Claims that clients hold stay valid after their
   * queue object closes.
   */
  #makeRoom(): void {
    const { maxQueues } = this.options
    if (this.#entries.size < maxQueues) return
    for (const [name, entry] of this.#entries) if (entry.users === 0) return this.#forget(name, entry)
    throw new Refusal('TOO_MANY_QUEUES', `maxQueues is ${maxQueues}, and that many queues are in use`)
  }

  #forget(name: string, entry: Entry): void {
    if (this.#entries.get(name) === entry) this.#entries.delete(name)
    const closing: Promise<unknown> = entry.opened.close().finally(() => this.#closing.delete(closing))
    this.#closing.add(closing)
  }
}
