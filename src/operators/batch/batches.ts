/**
 * Gathers deliveries into batches. Until a handler gets a batch, its members count as unseen.
 *
 * For each batch that a lane waits for, it gathers as many messages as one batch may have, whatever their keys. While no lane
 * waits, its throttle is closed, and nothing is claimed. Behind a stage or a `rateLimit`, the next batch of a busy lane fills too.
 * Otherwise that step would stand still while the handler works.
 */
import type { Clock, Timer } from '../../contract/clock.js'
import { Channel } from '../../engine/async/channel.js'
import type { Reader, Result } from '../../engine/async/reader.js'
import { assertDelivery, type DeliveryHandle } from '../../engine/claims/delivery.js'
import type { HeldClaim } from '../../engine/claims/held-claim.js'
import { releaseNewestFirst } from '../../engine/consumer/inbox.js'
import type { Scope } from '../../engine/consumer/scope.js'
import { areEnding, areExhausted, type Claimant, type ClaimThrottle } from '../../engine/consumer/throttles.js'
import type { BaseFlow } from '../../engine/flow/flow.js'
import { Capacity, letsBatchesFill } from '../../engine/lanes/capacity.js'
import { RECHECK_MS, Recheck } from '../../engine/lanes/recheck.js'
import type { Meter } from '../../engine/reporting/meter.js'
import { describe, type Measures, type Member } from './members.js'

export interface BatchLimits<T> extends Measures<T> {
  readonly size: number
  readonly withinMs: number
  readonly bytes: number
  readonly waitsWhenHeldBack: boolean
}

/** The deliveries of one key. */
interface Batch<T> {
  readonly key: unknown
  members: DeliveryHandle<T>[]
  bytes: number
  /** `'due'`: it goes to the next free lane, and takes members until then. `'full'`: nothing more fits in. */
  state: 'filling' | 'due' | 'full'
  readonly dueAt: number
  timer: Timer
}

export class Batches<T> implements Reader<DeliveryHandle<T>[]>, ClaimThrottle {
  readonly #limits: BatchLimits<T>
  readonly #clock: Clock
  readonly #source: Reader<unknown>
  readonly #results = new Channel<DeliveryHandle<T>[]>()
  /** In the order of their first members. */
  readonly #batches: Batch<T>[] = []
  /** How many calls of `next()` wait for a delivery. */
  #requests = 0
  /** How many deliveries all batches have together. */
  #gathered = 0
  #hasSourceEnded = false
  /** The deliveries that wait for an async `by`. */
  readonly #unkeyed = new Set<DeliveryHandle<T>>()

  /** The consumers that feed the batches, and those of them that may not claim now. */
  readonly #claimants = new Set<Claimant>()
  readonly #waiting = new Set<Claimant>()
  #lastCall: Timer | undefined

  #fillsAhead = false
  /** How many lanes the next step has. A loop or an operator of RxJS does not say, so there each unsettled batch stands for a lane. */
  readonly #lanes: number | { readonly value: number } | undefined
  #unsettled = 0
  /** Only a step with a `prefetch` or a changing concurrency has one. */
  readonly #capacity: Capacity | undefined
  readonly #meter: Meter | undefined

  readonly #recheck: Recheck
  #lastReleasedId: string | undefined
  /** A released message has come back. So no other consumer wants the batches that wait for a lane. */
  #keepsWaiting = false

