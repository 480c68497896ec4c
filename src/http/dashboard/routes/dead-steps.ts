/**
 * Counts, requeues or purges the dead letters of a queue, one bounded batch ("step") per HTTP request. The routes in
 * `requeue.ts` call it. The client continues by sending a page token (`after`) that holds all the state, so the server
 * keeps none.
 */
import { InvalidOptionError } from '../../../contract/errors/errors.ts'
import { duration, integer, name, type Rule, type Rules } from '../../../contract/validation/check-options.ts'
import type { DeadLetterVerb, ScanPosition } from '../../../queue/dead-scan.ts'
import { stepThroughDead } from '../../../steering/dead-steps.ts'
import type { DeadSelection, DeadStep } from '../answers.ts'
import type { RouteContext } from '../route.ts'
import { decodeCursor, encodeCursor } from './cursor.ts'
import { scanOf } from './messages.ts'
import { readsOf } from './shared-reads.ts'

export const MAX_STEP_LETTERS = 1_000

const ids: Rule = (value, field) => {
  if (!Array.isArray(value) || value.length === 0 || value.length > MAX_STEP_LETTERS)
    throw new InvalidOptionError(field, value, `an array of 1 to ${MAX_STEP_LETTERS} ids`)
  for (const [index, id] of value.entries()) name(id, `${field}[${index}]`)
}

/**
 * Requires a non-empty string. An empty filter matches every error, so an empty form field would otherwise purge all
 * dead letters.
 */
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

/** Processes one batch of dead letters. Without a `verb`, it only counts them. */
export function takeStep(context: RouteContext, selection: DeadSelection, verb?: DeadLetterVerb): Promise<DeadStep> {
  return readsOf(context).admit(() => runStep(context, selection, verb))
}

async function runStep(context: RouteContext, selection: DeadSelection, verb?: DeadLetterVerb): Promise<DeadStep> {
  const { ids, error, text, after, limit = verb && MAX_STEP_LETTERS } = selection
  // Make the page token valid only for this `verb`. If a requeue or a purge continued from the token of a count, it
  // would skip the dead letters that were only counted.
  const listing = [context.name, verb, ids, error, text]
  const from = after === undefined ? undefined : decodeCursor<ScanPosition>(listing, after)
  const { count, lastDeadAt, next } = await stepThroughDead(await scanOf(context), { ...selection, limit }, verb, from)
  const rest = next && { after: encodeCursor(listing, next) }
  return { count, ...(lastDeadAt !== undefined && { lastDeadAt }), ...rest, isDone: !next }
}
