/** What the outage suite needs to know of a backend with a server. The other files of this folder are the suite. */
import type { Backend, Queue, QueueOptions, SourceEvent } from 'millrace'
import { type Finished, QueueRig } from '../rig.ts'

export interface Server {
  readonly port: number
  kill(): Promise<void>
  restart(): Promise<void>
  freeze(): void
  thaw(): void
  stop(): Promise<void>
}

export interface Store<S extends Server = Server> {
  /** Starts a server whose data outlast a kill. */
  start(): Promise<S>
  /** Makes a backend for the server or proxy on a local port. */
  backend(port: number): Backend
  /** Whether a client listens to the hints of so many queues. */
  listensTo(queues: number, server: S): Promise<boolean>
  /** Lists what the server still holds for clients, such as subscriptions or leases. */
  heldForClients(server: S): Promise<readonly unknown[]>
  /** Checks what only this backend reports when its network was silent for longer than the short lease. */
  expectAfterSilence(ofLongLease: readonly SourceEvent[], ofShortLease: readonly SourceEvent[]): void
  /** How many connections a client with one queue may have, beside the one for hints. */
  readonly connectionsForCalls: readonly number[]
  /** How many messages keep the backend busy for about a second. */
  readonly load: number
  /** Begins to count the tries of our own code to reach a server that is down. Returns the function that reads the count. */
  countTries(relay: { readonly made: number }): () => number
  /** A client with five consumers makes fewer tries than this while its server is down for 9 s. */
  readonly maxTriesInOutage: number
  /** A call to a dead server rejects between these two times. */
  readonly givesUpMs: readonly [number, number]
  /** The longest time that each of these may take. */
  readonly withinMs: {
    readonly closingInOutage: number
    readonly lastTimerAfterClose: number
  }
}

/** Counts the tries of a backend that opens one connection for each try. */
export function countConnections(relay: { readonly made: number }): () => number {
  const before = relay.made
  return () => relay.made - before
}

/** A rig that gives each queue a client of its own, as in a separate process. */
export class OutageRig<S extends Server> extends QueueRig {
  readonly #store: Store<S>

  constructor(store: Store<S>, finished: Finished) {
    super(finished)
    this.#store = store
  }

  server(): Promise<S> {
    return this.use(this.#store.start())
  }

  queueAt({ port }: { readonly port: number }, options?: Partial<QueueOptions<string>>, name?: string): Queue<string> {
    return this.queue(this.#store.backend(port), options, name)
  }

  /** Makes three objects of one new queue. */
  rivalsAt(target: { readonly port: number }): readonly [Queue<string>, Queue<string>, Queue<string>] {
    const first = this.queueAt(target)
    return [first, this.queueAt(target, {}, first.name), this.queueAt(target, {}, first.name)]
  }
}
