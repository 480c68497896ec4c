/**
 * Declares the types and default values of a queue's shared settings, such as `maxDeliveries` and `limits`. The store
 * keeps them with the queue, so they apply to all processes. The engine, the backends and the tools all take their
 * defaults from here.
 */

/**
 * The settings of a queue that the store keeps, so that they apply to all processes, such as `maxDeliveries` and
 * `limits`.
 */
export interface SharedSettings {
  readonly codec: string
  readonly maxDeliveries: number
  /**
   * Set if no process has configured `maxDeliveries`, in which case some messages get fewer attempts (see
   * `QueueOptions.maxDeliveries`). `withDefaults` computes this flag, and it is not stored.
   */
  readonly hasDefaultMaxDeliveries?: boolean
  /** `null` means strict priority without ageing. */
  readonly ageing: Ageing | null
  readonly limits: Required<Limits>
  readonly retention: Retention
  /** The per-key settings, or `null` if keys are not served round-robin. */
  readonly perKey: PerKey | null
  /** The rate limit, or `null` if there is none. */
  readonly rate: Rate | null
  /** `null` for a permanent queue. Only a new queue can be made ephemeral. */
  readonly ephemeral: Ephemeral | null
  /** The limits of the history. If absent or `null`, only the outcome of a finished message is kept. */
  readonly history?: HistoryLimits | null
  /**
   * Records which settings `queue.configure()` has changed, by setting name. A store saves this field like any other
   * setting.
   */
  readonly overrides?: Readonly<Record<string, Override>> | null
}

/**
 * Records a change by `queue.configure()`, so that restarting a process with unchanged `QueueOptions` does not revert
 * it.
 */
export interface Override {
  /** The value that the application's code passes for this setting to `new Queue()`. */
  readonly declared: unknown
  /**
   * The value that `queue.configure()` has stored for this setting. If the store now has a different value, a process
   * with an older Millrace release has changed the setting since, and this record of the override no longer applies.
   */
  readonly configured?: unknown
  /**
   * The names of the setting's fields that a process has explicitly passed to `new Queue()`, with values that equal the
   * defaults. If `queue.configure()` has not changed the setting, the record has no `configured`, and exists only to
   * keep this list.
   */
  readonly named?: readonly string[]
}

/** How many finished messages a queue keeps, and for how long. When any limit is reached, the oldest message is deleted. */
export interface HistoryLimits {
  /** How long the history keeps a message after the message has left the queue, in milliseconds. Default 7 days. */
  readonly keepMs: number
  /** How many messages are kept. Default 100,000. */
  readonly maxMessages: number
  /**
   * How many bytes the kept messages may have together. A message counts with its payload, headers, result, errors and log, and
   * about 300 bytes more. The newest message always stays, even if it is larger. Default, or `null`: no limit.
   */
  readonly maxBytes?: number | null
}

/** A queue that keeps no dead letters, and that the store deletes when it is not used. */
export interface Ephemeral {
  /** How long the queue stays after its last use, in milliseconds. */
  readonly idleMs: number
}

/**
 * Raises the priority of messages as they wait: each `stepMs` of waiting is worth one priority level. See
 * `QueueOptions.ageing`.
 */
export interface Ageing {
  readonly stepMs: number
  /**
   * Messages whose priority number is above this value never age. They come after all others, in strict priority order.
   * Default 65,535.
   */
  readonly cap: number
}

/**
 * The `perKey` setting, which serves keys round-robin, and limits how many messages of one key are stored or processed
 * at once.
 */
export interface PerKey {
  /** The maximum number of messages of one key that are claimed at once. `null` means no limit. */
  readonly concurrency: number | null
  /**
   * Whether a failed message blocks the later messages of its key while it waits for its retry. With `'wait'`, the
   * failed message keeps its position, so under `perKey.concurrency: 1` the later messages wait for it. With `'pass'`,
   * the later messages continue.
   */
  readonly whenFailed: 'wait' | 'pass'
  /** The maximum number of ready, delayed and claimed messages of one key. Absent or `null` means no limit. */
  readonly maxLength?: number | null
}

/**
 * The limits of one key, for `queue.setKeyLimits()`. Each field overrides a per-key limit of the queue for that key.
 * `setKeyLimits()` rejects `concurrency` or `rate` if the queue does not have the limit that it overrides. If that
 * limit is removed later, the field has no effect.
 */
export interface KeyLimits {
  /**
   * Overrides the queue's `perKey.concurrency` for this key. With 1, the key's messages run in order. During an outage
   * of a service, however, they keep their order only if the queue's own `perKey.concurrency` is also 1.
   */
  readonly concurrency?: number
  /**
   * Overrides the `limit` of the queue's per-key `rate`, and keeps its `perMs`. The maximum is 10,000, or 1,000 on
   * etcd.
   */
  readonly rate?: { readonly limit: number }
  /**
   * Overrides the limits of `rateLimit` operators, by their names. For example, `{ api: 100 }` replaces the `limit` of
   * `rateLimit({ name: 'api', by, limitsFrom: queue })`.
   */
  readonly rateLimits?: Readonly<Record<string, number>>
}

/** A key that has limits of its own. */
export interface KeyLimitsEntry {
  readonly key: string
  readonly limits: KeyLimits
}

/** At most `limit` messages start in any `perMs` milliseconds. Each claim counts as a start. */
export interface Rate {
  readonly limit: number
  readonly perMs: number
  /** Whether the rate applies to each key separately, instead of to the whole queue. */
  readonly perKey: boolean
}

