/**
 * The validation rules for the options of queues, enqueues, sources, handlers, retries and sinks. Public functions pass
 * these tables to `checkOptions`. When you add an option, add its rule here, or users get "there is no option".
 */

import type { SinkOptions } from '../api/flow.ts'
import type { AfterAbortOption, Backoff, HandlerOptions, RetryOptions } from '../api/handler.ts'
import type { OutlastOutagesOptions } from '../api/outage.ts'
import type {
  EnqueueOptions,
  Entry,
  FinishedFilter,
  GroupOptions,
  QueueOptions,
  ReceiveOptions,
  RequestOptions,
  SettingChanges,
  SourceOptions,
} from '../api/queue.ts'
import { describeValue, InvalidOptionError } from '../errors/errors.ts'
import { FOLLOW_UP, REQUEST, SCHEDULES, STEP, WORKFLOW } from '../reserved/names.ts'
import { type Ephemeral, type KeyLimits, MAX_PRIORITY } from '../settings/settings.ts'
import { checkRetention } from '../settings/settings-checks.ts'
import {
  abortSignal,
  boolean,
  callable,
  checkOptions,
  delay,
  duration,
  has,
  headers,
  integer,
  name,
  number,
  oneOf,
  options,
  type Rule,
  type Rules,
  record,
} from './check-options.ts'
import { runAt } from './instants.ts'
import { notAsync } from './operator-arguments.ts'

export { name } from './check-options.ts'

type Options = Required<QueueOptions<unknown>>

/** A lease shorter than this could not be renewed in time. */
const MIN_LEASE_MS = 50
/**
 * The maximum `waitForStoreMs`. Redis forgets the response to a request after two hours, so an enqueue that was retried
 * for that long could be stored twice.
 */
const MAX_STORE_WAIT_MS = 3_600_000
const DAY_MS = 86_400_000

export const backend: Rule = has('a backend, such as memoryBackend() of millrace/memory', 'open', 'close')

export const codec: Rule = (value, field) => {
  has('a codec', 'encode', 'decode')(value, field)
  name((value as { name?: unknown }).name, `${field}.name`)
}

const schema: Rule = (value, field) => {
  const standard = (value as { '~standard'?: { validate?: unknown } } | null)?.['~standard']
  if (typeof standard?.validate !== 'function') throw new InvalidOptionError(field, value, 'a Standard Schema')
}

const limitRules = {
  maxLength: integer(1),
  maxBytes: integer(1),
  maxPayloadBytes: integer(1),
  whenFull: oneOf('reject', 'dropOldest'),
  maxClaimed: integer(1),
} satisfies Rules<Options['limits']>

const limits = options(limitRules)

const retention = options({
  outcomesMs: duration(0),
  maxOutcomes: integer(0),
  deadMs: orNull(integer(1)),
  maxDead: orNull(integer(0)),
} satisfies Rules<Options['retention']>)

const history = options({ keepMs: integer(1), maxMessages: integer(1), maxBytes: orNull(integer(1)) } satisfies Rules<
  Options['history']
>)

const ageing = withGiven(
  { stepMs: duration(1), cap: integer(0, MAX_PRIORITY) } satisfies Rules<Options['ageing']>,
  'stepMs',
)

const perKeyRules = {
  concurrency: integer(1),
  whenFailed: oneOf('wait', 'pass'),
  maxLength: integer(1),
} satisfies Rules<Options['perKey']>

const perKey = options(perKeyRules)

/**
 * The largest `limit` of a `rate`, because the store remembers each start. A larger one causes an `InvalidOptionError`.
 * @limit A queue
 */
const MAX_STARTS = 10_000

const rate = withGiven(
  { limit: integer(1, MAX_STARTS), perMs: duration(1), perKey: boolean } satisfies Rules<Options['rate']>,
  'limit',
  'perMs',
)

/**
 * The number of names in the `rateLimits` of one key, because each claim reads the limits of its key. More cause an `InvalidOptionError`.
 * @limit A queue
 */
const MAX_RATE_LIMITS = 32

const rateLimits: Rule = (value, field) => {
  record(value, field)
  const entries = Object.entries(value as object)
  if (entries.length > MAX_RATE_LIMITS)
    throw new InvalidOptionError(field, value, `an object with at most ${MAX_RATE_LIMITS} names`)
  for (const [limitName, limit] of entries) {
    name(limitName, `a name in ${field}`)
    integer(1)(limit, `${field}.${limitName}`)
  }
}

export const keyLimits = {
  concurrency: integer(1),
  rate: withGiven({ limit: integer(1, MAX_STARTS) }, 'limit'),
  rateLimits,
} satisfies Rules<KeyLimits>

const idleTime = withGiven({ idleMs: number(100, 365 * DAY_MS) } satisfies Rules<Ephemeral>, 'idleMs')

const ephemeral: Rule = (value, field) => (typeof value === 'object' ? idleTime : boolean)(value, field)

