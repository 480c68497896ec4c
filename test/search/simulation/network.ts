/**
 * The backend of one simulated process: the shared store, behind a link that is slow, loses packets and breaks.
 *
 * The link keeps the driver contract. So it tests the engine, and cannot show that a real driver breaks the contract.
 */
import assert from 'node:assert'
import { type Backend, BackendUnavailableError } from 'millrace'
import type { BackendOwner, Hint, QueueDriver } from 'millrace/driver'
import { memoryBackend } from 'millrace/memory'
import { Observable } from 'rxjs'
import { suspects } from '../../../src/engine/source/quarantine.ts'
import type { Random } from '../../support/random.ts'
import { note } from './record.ts'
import { type Process, world } from './world.ts'

// The library tells processes apart by their clock, but the simulated ones share theirs.
const suspectOf = new WeakMap<Process, unknown>()
Object.assign(suspects, {
  get: () => suspectOf.get(world.current),
  set: (_clock: unknown, suspect: unknown) => suspectOf.set(world.current, suspect),
  delete: () => suspectOf.delete(world.current),
})

export interface Network {
  /** One connection keeps the order, as on Redis. Otherwise each request travels alone, as on etcd. */
  readonly isOrdered: boolean
  /** Default: `isOrdered`. */
  readonly isPipelined?: boolean
  /** The engine does not poll then, so no poll hides a wake-up that it has lost. */
  readonly hasExactHints: boolean
  readonly latencyMs: number
  /** The share of requests and replies that are lost. */
  loss: number
  /** The share of requests and replies that are very late. */
  lateness: number
  /** The share of hints that are lost, and of those that come twice. */
  hintLoss: number
}

export const RELIABLE = { isOrdered: true, hasExactHints: true, latencyMs: 2, loss: 0, lateness: 0, hintLoss: 0 }

export type FaultKind = 'cut' | 'silence' | 'lag' | 'freeze' | 'kill'

const MAX_LATENESS_MS = 20_000

export function simulatedStore(): Backend {
  return memoryBackend({
    scheduler: { now: () => world.now, schedule: () => assert.fail('the store has set a timer') },
  })
}

function unavailable(): Error {
  return new BackendUnavailableError('the link is down')
}

export class Link implements Backend {
  readonly process: Process
  readonly store: Backend
  readonly network: Network
  readonly random: Random
  readonly name = 'simulated'
  readonly features: Backend['features']
  /** The subscriptions to hints. */
  readonly listeners = new Set<{ drop(): void; close(): void }>()
  readonly #owners = new Set<BackendOwner>()
  /** Rejects each call that waits for its reply. */
  readonly #openCalls = new Set<(error: Error) => void>()
  readonly #openClaims = new Set<Promise<unknown>>()
  readonly #lastArrivalAt = { request: 0, reply: 0 }
  #downUntil = 0
  #lagsUntil = 0
  #isSilent = false
  #connection = 0

  constructor(process: Process, store: Backend, network: Network, random: Random) {
    this.process = process
    this.store = store
    this.network = network
    this.random = random
    const { isOrdered, hasExactHints: exactHints, isPipelined: pipelined = isOrdered } = network
    this.features = { ...store.features, multiProcess: true, exactHints, ordered: isOrdered, pipelined }
  }

  /** Lets a fault meet the link or its process. In a lag, the requests of the next `ms` arrive only then. */
  strike(kind: FaultKind, ms: number): void {
    const { process } = this
    if (kind === 'kill') process.isDead = true
    else if (kind === 'freeze') process.frozenUntil = Math.max(process.frozenUntil, world.now + ms)
    else if (kind === 'lag') this.#lagsUntil = world.now + ms
    else this.#cut(ms, kind === 'silence')
  }

  /** Breaks the link for `ms`. In a silent outage, calls fail only at its end. */
  #cut(ms: number, isSilent: boolean): void {
    this.#downUntil = Math.max(this.#downUntil, world.now + ms)
    this.#isSilent = isSilent
    this.#connection += 1
    for (const reject of this.#openCalls) this.#fail(reject)
    this.#openCalls.clear()
    for (const listener of this.listeners) listener.drop()
  }

