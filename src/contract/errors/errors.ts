/**
 * The error classes that Millrace throws, one for each condition.
 *
 * To identify an error, use `instanceof` or compare its `code`, which is stable across versions. `instanceof` also
 * works for errors from another installed copy of Millrace. Messages are for people, and may change. `cause` is the
 * underlying error, if there is one. After a shutdown or an abort, the error has the standard name `'AbortError'`.
 */

import { WORKFLOW } from '../reserved/names.ts'
import { describeName, safeValue } from '../text/safe-text.ts'
import { describeValue, keepNames, MillraceError, matchByCode } from './error-base.ts'
import {
  DEFAULT_WAIT_MS,
  inPlaceOf,
  type TemporalDuration,
  type TemporalInstant,
  waitMsOf,
  withGuessedWait,
} from './retry-after.ts'

export { describeValue, MillraceError }

/** An argument or an option has a wrong value. No request was sent. */
export class InvalidOptionError extends MillraceError {
  readonly field: string
  /** The expected kind of value, such as `'a string'`. */
  readonly expected: string
  readonly code = 'ERR_MILLRACE_INVALID_OPTION'

  /** The invalid value. If it contains a password, that is masked, or the whole value is replaced by a placeholder. */
  readonly value: unknown

  constructor(field: string, value: unknown, expected: string, message?: string) {
    const shown = safeValue(field, value)
    const isMissing = value === undefined && expected.startsWith('given')
    const found = isMissing ? '' : `, not ${describeValue(typeof value === 'object' ? value : shown)}`
    super(message ?? `${field} must be ${expected}${found}`)
    this.field = field
    this.expected = expected
    this.value = shown
    keepFromLogs(this, 'expected')
  }
}

/** A payload or a result cannot be stored as it is. `field` is the path to the offending value. */
export class PayloadError extends MillraceError {
  readonly code = 'ERR_MILLRACE_PAYLOAD'
  readonly field: string
  readonly value: unknown
  /**
   * The error's `message` without the field path with which it begins. `undefined` if the error was constructed with a
   * custom message.
   */
  readonly problem: string | undefined

  /**
   * Creates the error with your own message, for example to reject a payload in middleware. `field` is then
   * `'payload'`.
   */
  constructor(message: string, options?: ErrorOptions)
  constructor(field: string, value: unknown, problem: string, options?: ErrorOptions)
  constructor(first: string, second?: unknown, problem?: string, options?: ErrorOptions) {
    const hasField = problem !== undefined
    super(hasField ? `${first} ${problem}` : first, hasField ? options : (second as ErrorOptions | undefined))
    this.field = hasField ? first : 'payload'
    this.value = hasField ? second : undefined
    this.problem = problem
    keepFromLogs(this, 'value', 'problem')
  }
}

/** A payload does not fit the schema of the queue. `issues` are what the schema reported. */
export class SchemaError extends MillraceError {
  readonly field: string
  readonly value: unknown
  readonly issues: readonly SchemaIssue[]
  readonly code = 'ERR_MILLRACE_SCHEMA'

  constructor(field: string, value: unknown, issues: readonly SchemaIssue[]) {
    super(`${field} does not fit the schema: ${issues.map(describeIssue).join('; ')}`)
    this.field = field
    this.value = value
    this.issues = issues
    // Hide `issues` too, because some schema libraries include the input in them.
    keepFromLogs(this, 'value', 'issues')
  }
}

/**
 * Makes these fields non-enumerable, so that `console.log` and `JSON.stringify` skip them. They may contain a whole
 * payload.
 */
function keepFromLogs<E extends Error>(error: E, ...fields: (keyof E)[]): void {
  for (const field of fields) Object.defineProperty(error, field, { enumerable: false })
}

/** One problem that a schema reported, in the form of Standard Schema. */
export interface SchemaIssue {
  readonly message: string
  readonly path?: ReadonlyArray<PropertyKey | { readonly key: PropertyKey }> | undefined
}

/** The bytes of a stored message cannot be decoded as a payload of its queue. The message becomes a dead letter. */
export class DecodeError extends MillraceError {
  readonly code = 'ERR_MILLRACE_DECODE'
}

