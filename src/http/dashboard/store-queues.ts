/**
 * Opens the queues and topics of a store by their names, whatever their codecs. Clients choose the names, so the number of
 * open objects has a bound.
 *
 * Only `push`, `receive` and `stream` create a queue, because a producer or a worker may be the first to start.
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

/** A queue, a topic or a group in one spelling, however the request names it. */
export interface Target {
  readonly queue: string
  readonly group: string | undefined
  /** The name in the store. A plain name without a group may still turn out to be a topic. */
  readonly name: string
  /** The path has no name of the store, so it fits a queue and a topic. */
  readonly isPlain: boolean
}

interface Entry {
  readonly opened: Queue | Topic
  users: number
  /** The store had no queue of the topic's plain name. On Redis a search for a missing name walks all keys. */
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

/** A plain name means the queue, and with a group the topic. If the store has only the other, it means that. */
function namesOf({ queue, name, isPlain }: Target): [meant: string] | [meant: string, other: string] {
  const topic = topicQueue(queue)
  if (!isPlain) return [topic]
  return name === queue ? [queue, topic] : [topic, queue]
}

/** A store lists the groups of a topic, and not the topic. On SQLite only that list leaves an old file as it is. */
async function hasGroups(backend: Backend, topic: string): Promise<boolean> {
  if (backend.features.upgradesOnUse) return (await backend.queues()).some((queue) => topicOf(queue) === topic)
  return (await onDriver(backend, topic, (driver) => driver.groups())).length > 0
}

export class StoreQueues {
  readonly options: Pick<DashboardOptions, 'backend' | 'middleware'> & { readonly maxQueues: number }
  /** By their names in the store, the one that was unused for longest first. */
  readonly #entries = new Map<string, Entry>()
  readonly #closing = new Set<Promise<unknown>>()
  #connection: QueueDriver | undefined
  #isClosed = false

  constructor(options: Pick<DashboardOptions, 'backend' | 'middleware'> & { readonly maxQueues: number }) {
    this.options = options
  }

  /** A backend disconnects when its last driver closes, so each request would connect anew. */
  stayConnected(): void {
    this.#connection ??= this.options.backend.open('', { close: async () => this.#connection?.close() })
  }

  /**
   * Fulfils with the queue or the topic, which stays open until the request has its answer. With `checksStore`, an open object
   * does not prove that its queue exists, because another process may have removed that, and no action creates the queue.
   */
  async find(target: Target, action: DashboardAction, httpCall: HttpCall, checksStore = false): Promise<Queue | Topic> {
    const creates = !checksStore && (action === 'push' || action === 'receive' || action === 'stream')
    // A removal closes the object of its queue.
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
      // The request was refused. Another process may still create the queue with another codec.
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
    // The store may have deleted an ephemeral queue, and its object would create it again.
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
    // A topic without groups may have a codec. On SQLite that read would keep the name of a queue whose push is then refused.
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

  /** A claim that a client holds outlives the object that has made it. */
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
