/** The texts of the warnings about failed attempts, dead letters, outages and errors in background calls. */
import { LeaseLostError } from '../../../contract/errors/errors.ts'
import type { Failure } from '../../../contract/monitoring/events.ts'
import { describeName, stepTitle } from '../../../contract/text/safe-text.ts'
import type { Causes, OfError, OfMessage } from './cause.ts'
import { describePlace, describeReason, describeWork } from './describe.ts'

export const OUTLAST_ADVICE =
  'This error looks like an outage. With runWorker or outlastOutages, messages would wait for the service to recover, without using attempts.'

/** How much of a step an outage affects. `'total'` means that no call has succeeded since the outage began. */
export type Extent = 'partial' | 'total'

export interface Outage extends Pick<Failure, 'id' | 'key'> {
  readonly step: string
  readonly extent: Extent
  readonly ms: number
  readonly reason: string
  readonly seemsDown: boolean
  readonly isBug: boolean
  /** `true` if the outage affects only this key, while the step still succeeds for other keys. */
  readonly isOfKey: boolean
}

export interface MassFailure {
  readonly step: string
  readonly count: number
  readonly error: string
}

type FailureFacts = Failure & { readonly couldOutlast: boolean }

type OfWaitingStep = Pick<Outage, 'id' | 'key' | 'step' | 'ms'>

export const FAILURES = {
  /** An attempt of one message has failed. Event: `failed`. */
  attempt: {
    code: 'MILLRACE_FAILED',
    text: describeFailure,
    advice: adviseOnFailure,
  },
  /** The call for a whole batch has failed. Event: `failed`. */
  batch: {
    code: 'MILLRACE_FAILED',
    text: describeFailure,
    advice: adviseOnFailure,
  },
  /**
   * Under `runWorker`, many new messages in a row have failed in the same step, with errors that do not count as an
   * outage. The cause is probably the host, its credentials or a deploy.
   */
  'all-calls': {
    code: 'MILLRACE_FAILED',
    per: 'step',
    text: describeMassFailure,
  },
  /**
   * A message has failed permanently. If its error looks like an outage, the warning suggests `outlastOutages`. Event:
   * `failed`.
   */
  'last-attempt': {
    code: 'MILLRACE_DEAD_LETTER',
    text: describeFailure,
    advice: adviseOnFailure,
  },
  /** A part of a split message has failed, and `setAside` has moved it to another queue. Event: `failed`. */
  'set-aside': {
    code: 'MILLRACE_DEAD_LETTER',
    per: 'setAsideTo',
    text: describeFailure,
    advice: adviseOnFailure,
  },
  /**
   * The queue's codec or schema has rejected a stored payload, so the message has become a dead letter. An ephemeral
   * queue drops the message instead. Event: `decode-failed`.
   */
  'decode-failed': {
    code: 'MILLRACE_DEAD_LETTER',
    text: ({ error }: OfError) => `${describeReason(error)}. The message cannot be decoded. It is a dead letter now.`,
  },
  'codec-unavailable': {
    code: 'MILLRACE_CODEC_UNAVAILABLE',
    text: ({ id, error }: OfMessage & OfError) =>
      `message ${describeName(id)} cannot continue yet, because a codec or schema is unavailable: ` +
      `${describeReason(error)}. The message waits without using an attempt, and Millrace keeps trying.`,
  },
  /**
   * A routed dead letter is being sent back to its original queue with a repaired payload. A schema or a codec had
   * converted its payload on the way out, and this process cannot check that the repaired payload has the form that the
   * original queue expects.
   */
  'unchecked-repair': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) =>
      `dead letter ${describeName(id)} is being sent back to its original queue with a repaired payload. A schema ` +
      'or a codec had converted the payload before deadLetter({ to }) moved it, and the original queue expects ' +
      'the unconverted form. Values that you copied from the dead letter may arrive wrong, so check the result. ' +
      'To keep payloads exactly as stored, use deadLetter({ to, all: true }) with a queue that has the same codec.',
  },
  /**
   * The calls of a step have been failing for several seconds, and Millrace treats that as an outage. Their messages
   * wait without using attempts.
   */
  outage: {
    code: 'MILLRACE_OUTAGE',
    per: ['step', 'extent'],
    text: describeOutage,
  },
  /**
   * A `run.do` callback of a workflow keeps failing, and Millrace treats that as an outage. The step waits without
   * using attempts.
   */
  'step-outage': {
    code: 'MILLRACE_OUTAGE',
    text: ({
      ms,
      reason,
      isBug,
      needsPerKey,
      ...work
    }: OfWaitingStep & Pick<Outage, 'reason' | 'isBug'> & { needsPerKey: boolean }) =>
      `${describeWork(work)} ${describeWait(isBug)}, without using up attempts. ` +
      (needsPerKey
        ? 'The waiting runs of one key can occupy all concurrency slots, so set perKey.concurrency on the workflow. '
        : '') +
      `Its calls have failed for ${Math.round(ms / 1_000)} s: ${reason}`,
  },
  /**
   * A `run.do` callback keeps throwing a `RetryAfter` that specifies no delay. Without `outlastOutages`, the step is
   * then retried every second, with no backoff.
   */
  'step-refused': {
    code: 'MILLRACE_OUTAGE',
    text: ({ ms, ...work }: OfWaitingStep) =>
      `${describeWork(work)} has been throwing RetryAfter for ${Math.round(ms / 60_000)} min. That RetryAfter ` +
      'specifies no delay, so the step is retried every second. To back off, pass a delay, or use runWorker or ' +
      'outlastOutages.',
  },
  'circuit-opened': {
    code: 'MILLRACE_CIRCUIT_OPENED',
    text: ({ error, halfOpenAfterMs }: OfError & { halfOpenAfterMs: number }) =>
      `the circuitBreaker has opened, because too many attempts have failed: ${describeReason(error)}. This worker ` +
      `claims no messages for ${halfOpenAfterMs} ms, and then tests whether the service has recovered.`,
  },
  /**
   * All calls fail, but too few of them fall within the `windowMs` of a `circuitBreaker`, so the circuit never opens.
   */
  'circuit-window': {
    code: 'MILLRACE_ERROR',
    text: ({ failures, spanMs, windowMs }: Record<'failures' | 'spanMs' | 'windowMs', number>) =>
      `a circuitBreaker cannot open, although its last ${failures} calls have all failed. Those failures were ` +
      `spread over ${Math.round(spanMs)} ms, but it only counts failures within its windowMs of ${windowMs}. Raise ` +
      '"windowMs", or lower "failures".',
  },
  /**
   * A call that Millrace made in the background has failed. For example, the store has rejected an ack. Event: `error`.
   */
  background: {
    code: 'MILLRACE_ERROR',
    text: ({ error }: OfError) => describeReason(error),
  },
  /**
   * One of your callbacks has thrown, or has returned an invalid value: in a failure policy such as `retryLater`, in
   * `outlastOutages`, or in the `key` option of a broker source. The warning also comes if a message's attempts would
   * run out before its `forMs`. Event: `error`.
   */
  callback: {
    code: 'MILLRACE_ERROR',
    text: ({ error }: OfError) => describeReason(error),
  },
  /**
   * A middleware has thrown after the outcome of the call that it wraps was already decided, so the error has no effect
   * on that call. Event: `error`.
   */
  middleware: {
    code: 'MILLRACE_ERROR',
    text: ({ error }: OfError) => describeReason(error),
  },
  /**
   * The `cleanUp` callback of an operator such as `mapPayload` or `flatMapPayload` has thrown or timed out. Event:
   * `error`.
   */
  'clean-up': {
    code: 'MILLRACE_ERROR',
    text: ({ id, error }: OfMessage & OfError) =>
      `the cleanUp callback for message ${describeName(id)} has failed: ${describeReason(error)}`,
  },
} satisfies Causes

