/**
 * Defines `Facts`, the input of every diagnosis rule in this folder, and the thresholds and sentence helpers that the
 * rules share.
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

/** A consumer with a free concurrency slot claims a ready message within this time. */
export const WAIT_MS = 1_000
/** A backlog younger than this may just be a burst or a deploy. */
export const LONG_WAIT_MS = 10_000
/** Fewer events than this may be coincidence. */
export const FEW = 3
/** This many failures with hardly a success cannot be explained by a few bad messages. */
export const MANY = 10
/** The share of messages from which one cause, such as one key, counts as the explanation of a problem. */
export const MOST = 0.8

export interface Facts extends Details {
  readonly queue: string
  readonly features: DriverFeatures | undefined
  readonly now: number
  readonly stats: QueueStats
  readonly trend: Trend | undefined
}

/**
 * Whether all workers already use this setting. Returns `false` if no worker publishes reports, because only reports
 * show that.
 */
export function isInUse(setting: WorkerSetting, { pipelines }: Facts): boolean {
  return pipelines.length > 0 && pipelines.every(({ uses }) => uses.includes(setting))
}

export function successesOf({ trend }: Facts): number {
  return trend ? trend.finished - Math.max(0, trend.died) : 0
}

/**
 * Returns the key that has more than half of the ready messages, if any. Only a queue with `perKey` counts messages per
 * key.
 */
export function mainKeyOf({ largestKeys, ready }: QueueStats): KeyBacklog | undefined {
  return largestKeys?.find((each) => 2 * each.ready > ready)
}

/**
 * Returns the claimed messages whose handler has thrown a `RetryAfter`, and whose worker is waiting with the message in
 * a concurrency slot. The oldest comes first.
 */
export function laneWaits({ claims, now }: Facts): SeenClaim[] {
  return claims.filter(({ waitsUntil = now }) => waitsUntil > now)
}

export function waiting({ ready, oldestReadyAgeMs }: QueueStats): string {
  const wait = duration(oldestReadyAgeMs)
  return ready === 1 ? `1 message has waited for ${wait}.` : `${amount(ready)} messages wait, the oldest for ${wait}.`
}

/** Names a message at the start of a sentence: `Message "a" of key "acme"`. */
export function nameOf({ id, key }: { readonly id: string; readonly key?: string | undefined }): string {
  return `Message ${describeName(id)}${key === undefined ? '' : ` of key ${describeName(key)}`}`
}

/** Formats a shortened list of names: `"a", "b", "c" and 4 more`. */
export function listOf(names: readonly string[], total: number, limit = FEW): string {
  const shown = names.slice(0, limit).map((name) => describeName(name))
  return shown.join(', ') + (total > limit ? ` and ${amount(total - limit)} more` : '')
}

/**
 * Returns a sentence about the progress of a message that an operator has split into rows (parts), such as
 * ` It has 3 parts done.`, or `''` if there is none to show.
 */
export function partsOf(claim: SeenClaim, { hidesParts }: Facts): string {
  const parts = !hidesParts && describeParts(claim)
  return parts ? ` It has ${parts}.` : ''
}

/**
 * Returns a sentence that tells the user which listing contains the messages that a finding counts. It is used when no
 * filter can list exactly those messages.
 */
export function listedAmong(state: 'ready' | 'claimed'): string {
  return ` These messages cannot be listed separately. Look for them among the ${state} messages.`
}

/** Returns the advice to raise a limit. The word `configure` fits both `queue.configure()` and the CLI subcommand. */
export function raise(limit: 'maxClaimed' | 'maxLength' | 'maxBytes'): string {
  return `raise limits.${limit} with configure`
}
