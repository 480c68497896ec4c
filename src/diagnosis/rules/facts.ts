/**
 * The input of each rule, and the measures that rules share.
 */

import type { QueueStats } from '../../contract/driver/driver.ts'
import type { DriverFeatures } from '../../contract/driver/features.ts'
import type { KeyBacklog } from '../../contract/driver/listings.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import type { WorkerSetting } from '../../engine/reports/worker-state.ts'
import type { Details, SeenClaim } from '../evidence.ts'
import { describeParts } from '../parts.ts'
import type { Trend } from '../trend.ts'
import { amount, duration } from '../words.ts'

/** A consumer with a free lane takes a message sooner than this. */
export const WAIT_MS = 1_000
/** A shorter wait may be a burst, or a deploy. */
export const LONG_WAIT_MS = 10_000
/** Fewer events than this may be chance. */
export const FEW = 3
/** A few bad messages cannot explain this many failures with hardly a success. */
export const MANY = 10
/** With this share of the messages, one cause explains a trouble. */
export const MOST = 0.8

export interface Facts extends Details {
  readonly queue: string
  readonly features: DriverFeatures | undefined
  readonly now: number
  readonly stats: QueueStats
  readonly trend: Trend | undefined
}

/** Only the workers' reports show which settings they use. */
export function isInUse(setting: WorkerSetting, { pipelines }: Facts): boolean {
  return pipelines.length > 0 && pipelines.every(({ uses }) => uses.includes(setting))
}

export function successesOf({ trend }: Facts): number {
  return trend ? trend.finished - Math.max(0, trend.died) : 0
}

/** The key that has most of the backlog. Only a queue with `perKey` counts its keys. */
export function mainKeyOf({ largestKeys, ready }: QueueStats): KeyBacklog | undefined {
  return largestKeys?.find((each) => 2 * each.ready > ready)
}

/** The claims that wait out a `RetryAfter` in a lane, oldest first. */
export function laneWaits({ claims, now }: Facts): SeenClaim[] {
  return claims.filter(({ waitsUntil = now }) => waitsUntil > now)
}

export function waiting({ ready, oldestReadyAgeMs }: QueueStats): string {
  const wait = duration(oldestReadyAgeMs)
  return ready === 1 ? `1 message has waited for ${wait}.` : `${amount(ready)} messages wait, the oldest for ${wait}.`
}

/** Begins a sentence. */
export function nameOf({ id, key }: { readonly id: string; readonly key?: string | undefined }): string {
  return `Message ${describeName(id)}${key === undefined ? '' : ` of key ${describeName(key)}`}`
}

/** `"a", "b", "c" and 4 more` */
export function listOf(names: readonly string[], total: number, limit = FEW): string {
  const shown = names.slice(0, limit).map((name) => describeName(name))
  return shown.join(', ') + (total > limit ? ` and ${amount(total - limit)} more` : '')
}

/** A sentence to append, if the message is split. */
export function partsOf(claim: SeenClaim, { hidesParts }: Facts): string {
  const parts = !hidesParts && describeParts(claim)
  return parts ? ` It has ${parts}.` : ''
}

/** A sentence to append to a remedy, if no listing can choose the messages that the finding counts. */
export function listedAmong(state: 'ready' | 'claimed'): string {
  return ` These messages have no list of their own. Look for them among the ${state} ones.`
}

/** `configure` is both the method and the subcommand. */
export function raise(limit: 'maxClaimed' | 'maxLength' | 'maxBytes'): string {
  return `raise limits.${limit} with configure`
}
