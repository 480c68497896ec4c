/** The features whose cost must not grow with the fleet. Together they set each field of the stored settings. */
import type { Backend, Delivery, EnqueueOptions, QueueOptions } from 'millrace'

const HOUR_MS = 3_600_000

/**
 * `'busy'`: there is a backlog, and in each round the jobs of all workers end at the same instant.
 * `'calm'`: half of the workers wait, and each round has one job.
 */
export type Load = 'busy' | 'calm'

export interface Feature {
  readonly queue?: Partial<QueueOptions<string>>
  /** The flag of the backends that have the feature. */
  readonly needs?: keyof Backend['features']
  /** The options of the `n`th job. Each job of a round has another `waitMs`. */
  readonly job?: (n: number, waitMs: number) => EnqueueOptions
  readonly onStart?: (job: Delivery<string>) => void
  readonly result?: unknown
  /** Each job fails, and comes back after its `waitMs`. */
  readonly retries?: boolean
  /** Each job fails for good. */
  readonly dies?: boolean
  /** How long a round waits after its jobs have started, so that all that they have caused falls due. */
  readonly roundMs?: (longestWaitMs: number) => number
  /** A limit lets only one job run at a time. */
  readonly isSerial?: boolean
}

const TEXT = {
  name: 'text',
  encode: (text: string) => Buffer.from(text),
  decode: (bytes: Uint8Array) => String(Buffer.from(bytes)),
}
const keys = (n: number) => ({ key: `tenant-${n % 100}` })
const oneKey = () => ({ key: 'tenant' })
const untilDue = (longestWaitMs: number) => longestWaitMs
const LOOSE = { limit: 1_000, perMs: 1_000 }
const TIGHT = { limit: 1, perMs: 40 }

export const FEATURES = {
  'a codec': { queue: { codec: TEXT } },
  ids: { job: (n) => ({ id: `job-${n}` }) },
  delays: { job: (_, delayMs) => ({ delayMs }), roundMs: untilDue },
  retries: { queue: { maxDeliveries: 1_000 }, retries: true, roundMs: untilDue },
  results: { result: 'receipt' },
  // A worker stores progress half a second after the call.
  progress: { onStart: (job) => job.progress(50), roundMs: () => 520 },
  'times to live': { job: () => ({ ttlMs: HOUR_MS }) },
  ageing: { queue: { ageing: { stepMs: 1_000, cap: 5 } }, job: (n) => ({ priority: n % 3 }) },
  'limits of size': {
    queue: { limits: { maxLength: 1_000, maxBytes: 1_000_000, maxPayloadBytes: 1_000, whenFull: 'dropOldest' } },
  },
  'a maxClaimed that never binds': { queue: { limits: { maxClaimed: 100 } } },
  'a maxClaimed that binds': { queue: { limits: { maxClaimed: 1 } }, isSerial: true },
  'few outcomes': { queue: { retention: { outcomesMs: 50, maxOutcomes: 2 } } },
  'few dead letters': { queue: { maxDeliveries: 1, retention: { deadMs: HOUR_MS, maxDead: 2 } }, dies: true },
  'keys that never bind': { queue: { perKey: { concurrency: 5, maxLength: 100 } }, job: keys },
  'a key that binds': { queue: { perKey: { concurrency: 1 } }, job: oneKey, isSerial: true },
  'keys and retries': {
    queue: { perKey: { whenFailed: 'pass' }, maxDeliveries: 1_000 },
    job: keys,
    retries: true,
    roundMs: untilDue,
  },
  'a rate that never binds': { queue: { rate: LOOSE } },
  'a rate that binds': { queue: { rate: TIGHT } },
  'a rate for each key that never binds': { queue: { rate: { ...LOOSE, perKey: true } }, job: keys },
  'a rate for each key that binds': { queue: { rate: { ...TIGHT, perKey: true } }, job: oneKey },
  'an ephemeral queue': { queue: { ephemeral: { idleMs: HOUR_MS } }, needs: 'ephemeral' },
  'a history': { queue: { history: { keepMs: HOUR_MS, maxMessages: 2, maxBytes: 100_000 } }, needs: 'history' },
} satisfies Record<string, Feature>
