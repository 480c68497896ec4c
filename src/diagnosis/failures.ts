/**
 * Summarises a sample of failed messages for the diagnosis rules: their number, their most frequent error and their
 * most frequent key.
 */
import type { StoredMessage } from '../contract/driver/driver.ts'
import { looksLikeOutage } from '../engine/recovery/symptoms/stored-errors.ts'
import { FEW_FAILURES } from '../engine/reports/health.ts'
import { outageOf } from '../engine/store/stored-wait.ts'
import { groupOf, headlineOf } from './errors.ts'
import { MINUTE_MS } from './words.ts'

/**
 * A summary of one sample: the newest dead letters, the next retries, or the first of the dead letters that
 * `deadLetter({ to })` has moved into the queue.
 */
export interface Failures {
  readonly count: number
  /** `true` if the read stopped at its limit, so that `count` is a lower bound. */
  readonly isPartial: boolean
  /** When the newest dead letter failed, or when the next retry is due. */
  readonly at: number
  /** How many sampled messages have a time within one minute of `at`. */
  readonly countInMinute: number
  /** How many sampled messages have failed three times or more. */
  readonly persistent: number
  /** The most frequent error group. `countOfGroup` is its size, and `id` is one of its messages. */
  readonly group: string
  readonly countOfGroup: number
  readonly id: string
  /** The error to display: the exact headline if all messages of `group` share it, otherwise the text of `group`. */
  readonly error: string
  /**
   * `true` if `outlastOutages` might help: the error looks like an outage, and no message's log shows that the operator
   * is in use.
   */
  readonly couldOutlast: boolean
  /** The most frequent key, and how many of the messages have it. */
  readonly key: string | undefined
  readonly countOfKey: number
}

export interface Failed {
  readonly key: string | undefined
  readonly id: string
  readonly error: string
  readonly at: number
  readonly attempts: number
  readonly log: StoredMessage['log']
}

export function summarize(failed: readonly Failed[], isPartial: boolean): Failures | undefined {
  const groups = failed.map(({ error }) => groupOf(error))
  const largest = mostFrequent(groups)
  const ofKey = mostFrequent(failed.map(({ key }) => key))
  const [first, example, group = ''] = [failed[0], failed[largest.index], groups[largest.index]]
  if (!first || !example) return undefined
  const line = headlineOf(example.error)
  const isAlike = failed.every(({ error }, index) => groups[index] !== group || headlineOf(error) === line)
  return {
    count: failed.length,
    isPartial,
    at: first.at,
    countInMinute: failed.filter(({ at }) => Math.abs(at - first.at) < MINUTE_MS).length,
    persistent: failed.filter(({ attempts }) => attempts >= FEW_FAILURES).length,
    group,
    countOfGroup: largest.count,
    id: example.id,
    error: isAlike ? line : group,
    couldOutlast: looksLikeOutage(example.error) && !failed.some(hasWaited),
    key: failed[ofKey.index]?.key,
    countOfKey: ofKey.count,
  }
}

function hasWaited({ log = [] }: Failed): boolean {
  return log.some((line) => outageOf({ log: [line], attempt: line.attempt }))
}

function mostFrequent(values: readonly unknown[]): { index: number; count: number } {
  const tally = new Map<unknown, number>()
  for (const value of values) tally.set(value, (tally.get(value) ?? 0) + 1)
  const counts = values.map((value) => tally.get(value) ?? 0)
  const count = Math.max(...counts)
  return { index: counts.indexOf(count), count }
}