/** How much a queue may hold, and how many of its messages may be claimed at once. `null` means no limit. */
export interface Limits {
  /** The maximum number of ready, delayed and claimed messages. Dead letters do not count. */
  readonly maxLength: number | null
  /** The maximum total size of the payloads and headers of all ready, delayed and claimed messages. */
  readonly maxBytes: number | null
  readonly maxPayloadBytes: number
  /**
   * What happens when a new message does not fit. `'reject'` rejects the enqueue with a `QueueFullError`.
   * `'dropOldest'` deletes the messages that have been ready the longest. A message that returns from a delay or a
   * retry counts from its return, so it may outlast a newer message.
   *
   * `'dropOldest'` never deletes a delayed or claimed message. So an enqueue still rejects with a `QueueFullError` if:
   *
   * - delayed and claimed messages fill the queue, as in an outage with many workers;
   * - the batch alone exceeds a limit;
   * - the key is at `perKey.maxLength`, and has no ready message to drop.
   */
  readonly whenFull: 'reject' | 'dropOldest'
  /**
   * The maximum number of messages that are claimed at once, across all consumers. It is always present in stored
   * settings.
   */
  readonly maxClaimed?: number | null
}

/**
 * How long a queue keeps its dead letters, and the outcomes of its finished messages (small records of how each message
 * ended). While the queue has a dead letter or the outcome of a done message, a new message with the same id is a
 * duplicate by default (see `EnqueueOptions.ifExists`).
 *
 * A dead letter that exceeds `deadMs` or `maxDead` is deleted permanently, as by `deadLetters.purge`, and counts in the
 * `trimmedTotal` of `stats()`. An idle worker also deletes old dead letters, on PostgreSQL within a minute.
 */
export interface Retention {
  /** How long an outcome is kept, in milliseconds. */
  readonly outcomesMs: number
  /**
   * How many outcomes (records of how a message ended) the queue keeps. The oldest outcome is deleted first. Default
   * 200,000.
   *
   * The results that are stored with the outcomes may take 200 MB in total, or `maxOutcomes` × 1 kB if that is more. So
   * a large result counts as several outcomes. Without its result, an outcome takes about 500 bytes in memory, and 150
   * on Redis.
   *
   * If you keep the default, the queue keeps fewer outcomes when the store is short of memory. Any other number is
   * never lowered. In the following rules, the capacity is the memory of the Redis server, or a third of the heap for
   * the memory backend:
   *
   * - While less than a quarter of the capacity is free, a queue's outcomes may take only a quarter of the free space.
   * - A queue still keeps at least 1,000 outcomes in memory, or 200 kB of them on Redis.
   * - If Redis evicts keys, a queue keeps outcomes of up to an eighth of the server's memory.
   */
  readonly maxOutcomes: number
  /** How long a dead letter is kept after it was dead-lettered, in milliseconds. Default, or `null`: until you requeue or purge it. */
  readonly deadMs?: number | null
  /**
   * How many dead letters are kept. The oldest is deleted first. Default, or `null`: no limit.
   *
   * A deleted dead letter leaves no trace. So `queue.get(id)` no longer finds it, and may instead return an earlier
   * message with the same id from the `history`.
   */
  readonly maxDead?: number | null
}

/**
 * The largest allowed `priority` number. Lower numbers are delivered first, so this is the least urgent priority. A
 * larger number causes an `InvalidOptionError`.
 * @limit A message
 */
export const MAX_PRIORITY = 65_535

export type SettingName = Exclude<keyof SharedSettings, 'hasDefaultMaxDeliveries' | 'overrides'>

/**
 * The type of one entry of `SETTINGS`. For a setting that is an object, it requires every field, including optional
 * ones.
 */
type Defaults<S> = S extends object ? { readonly [F in keyof Required<S>]: S[F] | undefined } : S

/**
 * The default value of each setting. For a setting that is an object, such as `perKey`, these are the defaults of its
 * fields once it is turned on. A field that is `undefined` here is stored only if a process sets it. The compiler
 * reports any setting or field that is missing from this table.
 */
export const SETTINGS = {
  codec: 'json',
  maxDeliveries: 25,
  ageing: { stepMs: undefined, cap: MAX_PRIORITY },
  limits: { maxLength: null, maxBytes: null, maxPayloadBytes: 1_048_576, whenFull: 'reject', maxClaimed: null },
  retention: { outcomesMs: 3_600_000, maxOutcomes: 200_000, deadMs: undefined, maxDead: undefined },
  perKey: { concurrency: null, whenFailed: 'wait', maxLength: undefined },
  rate: { perKey: false, limit: undefined, perMs: undefined },
  ephemeral: { idleMs: 300_000 },
  history: { keepMs: 7 * 86_400_000, maxMessages: 100_000, maxBytes: undefined },
} as const satisfies { readonly [N in SettingName]: Defaults<NonNullable<SharedSettings[N]>> }

export const SETTING_NAMES = Object.keys(SETTINGS) as readonly SettingName[]

/** The settings of a queue for which no process has set any. */
export const DEFAULT_SETTINGS: SharedSettings = {
  codec: SETTINGS.codec,
  maxDeliveries: SETTINGS.maxDeliveries,
  ageing: null,
  limits: SETTINGS.limits,
  retention: { outcomesMs: SETTINGS.retention.outcomesMs, maxOutcomes: SETTINGS.retention.maxOutcomes },
  perKey: null,
  rate: null,
  ephemeral: null,
}

/** The defaults that differ for an ephemeral queue. */
export const EPHEMERAL_SETTINGS = {
  limits: { ...DEFAULT_SETTINGS.limits, maxLength: 10_000, maxBytes: 16 * 1024 * 1024 },
  retention: { outcomesMs: 0, maxOutcomes: 0 },
  ephemeral: SETTINGS.ephemeral,
} as const satisfies Partial<SharedSettings>
