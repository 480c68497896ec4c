/**
 * Keeps one etcd watch running, on the same cluster member (server) that receives this client's other calls.
 * `EtcdClient.watch` creates it.
 *
 * When those calls fail over to another member, the watch moves there too. It cannot wait for its own stream to fail,
 * because a frozen member would never close the stream.
 *
 * The watches of the package `etcd3` are not used, because they wait up to 30 s to reconnect after an outage.
 */
import type { EventEmitter } from 'node:events'
import type { Etcd3, IDuplexStream, IEvent, IWatchCreateRequest, IWatchRequest, IWatchResponse } from 'etcd3'
import type { Cluster } from './cluster.ts'
import type { CallOptions } from './member.ts'

interface Listener {
  onStart(): void
  onEvent(event: IEvent): void
  onEnd(error: Error): void
}

export class Watch {
  readonly #cluster: Cluster
  readonly #range: IWatchCreateRequest
  readonly #listener: Listener
  #isStopped = false
  #closeStream: (() => void) | undefined

  constructor(cluster: Cluster, range: IWatchCreateRequest, listener: Listener) {
    this.#cluster = cluster
    this.#range = range
    this.#listener = listener
    this.#start()
  }

  stop(): void {
    this.#isStopped = true
    this.#closeStream?.()
  }

  #start(): void {
    this.#cluster
      .call((client, options, deadlineMs) => this.#open(client, options, deadlineMs))
      .catch((error) => this.#isStopped || this.#listener.onEnd(error))
  }

  /**
   * Opens the stream. Resolves when etcd has confirmed the watch, or when the watch is stopped. The deadline applies
   * only to that confirmation.
   */
  async #open(client: Etcd3, { deadline: _, ...options }: CallOptions, deadlineMs: number): Promise<void> {
    if (this.#isStopped) return
    const stream = await client.watchClient.watch(options)
    if (this.#isStopped) return cancel(stream)
    await new Promise<void>((resolve, reject) => {
      let stopFollowing: (() => void) | undefined
      const close = () => {
        timer.stop()
        stopFollowing?.()
        cancel(stream)
        this.#closeStream = undefined
        resolve()
      }
      const fail = (error: unknown) => {
        reject(error)
        close()
        if (!stopFollowing) return
        this.#cluster.leaveMember()
        this.#listener.onEnd(this.#cluster.asError(error))
      }
      const confirm = () => {
        timer.stop()
        stopFollowing = this.#cluster.onLeave(() => {
          close()
          this.#start()
        })
        resolve()
        this.#listener.onStart()
      }
      const late = () => fail(new Error('DEADLINE_EXCEEDED: the watch did not start in time'))
      const timer = this.#cluster.clock.after(deadlineMs, late)
      this.#closeStream = close
      stream.on('error', fail)
      stream.on('end', () => fail(new Error('the stream of a watch ended')))
      stream.on('data', ({ created, canceled, cancel_reason, events }) => {
        if (canceled) fail(new Error(`the watch was cancelled: ${cancel_reason}`))
        else if (created) confirm()
        else for (const event of events) this.#listener.onEvent(event)
      })
      stream.write({ create_request: this.#range })
    })
  }
}

/**
 * Removes a stream's listeners, and then cancels it. etcd3's listeners would treat the cancellation as a failure, and
 * close the connection.
 */
function cancel(stream: IDuplexStream<IWatchRequest, IWatchResponse>): void {
  const emitter = stream as unknown as EventEmitter
  for (const event of ['error', 'end', 'data']) emitter.removeAllListeners(event)
  emitter.on('error', () => {})
  stream.cancel()
}
