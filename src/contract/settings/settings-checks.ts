/**
 * What the settings of a queue mean, and whether a backend can keep them. The engine and the backends share these checks.
 */

import type { DriverFeatures } from '../driver/features.ts'
import { InvalidOptionError, UnsupportedError } from '../errors/errors.ts'
import { isGroup } from '../reserved/names.ts'
import type { HistoryLimits, Retention, SharedSettings } from './settings.ts'

/** The settings that decide on the order of delivery, as they are stored or as options give them. */
interface OrderSettings {
  readonly ageing?: object | null | undefined
  readonly perKey?: { readonly maxLength?: number | null } | null | undefined
  readonly rate?: { readonly perKey?: boolean } | null | undefined
}

/** Whether the messages of each key form a key queue of their own. */
export function hasKeyQueues({ perKey, rate }: OrderSettings): boolean {
  return Boolean(perKey || rate?.perKey)
}

/** Whether the settings need the feature `keyAgeing`. */
export function hasKeyAgeing(settings: OrderSettings): boolean {
  return Boolean(settings.ageing) && hasKeyQueues(settings)
}

/**
 * The way out for a queue that is too long for a change of its order. While the constructor passes the new setting, its
 * workers reject too, and so cannot drain the queue.
 */
export function drainFirst(setting: string): string {
  return (
    `If new Queue() has the option ${setting}, remove it. Let the workers drain the queue, ` +
    `and then call configure({ ${setting} }). Or use a new queue`
  )
}

/** Whether a queue has a setting that needs `features.claimLimits`. */
export function hasClaimLimits({ perKey, rate, limits }: SharedSettings): boolean {
  return Boolean(perKey || rate || limits.maxClaimed)
}

/** The settings that bound what a queue keeps of ended messages, as they are stored or as options give them. */
interface KeptSettings {
  readonly retention?: Partial<Retention> | undefined
  readonly history?: Partial<HistoryLimits> | null | undefined
}

export function limitsDeadLetters(retention: KeptSettings['retention']): boolean {
  return (retention?.deadMs ?? retention?.maxDead ?? null) !== null
}

/** Whether the settings need the feature `storageLimits`. */
function hasStorageLimits({ retention, history }: KeptSettings): boolean {
  return limitsDeadLetters(retention) || Boolean(history?.maxBytes)
}

/** Throws if an ephemeral queue gets a retention or a history. */
export function checkRetention(field: string, retention: unknown, ephemeral: unknown): void {
  if (retention && ephemeral) throw new InvalidOptionError(field, retention, 'left out in an ephemeral queue')
}

/** The error for a pause of one key in a queue without key queues. */
export function keyWithoutKeyQueue(key: string): InvalidOptionError {
  return new InvalidOptionError('key', key, 'left out in a queue without `perKey`')
}

interface NamedBackend {
  readonly name: string
  readonly features: DriverFeatures
}

/** A deleted dead letter leaves no trace. So `get` would find an earlier message of its id in the history, and call the job done. */
export function checkTraceOfDeaths({ retention, history }: KeptSettings): void {
  if (history && retention?.maxDead === 0)
    throw new InvalidOptionError('retention.maxDead', 0, 'at least 1 in a queue with a history')
}

/** Throws if the backend cannot keep these settings. */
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
  checkTraceOfDeaths(settings)
  if (hasStorageLimits(settings))
    requireFeature(backend, 'storageLimits', 'retention.deadMs, retention.maxDead or history.maxBytes')
  if (hasKeyAgeing(settings) && !backend.features.keyAgeing) {
    const expected = `left out in a queue with \`perKey\` or \`rate.perKey\` on the ${backend.name} backend`
    throw new InvalidOptionError('ageing', settings.ageing, expected)
  }
}

/** `option` is what the user has written, if the feature has another name. */
export function requireFeature(
  { name, features }: NamedBackend,
  feature: keyof DriverFeatures,
  option: string = feature,
): void {
  if (!features[feature]) throw new UnsupportedError(name, feature, `the ${name} backend does not support ${option}`)
}

/** Whether the store may delete a queue that a process still has open: an ephemeral one, or a group. */
export function isTransient(queue: string, settings: { readonly ephemeral?: unknown } | undefined): boolean {
  return Boolean(settings?.ephemeral) || isGroup(queue)
}
