/**
 * Counts, requeues or purges dead letters in bounded batches ("steps"), one per HTTP request. The client sends the
 * position at which one batch has ended with its request for the next batch, so the server keeps no state.
 */
import type { Page, Paged } from '../contract/driver/driver.ts'
import { type ErrorFilter, fitsError } from '../diagnosis/matching.ts'
import { DeadLetterScan, type DeadLetterVerb, type ScanPosition } from '../queue/dead-scan.ts'
import type { Scan } from './scan.ts'

export interface LetterSelection extends ErrorFilter {
  readonly ids?: readonly string[] | undefined
  /** Selects only messages that were dead-lettered at or before this time. */
  readonly diedUntil?: number | undefined
  /** The maximum number of dead letters that one batch processes. */
  readonly limit?: number | undefined
}

interface Step {
  readonly count: number
  readonly lastDeadAt: number | undefined
  /** The position at which the next batch continues. Absent after the last batch. */
  readonly next: ScanPosition | undefined
}

/** A message that may be selected. `deadAt` is absent if the requested id is not a dead letter. */
interface Candidate {
  readonly id: string
  readonly reason?: string
  readonly deadAt?: number
}

/**
 * Requeues or purges one batch of dead letters, as `verb` says. Without a `verb`, it only counts them. `from` is the
 * `next` position of the previous batch.
 */
export async function stepThroughDead(
  scan: Scan,
  selection: LetterSelection,
  verb: DeadLetterVerb | undefined,
  from: ScanPosition | undefined,
): Promise<Step> {
  const { ids, diedUntil = Number.POSITIVE_INFINITY, limit } = selection
  const unique = ids && [...new Set(ids)]
  const read = (page: Page, unread: number): Promise<Paged<Candidate>> =>
    unique ? readByIds(scan, unique.slice(-unread).slice(0, page.limit)) : scan.read('dead', page)
  const isChosen = ({ reason, deadAt }: Candidate) =>
    deadAt !== undefined && deadAt <= diedUntil && fitsError(reason, selection)
  const start = from ?? { unread: unique?.length ?? (await scan.stats()).dead }
  const letterScan = new DeadLetterScan(scan.open, { verb, read, isChosen }, start)
  try {
    await letterScan.run(limit, () => scan.isSpent)
  } catch (error) {
    // If some dead letters were already changed, return that count instead of the error. The client's next request will
    // hit the error again.
    if (letterScan.count === 0 || scan.signal?.aborted) throw error
  }
  const { count, lastDeadAt, position } = letterScan
  return { count, lastDeadAt, next: position.unread > 0 ? position : undefined }
}

/**
 * Looks up dead letters by id, as one page. The page ends at the first id that is not a dead letter, so that a scan
 * which stops inside a page has passed only dead letters that it changed.
 */
async function readByIds(scan: Scan, ids: readonly string[]): Promise<Paged<Candidate>> {
  const items: Candidate[] = []
  for (const id of ids) {
    const found = await scan.open.request((driver) => driver.explain(id))
    items.push({ id, ...(found.state === 'dead' && { deadAt: found.endedAt }) })
    await scan.spend([{}])
    if (scan.isSpent || found.state !== 'dead') break
  }
  return { items, next: '' }
}
