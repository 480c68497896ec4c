/**
 * Says which step waits, since when and for what: to the process by a warning, to the report, and to other processes by the message's log.
 */
import { describeName } from '../../../contract/safe-text.js'
import type { AnyDelivery } from '../../claims/delivery.js'
import { describeReason } from '../../reporting/describe.js'
import type { Outcomes } from '../../reporting/outcomes.js'
import { outageLine } from '../../store/stored-wait.js'
import type { Service } from './service.js'
import { type CallingStep, remember } from './step-health.js'

/** A shorter failure is no news. */
const QUIET_MS = 3_000

export class Announcer {
  /** By id: the attempt for which the log has its line. A log keeps few lines, so each worker writes one for each wait. */
  readonly #logged = new Map<string, number>()
  #outcomes: Outcomes | undefined

  constructor(readonly step: CallingStep) {}

  onWait(delivery: AnyDelivery, service: Service, { since, until }: Record<'since' | 'until', number>): void {
    const { id, key, held, root, renewals } = delivery
    const { backend, clock } = held.queue
    const ms = clock.now() - since
    if (ms < QUIET_MS && !service.isDown) return
    const step = this.step.name ?? this.step.stage ?? 'handler'
    const error = describeReason(service.error)
    this.#outcomes = this.step.outcomes ?? held.reporter.outcomes
    this.#outcomes?.onOutage(service, { step, since, error, id, ...(key !== undefined && { key }) }, until)
    const who = `message ${describeName(id)}${key === undefined ? '' : ` of key ${describeName(key)}`}`
    const advice = service.isDown ? 'Its service seems to be down' : 'If its service is up, the message may be bad'
    const message = `${who} waits out an outage in ${describeName(step)}, for ${Math.round(ms / 1_000)} s so far, and loses no attempt. ${advice}: ${error}`
    held.reporter.emit({ type: 'backend-warning', code: 'MILLRACE_OUTAGE', message })
    if (!backend.features.history || this.#logged.get(id) === held.claim.attempt) return
    remember(this.#logged, id, held.claim.attempt)
    renewals.log(root, outageLine({ step, ms, error }))
  }

  onSuccess(service: Service | undefined): void {
    if (service) this.#outcomes?.onOutageEnded(service)
  }
}
