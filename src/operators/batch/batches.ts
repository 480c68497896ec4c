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
import { lanesOf, type StepLanes } from '../../engine/consumer/demand.js'
import type { Scope } from '../../engine/consumer/scope.js'
import { areEnding, areExhausted, type Claimant, type ClaimThrottle } from '../../engine/consumer/throttles.js'
import type { BaseFlow } from '../../engine/flow/flow.js'
import { letsBatchesFill } from '../../engine/lanes/capacity.js'
import { RECHECK_MS } from '../../engine/lanes/recheck.js'
import { type Wait, WaitingRoom } from '../../engine/lanes/waiting-room.js'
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
  members: Wait<DeliveryHandle<T>>[]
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
  /** The members of all batches. */
  readonly #waiting: WaitingRoom<DeliveryHandle<T>>
  #hasSourceEnded = false
  /** The deliveries that wait for an async `by`. */
  readonly #unkeyed = new Set<DeliveryHandle<T>>()

  /** The consumers that feed the batches, and those of them that may not claim now. */
  readonly #claimants = new Set<Claimant>()
  readonly #blocked = new Set<Claimant>()
  #lastCall: Timer | undefined

  #fillsAhead = false
  /** A loop or an RxJS operator does not say how many lanes it has, so there each unsettled batch stands for a lane. */
  readonly #step: StepLanes | undefined
  #unsettled = 0

  #lastReleasedId: string | undefined
  /** A released message has come back. So no other consumer wants the batches that wait for a lane. */
  #keepsWaiting = false

  constructor(flow: BaseFlow<unknown>, scope: Scope, limits: BatchLimits<T>) {
    this.#limits = limits
    this.#clock = flow.clock
    this.#step = scope.demand.step
    this.#step?.onFreeLane?.(() => this.#serve())
    this.#waiting = new WaitingRoom(flow.clock, {
      waitsFor: 'batch',
      onReleased: (member) => this.#waiting.remove(member),
      onRechecked: () => this.#dropReleased(),
    })
    this.#source = flow.read(scope.throttledBy(this))
  }

  next(): Promise<Result<DeliveryHandle<T>[]>> {
    const batch = this.#results.next()
    this.#serve()
    for (const loop of this.#blocked) loop.resume()
    return batch
  }

  async return(): Promise<void> {
    await this.#source.return()
    this.#onEnd()
  }

  admit(loop: Claimant, wanted: number): number {
    const isOpen = this.#wanted > 0
    this.#claimants.add(loop)
    if (isOpen || wanted === 0) this.#blocked.delete(loop)
    else this.#blocked.add(loop)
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
    if (!this.#fillsAhead) return demand
    return this.#step ? Math.max(demand, lanesOf(this.#step)) : demand + this.#unsettled
  }

  /** Requests messages, and hands out batches as long as lanes wait for them. */
  #serve(): void {
    for (;;) {
      const room = this.#limits.size * this.#wanted - this.#waiting.size
      while (!this.#hasSourceEnded && this.#requests < room) void this.#request()
      const next = this.#results.demand > 0 ? this.#nextBatch() : undefined
      if (!next || !this.#waiting.mayStart(next.dueAt)) break
      this.#handOut(next)
    }
    if (!this.#hasSourceEnded || this.#batches.length > 0) return
    if (![...this.#unkeyed].some(({ held }) => held.isHeld)) this.#results.end()
  }

  /** If no more messages may be gathered, the oldest batch goes as it is. Otherwise a rare key would wait for ever. */
  #nextBatch(): Batch<T> | undefined {
    if (this.#requests === 0) return this.#batches[0]
    // In a prefetch, a batch would take no more members.
    const mustBeFull = this.#fillsAhead && this.#step?.needsFullBatches?.()
    return this.#batches.find(({ state }) => state === 'full' || (state === 'due' && !mustBeFull))
  }

  #handOut(batch: Batch<T>): void {
    const isFull = batch.state === 'full' || this.#requests === 0
    this.#step?.meter?.onBatch(isFull ? 1 : batch.members.length / this.#limits.size)
    this.#remove(batch)
    if (this.#keepsWaiting) for (const held of claimsOf(batch)) if (!held.isStaged) held.endWait()
    if (this.#fillsAhead && !this.#step) void this.#countUntilOver(claimsOf(batch))
    // An async function before the batch may have changed their order.
    this.#results.push(batch.members.map(({ value }) => value).sort((one, other) => one.fence - other.fence))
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
    batch.members.push(this.#waiting.add(delivery, [delivery.held], batch.dueAt))
    batch.bytes += bytes
    if (batch.members.length === size || batch.bytes >= maxBytes || delivery.passage.failure) batch.state = 'full'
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

  #dropReleased(): void {
    for (const batch of [...this.#batches]) {
      batch.members = batch.members.filter(({ hasEnded }) => !hasEnded)
      if (batch.members.length === 0) this.#remove(batch)
    }
    this.#serve()
  }

  #remove(batch: Batch<T>): void {
    batch.timer.stop()
    this.#batches.splice(this.#batches.indexOf(batch), 1)
    for (const member of batch.members) this.#waiting.remove(member)
  }

  /** Keeps only batches with members that can still be handled. A stop has released the others. */
  #onEnd(): void {
    this.#hasSourceEnded = true
    this.#lastCall?.stop()
    for (const batch of [...this.#batches]) {
      makeDue(batch)
      if (!claimsOf(batch).some(({ isHeld }) => isHeld)) this.#remove(batch)
    }
    this.#serve()
  }
}

function claimsOf<T>({ members }: Batch<T>): HeldClaim[] {
  return members.map(({ value }) => value.held)
}

function makeDue<T>(batch: Batch<T>): void {
  if (batch.state === 'filling') batch.state = 'due'
}
