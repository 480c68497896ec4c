/**
 * The failure policy `outlastOutages`: it decides which failures cost no attempt, and which calls need not be made.
 *
 * It holds no message and no timer, and keeps next to no state until a call fails. Each worker judges by its own calls.
 *
 *   symptoms.ts      reads from an error whether a service may be down
 *   step-health.ts   the services of one step. service.ts tells a bad message from an outage
 *   rules.ts         says where work waits, and patience.ts carries that out for one lane
 *   announce.ts      tells the process, the report and the store who waits
 */
import { callSync } from '../../../contract/arguments.js'
import type { OutlastOutagesOptions } from '../../../contract/outage.js'
import type { AnyDelivery, Deliveries } from '../../claims/delivery.js'
import type { Decision, OutagePolicy } from '../../claims/failure.js'
import type { StoreClaim } from '../../claims/store-claim.js'
import { Announcer } from './announce.js'
import { GiveWay } from './give-way.js'
import { Overtakers } from './overtakers.js'
import { delayAlone, isFresh } from './rules.js'
import { MAX_PROBE_WAIT_MS, type Service, waitMsAfter } from './service.js'
import { type CallingStep, remember, StepHealth } from './step-health.js'
import { type Symptom, symptomOf } from './symptoms.js'

/** Only another worker may have seen the end of an outage. So a step forgets its failures after so long without one. */
const FORGET_MS = 3_600_000
/** Spreads the returns of messages that have failed together. */
const JITTER = 0.2

/** Stands for the body of a loop, and for the generator of `through`. */
export const NO_STEP: CallingStep = { name: undefined, stage: undefined }

export class Troubles extends StepHealth {
  readonly giveWay: GiveWay
  readonly announcer = new Announcer(this.step)

  constructor(step: CallingStep, nameOf: (root: StoreClaim) => string | undefined) {
    super(step)
    this.giveWay = new GiveWay((of) => this.serviceOf(typeof of === 'string' ? of : nameOf(of)))
  }
}

/** The service that a delivery waits for, and when it may be called. */
export interface Hold {
  readonly troubles: Troubles
  readonly service: Service
  readonly until: number
}

/** What one consumer knows. */
class Knowledge {
  readonly steps = new Map<CallingStep, Troubles>()
  /** By id: until when a delivery was told to wait. */
  readonly waits = new Map<string, { readonly until: number; readonly deliveryCount: number }>()
}

export class Outages implements OutagePolicy {
  readonly #consumers = new WeakMap<object, Knowledge>()
  readonly #overtakers = new Overtakers()
  readonly #singledOut = new WeakSet<object>()
  readonly #holds = new WeakMap<object, Hold>()
  /** The lanes of each service that keep paid work, and make its probes. */
  readonly probers = new WeakMap<Service, Set<object>>()

  constructor(readonly options: OutlastOutagesOptions) {}

  /** A call for this consumer has failed lately. Otherwise nothing needs to be asked or noted. */
  isTroubled({ root }: AnyDelivery): boolean {
    return this.#consumers.has(root.workload)
  }

  symptomOf({ held }: AnyDelivery, error: unknown): Symptom | undefined {
    const { when } = this.options
    try {
      return symptomOf(error) ?? (when && callSync('outlastOutages.when', when, error) ? 'unclear' : undefined)
    } catch (cause) {
      return void held.reporter.onError(cause)
    }
  }

  /** The name of the service that a message needs. If `by` throws, its key stands in. */
  nameOf({ claim: { key, headers = {} }, payload, reporter }: StoreClaim): string | undefined {
    const { by } = this.options
    try {
      return by ? callSync('outlastOutages.by', by, { key, headers, payload })?.toString() : key
    } catch (cause) {
      reporter.onError(cause)
      return key
    }
  }