/**
 * A size or a count exceeds the limit that `limit` names. Usually a message or a batch is larger than the backend or
 * the queue allows, and nothing was stored. Results, workflow runs and splits have limits too, such as
 * `maxResultBytes`, `maxSteps` and `setAside.max`.
 */
export class LimitError extends MillraceError {
  readonly limit: string
  readonly maximum: number
  readonly value: number
  readonly code = 'ERR_MILLRACE_LIMIT'

  constructor(limit: string, maximum: number, value: number, message?: string) {
    const advice = LIMIT_ADVICE[limit] ?? 'send smaller batches, or store large payloads elsewhere'
    super(message ?? `${limit} is ${maximum}, but this request has ${value}: ${advice}`)
    this.limit = limit
    this.maximum = maximum
    this.value = value
  }
}

const STORE_ELSEWHERE = 'store the data elsewhere and pass a reference to it'

const LIMIT_ADVICE: Readonly<Record<string, string>> = {
  maxPayloadBytes: `${STORE_ELSEWHERE}. For a Queue, you can also raise limits.maxPayloadBytes`,
  maxBytes: `${STORE_ELSEWHERE}, or raise the queue's limits.maxBytes`,
  maxResultBytes: STORE_ELSEWHERE,
  maxBodyBytes: "send a smaller body, or raise the server's maxBodyBytes",
  maxHeaderBytes: 'move large values from the headers into the payload',
  maxProgressBytes: 'pass a small value to progress(), such as a percentage, and not the data itself',
  maxCursorBytes: 'keep only a position in the cursor, and not the data',
  maxGroups: 'remove unused groups',
  maxResults:
    'raise the maxResults option of mapParts, or end its inner pipeline with a handler, so that no results are kept',
  maxSteps: 'reset the history with `return run.restart(input)`, or put many inputs into one run.map',
  maxUndos: 'let one undo cover several steps, or move steps into child runs',
  maxValues:
    'the run has not yet consumed the values that were sent to it earlier. Check that their names match what the run waits for, or send this value later',
  maxHistoryBytes: 'reset the history with `return run.restart(input)`, or store large results elsewhere',
  maxStreamBytes: 'emit less data, or start afresh with `return run.restart(input)`',
}

/** The queue, or the message's key, has reached its `maxLength` or `maxBytes`. Nothing was stored. */
export class QueueFullError extends MillraceError {
  readonly queue: string
  readonly limit: 'maxLength' | 'maxBytes'
  readonly maximum: number
  /** The key that has reached `perKey.maxLength`. `undefined` if the whole queue is full. */
  readonly key?: string | undefined
  readonly code = 'ERR_MILLRACE_QUEUE_FULL'

  constructor(queue: string, limit: 'maxLength' | 'maxBytes', maximum: number, key?: string) {
    super(describeFullQueue({ queue, limit, maximum, key }, 'Enqueue again later'))
    this.queue = queue
    this.limit = limit
    this.maximum = maximum
    this.key = key
  }
}

export function describeFullQueue(
  { queue, limit, maximum, key }: Pick<QueueFullError, 'queue' | 'limit' | 'maximum'> & { key?: string | undefined },
  advice: string,
): string {
  const cause = key === undefined ? `is full: ${limit}` : `is full for the key ${describeName(key)}: perKey.${limit}`
  return `queue ${describeName(queue)} ${cause} is ${maximum}. ${advice}, or raise the limit with queue.configure()`
}

/** `remove()` did not delete a queue that still has messages, or a workflow that still has runs. */
export class NotEmptyError extends MillraceError {
  readonly queue: string
  /**
   * `true` if the messages or runs that prevented the removal arrived while `remove()` was running. The `force` option
   * does not help in that case: stop the producers first.
   */
  readonly isInUse: boolean
  readonly code = 'ERR_MILLRACE_NOT_EMPTY'

  constructor(queue: string, isInUse = false) {
    const subject = queue.startsWith(WORKFLOW)
      ? `workflow ${describeName(queue.slice(WORKFLOW.length))} holds runs`
      : `queue ${describeName(queue)} holds messages`
    super(
      subject +
        (isInUse
          ? ' that arrived during its removal. Stop its producers first'
          : '. To delete them too, use the force option'),
    )
    this.queue = queue
    this.isInUse = isInUse
  }
}

