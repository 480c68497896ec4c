/**
 * Predicates on a queue's settings, and checks that a backend supports them. The engine and the backends share these
 * functions, so that they interpret the settings alike and throw the same errors.
 */

import type { DriverFeatures } from '../driver/features.ts'
import { InvalidOptionError, UnsupportedError } from '../errors/errors.ts'
import { isGroup } from '../reserved/names.ts'
import type { HistoryLimits, Retention, SharedSettings } from './settings.ts'

/** The settings that determine the delivery order. The type accepts both stored settings and user options. */
interface OrderSettings {
  readonly ageing?: object | null | undefined
  readonly perKey?: { readonly maxLength?: number | null } | null | undefined
  readonly rate?: { readonly perKey?: boolean } | null | undefined
}

/** Whether the store keeps a separate sub-queue for each key, and serves the keys round-robin. */
export function hasKeyQueues({ perKey, rate }: OrderSettings): boolean {
  return Boolean(perKey || rate?.perKey)
}

/**
 * Whether the settings combine `ageing` with serving keys round-robin, which requires a backend with
 * `features.keyAgeing`.
 */
export function hasKeyAgeing(settings: OrderSettings): boolean {
  return Boolean(settings.ageing) && hasKeyQueues(settings)
}

/**
 * Returns the advice for a user whose queue is too long to change a setting that reorders its messages, such as
 * `ageing`. The advice is to drain the queue first. Before that, the user must remove the option from `new Queue()`.
 * Otherwise the workers would reject with the same error, and could not drain the queue.
 */
export function adviceToDrainFirst(setting: string): string {
  return (
    `If new Queue() has the option ${setting}, remove it. Let the workers drain the queue, ` +
    `and then call configure({ ${setting} }). Or use a new queue`
  )
}

/** Whether a queue has a setting that needs `features.claimLimits`. */
export function hasClaimLimits({ perKey, rate, limits }: SharedSettings): boolean {
  return Boolean(perKey || rate || limits.maxClaimed)
}

/**
 * The settings that limit how much a queue keeps of finished messages. The type accepts both stored settings and user
 * options.
 */
interface KeptSettings {
  readonly retention?: Partial<Retention> | undefined
  readonly history?: Partial<HistoryLimits> | null | undefined
}

export function limitsDeadLetters(retention: KeptSettings['retention']): boolean {
  return (retention?.deadMs ?? retention?.maxDead ?? null) !== null
}

/**
 * Whether the settings limit the dead letters or the bytes of the history, which requires a backend with
 * `features.storageLimits`.
 */
function hasStorageLimits({ retention, history }: KeptSettings): boolean {
  return limitsDeadLetters(retention) || Boolean(history?.maxBytes)
}

/** Throws if an ephemeral queue is given a `retention` or `history` option, which it cannot have. */
export function checkRetention(field: string, retention: unknown, ephemeral: unknown): void {
  if (retention && ephemeral) throw new InvalidOptionError(field, retention, 'left out in an ephemeral queue')
}

/** Builds the error for pausing a single key of a queue that has neither `perKey` nor a per-key `rate`. */
export function keyWithoutKeyQueue(key: string): InvalidOptionError {
  return new InvalidOptionError('key', key, 'left out in a queue without `perKey`')
}

interface NamedBackend {
  readonly name: string
  readonly features: DriverFeatures
}

/**
 * Rejects `retention.maxDead: 0` together with a history. Each dead letter would be deleted without a trace, so `get`
 * could find an earlier message with the same id in the history, and report the job as done.
 */
export function checkMaxDeadWithHistory({ retention, history }: KeptSettings): void {
  if (history && retention?.maxDead === 0)
    throw new InvalidOptionError('retention.maxDead', 0, 'at least 1 in a queue with a history')
}

/** Throws if the backend does not support these settings. */
export function checkSupport(
  backend: NamedBackend,
  settings: Partial<OrderSettings> &
    KeptSettings & {
      readonly limits?: { readonly maxClaimed?: number | null }
    },
): void {
  if (settings.perKey) requireFeature(backend, 'claimLimits', 'perKey')
  if (settings.rate) requireFeature(backend, 'claimLimits', 'rate')
  if (settings.limits?.maxClaimed) requireFeature(backend, 'claimLimits', 'limits.maxClaimed')
  if (settings.perKey?.maxLength) requireFeature(backend, 'keyLengths', 'perKey.maxLength')
  if (settings.history) requireFeature(backend, 'history')
  checkMaxDeadWithHistory(settings)
  if (hasStorageLimits(settings))
    requireFeature(backend, 'storageLimits', 'retention.deadMs, retention.maxDead or history.maxBytes')
  if (hasKeyAgeing(settings) && !backend.features.keyAgeing) {
    const expected = `left out in a queue with \`perKey\` or \`rate.perKey\` on the ${backend.name} backend`
    throw new InvalidOptionError('ageing', settings.ageing, expected)
  }
}

/**
 * Throws `UnsupportedError` if the backend lacks the feature. `option` is the name to show in the error, if users know
 * the feature by another name.
 */
export function requireFeature(
  { name, features }: NamedBackend,
  feature: keyof DriverFeatures,
  option: string = feature,
): void {
  if (!features[feature]) throw new UnsupportedError(name, feature, `the ${name} backend does not support ${option}`)
}

/**
 * Whether the store may delete this queue while a process still has it open. That applies to an ephemeral queue and to
 * a topic's group.
 */
export function isTransient(queue: string, settings: { readonly ephemeral?: unknown } | undefined): boolean {
  return Boolean(settings?.ephemeral) || isGroup(queue)
}
