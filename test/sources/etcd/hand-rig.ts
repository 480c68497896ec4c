/**
 * A real server, and clients whose time only the test moves.
 *
 * The backend and the engine share one hand clock, and calls have no deadline. So no timeout, poll or renewal happens by chance.
 */
import { Etcd3, type IOptions } from 'etcd3'
import type { Backend, Queue, QueueOptions } from 'millrace'
import type { EtcdOptions } from 'millrace/etcd'
import { type SchedulerLike, Subscription } from 'rxjs'
import { afterAll, onTestFinished } from 'vitest'
import { type Clock, REAL_CLOCK } from '../../../src/contract/runtime/clock.ts'
import { EtcdBackend } from '../../../src/sources/etcd/backend.ts'
import { EtcdClient } from '../../../src/sources/etcd/client/client.ts'
import { HandClock } from '../../support/hand-clock.ts'
import { type EtcdServer, startEtcd } from '../../support/servers/etcd-server.ts'
import { Rig } from '../../support/sources/etcd/rig.ts'
import { tick, until } from '../../support/wait.ts'

/** etcd ends a lease by its own clock. This one outlasts each test. */
export const LEASE_MS = 300_000
/** Turns to claim and first pauses between tries are at most so long. Polls, restarts of a watch and timeouts are longer. */
const SHORT_MS = 200
/** After so many turns without a call, no step is about to send one. */
const CALM_TICKS = 3

/** Starts a server for the tests of one file, and a rig that cleans up after each test. */
export async function startHandRig(): Promise<{ readonly server: EtcdServer; readonly rig: HandRig }> {
  const server = await startEtcd()
  afterAll(() => server.stop())
  return { server, rig: new HandRig(onTestFinished) }
}

export class HandRig extends Rig {
  readonly clock = new HandClock()
  /** The calls that wait for their first answer. */
  readonly #calls = new Set<Promise<unknown>>()

  override backend(hosts: string | string[], { prefix = '' }: Pick<EtcdOptions, 'prefix'> = {}): EtcdBackend {
    const connect = (options: IOptions) => this.#connect(options)
    const backend = new EtcdBackend(
      (clock) => new EtcdClient(connect, { hosts }, prefix, clock),
      withRealWaitList(this.clock),
    )
    return Object.assign(backend, { scheduler: schedulerOf(this.clock) })
  }

  override queue<T = string>(backend: Backend, options: Partial<QueueOptions<T>> = {}, name?: string): Queue<T> {
    return super.queue(backend, { leaseMs: LEASE_MS, ...options }, name)
  }

  /** Lets time pass. Each timer fires after etcd has answered all calls before it, so calls take no time. */
  async pass(ms: number): Promise<void> {
    const { clock } = this
    const end = clock.now() + ms
    for (await this.#calm(); clock.now() < end; await this.#calm()) {
      clock.advance(Math.min(end - clock.now(), ...clock.delays))
    }
  }

  /** Waits until the condition holds, and fires only short timers meanwhile. So it hangs if a poll or a timeout is needed. */
  until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    return until(what, async () => {
      await this.#calm()
      if (await condition()) return true
      const [nextMs = Number.POSITIVE_INFINITY] = this.clock.delays
      if (nextMs <= SHORT_MS) await this.pass(nextMs)
      return false
    })
  }

  /** As `until`, for a promise. */
  async finish<T>(work: T): Promise<Awaited<T>> {
    let isOver = false
    void Promise.allSettled([work]).then(() => (isOver = true))
    await this.until('the work has ended', () => isOver)
    return await work
  }

  protected override defer(work: () => Promise<unknown>): void {
    super.defer(() => this.finish(work()))
  }

  async #calm(): Promise<void> {
    for (let ticks = 0; ticks < CALM_TICKS; ticks += 1) {
      await tick()
      if (this.#calls.size > 0) ticks = -1
      await Promise.allSettled(this.#calls)
    }
  }

  /** Makes a client that counts its calls, and drops their deadlines: gRPC would measure them in real time. */
  #connect(options: IOptions): Etcd3 {
    const client = new Etcd3({ ...options, grpcOptions: { ...options.grpcOptions, 'grpc.keepalive_time_ms': -1 } })
    this.#follow(client.kv, 'txn')
    this.#follow(client.watchClient, 'watch')
    for (const method of ['leaseGrant', 'leaseKeepAlive', 'leaseRevoke']) this.#follow(client.leaseClient, method)
    return client
  }

  #follow(service: object, method: string): void {
    const send: (...args: object[]) => Promise<object> = Reflect.get(service, method).bind(service)
    Reflect.set(service, method, (...args: object[]) => {
      Reflect.deleteProperty(args.at(-1) as object, 'deadline')
      const sending = send(...args)
      const answered = Promise.allSettled([sending.then(firstAnswerOf)])
      this.#calls.add(answered)
      void answered.then(() => this.#calls.delete(answered))
      return sending
    })
  }
}

/** A stream answers with its first message, or with its end. */
function firstAnswerOf(reply: object): Promise<unknown> | undefined {
  if (!('once' in reply)) return undefined
  return new Promise((resolve) => (reply as NodeJS.EventEmitter).once('data', resolve).once('status', resolve))
}

/**
 * Lets the wait in the wait list run in real time. Otherwise each call of a test could hang behind an idle process. This wait is
 * the only short timer that keeps the process alive, and no result depends on its length.
 */
function withRealWaitList(hand: HandClock): Clock {
  const after: Clock['after'] = (ms, work, options) =>
    (options?.unref || ms > SHORT_MS ? hand : REAL_CLOCK).after(ms, work)
  return { ...REAL_CLOCK, now: () => hand.now(), random: hand.random, after }
}

/** The engine takes its time from the scheduler of a backend. Work without a delay runs in the next tick. */
export function schedulerOf(clock: HandClock): SchedulerLike {
  const schedule = (work: () => void, delayMs = 0) => {
    const timer = delayMs > 0 ? clock.after(delayMs, work) : undefined
    const action = new Subscription(() => timer?.stop())
    if (!timer) void tick().then(() => action.closed || work())
    return action
  }
  return { now: () => clock.now(), schedule } as SchedulerLike
}