const id: Rule = (value, field) => {
  name(value, field)
  const reserved = [REQUEST, FOLLOW_UP, STEP].find((prefix) => (value as string).startsWith(prefix))
  if (reserved) throw new InvalidOptionError(field, value, `an id that does not begin with ${reserved}`)
}

/**
 * Requires a valid name for `new Queue()`. It rejects the internal queues of schedules and workflows, because a purge,
 * a consumer or a changed setting would destroy their records. The prefixes `@turns/` and `@flow-reports/` stay
 * allowed, because earlier versions let users choose such names.
 */
export const queueName: Rule = (value, field) => {
  name(value, field)
  if ([SCHEDULES, WORKFLOW].some((prefix) => (value as string).startsWith(prefix)))
    throw new InvalidOptionError(field, value, `a name that begins with neither ${SCHEDULES} nor ${WORKFLOW}`)
}

export const middleware: Rule = (value, field) => {
  if (!Array.isArray(value)) throw new InvalidOptionError(field, value, 'an array')
  for (const [index, item] of value.entries()) {
    const kinds = ['enqueue', 'work', 'stageWork'].filter((kind) => item?.[kind] !== undefined)
    if (kinds.length === 0) throw noMiddleware(item, `${field}[${index}]`)
    for (const kind of kinds) callable(item[kind], `${field}[${index}].${kind}`)
  }
}

function noMiddleware(item: unknown, field: string): InvalidOptionError {
  const expected = 'an object with the function enqueue, work, or both'
  if (typeof item !== 'object' || item === null) return new InvalidOptionError(field, item, expected)
  const names = Object.keys(item).map(describeValue).join(', ')
  const found = `has neither enqueue nor work${names && `, only ${names}`}`
  return new InvalidOptionError(field, item, expected, `${field} ${found}. It must be ${expected}`)
}

const shared = { codec, maxDeliveries: integer(1, 1_000), limits, retention }

export const queueRules = {
  ...shared,
  ageing,
  perKey,
  rate,
  history,
  backend,
  schema,
  resultCodec: codec,
  leaseMs: duration(MIN_LEASE_MS),
  ttlMs: duration(1),
  whenExpired: oneOf('drop', 'dead-letter'),
  advanceResetsAttempts: boolean,
  waitForStoreMs: number(1_000, MAX_STORE_WAIT_MS),
  consumer: name,
  onWarning: callable,
  ephemeral,
  middleware,
} satisfies Rules<Options>

/** Validates the options of a `Queue` or a `Topic`. */
export const queueOptions: Rule = (value = {}, field) => {
  if (typeof Object(value).open === 'function') throw new InvalidOptionError(field, value, 'an object: { backend }')
  options(queueRules)(value, field)
  const given = value as Partial<Record<keyof typeof queueRules, unknown>>
  backend(given.backend, `${field}.backend`)
  checkRetention(`${field}.retention`, given.retention, given.ephemeral)
  checkRetention(`${field}.history`, given.history, given.ephemeral)
}

export const sharedSettings = {
  ...shared,
  limits: options({
    ...limitRules,
    maxLength: orNull(limitRules.maxLength),
    maxBytes: orNull(limitRules.maxBytes),
    maxClaimed: orNull(limitRules.maxClaimed),
  }),
  ageing: orNull(ageing),
  perKey: orNull(
    options({ ...perKeyRules, concurrency: orNull(perKeyRules.concurrency), maxLength: orNull(perKeyRules.maxLength) }),
  ),
  rate: orNull(rate),
  history: orNull(history),
} satisfies Rules<SettingChanges<unknown>>

export const enqueueOptions = {
  id,
  ifExists: oneOf('keep', 'keepOpen', 'replace', 'again'),
  priority: integer(0, MAX_PRIORITY),
  delayMs: delay,
  runAt,
  maxDelayMs: duration(0),
  key: name,
  headers,
  ttlMs: duration(1),
  signal: abortSignal,
} satisfies Rules<EnqueueOptions>

const { signal: _, ...withoutSignal } = enqueueOptions
export const enqueueInOptions = withoutSignal

export const requestOptions = {
  timeoutMs: number(1, DAY_MS),
  signal: abortSignal,
  priority: enqueueOptions.priority,
  key: name,
  headers,
} satisfies Rules<RequestOptions>

export const groupOptions = {
  maxDeliveries: shared.maxDeliveries,
  limits,
  retention,
  ageing,
  perKey,
  rate,
  history,
} satisfies Rules<GroupOptions>

const entry = { ...enqueueOptions, payload: () => {} } satisfies Rules<Entry<unknown>>

/**
 * Validates the entries of `enqueueAll`, and returns them with inherited options copied to own properties, as
 * `checkOptions` does.
 */
export function entries<E>(value: readonly E[], field: string): E[] {
  if (!Array.isArray(value)) throw new InvalidOptionError(field, value, 'an array')
  return Array.from(value, (item, index) => {
    record(item, `${field}[${index}]`)
    return checkOptions(item, `${field}[${index}]`, entry)
  })
}

export const signalOption = { signal: abortSignal }

