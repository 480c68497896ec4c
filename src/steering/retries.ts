/**
 * Chooses and groups the retries of a queue, and later runs or gives up exactly these. `dead-letters.ts` is the twin for dead letters.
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
  /** `next` of the step before. */
  readonly after?: string | undefined
  /** The most retries to choose. */
  readonly limit?: number
  readonly grouping?: Grouping
}

export interface ChosenRetries {
  readonly retries: readonly SeenRetry[]
  /** Empty without a `grouping`. */
  readonly groups: ErrorGroups<StoredRetry>
  /** How many retries do not fit the choice. */
  readonly others: number
  /** How many of those have an error that contains the text of the chosen group. */
  readonly leftOut: number
  /** Absent if the listing has come to its end. */
  readonly next: string | undefined
}

/** Reads until the end, the limit, or the bound of the scan. */
export async function chooseRetries(scan: Scan, choice: RetryChoice, reading: Reading): Promise<ChosenRetries> {
  const { limit = Number.POSITIVE_INFINITY, grouping } = reading
  const groups = new ErrorGroups<StoredRetry>(grouping ?? { maxGroups: 0 })
  // A retry that becomes due or fails again during the listing comes a second time.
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

/** Counts the chosen messages that are in a later attempt now. No listing of retries has them, but each may fail again. */
export async function countRunning(scan: Scan, choice: RetryChoice): Promise<number> {
  const { items } = await scan.open.request((driver) =>
    driver.list('claimed', { limit: MAX_CLAIMS_READ, withoutPayloads: true }),
  )
  return items.filter((claim) => claim.attempt > 1 && fitsChoice(failureOf(scan, claim), choice)).length
}

interface ConfirmedRetries extends Pick<ChosenRetries, 'retries'> {
  readonly choice: RetryChoice
  /** That of the queue's counts before the listing. It tells whether a colleague has acted since. */
  readonly endedRetriesTotal: number | undefined
}

/** Resolves to how many messages it has changed, and to how many older dead letters `maxDead` has deleted for them. */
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
