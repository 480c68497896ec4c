/**
 * The options `attempts` and `forMs` of `retry`. They only shorten what the queue allows, so the store need not know them.
 * `claim/attempts.ts` keeps the limits of each claim, and applies them when its attempt fails.
 */

import type { RetryOptions } from '../../contract/api/handler.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { type Retries, retryFactsOf } from '../../contract/settings/retries.ts'
import { duration, integer } from '../../contract/validation/check-options.ts'
import { retriesOfQueue, retryMsLeft, shortenRetries, workerLimitsOf } from '../claim/attempts.ts'
import type { ClaimContext } from '../claim/context.ts'
import { PartClaim } from '../claim/part-claim.ts'
import type { AnyDelivery } from '../delivery/delivery.ts'
import { backoffMs, queueForFinal } from '../delivery/failure/decide.ts'
import { fatalVerdict } from '../delivery/failure/settle.ts'
import { valueOfLimit } from '../delivery/limit.ts'
import { endWithoutCall, type FinalEnd } from './final-claims.ts'

const [COUNT, DURATION] = [integer(1), duration(0)]
/** Any backoff has stopped growing by then, or nearly so. */
const SUMMED_WAITS = 100

interface Limits {
  readonly attempts: number | undefined
  readonly forMs: number | undefined
}

/** Throws if the queue of a consumer cannot reach a limit that is a number. */
export function checkFixedLimits(context: ClaimContext, retry: RetryOptions): void {
  const fixed = (limit: unknown): number | undefined => (typeof limit === 'number' ? limit : undefined)
  const refusal = refusalOf(retriesOfQueue(context), retry, {
    attempts: fixed(retry.attempts),
    forMs: fixed(retry.forMs),
  })
  if (refusal) throw refusal
}

/** Gives a delivery its limits. If it is past them, ends its message, and returns a promise of that end. */
export function applyLimits(delivery: AnyDelivery, retry: RetryOptions): Promise<unknown> | undefined {
  setLimits(delivery, retry)
  const end = delivery.held.isHeld ? endByLimits(delivery) : undefined
  return end && giveUp(delivery, end)
}

function setLimits(delivery: AnyDelivery, retry: RetryOptions): void {
  const { root } = delivery
  const attempts = valueOfLimit(retry.attempts, delivery, 'retry.attempts', COUNT)
  const forMs = valueOfLimit(retry.forMs, delivery, 'retry.forMs', DURATION)
  // One message must not end its worker.
  const refusal = refusalOf(retriesOfQueue(root, retryFactsOf(root.claim)), retry, { attempts, forMs })
  if (refusal) root.reporter.onCallbackError(refusal)
  shortenRetries(root, attempts, forMs)
}

function refusalOf(allowed: Retries, retry: RetryOptions, { attempts, forMs }: Limits): InvalidOptionError | undefined {
  if (attempts !== undefined && attempts > allowed.attempts)
    return new InvalidOptionError(
      'retry.attempts',
      attempts,
      `at most the ${allowed.attempts} that the queue allows. For more, raise its maxDeliveries`,
    )
  // With `attempts`, the user expects that those may end first.
  if (forMs === undefined || retry.attempts !== undefined) return undefined
  const waitsMs = Math.round(totalWaitMs(allowed, retry))
  if (forMs <= waitsMs) return undefined
  const expected = `at most the ${waitsMs} ms that the queue's ${allowed.attempts} attempts wait. For more, raise its maxDeliveries, or wait longer`
  return new InvalidOptionError('retry.forMs', forMs, expected)
}

/** The longest time that all retries of a message can wait together. Nobody knows that of a function. */
function totalWaitMs(allowed: Retries, { delayMs, ...backoff }: RetryOptions): number {
  if (typeof delayMs === 'function') return Number.POSITIVE_INFINITY
  const waitMs = (attempt: number): number => delayMs ?? backoffMs(backoff, attempt, 0, allowed)
  const waits = allowed.attempts - 1
  let totalMs = waits > SUMMED_WAITS ? (waits - SUMMED_WAITS) * waitMs(waits) : 0
  for (let attempt = 1; attempt <= Math.min(waits, SUMMED_WAITS); attempt += 1) totalMs += waitMs(attempt)
  return totalMs
}

/** A crash may have left the work half done, so the attempt after a crash is never too late. */
function endByLimits({ root, attempt }: AnyDelivery): FinalEnd | undefined {
  const { lastError, lostLeases, outage } = root.claim
  const untried = (text: string): FinalEnd => ({ death: { reason: lastError ?? text, isUntried: true }, text })
  if (attempt > workerLimitsOf(root).attempts) return untried(lastError ?? 'it has no attempt left')
  if (lostLeases || retryMsLeft(root) > 0) return undefined
  const text = 'its forMs ran out before a worker could retry it'
  if (outage?.error) return { death: { reason: outage.error }, text }
  return attempt > 1 ? untried(text) : undefined
}

function giveUp(delivery: AnyDelivery, end: FinalEnd): Promise<unknown> {
  const { held } = delivery
  // The delivery may not have passed the `deadLetter` of its pipeline yet.
  const to = queueForFinal(delivery) ?? held.options.deadLetterRoute?.to
  if (!(held instanceof PartClaim)) return endWithoutCall(delivery, to, end)
  return held
    .settleParent(async () => fatalVerdict(delivery, new Error(end.text)))
    .catch((error) => held.reporter.onError(error))
}