/**
 * This process has opened a queue with a `codec` or `ephemeral` option that differs from the stored setting. Unlike
 * other shared settings, these two cannot be changed by passing a new value to the constructor.
 */
export class SettingsConflictError extends MillraceError {
  readonly queue: string
  readonly field: string
  readonly value: unknown
  readonly stored: unknown
  readonly code = 'ERR_MILLRACE_SETTINGS_CONFLICT'

  constructor(queue: string, field: string, value: unknown, stored: unknown) {
    super(
      `queue ${describeName(queue)}: ${field} is ${describeValue(value)} here, but ${describeValue(stored)} in the store. ` +
        (field === 'codec'
          ? 'Pass the stored codec, or give the queue another name'
          : 'Leave it out to use the stored value, or give the queue another name'),
    )
    this.queue = queue
    this.field = field
    this.value = value
    this.stored = stored
  }
}

/**
 * A pipeline is invalid, for example because its operators are in an order that cannot work. Usually thrown when the
 * pipeline is built.
 */
export class PipelineError extends MillraceError {
  readonly code = 'ERR_MILLRACE_PIPELINE'
}

/**
 * A middleware has misused `next`, for example by calling it twice. The message names the mistake, and the middleware's
 * index in the list.
 */
export class MiddlewareError extends MillraceError {
  readonly code = 'ERR_MILLRACE_MIDDLEWARE'
}

/** You used a queue, a source or a backend that was closed. */
export class ClosedError extends MillraceError {
  readonly what: string
  readonly code = 'ERR_MILLRACE_CLOSED'

  constructor(what: string, detail?: string) {
    super(`${what} is closed${detail ? `: ${detail}` : ''}`)
    this.what = what
  }
}

/** The backend cannot do this. `feature` names what it lacks. */
export class UnsupportedError extends MillraceError {
  readonly backend: string
  readonly feature: string
  readonly code = 'ERR_MILLRACE_UNSUPPORTED'

  constructor(backend: string, feature: string, message = `the ${backend} backend does not support ${feature}`) {
    super(message)
    this.backend = backend
    this.feature = feature
  }
}

/**
 * The backend could not be reached, or did not respond in time, although Millrace retried the request. The backend may
 * or may not have executed it.
 */
export class BackendUnavailableError extends MillraceError {
  readonly code = 'ERR_MILLRACE_BACKEND_UNAVAILABLE'
}

/** The backend has rejected a request, for example because its disk is full or read-only. Retrying will not help. */
export class BackendError extends MillraceError {
  readonly code = 'ERR_MILLRACE_BACKEND'
}

/** The store was written by another version of Millrace, which this one cannot read. Nothing in it was changed. */
export class StoreVersionError extends MillraceError {
  /** The path or address of the store. */
  readonly store: string
  /** The version of the store's data format. */
  readonly version: number
  /** The format version that this release of Millrace can read. */
  readonly supported: number
  readonly code = 'ERR_MILLRACE_STORE_VERSION'

  constructor(store: string, version: number, supported: number, advice?: string) {
    const problem = `${store} has a format of version ${version}. This version of Millrace reads version ${supported} only`
    super(advice === undefined ? problem : `${problem}. ${advice}`)
    this.store = store
    this.version = version
    this.supported = supported
  }
}

/**
 * Millrace repeated a request because its response was lost, but the backend had already deleted its saved response to
 * the first try. The backend did not execute the request again, so the result of the first try is unknown.
 */
export class TokenExpiredError extends MillraceError {
  readonly code = 'ERR_MILLRACE_TOKEN_EXPIRED'
}

/**
 * The backend did not confirm an ack, or another call that settles a message, in time. The call may or may not have
 * taken effect.
 */
export class SettlementUnknownError extends MillraceError {
  readonly code = 'ERR_MILLRACE_SETTLEMENT_UNKNOWN'
}