function describeMassFailure({ step, count, error }: MassFailure): string {
  return (
    `the last ${count} new messages have all failed in ${describeName(stepTitle(step))}. ` +
    `This host may be broken, a password may have expired, or a deploy may have a bug. The latest error: ${error}`
  )
}

function describeOutage({ step, extent, ms, reason, seemsDown, isOfKey, isBug, ...message }: Outage): string {
  const others = extent === 'total' ? ' No call of this step has succeeded since.' : ''
  const scope = isOfKey ? ' for this key' : ''
  const advice = seemsDown
    ? `The service seems to be down${scope}`
    : 'If the service is up, the message itself may be bad'
  const limit = seemsDown ? '' : ' It can wait for up to outlastOutages.maxMs (a day by default).'
  return (
    `${describeWork(message)} ${describeWait(isBug)} in ${describeName(stepTitle(step))}, without using up ` +
    `attempts. Its failures began ${Math.round(ms / 1_000)} s ago.${others}${limit} ` +
    `${isBug ? 'Deploy a fix, or roll back' : advice}: ${reason}`
  )
}

function describeWait(isBug: boolean): string {
  return isBug ? 'waits for a bug to be fixed' : 'waits out an outage'
}

function describeFailure(failure: FailureFacts): string {
  const { attempt, error } = failure
  const place = describePlace(failure)
  return `${describeWork(failure)} failed on attempt ${attempt}${place && ` ${place}`}: ${describeReason(error)}. ${describeNext(failure)}`
}

function adviseOnFailure({ step, couldOutlast }: FailureFacts): string[] {
  const receiver = step === undefined ? 'a sink such as runWorker, or subscribe to source.events' : 'the worker'
  return [`To handle failures yourself, pass onFailure to ${receiver}.`, ...(couldOutlast ? [OUTLAST_ADVICE] : [])]
}

function describeNext({ next, error, delayMs, setAsideTo }: Failure): string {
  if (setAsideTo !== undefined)
    return `The setAside option has moved this part of the message to queue ${describeName(setAsideTo)}.`
  if (next === 'retry')
    return `The next attempt follows in ${Math.round(delayMs)} ms, or later if it waits behind a backlog.`
  if (next === 'dead-letter') return 'It is a dead letter now.'
  return isLostLease(error)
    ? 'This worker had already lost its lease on the message when the call failed, so the failure costs no further ' +
        'attempt.'
    : 'It gets no further attempt.'
}

/** A handler may throw anything, also a proxy that throws at each access. */
function isLostLease(error: unknown): boolean {
  try {
    return error instanceof LeaseLostError || (error as Error).cause instanceof LeaseLostError
  } catch {
    return false
  }
}