  /** Groups a batch by its services. The members that were tried longest ago come first, so that no bad one makes each probe. */
  byService(members: Deliveries, step: CallingStep): Deliveries[] {
    const failedAt = (member: AnyDelivery): number => this.#find(member.root, step)?.suspectOf(member)?.failedAt ?? -1
    const groups = new Map<string | undefined, AnyDelivery[]>()
    for (const member of members.toSorted((one, other) => failedAt(one) - failedAt(other))) {
      const name = this.nameOf(member.root)
      if (!groups.get(name)?.push(member)) groups.set(name, [member])
    }
    return [...groups.values()]
  }

  excuse(delivery: AnyDelivery, error: unknown, step: CallingStep = NO_STEP): Decision | undefined {
    const { held, root } = delivery
    const symptom = held.isHeld && this.symptomOf(delivery, error)
    if (!symptom) return undefined
    const [troubles, name] = [this.#troublesOf(root, step), this.nameOf(root)]
    const isFirst = troubles.suspectOf(delivery) === undefined
    if (isFirst) troubles.giveWay.onFirstFailure(troubles.serviceOf(name)?.failingSince === undefined)
    const wasOvertaken = this.#overtakers.haveOvertaken(held, step)
    if (troubles.onFailure(delivery, { name, symptom, error, wasOvertaken })) return void this.#singledOut.add(held)
    const service = troubles.serviceOf(name) as Service
    const since = this.sinceOf(delivery, troubles, service)
    if (this.#isOverdue(root, since)) return undefined
    const { clock } = held.queue
    const now = clock.now()
    const ownMs = waitMsAfter(now - (troubles.suspectOf(delivery)?.since ?? now)) * (1 - JITTER * clock.random())
    const hold = {
      troubles,
      service,
      until: Math.max(service.isDown ? now : now + ownMs, troubles.closedUntil(service)),
    }
    this.#holds.set(held, hold)
    troubles.announcer.onWait(delivery, service, { since, until: hold.until })
    return { kind: 'requeue', delayMs: this.onLeaving(delivery, hold, hold.until - now), isExcused: true }
  }

  hasSingledOut(held: object): boolean {
    return this.#singledOut.has(held)
  }

  /** A call has returned. The function may have failed the message by hand. */
  onReturned(delivery: AnyDelivery, step: CallingStep): void {
    const { held, root } = delivery
    if (held.abortReason || (held.endedAs ?? 'acked') !== 'acked') return
    this.#overtakers.onSuccess(held, step)
    const troubles = this.#find(root, step)
    if (!troubles) return
    const name = this.nameOf(root)
    troubles.onSuccess(delivery, name)
    troubles.announcer.onSuccess(troubles.serviceOf(name))
  }

  /**
   * Call this before each call. Returns a hold if the step's service is closed. It also holds a fresh message back for the service of a
   * later step, so that no stage is paid in vain.
   */
  holdOf(delivery: AnyDelivery, step: CallingStep): Hold | undefined {
    const { held, root } = delivery
    const known = this.#consumers.get(root.workload)
    if (!known || !held.isHeld) return undefined
    const name = this.nameOf(root)
    const isCalledEarly = this.#takeEarlyReturn(known, root)
    const ahead = [...known.steps.keys()].filter(
      (each) => each === step || (isFresh(delivery) && !each.site?.isInBranch),
    )
    for (const troubles of ahead.flatMap((each) => this.#find(root, each) ?? [])) {
      if (isCalledEarly) troubles.open(name)
      const hold = !isCalledEarly && this.#holdAt(delivery, troubles, name, troubles.step !== step)
      if (hold) return hold
    }
    known.steps.get(step)?.onCall(delivery)
    return undefined
  }

  /** The hold of a delivery whose failure was just excused. */
  holdAfter({ held }: AnyDelivery): Hold {
    return this.#holds.get(held) as Hold
  }

  /** Returns the delay of a message that waits alone, for a probe in `ms`. */
  onLeaving(delivery: AnyDelivery, { service }: Hold, ms: number): number {
    const now = delivery.held.queue.clock.now()
    const isSurelyDown = service.isDown && service.symptom === 'down'
    const delayMs = delayAlone(delivery, ms, isSurelyDown ? 1 : service.onReturn(delivery.id, now))
    this.noteWait(delivery.root, now + delayMs)
    return delayMs
  }

  noteWait({ workload, claim: { id, deliveryCount } }: StoreClaim, until: number): void {
    const waits = this.#consumers.get(workload)?.waits
    if (waits) remember(waits, id, { until, deliveryCount })
  }

  /** Since when the delivery or its service fails. */
  sinceOf(delivery: AnyDelivery, troubles: Troubles, { failingSince }: Service): number {
    const now = delivery.held.queue.clock.now()
    return Math.min(troubles.suspectOf(delivery)?.since ?? now, failingSince ?? now)
  }

  #holdAt(delivery: AnyDelivery, troubles: Troubles, name: string | undefined, isUpstream: boolean): Hold | undefined {
    const service = troubles.serviceOf(name)
    if (!service) return undefined
    const now = delivery.held.queue.clock.now()
    // Only a call can tell a good message from a run of bad ones. So after unclear errors, each message gets its first call.
    const wasTried = troubles.suspectOf(delivery, isUpstream) || (isFresh(delivery) && returnsOf(delivery.root) > 1)
    if (service.symptom === 'unclear' && !wasTried) return undefined
    const hasProber = isUpstream && service.isDown && Boolean(this.probers.get(service)?.size)
    const closedUntil = troubles.closedUntil(service)
    const until = closedUntil <= now && hasProber ? now + waitMsAfter(0) : closedUntil
    const since = this.sinceOf(delivery, troubles, service)
    if (until <= now || this.#isOverdue(delivery.root, since)) return undefined
    troubles.announcer.onWait(delivery, service, { since, until })
    return { troubles, service, until }
  }

  /** A message that comes again before its time was sent by `resume()` or `retry()`. The operator wants a probe now. */
  #takeEarlyReturn({ waits }: Knowledge, { claim, queue }: StoreClaim): boolean {
    const wait = waits.get(claim.id)
    if (!wait || wait.deliveryCount >= claim.deliveryCount) return false
    waits.delete(claim.id)
    return queue.clock.now() + waitMsAfter(0) < wait.until
  }

  /** A restart forgets `since`. But the store counts the returns of a message, and each of them has followed a wait. */
  #isOverdue(root: StoreClaim, since: number): boolean {
    const { claim, queue } = root
    const { maxMs = 86_400_000 } = this.options
    const now = queue.clock.now()
    const returns = returnsOf(root)
    const returnsMs = (1 - JITTER) * returns * Math.min(returns * waitMsAfter(0), MAX_PROBE_WAIT_MS)
    // Some brokers give no times.
    return !(now - claim.enqueuedAt < maxMs) && Math.max(now - since, returnsMs) >= maxMs
  }

  #find({ workload, queue }: StoreClaim, step: CallingStep): Troubles | undefined {
    const steps = this.#consumers.get(workload)?.steps
    const troubles = steps?.get(step)
    if (!steps || !troubles || queue.clock.now() - troubles.all.failedAt < FORGET_MS) return troubles
    steps.delete(step)
    if (steps.size === 0) this.#consumers.delete(workload)
    return undefined
  }

  #troublesOf(root: StoreClaim, step: CallingStep): Troubles {
    const troubles = this.#find(root, step) ?? new Troubles(step, (other) => this.nameOf(other))
    const known = this.#consumers.get(root.workload) ?? new Knowledge()
    this.#consumers.set(root.workload, known)
    known.steps.set(step, troubles)
    return troubles
  }
}

/** How often the message has gone back without costing an attempt, in any process. */
function returnsOf({ claim }: StoreClaim): number {
  return claim.deliveryCount - claim.attempt
}

export function outagesOf(delivery: AnyDelivery | undefined): Outages | undefined {
  return delivery?.policies.outages as Outages | undefined
}