/**
 * What a consumer was doing when it was shut down.
 *
 * `'unfinished'` means that a consumer which was meant to run to completion, for example with `until: 'idle'`, was shut
 * down early. Messages may remain in the queue.
 */
export type CancelPhase = 'idle' | 'claiming' | 'handling' | 'unfinished'

const UNFINISHED = 'the consumer was shut down early, so its work may be unfinished. Run it again to continue'

/**
 * A consumer was shut down, or a call was aborted. `name` is `'AbortError'`, and `cause` is the `reason` of the signal
 * that aborted.
 */
export class CancelledError extends MillraceError {
  readonly phase: CancelPhase
  readonly code = 'ERR_MILLRACE_CANCELLED'

  constructor(phase: CancelPhase, options?: ErrorOptions) {
    super(phase === 'unfinished' ? UNFINISHED : `cancelled while ${phase === 'idle' ? 'waiting' : phase}`, options)
    this.phase = phase
    this.name = 'AbortError'
  }
}

const LEASE_LOST = {
  expired: 'it was not renewed in time',
  taken: 'a retry call such as queue.retry() reclaimed the message, it was purged, or another consumer claimed it',
  capped: 'its handler ran for maxLeaseMs without calling delivery.progress()',
}

/**
 * The consumer no longer holds a message, for example because its lease expired. Calls such as `ack()` on that delivery
 * resolve to `'stale'`.
 */
export class LeaseLostError extends MillraceError {
  readonly id: string
  readonly why: 'expired' | 'taken' | 'capped'
  readonly code = 'ERR_MILLRACE_LEASE_LOST'

  constructor(id: string, why: 'expired' | 'taken' | 'capped') {
    super(`lost the lease of message ${describeName(id)}: ${LEASE_LOST[why]}`)
    this.id = id
    this.why = why
  }
}

/** A handler ran longer than its `timeoutMs`. The attempt has failed. */
export class HandlerTimeoutError extends MillraceError {
  readonly timeoutMs: number
  readonly code = 'ERR_MILLRACE_HANDLER_TIMEOUT'

  constructor(timeoutMs: number, options?: ErrorOptions) {
    super(`the handler ran longer than ${timeoutMs} ms`, options)
    this.timeoutMs = timeoutMs
  }
}

/**
 * Throw this in a handler when a service rate-limits you, as with HTTP 429. The message returns to its position in the
 * queue, and a cooldown starts: no process claims from the queue until the wait is over. With `perKey`, only the
 * messages of the same key wait. No attempt is counted, and operators such as `retryLater` do not apply.
 *
 * The `wait` argument can be:
 *
 * - a number of milliseconds, a `Date`, or a `Temporal` duration or instant;
 * - the raw value of a header such as `Retry-After`: seconds, a date, an epoch time, or a duration such as `1m30s`. If
 *   the header is repeated, the longest wait applies. If it is missing or unreadable, the wait is a second, and grows
 *   while every call of the step is rate-limited.
 *
 * Special cases:
 *
 * - On a broker source without `key`, only this message waits.
 * - If an operator such as `flatMapPayload` has split the message into parts, returning the message to the queue could
 *   discard finished work. In that case the part waits inside the worker, and the step's other calls wait too. For
 *   messages without keys, the work of an async split function, or of a stage before the split, also counts as finished
 *   work.
 * - If a batch handler throws it, the keys of all messages in the batch are paused. To pause only one key, give `batch`
 *   the option `by: (d) => d.key`.
 *
 * @example
 * ```ts
 * const response = await fetch(url, { signal: delivery.signal })
 * if (response.status === 429) throw new RetryAfter(response.headers.get('retry-after'))
 * ```
 */
export class RetryAfter extends MillraceError {
  readonly code = 'ERR_MILLRACE_RETRY_AFTER'
  readonly ms: number
  /**
   * Whether the message waits inside the worker, instead of returning to the queue.
   *
   * - `true`: the message keeps its concurrency slot, and after the wait only this call runs again. The queue gets no
   *   cooldown, so each other process hits the rate limit separately. After `maxLeaseMs` of waiting, the message
   *   returns to the queue.
   * - `false`: the message returns to the queue immediately. If an operator such as `flatMapPayload` has split the
   *   message into parts, its finished parts run again.
   *
   * By default, the message returns to the queue, with two exceptions. A part of a split message waits inside the
   * worker, unless the split is `resumable` and the wait exceeds 5 s. A message that keeps being redelivered without
   * success also waits inside the worker.
   */
  declare readonly inPlace?: boolean