  open(queue: string, owner: BackendOwner): QueueDriver {
    const remote = this.store.open(queue, { close: async () => {} })
    this.#owners.add(owner)
    const local = { arrivals: () => this.#hints(remote), close: async () => void this.#owners.delete(owner) }
    const memberOf = (verb: keyof QueueDriver) =>
      remote[verb] && ((...args: unknown[]) => this.#call(remote, verb, args))
    return new Proxy(local as unknown as QueueDriver, {
      get: (target, verb: keyof QueueDriver) => target[verb] ?? memberOf(verb),
    })
  }

  queues(): Promise<readonly string[]> {
    return this.store.queues()
  }

  async close(): Promise<void> {
    await Promise.all([...this.#owners].map((owner) => owner.close()))
  }

  #call(remote: QueueDriver, verb: keyof QueueDriver, args: unknown[]): Promise<unknown> {
    note(() => (verb === 'claim' || verb === 'settle' ? `${verb} ${JSON.stringify(args)}` : verb))
    if (verb !== 'claim') return this.#send(() => Reflect.apply(remote[verb] as () => unknown, remote, args))
    // A signal does not travel.
    const { signal: _, ...request } = args[0] as Parameters<QueueDriver['claim']>[0]
    const claim = this.#send(() => remote.claim(request))
    const forget = () => this.#openClaims.delete(claim)
    this.#openClaims.add(claim)
    claim.then(forget, forget)
    return claim
  }

  #send(carryOut: () => Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (world.now < this.#downUntil) return this.#fail(reject)
      const connection = this.#connection
      const reply = (end: () => void) => {
        if (!this.#isLost(reject)) this.#travel('reply', () => this.#openCalls.delete(reject) && end())
      }
      this.#openCalls.add(reject)
      this.#travel('request', () => {
        if ((this.network.isOrdered && connection !== this.#connection) || this.#isLost(reject)) return
        carryOut().then(
          (answer) => reply(() => resolve(answer)),
          (error) => reply(() => reject(error)),
        )
      })
    })
  }

  /** A lost packet breaks an ordered connection. Otherwise its call fails after a while, or never ends. */
  #isLost(reject: (error: Error) => void): boolean {
    const { random, network } = this
    if (!random.chance(network.loss)) return false
    if (network.isOrdered) this.#cut(random.span(200), random.chance(0.3))
    else if (random.chance(0.7)) world.after(random.span(3_000), this.process, () => reject(unavailable()))
    return true
  }

  #fail(reject: (error: Error) => void): void {
    world.after(this.#isSilent ? this.#downUntil - world.now : 1, this.process, () => reject(unavailable()))
  }

  #travel(way: 'request' | 'reply', arrive: () => void): void {
    const { random, network } = this
    let at = world.now + random.span(network.latencyMs)
    if (random.chance(network.lateness)) at += random.span(MAX_LATENESS_MS)
    if (way === 'request') at = Math.max(at, this.#lagsUntil)
    if (network.isOrdered) at = Math.max(at, this.#lastArrivalAt[way])
    this.#lastArrivalAt[way] = at
    world.after(at - world.now, way === 'request' ? world.outside : this.process, arrive)
  }

  /** Hints have a connection of their own, which takes time to open. */
  #hints(remote: QueueDriver): Observable<Hint> {
    const { random, network } = this
    return new Observable((subscriber) => {
      let subscription: { unsubscribe(): void } | undefined
      let connects = 0
      let lastAt = 0
      const send = (hint: Hint) => {
        lastAt = Math.max(lastAt, world.now + random.span(network.latencyMs))
        world.after(lastAt - world.now, this.process, () => this.#deliver(hint, () => subscriber.next(hint)))
      }
      const pass = (hint: Hint) => {
        if (!random.chance(network.hintLoss)) send(hint)
        if (random.chance(network.hintLoss)) send(hint)
      }
      const connect = () => {
        const mine = ++connects
        world.after(
          Math.max(0, this.#downUntil - world.now) + random.span(3 * network.latencyMs),
          world.outside,
          () => {
            if (subscriber.closed || mine !== connects) return
            subscription = remote.arrivals().subscribe(pass)
            send({ kind: 'up' })
          },
        )
      }
      const listener = {
        close: () => subscriber.unsubscribe(),
        drop: () => {
          subscription?.unsubscribe()
          if (!this.#isSilent) send({ kind: 'down', error: unavailable() })
          connect()
        },
      }
      this.listeners.add(listener)
      connect()
      return () => {
        this.listeners.delete(listener)
        subscription?.unsubscribe()
      }
    })
  }

  /** The hint `up` must not overtake the reply to a claim, whose cancel the link may have missed. */
  #deliver(hint: Hint, deliver: () => void): void {
    if (hint.kind !== 'up' || this.#openClaims.size === 0) deliver()
    else void Promise.allSettled(this.#openClaims).then(() => world.after(0, this.process, deliver))
  }
}
