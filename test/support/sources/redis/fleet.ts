/** The cases of many idle workers on one queue. They run on a single server, on a cluster and behind Sentinel. */
import { type Backend, type ConsumeOptions, merge, mergeMap, pipe, type Queue, type QueueOptions, run } from 'millrace'
import type { RedisTarget } from 'millrace/redis'
import { BehaviorSubject, tap } from 'rxjs'
import { expect, it, onTestFinished } from 'vitest'
import type { ClaimReply, Hint } from '../../../../src/contract/driver/driver.ts'
import { DriverClient } from '../../driver-client.ts'
import { withoutPoll } from '../../rig.ts'
import type { RedisServer } from '../../servers/redis-server.ts'
import { gate, tick, until } from '../../wait.ts'
import { backendOn, queueOn } from './harness.ts'

const HOUR_MS = 3_600_000

/** A driver that records its hints, and claims only when the test says so. To the server it looks like a frozen worker. */
class Listener extends DriverClient {
  readonly hints: Hint[] = []
  readonly stop = new AbortController()
  readonly subscription = this.driver.arrivals().subscribe((hint) => this.hints.push(hint))

  has(kind: Hint['kind']): boolean {
    return this.hints.some((hint) => hint.kind === kind)
  }

  wait(max = 1, { signal } = this.stop): Promise<ClaimReply> {
    return this.driver.claim({ token: this.token(), max, leaseMs: HOUR_MS, take: false, consumer: 'c', signal })
  }
}

export class Fleet {
  readonly target: RedisTarget
  readonly serverOf: (key: string) => Promise<RedisServer>
  readonly producer: Queue<string>
  readonly handled: string[] = []
  /** In the order of the server's list. */
  readonly listeners: Listener[] = []
  /** How many claims the workers have sent. */
  claims = 0

  constructor(
    target: RedisTarget,
    serverOf: (key: string) => Promise<RedisServer>,
    options: Partial<QueueOptions<string>> = {},
  ) {
    this.target = target
    this.serverOf = serverOf
    this.producer = queueOn(backendOn(target), options)
  }

  async addListeners(count: number): Promise<this> {
    await this.producer.tryReceive()
    for (let added = 0; added < count; added += 1) {
      const listener = new Listener(backendOn(this.target), this.producer.name)
      await until('the driver has subscribed', () => listener.has('up'))
      await listener.wait()
      this.listeners.unshift(listener)
    }
    await this.takeHints()
    return this
  }