export const waitForRoomOption = { waitForRoom: boolean }
export const enqueueOneOptions = { ...enqueueOptions, ...waitForRoomOption }
export const enqueueAllOptions = { ...signalOption, ...waitForRoomOption }

export const stopBounds = { drainMs: duration(0), graceMs: duration(0) }

export const closeOptions = { graceMs: duration(0) }

export const keyOption = { key: name }

export const sourceOptions = {
  ...stopBounds,
  signal: abortSignal,
  killSignal: abortSignal,
  credit: integer(1),
  autoAck: boolean,
  until: oneOf('empty', 'idle'),
  leaseMs: duration(MIN_LEASE_MS),
  maxLeaseMs: duration(MIN_LEASE_MS),
} satisfies Rules<SourceOptions>

export const afterAbortOption = { afterAbort: oneOf('keep', 'discard') } satisfies Rules<AfterAbortOption>

function orFunction(rule: Rule): Rule {
  return (value, field) => (typeof value === 'function' ? notAsync(value, field) : rule(value, field))
}

export const stageTimeout: Rule = (value, field) => {
  const cure = 'a number in a stage (for a per-message timeout, use AbortSignal.timeout(ms) inside your function)'
  if (typeof value === 'function') throw new InvalidOptionError(field, value, cure)
  duration(1)(value, field)
}

export const handlerOptions = {
  ...afterAbortOption,
  name,
  storeResult: boolean,
  resumable: boolean,
  timeoutMs: orFunction(duration(1)),
} satisfies Rules<HandlerOptions>

export const receiveOptions = { signal: abortSignal, timeoutMs: duration(0) } satisfies Rules<ReceiveOptions>

const peekOptions = { state: oneOf('ready', 'delayed', 'claimed', 'finished'), limit: integer(1) }

const ids: Rule = (value, field) => {
  if (!Array.isArray(value)) throw new InvalidOptionError(field, value, 'an array of ids')
  for (const [index, id] of value.entries()) name(id, `${field}[${index}]`)
}

export const waitingFilter = { ...peekOptions, key: name, ids }

export const finishedFilter = { ...peekOptions, id: name, key: name, text: name } satisfies Rules<FinishedFilter>

const expectedState = { state: oneOf('delayed', 'claimed', 'dead'), at: duration(0) }

export const retryOptions = { expect: options(expectedState, { required: ['state'] }) }

export const rerunOptions = { number: integer(1) }

const purgeState = oneOf('ready', 'delayed', 'claimed', 'dead')

export const purgeOptions = {
  key: name,
  state: ((value, field) => {
    if (!Array.isArray(value)) return purgeState(value, field)
    for (const [index, item] of value.entries()) purgeState(item, `${field}[${index}]`)
  }) as Rule,
}

export const backoffRules = {
  baseMs: duration(0),
  factor: number(1, 1_000),
  maxMs: duration(0),
  jitter: number(0, 1),
} satisfies Rules<Backoff>

/** Requires backoff options, or a function that returns the delay. */
export const backoff: Rule = (value, field) => {
  if (typeof value !== 'function') checkOptions(value, field, backoffRules)
}

const retryRules = {
  ...backoffRules,
  attempts: orFunction(integer(1)),
  forMs: orFunction(duration(0)),
  delayMs: (value, field) => void (typeof value === 'function' || duration(0)(value, field)),
} satisfies Rules<RetryOptions>

/** Validates a worker's `retry` option, or the argument of `retryLater`. */
export const retries: Rule = (value, field) => {
  if (typeof value === 'function') return
  const options = checkOptions(value as RetryOptions, field, retryRules)
  const clash =
    options.delayMs !== undefined &&
    (Object.keys(backoffRules) as (keyof Backoff)[]).find((name) => options[name] !== undefined)
  if (clash) throw new InvalidOptionError(`${field}.${clash}`, options[clash], 'left out beside `delayMs`')
}

export const queue: Rule = has('a Queue', 'enqueue', 'source')

export const deadLetterOptions = { to: queue, when: callable, all: boolean }

/** The rules for the options of `outlastOutages`. */
export const outageOptions = { when: notAsync, by: notAsync, maxMs: duration(1) } satisfies Rules<OutlastOutagesOptions>

export const sinkOptions = {
  signal: abortSignal,
  drainMs: duration(0),
  graceMs: duration(0),
  killSignal: abortSignal,
  whenStopped: oneOf('flush', 'cut'),
  onFailure: callable,
  onReport: callable,
  isolateKeys: boolean,
  outlastOutages: (value: unknown, field: string): void => {
    if (typeof value === 'object') options(outageOptions)(value, field)
    else if (typeof value !== 'boolean') throw new InvalidOptionError(field, value, 'true, false or an object')
  },
  publishReports: boolean,
  reportEveryMs: duration(1),
} satisfies Rules<SinkOptions>

/** Builds the rule for a nested options object in which the `required` options must be present. */
export function withGiven(rules: Readonly<Record<string, Rule>>, ...required: readonly string[]): Rule {
  return options(rules, { required })
}

export function orNull(rule: Rule): Rule {
  return (value, field) => {
    if (value !== null) rule(value, field)
  }
}
