/**
 * One subscription of `oneAtATime`. Each key has a line, and only the first of a line goes on.
 *
 *     requested ──▶ waiting ──it is first──▶ in the handover, then at work ──its claim is over──▶ out of the line
 *                      └──a message before it was released──▶ going back ──its claim is over──▶ out of the line
 *
 * Like a router, it has a throttle before it and a handover behind it. It is no stage, so the waiting messages count as not begun.
 */

import { callSync } from '../../contract/arguments.js'
import { Alarm, type Clock } from '../../contract/clock.js'
import type { Delivery } from '../../contract/delivery.js'
import { describeValue, PipelineError } from '../../contract/errors.js'
import { type Reader, stopAndRelease } from '../../engine/async/reader.js'
import { assertDelivery, type DeliveryHandle } from '../../engine/claims/delivery.js'
import type { HeldClaim } from '../../engine/claims/held-claim.js'
import type { Scope } from '../../engine/consumer/scope.js'
import type { BaseFlow } from '../../engine/flow/flow.js'
import { canAffordCrash } from '../../engine/lanes/prefetch.js'
import { type Wait, WaitingRoom } from '../../engine/lanes/waiting-room.js'
import type { Meter, Subject } from '../../engine/reporting/meter.js'
import { type Feeder, Handover } from '../../engine/stages/handover.js'
import { Upstream } from '../../engine/stages/upstream.js'
import { comparable } from './key.js'
import { OpenClaims } from './open-claims.js'

/** If no delivery has gone on for so long while others wait, a batch goes as it is. They probably wait for its members. */
const QUIET_MS = 20

interface Place {
  readonly held: HeldClaim
  wait?: Wait<unknown>
  /** Lets the delivery go on, if it still waits. */
  readonly onFirst: () => void
}

/** All subscriptions of one operator share it. */
export interface KeyPlan<T> {
  readonly by: (delivery: Delivery<T>) => unknown
  readonly lookAhead: number
  readonly subject: Subject
  /** Has only the keys of claims that have not ended. */
  readonly lines: Map<unknown, Place[]>
}

export class KeyedWaits<T> implements Feeder {
  readonly handover: Handover
  readonly source: Reader<unknown>
  readonly #plan: KeyPlan<T>
  readonly #upstream: Upstream
  readonly #meter: Meter | undefined
  readonly #waiting: WaitingRoom<unknown>
  /** The waiting claims that cannot afford a crash. */
  readonly #atRisk = new Set<HeldClaim>()
  /** The claims that follow a released one, until the store has them. No later message may overtake them. */
  readonly #goingBack = new Set<HeldClaim>()
  readonly #openClaims = new OpenClaims()
  readonly #clock: Clock
  readonly #alarm: Alarm
  #passedAt = Number.NEGATIVE_INFINITY
  #requests = 0
  #state: 'open' | 'source-ended' | 'ended' = 'open'

