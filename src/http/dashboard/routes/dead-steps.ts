/**
 * Counts, requeues or purges dead letters, one bounded step with each request. The cursor holds all state of a course.
 *
 * New dead letters come last, also requeued ones that die again. So a course reads only as many letters as there were at its
 * start, and never meets a letter twice.
 */
import type { Paged } from '../../../contract/driver.js'
import { InvalidOptionError, QueueFullError } from '../../../contract/errors.js'
import { duration, integer, name, type Rule, type Rules } from '../../../contract/options.js'
import type { OpenQueue } from '../../../engine/store/open-queue.js'
import { changeLetters, type DeadLetterVerb } from '../../../queue/dead-letters.js'
import { PAGE_SIZE } from '../../../queue/paging.js'
import { insideOf } from '../../queues.js'
import type { DeadSelection, DeadStep } from '../answers.js'
import type { RouteContext } from '../route.js'
import { decodeCursor, encodeCursor } from './cursor.js'
import { filledText, fitsError } from './matching.js'
import { Scan } from './scan.js'
import { readsOf } from './shared-reads.js'

const MAX_STEP_LETTERS = 1_000

const ids: Rule = (value, field) => {
  if (!Array.isArray(value) || value.length === 0 || value.length > MAX_STEP_LETTERS)
    throw new InvalidOptionError(field, value, `an array of 1 to ${MAX_STEP_LETTERS} ids`)
  for (const [index, id] of value.entries()) name(id, `${field}[${index}]`)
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

/** The driver's cursor, and how many letters the course may still read. */
interface Place {
  readonly after?: string | undefined
  readonly unread: number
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
  const { ids, error, text, after, limit = verb ? MAX_STEP_LETTERS : Number.POSITIVE_INFINITY } = selection
  // The cursor of a count stands behind letters that a change must still meet.
  const listing = [context.name, verb, ids, error, text]
  const given = after === undefined ? undefined : decodeCursor<Place>(listing, after)
  const scan = new Scan(insideOf(await context.queue()), context.signal, context.hidePayloads)
  const course = new Course(scan, selection, verb, given ?? (await startOf(scan.open, ids)))
  try {
    do await course.takePage(limit - course.count)
    while (course.place.unread > 0 && course.count < limit && !scan.isSpent)
  } catch (error) {
    // The client must learn of the letters that have changed. Its next step meets the error again.
    if (course.count === 0 || context.signal.aborted) throw error
  }
  const { count, lastDeadAt, place } = course
  const isDone = place.unread <= 0
  const rest = !isDone && { after: encodeCursor(listing, place) }
  return { count, ...(lastDeadAt !== undefined && { lastDeadAt }), ...rest, isDone }
}

async function startOf(open: OpenQueue<unknown>, ids: DeadSelection['ids']): Promise<Place> {
  return { unread: ids ? new Set(ids).size : (await open.request((driver) => driver.stats())).dead }
}

class Course {
  count = 0
  lastDeadAt: number | undefined

  constructor(
    readonly scan: Scan,
    readonly selection: DeadSelection,
    readonly verb: DeadLetterVerb | undefined,
    public place: Place,
  ) {}

  /** Takes a page with `room` chosen letters at most. A driver has cursors only between pages, so this reads a fuller page again, shorter. */
  async takePage(room: number, size = Math.min(PAGE_SIZE, this.place.unread)): Promise<void> {
    if (size <= 0) return
    const { items, next } = await this.#read(size)
    const chosen = items.filter((letter) => this.#isChosen(letter))
    const excess = chosen[room]
    if (excess) return this.takePage(room, items.indexOf(excess))
    try {
      if (chosen.length > 0) this.count += await this.#change(chosen.map(({ id }) => id))
    } catch (error) {
      // A page of more letters than the queue ever has room for would never pass.
      if (!(error instanceof QueueFullError) || chosen.length === 1) throw error
      return this.takePage(Math.ceil(chosen.length / 2), size)
    }
    for (const { deadAt = 0 } of chosen) this.lastDeadAt = Math.max(this.lastDeadAt ?? 0, deadAt)
    this.place = { after: next, unread: next === undefined ? 0 : this.place.unread - items.length }
  }

  #isChosen({ reason, deadAt }: Candidate): boolean {
    const { diedUntil = Number.POSITIVE_INFINITY } = this.selection
    return deadAt !== undefined && deadAt <= diedUntil && fitsError(reason, this.selection)
  }

  async #read(size: number): Promise<Paged<Candidate>> {
    const { scan, place, selection } = this
    if (!selection.ids) return scan.read('dead', { after: place.after, limit: size })
    const items: Candidate[] = []
    for (const id of [...new Set(selection.ids)].slice(-place.unread).slice(0, size)) {
      const found = await scan.open.request((driver) => driver.explain(id))
      items.push({ id, ...(found.state === 'dead' && { deadAt: found.endedAt }) })
      await scan.spend([{}])
      if (scan.isSpent) break
    }
    return { items, next: '' }
  }

  async #change(ids: readonly string[]): Promise<number> {
    const { scan, verb } = this
    if (verb === 'requeueDead') await refuseToDrop(scan.open, ids.length)
    return verb ? changeLetters(scan.open, verb, ids) : ids.length
  }
}

/** With `whenFull: 'dropOldest'` the store would make room by deleting messages, among them the letters of the last page. */
async function refuseToDrop(open: OpenQueue<unknown>, count: number): Promise<void> {
  const { whenFull, maxLength } = (await open.request((driver) => driver.settings({}))).limits
  if (whenFull === 'reject' || maxLength === null) return
  const { ready, delayed, claimed } = await open.request((driver) => driver.stats())
  if (ready + delayed + claimed + count > maxLength) throw new QueueFullError(open.name, 'maxLength', maxLength)
}
