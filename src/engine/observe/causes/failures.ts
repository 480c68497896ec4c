/** The warnings of attempts and calls that have failed. */
import { LeaseLostError } from '../../../contract/errors/errors.ts'
import type { Failure } from '../../../contract/monitoring/events.ts'
import { describeName, stepTitle } from '../../../contract/text/safe-text.ts'
import type { Causes, OfError, OfMessage } from './cause.ts'
import { describePlace, describeReason, describeWork } from './describe.ts'

export const OUTLAST_ADVICE =
  'With runWorker or outlastOutages, messages wait out an outage like this one, and lose no attempt.'

/** `'total'`: no call of the step has succeeded since the outage began. */
export type Extent = 'partial' | 'total'

export interface Outage extends Pick<Failure, 'id' | 'key'> {
  readonly step: string
  readonly extent: Extent
  readonly ms: number
  readonly reason: string
  readonly seemsDown: boolean
  readonly isBug: boolean
  /** The step still works for other keys. */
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
  /** Under `runWorker`, many new messages in a row have failed in one step, and not because of an outage. */
  'all-calls': {
    code: 'MILLRACE_FAILED',
    per: 'step',
    text: describeMassFailure,
  },
  /** A message has failed for good. If its error looks like an outage, the warning suggests `outlastOutages`. Event: `failed`. */
  'last-attempt': {
    code: 'MILLRACE_DEAD_LETTER',
    text: describeFailure,
    advice: adviseOnFailure,
  },
  /** `setAside` has moved a bad part to another queue. Event: `failed`. */
  'set-aside': {
    code: 'MILLRACE_DEAD_LETTER',
    per: 'setAsideTo',
    text: describeFailure,
    advice: adviseOnFailure,
  },
  /** A payload does not decode. Event: `decode-failed`. */
  'decode-failed': {
    code: 'MILLRACE_DEAD_LETTER',
    text: ({ error }: OfError) => `${describeReason(error)}. It is a dead letter now.`,
  },
  'codec-unavailable': {
    code: 'MILLRACE_CODEC_UNAVAILABLE',
    text: ({ id, error }: OfMessage & OfError) =>
      `message ${describeName(id)} waits for a codec or a schema: ${describeReason(error)}. Millrace keeps trying.`,
  },
  /** A routed dead letter has lost its stored payload, and this process cannot validate the new payload. */
  'unchecked-repair': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) =>
      `a schema or a codec had changed the payload of dead letter ${describeName(id)}, so a value that was copied from the letter ` +
      'may arrive wrong. To keep payloads as they were stored, route with all: true to a queue of the same codec.',
  },
  /** The calls of a step have failed for some seconds, and their messages wait. */
  outage: {
    code: 'MILLRACE_OUTAGE',
    per: ['step', 'extent'],
    text: describeOutage,
  },
  /** A closure of a workflow waits for its service. */
  'step-outage': {
    code: 'MILLRACE_OUTAGE',
    text: ({
      ms,
      reason,
      isBug,
      needsPerKey,
      ...work
    }: OfWaitingStep & Pick<Outage, 'reason' | 'isBug'> & { needsPerKey: boolean }) =>
      `${describeWork(work)} ${describeWait(isBug)}, and loses no attempt. ` +
      (needsPerKey ? 'One key can fill all lanes and places, so give the workflow a perKey.concurrency. ' : '') +
      `Its calls have failed for ${Math.round(ms / 1_000)} s: ${reason}`,
  },
  /** Without `outlastOutages`, a closure keeps throwing a `RetryAfter` that specifies no delay. */
  'step-refused': {
    code: 'MILLRACE_OUTAGE',
    text: ({ ms, ...work }: OfWaitingStep) =>
      `${describeWork(work)} has been refused for ${Math.round(ms / 60_000)} min. Its RetryAfter names no wait, so the step runs ` +
      'each second. With runWorker or outlastOutages, that wait grows.',
  },
  'circuit-opened': {
    code: 'MILLRACE_CIRCUIT_OPENED',
    text: ({ error, halfOpenAfterMs }: OfError & { halfOpenAfterMs: number }) =>
      `the circuit has opened, because too many attempts fail: ${describeReason(error)}. Nothing is claimed for ${halfOpenAfterMs} ms.`,
  },
  /** All calls fail, but too slowly for the `windowMs` of a `circuitBreaker`, so the circuit cannot open. */
  'circuit-window': {
    code: 'MILLRACE_ERROR',
    text: ({ failures, spanMs, windowMs }: Record<'failures' | 'spanMs' | 'windowMs', number>) =>
      `a circuitBreaker cannot open, although its last ${failures} calls have all failed. They were ${Math.round(spanMs)} ms apart, ` +
      `and its windowMs is ${windowMs}. Raise windowMs, or lower failures.`,
  },
  /** A call in the background has failed, such as an ack that the store has refused. Event: `error`. */
  background: {
    code: 'MILLRACE_ERROR',
    text: ({ error }: OfError) => describeReason(error),
  },
  /** Your function in a failure policy, in `outlastOutages` or in the `key` of a broker source has thrown. Event: `error`. */
  callback: {
    code: 'MILLRACE_ERROR',
    text: ({ error }: OfError) => describeReason(error),
  },
  /** A middleware has thrown too late to change the outcome of its call. Event: `error`. */
  middleware: {
    code: 'MILLRACE_ERROR',
    text: ({ error }: OfError) => describeReason(error),
  },
  /** A `cleanUp` has failed. Event: `error`. */
  'clean-up': {
    code: 'MILLRACE_ERROR',
    text: ({ id, error }: OfMessage & OfError) =>
      `the cleanUp of message ${describeName(id)} has failed: ${describeReason(error)}`,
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
  const advice = seemsDown ? `The service seems to be down${scope}` : 'If its service is up, the message may be bad'
  const limit = seemsDown ? '' : ' The wait may last for outlastOutages.maxMs, a day by default.'
  return (
    `${describeWork(message)} ${describeWait(isBug)} in ${describeName(stepTitle(step))}, and loses no attempt. ` +
    `Its failures began ${Math.round(ms / 1_000)} s ago.${others}${limit} ${isBug ? 'Deploy a fix, or roll back' : advice}: ${reason}`
  )
}

function describeWait(isBug: boolean): string {
  return isBug ? 'waits for the fix of a bug' : 'waits out an outage'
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
  if (setAsideTo !== undefined) return `The part is set aside in queue ${describeName(setAsideTo)}.`
  if (next === 'retry')
    return `The next attempt follows in ${Math.round(delayMs)} ms, or later if it waits behind a backlog.`
  if (next === 'dead-letter') return 'It is a dead letter now.'
  return isLostLease(error)
    ? 'This worker had lost its lease before, so the failure costs no further attempt.'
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
