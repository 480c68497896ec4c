/**
 * Selects and groups the messages that wait for a retry, and then either retries exactly those messages now, or turns
 * them into dead letters. `millrace retries` and the dashboard share it. `dead-letters.ts` does the same for dead
 * letters.
 */
import type { StoredMessage } from '../contract/driver/driver.ts'
import type { RetryEnd, SeenRetry } from '../contract/driver/waiting-retries.ts'
import { ErrorGroups, type Grouping } from '../diagnosis/error-groups.ts'
import { type Choice, fitsChoice, isLeftOut } from '../diagnosis/matching.ts'
import { newestErrorOf } from '../diagnosis/outage.ts'
import { type StoredRetry, seenOf } from '../queue/retries.ts'
import { endConfirmed, readLetterLimit } from './confirmed-retries.ts'
import type { Scan } from './scan.ts'

export type RetryChoice = Omit<Choice, 'id'>

const MAX_CLAIMS_READ = 1_000

interface Reading {
  /** The page token at which to continue: the `next` of the previous call. */
  readonly after?: string | undefined
  /** The maximum number of retries to select. */
  readonly limit?: number
  readonly grouping?: Grouping
}

export interface ChosenRetries {
  readonly retries: readonly SeenRetry[]
  /** The selected retries by error. Empty unless a `grouping` was passed. */
  readonly groups: ErrorGroups<StoredRetry>
  /** How many retries do not match the filter. */
  readonly others: number
  /** How many of the `others` have an error that contains the text of the selected group. */
  readonly leftOut: number
  /** The page token for the next call. Absent at the end of the listing. */
  readonly next: string | undefined
}

/** Reads the matching retries, until the listing ends, `limit` is reached, or the scan reaches its own limit. */
export async function chooseRetries(scan: Scan, choice: RetryChoice, reading: Reading): Promise<ChosenRetries> {
  const { limit = Number.POSITIVE_INFINITY, grouping } = reading
  const groups = new ErrorGroups<StoredRetry>(grouping ?? { maxGroups: 0 })
  // Deduplicate by id, because a retry that becomes due or fails again during the listing is listed twice.
  const [chosen, others] = [new Map<string, SeenRetry>(), new Map<string, boolean>()]
  const offer = (retry: StoredRetry): void => {
    const { id, dueAt } = retry
    const failure = failureOf(scan, retry)
    if (!fitsChoice(failure, choice)) return void (chosen.has(id) || others.set(id, isLeftOut(failure, choice)))
    if (grouping && !chosen.has(id)) groups.add(failure.reason, dueAt, retry)
    chosen.set(id, seenOf(retry))
    others.delete(id)
  }
  let next = reading.after
  do {
    const wanted = { after: next, limit: limit - chosen.size, withoutPayloads: true }
    const page = await scan.read<StoredRetry>('retries', wanted)
    page.items.forEach(offer)
    next = page.next
  } while (next !== undefined && chosen.size < limit && !scan.isSpent)
  const leftOut = [...others.values()].filter(Boolean).length
  return { retries: [...chosen.values()], groups, others: others.size, leftOut, next }
}

/**
 * Counts the matching messages that are being retried right now, among the first `MAX_CLAIMS_READ` claims. A listing of
 * retries omits them, although each may fail again.
 */
export async function countRunning(scan: Scan, choice: RetryChoice): Promise<number> {
  const { items } = await scan.open.request((driver) =>
    driver.list('claimed', { limit: MAX_CLAIMS_READ, withoutPayloads: true }),
  )
  return items.filter((claim) => claim.attempt > 1 && fitsChoice(failureOf(scan, claim), choice)).length
}

interface ConfirmedRetries extends Pick<ChosenRetries, 'retries'> {
  readonly choice: RetryChoice
  /**
   * The queue's `endedRetriesTotal` counter from before the listing. It reveals whether another operator has changed
   * retries since.
   */
  readonly endedRetriesTotal: number | undefined
}

/**
 * Retries the selected messages now, or turns them into dead letters. Resolves to how many messages it changed, and how
 * many older dead letters `maxDead` deleted as a result.
 */
export async function endChosenRetries(
  scan: Scan,
  { choice, ...confirmed }: ConfirmedRetries,
  end: RetryEnd,
): Promise<{ count: number; deleted?: number }> {
  const fits = (retry: StoredMessage): boolean => fitsChoice(failureOf(scan, retry), choice)
  const limit = end === 'dead' ? await readLetterLimit(scan.open) : undefined
  const count = await endConfirmed(scan.open, { ...confirmed, fits }, end)
  const deleted = limit && count > 0 ? limit.dead + count - limit.maxDead : 0
  return { count, ...(deleted > 0 && { deleted }) }
}

function failureOf(scan: Scan, retry: StoredMessage): { readonly key: string | undefined; readonly reason: string } {
  return { key: retry.key, reason: scan.errorOf(newestErrorOf(retry) ?? '') }
}
