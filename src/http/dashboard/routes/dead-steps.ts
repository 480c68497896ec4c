/**
 * Counts, requeues or purges dead letters, one bounded step with each request. The cursor holds all state of a scan.
 */
import type { Page, Paged } from '../../../contract/driver.js'
import { InvalidOptionError } from '../../../contract/errors.js'
import { duration, integer, name, type Rule, type Rules } from '../../../contract/options.js'
import { fitsError } from '../../../diagnosis/matching.js'
import { DeadLetterScan, type DeadLetterVerb, type ScanPosition } from '../../../queue/dead-scan.js'
import { Scan } from '../../../steering/scan.js'
import { insideOf } from '../../queues.js'
import type { DeadSelection, DeadStep } from '../answers.js'
import type { RouteContext } from '../route.js'
import { decodeCursor, encodeCursor } from './cursor.js'
import { readsOf } from './shared-reads.js'

export const MAX_STEP_LETTERS = 1_000

const ids: Rule = (value, field) => {
  if (!Array.isArray(value) || value.length === 0 || value.length > MAX_STEP_LETTERS)
    throw new InvalidOptionError(field, value, `an array of 1 to ${MAX_STEP_LETTERS} ids`)
  for (const [index, id] of value.entries()) name(id, `${field}[${index}]`)
}

/** An empty text is a part of every error. So a form that was left empty would purge all dead letters. */
export const filledText: Rule = (value, field) => {
  if (typeof value !== 'string' || value === '') throw new InvalidOptionError(field, value, 'a non-empty string')
}

const all: Rule = (value, field) => {
  if (value !== true) throw new InvalidOptionError(field, value, 'true')
}

export const SELECTION = {
  needs: ['ids', 'error', 'text', 'all'],
  rules: {
    ids,
    error: filledText,
    text: filledText,
    all,
    diedUntil: duration(0),
    after: filledText,
    limit: integer(1, MAX_STEP_LETTERS),
  } satisfies Rules<DeadSelection>,
}

/** An id that names no dead letter has no `deadAt`. */
interface Candidate {
  readonly id: string
  readonly reason?: string
  readonly deadAt?: number
}

/** Without a verb it only counts. */
export function takeStep(context: RouteContext, selection: DeadSelection, verb?: DeadLetterVerb): Promise<DeadStep> {
  return readsOf(context).admit(() => runStep(context, selection, verb))
}

async function runStep(context: RouteContext, selection: DeadSelection, verb?: DeadLetterVerb): Promise<DeadStep> {
  const { ids, error, text, after, diedUntil = Infinity, limit = verb ? MAX_STEP_LETTERS : Infinity } = selection
  // The cursor of a count stands behind letters that a change must still meet.
  const listing = [context.name, verb, ids, error, text]
  const given = after === undefined ? undefined : decodeCursor<ScanPosition>(listing, after)
  const scan = new Scan(insideOf(await context.queue()), context.signal, context.hidePayloads)
  const unique = ids && [...new Set(ids)]
  const read = (page: Page, unread: number): Promise<Paged<Candidate>> =>
    unique ? readByIds(scan, unique.slice(-unread).slice(0, page.limit)) : scan.read('dead', page)
  const isChosen = ({ reason, deadAt }: Candidate) =>
    deadAt !== undefined && deadAt <= diedUntil && fitsError(reason, selection)
  const start = given ?? { unread: unique?.length ?? (await scan.open.request((driver) => driver.stats())).dead }
  const letterScan = new DeadLetterScan(scan.open, { verb, read, isChosen }, start)
  try {
    await letterScan.run(limit, () => scan.isSpent)
  } catch (error) {
    // The client must learn of the letters that have changed. Its next step meets the error again.
    if (letterScan.count === 0 || context.signal.aborted) throw error
  }
  const { count, lastDeadAt, position } = letterScan
  const isDone = position.unread <= 0
  const rest = !isDone && { after: encodeCursor(listing, position) }
  return { count, ...(lastDeadAt !== undefined && { lastDeadAt }), ...rest, isDone }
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
