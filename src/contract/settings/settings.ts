/**
 * The settings that are stored with a queue, and that all its processes share.
 */

export interface SharedSettings {
  readonly codec: string
  readonly maxDeliveries: number
  /** No process has given `maxDeliveries`, so a message that something waits for gets fewer attempts. `withDefaults` sets this. It is not stored. */
  readonly hasDefaultMaxDeliveries?: boolean
  /** `null` means strict priority without ageing. */
  readonly ageing: Ageing | null
  readonly limits: Required<Limits>
  readonly retention: Retention
  /** `null`: keys do not take turns. */
  readonly perKey: PerKey | null
  /** `null`: messages start as fast as they are claimed. */
  readonly rate: Rate | null
  /** `null`: the queue stays. Only a new queue can become ephemeral. */
  readonly ephemeral: Ephemeral | null
  /** Absent or `null`: a finished message leaves only its outcome. */
  readonly history?: HistoryLimits | null
  /** The settings that `queue.configure()` has changed, by their names. A store keeps this as it keeps a setting. */
  readonly overrides?: Readonly<Record<string, Override>> | null
}

/** Lets a setting of `queue.configure()` outlast the start of a process whose options have not changed. */
export interface Override {
  /** The setting as the options of the processes have made it. */
  readonly declared: unknown
  /** The setting as it was stored. If the store has another value, an earlier release has changed that, and the override is void. */
  readonly configured?: unknown
  /** The fields to which the options of a process have given their default. An entry without `configured` only keeps this list. */
  readonly named?: readonly string[]
}

/** How many finished messages a queue keeps, and for how long. When any limit is reached, the oldest message is deleted. */
export interface HistoryLimits {
  /** How long a message is kept after its end, in milliseconds. Default 7 days. */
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

/** Lets old messages overtake urgent ones: `stepMs` of waiting is worth one step of priority. */
export interface Ageing {
  readonly stepMs: number
  /** Messages with a higher number never age. They come after all others, in strict order. Default 65,535. */
  readonly cap: number
}

/** Lets the keys take turns, and limits how many messages of one key are stored, and processed at once. */
export interface PerKey {
  /** The most messages of one key that are claimed at once. `null` means no limit. */
  readonly concurrency: number | null
  /** `'wait'`: a message that waits for its retry keeps its position, and blocks a key with one place. `'pass'`: it lets others of its key continue. */
  readonly whenFailed: 'wait' | 'pass'
  /** The most messages of one key that are ready, delayed or claimed. Absent or `null` means no limit. */
  readonly maxLength?: number | null
}

/** The limits of one key. Each overrides a limit that applies to all other keys, and has no effect while that limit is not set. */
export interface KeyLimits {
  /** Replaces `perKey.concurrency`. Only a queue whose own `perKey.concurrency` is 1 keeps the order of a key through an outage. */
  readonly concurrency?: number
  /** Replaces the `limit` of a `rate` with `perKey`. The `perMs` of the queue stays. 10,000 at most, or 1,000 on etcd. */
  readonly rate?: { readonly limit: number }
  /** For example, `{ api: 100 }` replaces the `limit` of `rateLimit({ name: 'api', by, limitsFrom: queue })`. */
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
  /** Whether each key has this rate for itself. Otherwise the whole queue has it. */
  readonly perKey: boolean
}

/** How much a queue may hold, and how many of its messages may be claimed at once. `null` means no limit. */
export interface Limits {
  /** The most messages that are ready, delayed or claimed. Dead letters do not count. */
  readonly maxLength: number | null
  /** The most bytes that the payloads and headers of these messages have together. */
  readonly maxBytes: number | null
  readonly maxPayloadBytes: number
  /**
   * What happens to a new message at a limit: it is refused, or the messages that have been ready for longest are deleted to make room.
   * A message that returns from a delay or a retry counts from its return, so it may outlast a newer message.
   * `'dropOldest'` deletes no delayed or claimed message. If those leave no room, as in an outage with many workers, an enqueue still rejects
   * with a `QueueFullError`. So does a batch that alone exceeds a limit, and under `perKey.maxLength` a key without ready messages to drop.
   */
  readonly whenFull: 'reject' | 'dropOldest'
  /** The most messages that are claimed at once, by all consumers together. Stored settings always have it. */
  readonly maxClaimed?: number | null
}

/**
 * How long a queue keeps the outcomes of its messages, and its dead letters. During that time, a new message with one of their ids is a
 * duplicate.
 *
 * A dead letter past `deadMs` or `maxDead` is deleted for good, as by `deadLetters.purge`, and counts in `trimmedTotal` of `stats()`.
 * A waiting worker deletes the old ones too, on PostgreSQL within a minute.
 */
export interface Retention {
  /** How long an outcome is kept, in milliseconds. */
  readonly outcomesMs: number
  /**
   * How many outcomes are kept. The oldest is forgotten first. Their results may take 200 MB in all, or 1 kB for each of these
   * outcomes if that is more. So a large result counts as several outcomes.
   *
   * The default of 200,000 yields to a small store, and any other number holds. The store is the Redis server, or in memory a third of the
   * heap. While less than a quarter of it is free, the outcomes of a queue may take only a quarter of the free room. But a queue keeps
   * 1,000 outcomes in memory, and 200 kB of them on Redis. Where Redis evicts keys, a queue keeps an eighth of the server.
   * An outcome takes about 500 bytes in memory, and 150 on Redis, without its result.
   */
  readonly maxOutcomes: number
  /** How long a dead letter is kept after it was dead-lettered, in milliseconds. Default, or `null`: until you requeue or purge it. */
  readonly deadMs?: number | null
  /**
   * How many dead letters are kept. The oldest is deleted first. Default, or `null`: no limit.
   *
   * A deleted dead letter leaves no trace. If the `history` has an earlier message with its id, `get` shows that message.
   */
  readonly maxDead?: number | null
}

/**
 * The largest `priority`, and so the last in the order of delivery. A larger one causes an `InvalidOptionError`.
 * @limit A message
 */
export const MAX_PRIORITY = 65_535

export type SettingName = Exclude<keyof SharedSettings, 'hasDefaultMaxDeliveries' | 'overrides'>

/** A setting as the table has it. A group names each of its fields, also an optional one. */
type Defaults<S> = S extends object ? { readonly [F in keyof Required<S>]: S[F] | undefined } : S

/**
 * Each setting with its default. A group has the defaults that its fields get when it is turned on. A field that is
 * `undefined` here is stored only when a process gives it. The compiler names each setting and each field that the table lacks.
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

/** The settings of a queue for which no process has given any. */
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