  constructor(plan: KeyPlan<T>, flow: BaseFlow<unknown>, scope: Scope) {
    this.#plan = plan
    this.#clock = flow.clock
    this.#alarm = new Alarm(flow.clock, () => this.onChange())
    this.#waiting = new WaitingRoom(flow.clock, { waitsFor: 'limit' })
    const demand = { stage: 'oneAtATime', lanes: 1, step: scope.demand.step, wantsOrder: true }
    this.#upstream = new Upstream(scope, demand, () => {
      this.#waiting.releaseIfStopping()
      this.onChange()
    })
    this.handover = new Handover(flow.clock, this.#upstream.throttlesBehind, this)
    this.#meter = scope.addMeter(plan.subject)
    this.source = flow.read(this.#upstream.scope.with({ meter: this.#meter }).throttledBy(this.#openClaims))
  }

  onChange(): void {
    const lookAhead = this.#atRisk.size > 0 ? 0 : this.#plan.lookAhead
    const { room } = this.handover
    const wanted = this.#goingBack.size > 0 ? 0 : room - Math.max(0, this.#waiting.size - lookAhead)
    while (this.#state === 'open' && this.#requests < wanted) void this.#request()
    const isFull = room > 0 && wanted <= 0 && this.#requests === 0
    this.#meter?.enter(room > 0 && this.#waiting.size > 0 ? 'limited' : undefined)
    if (this.#isQuiet() || isFull || this.#upstream.isExhausted) this.handover.onExhausted(this.#upstream)
    if (this.#state !== 'source-ended' || this.#requests + this.#waiting.size > 0) return
    this.#state = 'ended'
    this.handover.complete()
  }

  async return(end?: { readonly error: unknown }): Promise<void> {
    this.#state = 'ended'
    this.#upstream.stop()
    await stopAndRelease(this.source, () => {
      this.#waiting.release()
      this.handover.abort(end)
    })
  }

  /** Sets the alarm if time will change the answer. */
  #isQuiet(): boolean {
    if (this.#waiting.size === 0) {
      this.#alarm.stop()
      return false
    }
    const quietAt = this.#passedAt + QUIET_MS
    if (quietAt <= this.#clock.now()) return true
    this.#alarm.setTo(quietAt)
    return false
  }

  async #request(): Promise<void> {
    this.#requests += 1
    try {
      const { done, value } = await this.source.next()
      if (!done) this.#accept(value)
      else if (this.#state === 'open') this.#state = 'source-ended'
      this.#requests -= 1
      this.onChange()
    } catch (error) {
      await this.return({ error })
    }
  }

  #accept(value: unknown): void {
    assertDelivery(value, 'oneAtATime')
    const delivery = value as DeliveryHandle<T>
    if (this.#state === 'ended') return delivery.held.release()
    this.#upstream.releaseIfPaused(delivery.held)
    let key: unknown
    try {
      key = delivery.passage.failure ? undefined : this.#keyOf(delivery)
    } catch (error) {
      return this.#passOn(delivery.with(delivery.payload, { failure: { error } }))
    }
    if (key === undefined) this.#passOn(delivery)
    else this.#joinLine(key, delivery)
  }

  #keyOf(delivery: DeliveryHandle<T>): unknown {
    const key = comparable(callSync('oneAtATime.by', this.#plan.by, delivery)) ?? undefined
    if (key === undefined || typeof key === 'string' || typeof key === 'number') return key
    throw new PipelineError(
      `the function by of oneAtATime() must return a string, a number or undefined, but has returned ${describeValue(key)}`,
    )
  }

  #joinLine(key: unknown, delivery: DeliveryHandle<T>): void {
    const { held } = delivery
    const { lines } = this.#plan
    const line = lines.get(key) ?? []
    // The same operator stands twice in a pipeline. The delivery would wait for itself.
    if (line[0] && isWithin(held, line[0].held)) return this.#passOn(delivery)
    const onFirst = (): void => {
      if (this.#endWait(place)) this.#passOn(delivery)
      this.onChange()
    }
    const place: Place = { held, onFirst }
    lines.set(key, line)
    line.push(place)
    void held.whenDone().then(() => this.#onDone(held, () => this.#leaveLine(key, line, place)))
    if (line.length === 1) return this.#passOn(delivery)
    place.wait = this.#waiting.add(delivery, [held])
    if (!held.parent && !canAffordCrash(held)) this.#atRisk.add(held)
    if (this.#goingBack.size > 0 && line.some((other) => this.#goingBack.has(other.held))) this.#sendBack([place])
  }

  /** A released message keeps its place while a claim is on its way. That claim may bring a later message, which must go back too. */
  #onDone(held: HeldClaim, leaveLine: () => void): void {
    const mayBeOvertaken = held.endedAs === 'released' && !held.parent && !held.queue.backend.features.longPolls
    const answering = mayBeOvertaken ? this.#openClaims.whenAnswered() : undefined
    if (answering === undefined) return leaveLine()
    this.#goingBack.add(held)
    void answering.then(() => this.#clock.yieldToEventLoop()).then(leaveLine)
  }

  #leaveLine(key: unknown, line: Place[], place: Place): void {
    const { held } = place
    const at = line.indexOf(place)
    line.splice(at, 1)
    this.#endWait(place)
    this.#goingBack.delete(held)
    if (held.endedAs === 'released' && !held.parent) this.#sendBack(line.slice(at))
    if (line.length === 0) this.#plan.lines.delete(key)
    else if (at === 0) line[0]?.onFirst()
    this.onChange()
  }

  /** Releases only its own messages, because those of another subscription have no order with them. */
  #sendBack(places: readonly Place[]): void {
    for (const { held, wait } of places.toReversed()) {
      if (held.wouldRepeatParts || !wait || wait.hasEnded) continue
      this.#goingBack.add(held)
      held.release()
    }
  }

  #passOn(delivery: DeliveryHandle<unknown>): void {
    this.#meter?.onFinished(1)
    this.#passedAt = this.#clock.now()
    void this.handover.put(delivery)
  }

  #endWait({ held, wait }: Place): boolean {
    this.#atRisk.delete(held)
    return wait !== undefined && this.#waiting.remove(wait)
  }
}

function isWithin(held: HeldClaim | undefined, whole: HeldClaim): boolean {
  return held !== undefined && (held === whole || isWithin(held.parent, whole))
}
