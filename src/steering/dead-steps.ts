/**
 * Counts, requeues or purges dead letters in bounded steps, for a client that keeps the position between them.
 */
import type { Page, Paged } from '../contract/driver/driver.ts'
import { type ErrorFilter, fitsError } from '../diagnosis/matching.ts'
import { DeadLetterScan, type DeadLetterVerb, type ScanPosition } from '../queue/dead-scan.ts'
import type { Scan } from './scan.ts'

export interface LetterSelection extends ErrorFilter {
  readonly ids?: readonly string[] | undefined
  /** A letter that has died later stays. */
  readonly diedUntil?: number | undefined
  /** The most letters that one step takes. */
  readonly limit?: number | undefined
}

interface Step {
  readonly count: number
  readonly lastDeadAt: number | undefined
  /** Absent after the last step. */
  readonly next: ScanPosition | undefined
}

/** An id that names no dead letter has no `deadAt`. */
interface Candidate {
  readonly id: string
  readonly reason?: string
  readonly deadAt?: number
}

/** Without a verb it only counts. `from` is the `next` of the step before. */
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
    // The client must learn of the letters that have changed. Its next step meets the error again.
    if (letterScan.count === 0 || scan.signal?.aborted) throw error
  }
  const { count, lastDeadAt, position } = letterScan
  return { count, lastDeadAt, next: position.unread > 0 ? position : undefined }
}

/** A page ends with an id that names no dead letter. So a scan that stops within a page has passed only letters that it has changed. */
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