  constructor(
    wait: number | Date | TemporalDuration | TemporalInstant | string | readonly string[] | null | undefined,
    options?: ErrorOptions & { readonly inPlace?: boolean },
  ) {
    const namedMs = waitMsOf(wait)
    const ms = namedMs ?? DEFAULT_WAIT_MS
    if (!Number.isFinite(ms) || ms < 0)
      throw new InvalidOptionError('RetryAfter.ms', ms, 'a finite number of milliseconds, 0 or more')
    super(`retry after ${ms} ms`, options)
    this.ms = ms
    if (namedMs === undefined) withGuessedWait.add(this)
    Object.assign(this, inPlaceOf(options))
  }
}

/**
 * An attempt has failed because your code never settled its delivery, for example with `ack()` or `fail()`. This
 * happens in three cases:
 *
 * - Your code left a loop or an `await using` scope before it settled the delivery.
 * - The transaction of an `ackWithin()` was rolled back, and your code did not settle the delivery afterwards.
 * - The generator of `through()` neither yielded nor settled the delivery.
 */
export class UnsettledError extends MillraceError {
  readonly id: string
  readonly code = 'ERR_MILLRACE_UNSETTLED'

  constructor(id: string, detail = 'call delivery.ack() when its work is done, or delivery.release() to give it back') {
    super(`message ${describeName(id)} was left unsettled: ${detail}`)
    this.id = id
  }
}

/**
 * The message was cancelled while a consumer held it: somebody called `queue.cancel(id)`, or the caller of
 * `queue.request()` stopped waiting for the reply.
 */
export class MessageCancelledError extends MillraceError {
  readonly id: string
  readonly code = 'ERR_MILLRACE_MESSAGE_CANCELLED'

  constructor(id: string) {
    super(`message ${describeName(id)} was cancelled`)
    this.id = id
    this.name = 'AbortError'
  }
}

/** No reply to a request came within `timeoutMs`. A handler may have begun, or even finished. */
export class RequestTimeoutError extends MillraceError {
  readonly queue: string
  readonly timeoutMs: number
  readonly code = 'ERR_MILLRACE_REQUEST_TIMEOUT'

  constructor(queue: string, timeoutMs: number) {
    super(
      `queue ${describeName(queue)} gave no reply within ${timeoutMs} ms: no consumer is free, the queue is paused or limited, or the handler needs longer`,
    )
    this.queue = queue
    this.timeoutMs = timeoutMs
  }
}

/**
 * `queue.request()` has failed without a result. If the handler threw, `message` is the message of that error, and
 * `reason` also includes the error's name.
 */
export class RequestFailedError extends MillraceError {
  readonly reason: string
  readonly code = 'ERR_MILLRACE_REQUEST_FAILED'

  constructor(reason: string) {
    super(reason.replace(/^\w*Error: /, ''))
    this.reason = reason
  }
}

const CLASSES = {
  InvalidOptionError,
  PayloadError,
  SchemaError,
  DecodeError,
  LimitError,
  QueueFullError,
  NotEmptyError,
  SettingsConflictError,
  PipelineError,
  MiddlewareError,
  ClosedError,
  UnsupportedError,
  BackendUnavailableError,
  BackendError,
  StoreVersionError,
  TokenExpiredError,
  SettlementUnknownError,
  CancelledError,
  LeaseLostError,
  HandlerTimeoutError,
  RetryAfter,
  UnsettledError,
  MessageCancelledError,
  RequestTimeoutError,
  RequestFailedError,
}
keepNames(CLASSES)
matchByCode(CLASSES)

function describeIssue(issue: SchemaIssue): string {
  const path = issue.path?.map((segment) => String(typeof segment === 'object' ? segment.key : segment)).join('.')
  return path === undefined || path === '' ? issue.message : `${path}: ${issue.message}`
}
