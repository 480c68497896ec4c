/**
 * Tells the user that an operator is waiting out an outage of a service, since when, and because of which error. It
 * emits a warning in this process, updates the pipeline's performance report, and writes to the waiting message's log,
 * where other processes can see it.
 *
 * A message's log keeps only a few lines. So the more often a message is redelivered, the less often it gets a line. A
 * message that waits inside the worker gets one line at the start of its wait, and another at the end.
 */

import { RecentMap } from '../../async/recent-map.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import { keyOf } from '../../claim/place.ts'
import type { StoreClaim } from '../../claim/store-claim.ts'
import type { AnyDelivery } from '../../delivery/delivery.ts'
import type { Extent } from '../../observe/causes/failures.ts'
import { type Outcomes, shortError } from '../../observe/outcomes.ts'
import { WARN_EVERY_MS } from '../../observe/warnings.ts'
import { OUTAGE_END_LINE, outageLine } from '../../store/stored-wait.ts'
import { looksLikeBug } from '../symptoms/stored-errors.ts'
import type { CallingStep } from './outages.ts'
import { returnsOf } from './overdue.ts'
import { type Service, STREAK } from './service.ts'
import { MAX_PROBE_WAIT_MS } from './waits.ts'

/** A failure that has lasted less than this is not reported, unless the service already counts as down. */
const QUIET_MS = 3_000

export class Announcer {
  readonly step: CallingStep
  /** The combined health of all services that this operator calls. */
  readonly worker: Service
  /** For each message id, the attempt and the error that were last written to its log. */
  readonly #logged = new RecentMap<string, string>()
  /**
   * The messages whose log says that they wait for an outage. If a message was split into rows, the set holds its
   * waiting rows.
   */
  readonly #waiting = new WeakMap<StoreClaim, Set<HeldClaim>>()
  readonly #named = new RecentMap<string, true>()
  readonly #warnedAt: Record<Extent, number> = { partial: Number.NEGATIVE_INFINITY, total: Number.NEGATIVE_INFINITY }
  #outcomes: Outcomes | undefined

  constructor(step: CallingStep, worker: Service) {
    this.step = step
    this.worker = worker
  }

  onWait(delivery: AnyDelivery, service: Service, { since, until }: Record<'since' | 'until', number>): void {
    const { id, key, held } = delivery
    const ms = held.queue.clock.now() - since
    if (!this.#isNews(service, ms)) return
    const [step, error] = [this.#name, service.error]
    this.#outcomes = this.step.outcomes ?? held.reporter.outcomes
    this.#outcomes?.onOutage(service, { step, since, error, id, ...keyOf(held) }, until)
    if (this.#logged.get(id) !== `${held.claim.attempt} ${error}` && isLineDue(delivery.root))
      this.#log(delivery, service, ms)
    const extent = since >= (this.worker.failingSince ?? Number.POSITIVE_INFINITY) ? 'total' : 'partial'
    if (!this.#takeWarning(delivery, error, extent)) return
    const seemsDown = service.isDown || !service.mayBeUp
    const isOfKey = key !== undefined && extent === 'partial' && !this.worker.isDown
    held.reporter.warn('outage', {
      id,
      ...keyOf(held),
      step,
      extent,
      ms,
      reason: error,
      seemsDown,
      isOfKey,
      isBug: looksLikeBug(error),
    })
  }

  onStay(delivery: AnyDelivery, service: Service, since: number): void {
    const { held, root } = delivery
    const ms = held.queue.clock.now() - since
    if (!this.#waiting.has(root) && this.#isNews(service, ms)) this.#log(delivery, service, ms)
    this.#waiting.get(root)?.add(held)
  }

  /**
   * Call it before the user's function is called. If an outage is going on, notes it in a new message's log. If all
   * calls hang in that outage, the message would otherwise look like a stuck handler until its timeout.
   */
  onCall(delivery: AnyDelivery): void {
    const { worker } = this
    const isCurrent = worker.isDown && delivery.held.queue.clock.now() - worker.failedAt < MAX_PROBE_WAIT_MS
    if (isCurrent && returnsOf(delivery.root) === 0 && !this.#logged.has(delivery.id))
      this.#log(delivery, worker, worker.failingMs)
  }

  onSuccess({ id, held, root, renewals }: AnyDelivery, service: Service | undefined): void {
    if (service) this.#outcomes?.onOutageEnded(service)
    const waiting = this.#waiting.get(root)
    if (!waiting || [...waiting].some((other) => other !== held && other.isHeld && other.step === this.step)) return
    this.#waiting.delete(root)
    this.#logged.delete(id)
    renewals.log(root, OUTAGE_END_LINE)
  }

  #isNews({ isDown }: Service, ms: number): boolean {
    return isDown || this.worker.isDown || ms >= QUIET_MS
  }

  get #name(): string {
    return this.step.name ?? this.step.stage ?? this.step.site?.operator ?? 'handler'
  }

  /**
   * Returns whether to warn now. An operator warns at most once a minute about outages that affect only some messages,
   * and separately about outages that affect all, so that one failing key cannot hide a total outage. A message or key
   * that was already named in a warning waits longer, so that others get named too.
   */
  #takeWarning({ id, key, held }: AnyDelivery, error: string, extent: Extent): boolean {
    const now = held.queue.clock.now()
    const silentMs = now - this.#warnedAt[extent]
    if (silentMs < WARN_EVERY_MS) return false
    const subject = extent === 'partial' && key !== undefined ? `${key}\n${shortError(error)}` : id
    if (this.#named.has(subject) && silentMs < STREAK * WARN_EVERY_MS) return false
    this.#warnedAt[extent] = now
    this.#named.set(subject, true)
    return true
  }

  #log({ id, held, root, renewals }: AnyDelivery, { error }: Service, ms: number): void {
    if (!held.queue.backend.features.history) return
    this.#logged.set(id, `${held.claim.attempt} ${error}`)
    this.#waiting.set(root, (this.#waiting.get(root) ?? new Set<HeldClaim>()).add(held))
    renewals.log(root, outageLine({ step: this.#name, ms, error }))
  }
}

/**
 * Whether to write the outage to the message's log in this delivery. After the first few redeliveries, only the 8th,
 * 16th, 32nd and so on get a line. Otherwise each worker would add a line, and push the lines of user code out of the
 * log.
 */
function isLineDue(root: StoreClaim): boolean {
  return !root.claim.outage || returnsOf(root) < STREAK || Number.isInteger(Math.log2(returnsOf(root)))
}