  constructor(flow: BaseFlow<unknown>, scope: Scope, limits: BatchLimits<T>) {
    this.#limits = limits
    this.#clock = flow.clock
    this.#lanes = scope.demand.step?.concurrency
    this.#meter = scope.demand.step?.meter
    this.#capacity = scope.demand.throttles.find((throttle) => throttle instanceof Capacity)
    if (this.#capacity) this.#capacity.onFreeLane = () => this.#serve()
    this.#recheck = new Recheck(flow.clock, {
      claims: () => this.#batches.flatMap(claimsOf),
      onAnswer: (refused) => this.#releaseRefused(refused),
    })
    this.#source = flow.read(scope.throttledBy(this))
  }

  next(): Promise<Result<DeliveryHandle<T>[]>> {
    const batch = this.#results.next()
    this.#serve()
    for (const loop of this.#waiting) loop.resume()
    return batch
  }

  async return(): Promise<void> {
    await this.#source.return()
    this.#onEnd()
  }

  admit(loop: Claimant, wanted: number): number {
    const isOpen = this.#wanted > 0
    this.#claimants.add(loop)
    if (isOpen || wanted === 0) this.#waiting.delete(loop)
    else this.#waiting.add(loop)
    return isOpen ? wanted : 0
  }

  /** Lets the batches go if no more messages can come before. Waits a moment for those that are on their way here. */
  onExhausted(): void {
    if (this.#lastCall || !this.#mustGo) return
    this.#lastCall = this.#clock.after(0, () => {
      this.#lastCall = undefined
      if (!this.#mustGo) return
      for (const batch of this.#batches) makeDue(batch)
      this.#serve()
    })
  }

  get #mustGo(): boolean {
    return this.#limits.waitsWhenHeldBack ? areEnding(this.#claimants) : areExhausted(this.#claimants)
  }

  /** For how many batches it gathers messages. */
  get #wanted(): number {
    const { demand } = this.#results
    const lanes = this.#lanes
    if (!this.#fillsAhead) return demand
    if (lanes === undefined) return demand + this.#unsettled
    return Math.max(demand, typeof lanes === 'number' ? lanes : lanes.value)
  }

  /** Requests messages, and hands out batches as long as lanes wait for them. */
  #serve(): void {
    for (;;) {
      const room = this.#limits.size * this.#wanted - this.#gathered
      while (!this.#hasSourceEnded && this.#requests < room) void this.#request()
      const next = this.#results.demand > 0 ? this.#nextBatch() : undefined
      if (!next || !this.#recheck.allows(next.dueAt)) break
      this.#handOut(next)
    }
    if (!this.#hasSourceEnded || this.#batches.length > 0) return
    if (![...this.#unkeyed].some(({ held }) => held.isHeld)) this.#results.end()
  }

  /** If no more messages may be gathered, the oldest batch goes as it is. Otherwise a rare key would wait for ever. */
  #nextBatch(): Batch<T> | undefined {
    if (this.#requests === 0) return this.#batches[0]
    // In a prefetch, a batch would take no more members.
    const mustBeFull = this.#capacity?.letsBatchesFill && this.#fillsAhead && !this.#capacity.hasFreeLane
    return this.#batches.find(({ state }) => state === 'full' || (state === 'due' && !mustBeFull))
  }

  #handOut(batch: Batch<T>): void {
    this.#meter?.onBatch(batch.state === 'full' || this.#requests === 0 ? 1 : batch.members.length / this.#limits.size)
    this.#remove(batch)
    if (this.#keepsWaiting) for (const held of claimsOf(batch)) if (!held.isStaged) held.endWait()
    if (this.#fillsAhead && this.#lanes === undefined) void this.#countUntilOver(claimsOf(batch))
    // An async function before the batch may have changed their order.
    this.#results.push(batch.members.sort((one, other) => one.fence - other.fence))
  }

  async #countUntilOver(claims: readonly HeldClaim[]): Promise<void> {
    this.#unsettled += 1
    for (const held of claims) if (!held.isOver) await held.whenOver()
    this.#unsettled -= 1
  }

  async #request(): Promise<void> {
    this.#requests += 1
    try {
      const { done, value } = await this.#source.next()
      if (!done) assertDelivery(value, 'batch')
      const described = done ? undefined : this.#describe(value as DeliveryHandle<T>)
      const member = described instanceof Promise ? await described : described
      this.#requests -= 1
      if (member) this.#add(member)
      if (done || this.#hasSourceEnded) this.#onEnd()
      this.#serve()
    } catch (error) {
      this.#hasSourceEnded = true
      this.#results.end({ error })
    }
  }

  #describe(delivery: DeliveryHandle<T>): Member<T> | Promise<Member<T>> {
    const member = describe(delivery, this.#limits)
    if (!(member instanceof Promise)) return member
    this.#unkeyed.add(delivery)
    return member.finally(() => this.#unkeyed.delete(delivery))
  }

  #add({ key, delivery, bytes }: Member<T>): void {
    const { size, bytes: maxBytes } = this.#limits
    this.#fillsAhead ||= letsBatchesFill(delivery)
    this.#keepsWaiting ||= delivery.id === this.#lastReleasedId
    let batch = this.#batches.find((each) => each.key === key && each.state !== 'full')
    if (batch && batch.bytes + bytes > maxBytes) {
      batch.state = 'full'
      batch = undefined
    }
    batch ??= this.#begin(key)
    batch.members.push(delivery)
    batch.bytes += bytes
    if (batch.members.length === size || batch.bytes >= maxBytes || delivery.passage.failure) batch.state = 'full'
    this.#gathered += 1
    this.#recheck.onWait(delivery.held)
    this.onExhausted()
  }

  #begin(key: unknown): Batch<T> {
    const { withinMs } = this.#limits
    const onTime = (): void => {
      makeDue(batch)
      batch.timer = this.#clock.after(RECHECK_MS, () => this.#onNoLane(batch))
      this.#serve()
    }
    const timer = this.#clock.after(withinMs, onTime)
    const batch: Batch<T> = { key, members: [], bytes: 0, state: 'filling', dueAt: this.#clock.now() + withinMs, timer }
    this.#batches.push(batch)
    return batch
  }

  /** The messages go back, so that other consumers can take them. A message that a stage has begun stays. */
  #onNoLane(batch: Batch<T>): void {
    const claims = claimsOf(batch)
    if (claims.some(({ stagesPassed }) => stagesPassed > 0)) return
    for (const held of claims) {
      if (this.#keepsWaiting) held.beginWait(() => true)
      else held.release()
    }
    if (this.#keepsWaiting) return
    this.#lastReleasedId = claims[0]?.claim.id
    this.#remove(batch)
  }

  #releaseRefused(refused: ReadonlySet<HeldClaim>): void {
    for (const batch of [...this.#batches]) {
      const kept = batch.members.filter(({ held }) => !refused.has(held))
      this.#gathered -= batch.members.length - kept.length
      batch.members = kept
      if (kept.length === 0) this.#remove(batch)
    }
    releaseNewestFirst([...refused])
    this.#serve()
  }

  #remove(batch: Batch<T>): void {
    batch.timer.stop()
    this.#batches.splice(this.#batches.indexOf(batch), 1)
    this.#gathered -= batch.members.length
  }

  /** Keeps only batches with members that can still be handled. A stop has released the others. */
  #onEnd(): void {
    this.#hasSourceEnded = true
    this.#lastCall?.stop()
    for (const batch of [...this.#batches]) {
      makeDue(batch)
      if (!batch.members.some(({ held }) => held.isHeld)) this.#remove(batch)
    }
    this.#serve()
  }
}

function claimsOf<T>({ members }: Batch<T>): HeldClaim[] {
  return members.map(({ held }) => held)
}

function makeDue<T>(batch: Batch<T>): void {
  if (batch.state === 'filling') batch.state = 'due'
}