  /** The workers have one lane each, and no poll. */
  async addWorkers(count: number, handle: () => unknown = () => {}, options: ConsumeOptions = {}): Promise<this> {
    await this.producer.tryReceive()
    for (let added = 0; added < count; added += 1) {
      const [isWaiting, stop] = [gate(), new AbortController()]
      const queue = queueOn(this.#counted(withoutPoll(backendOn(this.target)), isWaiting.open), {}, this.producer.name)
      const working = queue.work(({ payload }) => this.handled.push(payload) && handle(), {
        ...options,
        signal: stop.signal,
      })
      onTestFinished(async () => void (await Promise.all([stop.abort(), working])))
      await isWaiting.promise
    }
    return this
  }

  /** Adds a worker without a poll, which merges the fleet's queue with an empty one. Its sources share the lanes. */
  async addMerge(lanes: number): Promise<this> {
    const isWaiting = gate()
    const backend = withoutPoll(backendOn(this.target))
    const queue = queueOn(this.#counted(backend, isWaiting.open), {}, this.producer.name)
    const stop = new AbortController()
    const handler = mergeMap(({ payload }) => void this.handled.push(payload), lanes)
    const working = run(pipe(merge([queueOn(backend).source(), queue.source()]), handler), { signal: stop.signal })
    onTestFinished(async () => void (await Promise.all([stop.abort(), working])))
    await isWaiting.promise
    return this
  }

  /** Counts the claims of the workers during a hundred round trips. A busy loop sends about one claim for each. */
  async claimsAtRest(): Promise<number> {
    const before = this.claims
    for (let trip = 0; trip < 100; trip += 1) await this.producer.stats()
    return this.claims - before
  }

  /** For each listener, the kinds of its hints since the last call. A cancel marks the end, because hints keep their order. */
  async takeHints(): Promise<string[]> {
    const channel = `millrace:{${this.producer.name}}:hints`
    await (await this.serverOf(channel)).command('PUBLISH', channel, 'cancel:end')
    await until('all hints have come', () => this.listeners.every((each) => each.has('cancel')))
    return this.listeners.map(
      ({ hints }) =>
        `${hints
          .splice(0)
          .slice(0, -1)
          .map(({ kind }) => kind)}`,
    )
  }

  untilHandled(count: number): Promise<void> {
    return until(`${count} handlers have started`, () => this.handled.length === count)
  }

  /** Calls `onWaiting` at the answer to a claim that was sent after the subscription. */
  #counted(backend: Backend, onWaiting: () => void): Backend {
    const open = backend.open.bind(backend)
    backend.open = (name, owner) => {
      const driver = open(name, owner)
      const [claim, arrivals] = [driver.claim.bind(driver), driver.arrivals.bind(driver)]
      let onAnswer: (() => void) | undefined
      driver.arrivals = () => arrivals().pipe(tap(() => (onAnswer = onWaiting)))
      driver.claim = (request) => {
        this.claims += 1
        return claim(request).finally(onAnswer)
      }
      return driver
    }
    return backend
  }
}

export function fleetCases(target: RedisTarget, serverOf: Fleet['serverOf']): void {
  const newFleet = (options?: Partial<QueueOptions<string>>) => new Fleet(target, serverOf, options)
  const entries = (count: number) => Array.from({ length: count }, (_, index) => ({ payload: `${index}` }))

  it.each([
    [1, ['ready', 'due', 'due', '', '']],
    [2, ['ready', 'ready', 'due', 'due', '']],
    [9, ['ready', 'ready', 'ready', 'ready', 'ready']],
  ])('wakes one waiter for each of %i messages, and lets the next two stand by', async (count, hints) => {
    const fleet = await newFleet().addListeners(5)
    await fleet.producer.enqueueAll(entries(count))
    expect(await fleet.takeHints()).toEqual(hints)
  })

  it('wakes one waiter for a requeue, and tells the next ones to take over after 100 and 200 ms', async () => {
    const fleet = newFleet({ leaseMs: HOUR_MS })
    await fleet.producer.enqueue('a')
    const delivery = await fleet.producer.tryReceive()
    await fleet.addListeners(4)
    await delivery?.requeue()
    const hints = () => fleet.listeners.map((each) => each.hints)
    const due = (inMs: number) => [{ kind: 'due', inMs }]
    await expect.poll(hints).toEqual([[{ kind: 'ready' }], due(100), due(200), []])
  })

  it('wakes one waiter at a time under a limit, and none while the queue is paused', async () => {
    const [limited, paused] = [await newFleet({ limits: { maxClaimed: 1 } }).addListeners(4), newFleet()]
    await paused.producer.pause()
    await paused.addListeners(2)
    for (const { producer } of [limited, paused]) await producer.enqueueAll(entries(4))
    expect([await limited.takeHints(), await paused.takeHints()]).toEqual([
      ['ready', 'due', 'due', ''],
      ['', ''],
    ])
  })

  it('tells two waiters of a delay, and lets the last ones sleep past its end', async () => {
    const fleet = await newFleet().addListeners(5)
    await fleet.producer.enqueue('a', { delayMs: HOUR_MS })
    expect(await fleet.takeHints()).toEqual(['due', 'due', '', '', ''])
    const [last, first] = [await fleet.listeners[4].wait(), await fleet.listeners[0].wait()]
    expect(first.nextDueMs).toBeLessThanOrEqual(HOUR_MS + 1)
    expect(last.nextDueMs).toBeGreaterThan(Number(first.nextDueMs) + 2_000)
  })

  it('passes over a waiter that has stopped', async () => {
    const fleet = await newFleet().addListeners(5)
    fleet.listeners[0].stop.abort()
    await fleet.listeners[0].stats()
    await fleet.takeHints()
    await fleet.producer.enqueue('a')
    expect(await fleet.takeHints()).toEqual(['', 'ready', 'due', 'due', ''])
  })

  it('wakes the next waiter if the chosen one stops', async () => {
    const fleet = await newFleet().addListeners(2)
    await fleet.producer.enqueue('a')
    await fleet.takeHints()
    fleet.listeners[0].stop.abort()
    await fleet.listeners[0].stats()
    expect((await fleet.takeHints())[1]).toBe('ready')
  })

  it('wakes only the next waiter if the chosen one has no lane', async () => {
    const fleet = await newFleet().addListeners(2)
    const [first] = fleet.listeners
    first.driver.stopWaiting(first.stop.signal)
    await tick()
    await first.stats()
    await fleet.producer.enqueue('a')
    expect(await fleet.takeHints()).toEqual(['', 'ready'])
  })

  it.each([
    ['at once', () => undefined, ['ready', 'due']],
    ['right behind its call to leave', tick, ['due', 'ready']],
  ])('lists a waiter that has lost its lane, and claims again %s', async (_, pause, hints) => {
    const fleet = await newFleet().addListeners(2)
    const [first] = fleet.listeners
    first.driver.stopWaiting(first.stop.signal)
    await pause()
    await first.wait()
    await tick()
    await first.stats()
    await fleet.producer.enqueue('a')
    expect(await fleet.takeHints()).toEqual(hints)
  })

  it('wakes a driver for a consumer that has claimed before the subscription, when the other has no lane', async () => {
    const fleet = await newFleet().addListeners(1)
    const late = new Listener(backendOn(target), fleet.producer.name)
    await Promise.all([late.wait(1, new AbortController()), until('it has subscribed', () => late.has('up'))])
    await late.wait()
    late.driver.stopWaiting(late.stop.signal)
    await tick()
    await late.stats()
    fleet.listeners.unshift(late)
    await fleet.takeHints()
    await fleet.producer.enqueue('a')
    expect(await fleet.takeHints()).toEqual(['ready', 'due'])
  })

  it.each([1, 8])('lets two idle merges with %i lanes rest, and wakes them without a poll', async (lanes) => {
    const fleet = await (await newFleet().addMerge(lanes)).addMerge(lanes)
    expect(await fleet.claimsAtRest()).toBeLessThan(10)
    for (let count = 1; count <= 20; count += 1) {
      await fleet.producer.enqueue('a')
      await fleet.untilHandled(count)
    }
    expect(await fleet.claimsAtRest()).toBeLessThan(10)
  })

  it('wakes a waiter whose full claim takes it off the list, because it may have other consumers', async () => {
    const fleet = await newFleet().addListeners(4)
    await fleet.producer.enqueue('a')
    await fleet.listeners[3].wait()
    expect((await fleet.takeHints())[3]).toContain('ready')
  })

  it('wakes all waiters while a claim without a name has found the queue empty', async () => {
    const fleet = await newFleet().addListeners(4)
    await fleet.listeners[3].claim()
    await fleet.listeners[0].wait()
    await fleet.producer.enqueue('a')
    expect(await fleet.takeHints()).toEqual(['ready', 'ready', 'ready', 'ready'])
  })

  it.each([{}, { limits: { maxClaimed: 4 } }])('starts a burst on all workers, with %o', async (options) => {
    const end = gate()
    const fleet = await newFleet(options).addWorkers(4, () => end.promise)
    await fleet.producer.enqueueAll(entries(6))
    await fleet.untilHandled(4)
    end.open()
    await fleet.untilHandled(6)
    expect(fleet.handled.sort().join('')).toBe('012345')
  })

  it.each([
    ['frozen', 2, 0],
    ['frozen', 1, 20],
    ['dead', 2, 0],
    ['dead', 1, 20],
  ])('needs no poll behind %s waiters: %i of them, and a delay of %i ms', async (state, count, delayMs) => {
    const fleet = await (await newFleet().addWorkers(1)).addListeners(count)
    if (state === 'dead') for (const { subscription } of fleet.listeners) subscription.unsubscribe()
    await fleet.producer.enqueue('a', { delayMs })
    await expect.poll(() => fleet.handled).toEqual(['a'])
  })

  it.each([0, 20])(
    'needs no poll behind five workers that have no lane any more, with a delay of %i ms',
    async (delayMs) => {
      const concurrency = new BehaviorSubject(1)
      const fleet = await (await newFleet().addWorkers(1)).addWorkers(5, undefined, { concurrency })
      concurrency.next(0)
      await fleet.producer.enqueue('a', { delayMs })
      await expect.poll(() => fleet.handled).toEqual(['a'])
    },
  )

  it('wakes a worker again that has left the list for lack of a lane', async () => {
    const concurrency = new BehaviorSubject(1)
    const fleet = await (await newFleet().addListeners(1)).addWorkers(1, undefined, { concurrency })
    concurrency.next(0)
    await fleet.producer.enqueue('a')
    await until('the hint has gone on', () => fleet.listeners[0].has('ready'))
    concurrency.next(1)
    await fleet.untilHandled(1)
    await fleet.producer.enqueue('b')
    await expect.poll(() => fleet.handled).toEqual(['a', 'b'])
  })

  it('wakes all, and so forgets a frozen waiter, if that waiter has missed the end of a delay', async () => {
    const fleet = await (await newFleet().addWorkers(1)).addListeners(1)
    await fleet.producer.enqueue('a', { delayMs: 20 })
    await fleet.untilHandled(1)
    expect((await fleet.takeHints())[0]).toContain('ready')
  })
}
